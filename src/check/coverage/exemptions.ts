/** Every reason for which a state need not reach its model's goal. `src/check/README.md` has the conditions and their tests. */

/** The states that each reason covers, in the words of the summary. */
export const exemptedStates = {
  'last try': 'the bounds allow only the current attempt',
  'no election': 'no server leads, and the bounds allow no further election',
  'no round': 'a server would look again, and --rounds allows no further round',
  'no override': 'an override has left the servers with different lists, and without a leader',
  'no call': 'an idle client would have to call, and --calls allows no further call',
  over: 'the model’s own excuse returns "over"',
  'not asked': 'the goal’s own from is false',
} as const

/**
 * Why the goal need not be reachable. `over`: the bounds allow no attempt. `last try`: they allow only the current one,
 * so reaching `over` is enough. All successors of a `last try` are one too, or `over`. Built-in models give a more exact reason
 * in place of `over`. `not asked` exempts a state, but reaching it is not enough for a `last try`.
 */
export type Exemption = keyof typeof exemptedStates

/** All that a goal's `excuse` may return, in an order that is the same in every thread and process. */
export const excuses = [null, ...(Object.keys(exemptedStates) as Exemption[])] as const

/** The exemptions that ask nothing more of a state. */
export const fullExemptions = excuses.filter((each) => each !== null && each !== 'last try')

/** Whether the bounds allow no further attempt. A `last try` must be able to reach such a state, or the goal. */
export const isOver = (excuse: Exemption | null): boolean =>
  excuse !== 'not asked' && fullExemptions.some((each) => each === excuse)

/** The excuse of a state for a goal with a `from`. @param ofBounds the excuse of the model's bounds */
export const excuseFor = (isAsked: boolean, ofBounds: Exemption | null): Exemption | null =>
  isAsked || isOver(ofBounds) ? ofBounds : 'not asked'
