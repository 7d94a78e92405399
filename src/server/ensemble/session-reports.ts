/**
 * Keeps a leader from expiring live sessions because a learner's report is late (WIRE-86, SESSION-56).
 *
 * A report is a learner's PING, with its active sessions. A late report is "excused" if the leader was paused, or other packets
 * fill the connection. Meanwhile that learner's sessions expire only up to the time that its reports cover. All times are
 * `Clock.steady`.
 *
 * A learner reports twice per tick (`tickTime`). Example: the last report came at 10 s, and the leader paused until 15 s. A
 * session that was due at 12 s survives until the queued reports cover 12 s, or the excuse ends.
 */

export class SessionReports {
  private reportedAt: number
  /** The time up to which the clients' activity has been reported. */
  private coveredUntil: number
  /** SESSION-57: sessions that were due by this time expire even without a report. It trails the clock by `syncTimeout`. */
  private timedOutUntil: number
  /** The last poll, which is a call of {@link tick}. */
  private polledAt: number
  /**
   * The ends of the two excuses: the leader's own delay, and the learner's other packets. Each outlasts its cause by two ticks.
   */
  private stalledUntil = -Infinity
  private congestedUntil = -Infinity
  /** The last poll at which the learner was sending. */
  private busyAt = -Infinity
  /** Whether bytes have arrived since the last poll. */
  private isHeard = false

  constructor(
    private readonly tickTime: number,
    private readonly syncTimeout: number,
    now: number,
  ) {
    this.timedOutUntil = now - syncTimeout
    this.reportedAt = this.coveredUntil = this.polledAt = now
  }

  /** This learner's sessions may expire only if they were due by this time. Without an excuse there is no such limit. */
  get heardUntil(): number {
    return this.isExcused ? Math.max(this.coveredUntil, this.timedOutUntil) : Infinity
  }

  heard(): void {
    this.isHeard = true
  }

  /**
   * A report may be old when it is read, so it advances `coveredUntil` by one tick at most. Two reports arrive per tick, so
   * `coveredUntil` still catches up with the clock.
   */
  reported(now: number): void {
    this.reportedAt = now
    this.coveredUntil = Math.min(now, this.coveredUntil + this.tickTime)
  }

  /**
   * Polls the connection. The leader calls this several times per half tick, so a longer gap means that it was paused.
   * @param isBackedUp whether packets wait at the leader, in either direction
   * @param isMidPacket whether only a part of the learner's last packet has arrived
   */
  tick(now: number, isBackedUp: boolean, isMidPacket: boolean): void {
    const { tickTime } = this
    const hasPaused = now - this.polledAt > tickTime / 2
    // A report is due after half a tick. The third quarter is tolerance.
    const isReportLate = now - this.reportedAt > tickTime * 0.75
    if (hasPaused || isBackedUp) this.stalledUntil = now + 2 * tickTime
    if (this.isHeard && isReportLate) this.congestedUntil = now + 2 * tickTime
    if (this.isHeard || isMidPacket) this.busyAt = now
    // No report waits on an idle connection. Otherwise a single ACK or request would prolong dead sessions by two ticks.
    if (now - this.busyAt >= tickTime / 2) this.congestedUntil = -Infinity
    // A pause of the leader doesn't count towards `syncTimeout`. Afterwards `timedOutUntil` catches up at twice the clock's
    // speed.
    const unpausedTime = Math.min(now - this.polledAt, tickTime / 2)
    this.timedOutUntil = Math.min(now - this.syncTimeout, this.timedOutUntil + 2 * unpausedTime)
    this.polledAt = now
    this.isHeard = false
    if (!this.isExcused) this.coveredUntil = this.reportedAt
  }

  private get isExcused(): boolean {
    return this.polledAt < Math.max(this.stalledUntil, this.congestedUntil)
  }
}
