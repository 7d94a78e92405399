/** A clock that moves only when a test advances it. */
import type { Cancel, Clock } from '../../../src/base/platform/clock.js'

interface Timer {
  due: number
  readonly interval: number
  readonly action: () => void
}

export class ManualClock implements Clock {
  private time = 0
  private readonly timers = new Set<Timer>()

  readonly now = (): number => this.time
  readonly steady = this.now
  readonly elapsed = this.now

  soon(action: () => void): void {
    queueMicrotask(action)
  }

  every(interval: number, action: () => void): Cancel {
    const timer = { due: this.time + interval, interval, action }
    this.timers.add(timer)
    return () => void this.timers.delete(timer)
  }

  advance(ms: number): void {
    const end = this.time + ms
    for (;;) {
      const [first] = [...this.timers].sort((a, b) => a.due - b.due)
      if (first === undefined || first.due > end) break
      this.time = first.due
      first.due += first.interval
      first.action()
    }
    this.time = end
  }
}
