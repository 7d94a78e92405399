/** Counts time in half ticks, at most one for each call. So a process that was paused reads its messages before it times out. */
export class HalfTicks {
  /** How many have passed. */
  count = 0
  private readonly halfTickMs: number
  private dueAt: number | undefined

  /** @param tickTime milliseconds */
  constructor(tickTime: number) {
    this.halfTickMs = tickTime / 2
  }

  /** Whether a half tick has ended. @param now milliseconds of any monotonic clock */
  passed(now: number): boolean {
    this.dueAt ??= now + this.halfTickMs
    if (now < this.dueAt) return false
    this.dueAt = Math.max(this.dueAt + this.halfTickMs, now)
    this.count++
    return true
  }
}
