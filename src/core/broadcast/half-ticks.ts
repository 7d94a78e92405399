/** Counts time in half ticks, at most one for each call. So a process that was paused reads its messages before it times out. */
export class HalfTicks {
  /** How many have passed. */
  count = 0
  private readonly length: number
  private due: number | undefined

  /** @param tickTime milliseconds */
  constructor(tickTime: number) {
    this.length = tickTime / 2
  }

  /** Whether a half tick has ended. @param now milliseconds of any monotonic clock */
  passed(now: number): boolean {
    this.due ??= now + this.length
    if (now < this.due) return false
    this.due = Math.max(this.due + this.length, now)
    this.count++
    return true
  }
}
