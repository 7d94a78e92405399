/**
 * The timeouts for slow disks and slow members, derived from `tickTime`, `initLimit` and `syncLimit` (BROADCAST-69,
 * BROADCAST-87, SESSION-56). Times are milliseconds.
 */
import type { ServerConfig } from './config/config.js'

export interface Timeouts {
  /** How long writes may wait in total for one learner that the quorum doesn't need. */
  readonly learnerDelay: number
  /** How far such a learner may be behind. A silent one is dropped earlier (BROADCAST-62). */
  readonly learnerLag: number
  /** After exceeding `learnerDelay` or `learnerLag`, a learner must keep up for this long before writes wait for it again. */
  readonly probation: number
  /** How long the leader delays a session's expiry while a learner's report of active sessions is late. */
  readonly report: number
  /** How long one fsync of a member may take. */
  readonly fsync: number
  /** How long writes may wait in total for a leader's slow log, before it resigns. */
  readonly logDelay: number
  /** The lag at which a leader doesn't rely on a follower for its quorum. */
  readonly quorumLag: number
  /** How long a proposal may stay uncommitted, or the quorum may lag in total, before the leader resigns. */
  readonly commit: number
  /** How long a leader that has resigned stays out of elections. */
  readonly abstention: number
  /** The same after two failures in a row. */
  readonly longAbstention: number
  /** The time without progress after which health probes fail. */
  readonly readiness: number
}

/** The default for a standalone server, whose configuration needs no `syncLimit`. */
const usualSyncLimit = 5

export function deriveTimeouts({ tickTime, initLimit, syncLimit }: ServerConfig): Timeouts {
  const syncLimitMs = tickTime * (syncLimit > 0 ? syncLimit : usualSyncLimit)
  return {
    learnerDelay: syncLimitMs / 3,
    learnerLag: syncLimitMs + tickTime,
    probation: initLimit * tickTime,
    report: syncLimitMs,
    fsync: syncLimitMs,
    logDelay: syncLimitMs / 2,
    quorumLag: Math.max(syncLimitMs / 2, tickTime),
    commit: 2 * syncLimitMs,
    abstention: 2 * tickTime,
    longAbstention: (Math.max(initLimit, syncLimit) + 2) * tickTime,
    readiness: Math.max(syncLimitMs / 2, 2000),
  }
}

/** The time between the calls of a timer. A pause of the process counts as half a tick, so that it causes no timeout. */
export class Stopwatch {
  private last: number | undefined

  constructor(private readonly tickTime: number) {}

  lap(now: number): number {
    const ms = Math.min(now - (this.last ?? now), this.tickTime / 2)
    this.last = now
    return ms
  }
}
