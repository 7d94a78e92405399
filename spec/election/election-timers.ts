/**
 * The deadlines of an election, in milliseconds. The machine allows RESEND and SETTLE at any moment, and these functions define
 * when they are due.
 */
import type { ElectionEvent } from './election-types.js'
import type { ElectionState } from './step-election.js'

/** ELECTION-35 */
export interface ResendIntervals {
  readonly first: number
  readonly longest: number
}

export interface ElectionTimers {
  readonly intervals: ResendIntervals
  /** ELECTION-35: the current interval, and its beginning. */
  readonly interval: number
  readonly silentSince: number
  /** ELECTION-44 */
  readonly waitsSince: number
}

/** The machine's state after an event, and the rules that have led there. */
export type TakenStep = ElectionState & { readonly rules: readonly string[] }

export interface Timeout {
  readonly type: 'RESEND' | 'SETTLE'
  readonly rule: string
  readonly at: number
}

/** ELECTION-44 */
const wait = 200

export function firstElectionTimers(
  intervals: ResendIntervals = { first: 200, longest: 60_000 },
): ElectionTimers {
  return { intervals, interval: intervals.first, silentSince: 0, waitsSince: 0 }
}

/** The timers after a step of the machine. */
export function restartTimers(
  timers: ElectionTimers,
  event: ElectionEvent,
  step: TakenStep,
  now: number,
): ElectionTimers {
  const { first, longest } = timers.intervals
  // ELECTION-44. The wait continues after notifications that are ignored, or come from servers without a vote.
  const next = applies(step, 'ELECTION-33', 'ELECTION-42', 'ELECTION-44')
    ? { ...timers, waitsSince: now }
    : timers
  // ELECTION-35
  if (beginsRound(step)) return { ...next, silentSince: now, interval: first }
  if (event.type === 'RESEND')
    return { ...next, silentSince: now, interval: Math.min(2 * next.interval, longest) }
  // ELECTION-62
  const isFromVoter = event.type === 'NOTIFICATION' && step.context.server.voters.includes(event.from)
  return isFromVoter ? { ...next, silentSince: now } : next
}

/** Returns the timeout that will fire for a server in the state `value`, unless a notification arrives first. */
export function nextTimeout(timers: ElectionTimers, value: string): Timeout | undefined {
  const { silentSince, interval, waitsSince } = timers
  if (value === 'looking.collecting')
    return { type: 'RESEND', rule: 'ELECTION-35', at: silentSince + interval }
  if (value === 'looking.settling') return { type: 'SETTLE', rule: 'ELECTION-46', at: waitsSince + wait }
  return undefined
}

export const beginsRound = (step: TakenStep): boolean =>
  step.value.startsWith('looking') &&
  applies(step, 'ELECTION-23', 'ELECTION-24', 'ELECTION-34', 'ELECTION-77')

/**
 * Whether a server may skip the final wait, because every voter has voted or is unreachable (ELECTION-49).
 * @param voted the servers that have sent a vote in this round
 * @param failedAt the time of the last failed connection to each server that has sent nothing since
 */
export function maySettleEarly(
  { value, context }: ElectionState,
  voted: ReadonlySet<number>,
  failedAt: ReadonlyMap<number, number>,
  now: number,
): boolean {
  const { sid, voters, isVoter } = context.server
  const isUnreachable = (voter: number) => now - (failedAt.get(voter) ?? -Infinity) < wait
  const isAccountedFor = (voter: number) => voter === sid || voted.has(voter) || isUnreachable(voter)
  return value === 'looking.settling' && isVoter && voters.every(isAccountedFor)
}

/** ELECTION-39: the time from which a looking server replaces its connection to a silent voter. */
export const reconnectsAt = (heardAt: number, syncLimit: number, tickTime: number): number =>
  heardAt + syncLimit * tickTime

const applies = ({ rules }: TakenStep, ...ids: readonly string[]): boolean =>
  ids.some((id) => rules.includes(id))
