/** The corpus's changes of `ensemble`, and whether each leaves the proof. */
import type { Bounds } from '../../check/verdicts/compared-models.js'
import type { Case } from '../../check/verdicts/corpus/case.js'
import { largerWorlds } from '../../check/verdicts/corpus/larger-worlds.js'
import { corpus } from '../../check/verdicts/test-corpus.js'

/** A change whose functions fail is neither safe nor unsafe. */
export const changes: readonly Case[] = [...corpus, ...largerWorlds].filter(
  ({ model, verdict }) => model === 'ensemble' && verdict !== 'failed',
)

/** Why an unsafe change stays within the proof. The names are the rows of the table in `src/check/README.md`. */
export const reasons = {
  liveness: 'stays within: a liveness bug',
  packet: 'stays within: a packet has no rule',
  other: 'stays within: another fault outside the guarantees',
} as const
export const leaves = 'leaves the proof'
const within = 'stays within: safe'
export type Outcome = typeof leaves | typeof within | (typeof reasons)[keyof typeof reasons]

/** The rules of which the proof says nothing. A change that violates another rule must leave it, or be named below. */
export const uncoveredRules: Readonly<Record<string, Outcome>> = {
  'BROADCAST-59': reasons.liveness,
  'BROADCAST-80': reasons.liveness,
  'BROADCAST-85': reasons.liveness,
  'SERVICE-12': reasons.liveness,
  'BROADCAST-82': reasons.packet,
  'SERVICE-23': reasons.other,
  'SERVICE-28': reasons.other,
  variant: reasons.other,
}

const byName: Readonly<Record<string, Outcome>> = {
  // These three name no rule.
  'a follower forwards nothing': reasons.liveness,
  'a follower stays with a leader that it cannot hear': reasons.liveness,
  'a leader whose disk has failed leads on': reasons.packet,
  // The proof needs rising zxids, and no consecutive ones.
  'a leader leaves out a zxid': reasons.other,
  // The snapshot has the right writes, under an earlier zxid.
  'a learner is not sent what is committed while it is synchronized': reasons.other,
  // It is safe, but the proof knows no epoch without discovery.
  'a leader goes on in the next epoch when its counters are used up': leaves,
}

export const isUnsafe = ({ verdict }: Case): boolean => verdict === 'violated'

export const outcomeOf = (each: Case): Outcome =>
  byName[each.change] ?? (isUnsafe(each) ? (uncoveredRules[each.rule ?? ''] ?? leaves) : within)

/** These changes leave the proof in a smaller world than their violation is known to need. */
export const smallerBounds: Readonly<Record<string, Bounds>> = {
  'discovery ends when one follower has accepted the epoch': { epochs: 1, crashes: 0 },
  'the leader breaks a tie in discovery': { epochs: 1, crashes: 0 },
  'a follower accepts an epoch again as if it were new': { epochs: 2, crashes: 1 },
}

/** The searches that end at a number of states. All others are complete. */
export const stateLimits: Readonly<Record<string, number>> = {
  'a follower stays with a leader that it cannot hear': 20_000,
  'a leader pings the learners that wait whenever another connects and the quorum is still short': 20_000,
  'a leader of more than five followers sends its offer twice, against loss': 20_000,
}
