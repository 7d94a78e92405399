/** The timeouts of replication (BROADCAST-69, BROADCAST-87, SESSION-56), and how they are measured. Times are milliseconds. */
import type { ServerConfig } from './config/config.js'

export interface Timeouts {
  /** The total delay of writes for one learner that the quorum doesn't need. */
  readonly learnerDelay: number
  /** How far such a learner may be behind. A silent one is dropped earlier (BROADCAST-62). */
  readonly learnerLag: number
  /** How long a learner has to keep up after either timeout, until writes wait for it again. */
  readonly probation: number
  /** How long an overdue session waits for its server's report. */
  readonly report: number
  /** One fsync of a member. */
  readonly fsync: number
  /** The total delay of writes for a leader's slow log. */
  readonly logDelay: number
  /** The lag at which a leader doesn't rely on a follower for its quorum. */
  readonly quorumLag: number
  /** From a proposal to its commit. Also the total time for which a leader's quorum may lag. */
  readonly commit: number
  /** How long a leader that has resigned stays out of elections. */
  readonly abstention: number
  /** The same after two failures in a row. */
  readonly longAbstention: number
  /** The time without progress after which probes fail. */
  readonly readiness: number
}

/** A standalone server needs no `syncLimit`. */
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
