/** Tracks a simulated client's reply latency, so that the oracle knows when the client must not lose its locks (CLIENT-54). */
export class AnswerTimes {
  private pending: { readonly xid: number; readonly sentAt: number }[] = []
  private timeout = 0
  private resumedAt = -Infinity
  /** The last time that excuses a lost lock: a late reply, a new connection, or the end of a pause, which may lie ahead. */
  private disturbedAt = -Infinity

  constructor(private readonly clock: { readonly now: number }) {}

  connected(timeout: number): void {
    this.pending = []
    this.timeout = timeout
    this.disturb()
  }

  paused(ms: number): void {
    this.resumedAt = Math.max(this.resumedAt, this.clock.now + ms)
    this.disturb(ms)
  }

  disturb(ms = 0): void {
    this.disturbedAt = Math.max(this.disturbedAt, this.clock.now + ms)
  }

  sent(xid: number): void {
    this.pending.push({ xid, sentAt: this.clock.now })
  }

  answered(xid: number): void {
    if (this.isOverdue) this.disturb()
    const at = this.pending.findIndex((each) => each.xid === xid)
    if (at !== -1) this.pending.splice(at, 1)
  }

  isTimelySince(time: number): boolean {
    return this.disturbedAt < time && !this.isOverdue
  }

  /** The rule applies only while every reply arrives within this time. */
  private get maxLatency(): number {
    return this.timeout / (this.clock.now < this.resumedAt + this.timeout ? 20 : 5)
  }

  private get isOverdue(): boolean {
    return this.pending.length > 0 && this.clock.now - this.pending[0]!.sentAt > this.maxLatency
  }
}
