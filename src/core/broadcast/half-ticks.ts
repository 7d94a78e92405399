/**
 * The clock of leaders and learners. It counts halves of `tickTime`, the interval of a leader's pings.
 *
 * It advances by one at most for each call. So a process that was paused reads its waiting messages before it times out its
 * peers.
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

  /** Whether a half tick has ended. @param now milliseconds of any monotonic clock */
  passed(now: number): boolean {
    this.dueAt ??= now + this.halfTickMs
    if (now < this.dueAt) return false
    this.dueAt = Math.max(this.dueAt + this.halfTickMs, now)
    this.count++
    return true
  }
}
