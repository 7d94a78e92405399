/**
 * WIRE-86, SESSION-56: how far a leader knows the activity of one learner's clients. A report that the leader's pause or a full
 * connection delays is no silence of these clients. All times are `Clock.steady`.
 */

export class SessionReports {
  private reportedAt: number
  private coveredUntil: number
  private tickedAt: number
  private excusedUntil = -Infinity
  /** Whether bytes have arrived since the last tick. */
  private isHeard = false

  constructor(
    private readonly tickTime: number,
    now: number,
  ) {
    this.reportedAt = this.coveredUntil = this.tickedAt = now
  }

  /** Sessions of this learner that are due later don't expire yet. */
  get heardUntil(): number {
    return this.tickedAt < this.excusedUntil ? this.coveredUntil : Infinity
  }

  heard(): void {
    this.isHeard = true
  }

  /** A report may be old when it is read, so it covers one more tick at most. Two arrive in a tick, which makes up for a delay. */
  reported(now: number): void {
    this.reportedAt = now
    this.coveredUntil = Math.min(now, this.coveredUntil + this.tickTime)
  }

  /** Called several times in half a tick. @param isBackedUp whether packets wait at the leader, in either direction */
  tick(now: number, isBackedUp: boolean): void {
    const { tickTime } = this
    const hasPaused = now - this.tickedAt > tickTime / 2
    const isBehindOtherPackets = this.isHeard && now - this.reportedAt > tickTime * 0.75
    if (hasPaused || isBackedUp || isBehindOtherPackets) this.excusedUntil = now + 2 * tickTime
    else if (now >= this.excusedUntil) this.coveredUntil = this.reportedAt
    this.tickedAt = now
    this.isHeard = false
  }
}
