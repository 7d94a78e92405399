/**
 * This class holds the two timers of an election. One is the wait for a better vote once a quorum agrees (ELECTION-44), and
 * the other is the exponential backoff for resending the vote (ELECTION-35). The caller sets `now`.
 */

/** ELECTION-44: how long a server waits for a better vote once a quorum agrees with its own. */
export const finalizeWaitMs = 200
/**
 * ELECTION-35: how long a looking server waits before it resends its vote, in milliseconds. The wait doubles from `first` up
 * to `longest`.
 */
export interface RepetitionIntervals {
  readonly first: number
  readonly longest: number
}

const defaultIntervals: RepetitionIntervals = { first: 200, longest: 60_000 }

export class ElectionTimes {
  /** Milliseconds of a monotonic clock. */
  now = 0
  private settlesAt = 0
  private resendsAt = 0
  /** How many milliseconds must pass without a notification before this server resends its vote. */
  private interval: number

  constructor(private readonly intervals = defaultIntervals) {
    this.interval = intervals.first
  }

  beginRound(): void {
    this.interval = this.intervals.first
    this.postponeResend()
  }

  /** Restarts the timer for resending this server's vote. The vote is only resent after a period without notifications. */
  postponeResend(): void {
    this.resendsAt = this.now + this.interval
  }

  get isResendDue(): boolean {
    return this.now >= this.resendsAt
  }

  lengthenInterval(): void {
    this.interval = Math.min(2 * this.interval, this.intervals.longest)
    this.postponeResend()
  }

  restartWait(): void {
    this.settlesAt = this.now + finalizeWaitMs
  }

  get isWaitOver(): boolean {
    return this.now >= this.settlesAt
  }
}
