/**
 * This is the clock of leaders and learners. It counts halves of `tickTime`, because a leader pings every half tick.
 *
 * Each call of `passed` advances the clock by at most one, however much time has passed. A process that was paused therefore
 * reads its waiting messages before it concludes that its peers have timed out.
 */
export class HalfTicks {
  /** The number of half ticks that have passed. */
  count = 0
  private readonly halfTickMs: number
  private dueAt: number | undefined

  /** @param tickTime milliseconds */
  constructor(tickTime: number) {
    this.halfTickMs = tickTime / 2
  }

  /**
   * Advances `count` if another half tick has ended, and returns whether it did.
   * @param now milliseconds of any monotonic clock
   */
  passed(now: number): boolean {
    this.dueAt ??= now + this.halfTickMs
    if (now < this.dueAt) return false
    this.dueAt = Math.max(this.dueAt + this.halfTickMs, now)
    this.count++
    return true
  }
}
