/**
 * Keeps a leader from expiring live sessions because a learner's report is late (WIRE-86, SESSION-56).
 *
 * A report is a learner's PING, with its active sessions. A late report is "excused" if the leader was paused, or other packets
 * fill the connection. Meanwhile that learner's sessions expire only up to the time that its reports cover. All times are
 * `Clock.steady`.
 */

export class SessionReports {
  private reportedAt: number
  /** The time up to which the clients' activity has been reported. */
  private coveredUntil: number
  /** SESSION-57: sessions that were due by this time expire without a report. */
  private timedOutUntil: number
  private tickedAt: number
  /** The ends of the two excuses: the leader's own delay, and the learner's other packets. */
  private stalledUntil = -Infinity
  private congestedUntil = -Infinity
  /** The last tick at which the learner was sending. */
  private busyAt = -Infinity
  /** Whether bytes have arrived since the last tick. */
  private isHeard = false

  constructor(
    private readonly tickTime: number,
    private readonly timeout: number,
    now: number,
  ) {
    this.timedOutUntil = now - timeout
    this.reportedAt = this.coveredUntil = this.tickedAt = now
  }

  /** Sessions of this learner that are due later don't expire yet. */
  get heardUntil(): number {
    return this.isExcused ? Math.max(this.coveredUntil, this.timedOutUntil) : Infinity
  }

  heard(): void {
    this.isHeard = true
  }

  /** A report may be old when it is read, so it covers one more tick at most. Two arrive in a tick, which makes up for a delay. */
  reported(now: number): void {
    this.reportedAt = now
    this.coveredUntil = Math.min(now, this.coveredUntil + this.tickTime)
  }

  /**
   * Called several times in half a tick.
   * @param isBackedUp whether packets wait at the leader, in either direction
   * @param isMidPacket whether only a part of the learner's last packet has arrived
   */
  tick(now: number, isBackedUp: boolean, isMidPacket: boolean): void {
    const { tickTime } = this
    const hasPaused = now - this.tickedAt > tickTime / 2
    const isReportLate = now - this.reportedAt > tickTime * 0.75
    if (hasPaused || isBackedUp) this.stalledUntil = now + 2 * tickTime
    if (this.isHeard && isReportLate) this.congestedUntil = now + 2 * tickTime
    if (this.isHeard || isMidPacket) this.busyAt = now
    // No report waits on an idle connection. Otherwise a single ACK or request would prolong dead sessions by two ticks.
    if (now - this.busyAt >= tickTime / 2) this.congestedUntil = -Infinity
    // The timeout skips the leader's own pause, and then catches up at twice the speed.
    const ran = Math.min(now - this.tickedAt, tickTime / 2)
    this.timedOutUntil = Math.min(now - this.timeout, this.timedOutUntil + 2 * ran)
    this.tickedAt = now
    this.isHeard = false
    if (!this.isExcused) this.coveredUntil = this.reportedAt
  }

  private get isExcused(): boolean {
    return this.tickedAt < Math.max(this.stalledUntil, this.congestedUntil)
  }
}
