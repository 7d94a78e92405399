/** Allows one command in each interval. */
export class RateLimit {
  private last = -Infinity

  /** @param interval milliseconds */
  constructor(private readonly interval: number) {}

  /** @param now milliseconds of a monotonic clock @returns whether this is the interval's first command */
  allows(now: number): boolean {
    if (now - this.last < this.interval) return false
    this.last = now
    return true
  }
}
