/**
 * This file defines the deadlines of an election, in milliseconds. `election-machine.ts` allows RESEND and SETTLE at any
 * moment, and these functions define when they are due.
 */
import type { ElectionEvent } from './election-types.js'
import type { ElectionState } from './step-election.js'

/** ELECTION-35: how long a looking server waits before it resends its vote. The wait doubles from `first` up to `longest`. */
export interface ResendIntervals {
  readonly first: number
  readonly longest: number
}

export interface ElectionTimers {
  readonly intervals: ResendIntervals
  /**
   * ELECTION-35: the server resends its vote once it has received nothing for `interval` milliseconds, counted from
   * `silentSince`.
   */
  readonly interval: number
  readonly silentSince: number
  /** ELECTION-44: the time at which the server's wait for a better vote began or was last restarted. */
  readonly waitsSince: number
}

/** A server's election state after an event, with the ids of the rules that the transition applied. */
export type TakenStep = ElectionState & { readonly rules: readonly string[] }

export interface Timeout {
  readonly type: 'RESEND' | 'SETTLE'
  readonly rule: string
  readonly at: number
}

/** ELECTION-44: how many milliseconds a server waits for a better vote once a quorum agrees with its own. */
const wait = 200

export function firstElectionTimers(
  intervals: ResendIntervals = { first: 200, longest: 60_000 },
): ElectionTimers {
  return { intervals, interval: intervals.first, silentSince: 0, waitsSince: 0 }
}

/** Returns a server's timers after it has handled an event, restarting those that the event affects. */
export function restartTimers(
  timers: ElectionTimers,
  event: ElectionEvent,
  step: TakenStep,
  now: number,
): ElectionTimers {
  const { first, longest } = timers.intervals
  // ELECTION-44: the wait for a better vote restarts, except after a notification that is ignored or comes from a non-voter.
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
  applies(step, 'ELECTION-22', 'ELECTION-23', 'ELECTION-24', 'ELECTION-34', 'ELECTION-77')

/**
 * Whether a server may skip the wait for a better vote, because every voter has voted or is unreachable (ELECTION-49).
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
  return (
    value === 'looking.settling' && isVoter && context.own.origin !== 'empty' && voters.every(isAccountedFor)
  )
}

/**
 * ELECTION-39: returns the time at which a looking server replaces its connection to a voter that has been silent since
 * `heardAt`.
 */
export const reconnectsAt = (heardAt: number, syncLimit: number, tickTime: number): number =>
  heardAt + syncLimit * tickTime

const applies = ({ rules }: TakenStep, ...ids: readonly string[]): boolean =>
  ids.some((id) => rules.includes(id))
