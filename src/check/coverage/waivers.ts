/** Every reason for which a state need not reach its model's goal. `src/check/README.md` has the conditions and their tests. */

/** The states that each reason covers, in the words of the summary. */
export const waivers = {
  'no election': 'no server leads, and the bounds allow no further election',
  'no round': 'a server would look again, and --rounds allows no further round',
  'no override': 'an override has left the servers with different lists, and without a leader',
  'no call': 'an idle client would have to call, and --calls allows no further call',
  over: 'the model’s own excuse returns "over"',
  'not asked': 'the goal’s own from is false',
} as const

export type Waiver = keyof typeof waivers

/** The reasons in a fixed order, which is the same in every thread and process. */
export const allWaivers = Object.keys(waivers) as readonly Waiver[]

/** All that a goal's `excuse` may return. */
export const excuses: readonly (Waiver | 'last try' | null)[] = [null, 'last try', ...allWaivers]

/** Whether the bounds allow no further attempt. A `last try` must be able to reach such a state, or the goal. */
export const isOver = (excuse: Waiver | 'last try' | null): boolean =>
  excuse !== 'not asked' && allWaivers.some((each) => each === excuse)

/** The excuse of a state for a goal with a `from`. @param ofBounds the excuse of the model's bounds */
export const excuseFor = (
  isAsked: boolean,
  ofBounds: Waiver | 'last try' | null,
): Waiver | 'last try' | null => (isAsked || isOver(ofBounds) ? ofBounds : 'not asked')
