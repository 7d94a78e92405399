/** A clock that only the test advances. The event loop turns as usual, so it works beside real sockets and files. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Cancel, Clock } from '../../src/base/platform/clock.js'

interface Timer {
  due: number
  readonly interval: number
  readonly action: () => void
}

const stepMs = 10

export class ManualClock implements Clock {
  private time = 0
  private readonly timers = new Set<Timer>()

  /** @param now the time of day, for a test that keeps its own */
  constructor(readonly now = (): number => 1_700_000_000_000 + this.time) {}

  steady(): number {
    return this.now()
  }

  elapsed(): number {
    return this.time
  }

  soon(action: () => void): void {
    setImmediate(action)
  }

  every(interval: number, action: () => void): Cancel {
    const timer = { due: this.time + interval, interval, action }
    this.timers.add(timer)
    return () => void this.timers.delete(timer)
  }

  /** Moves the time, and runs each due timer at its own time. */
  advance(ms: number): void {
    const end = this.time + ms
    for (;;) {
      const [next] = [...this.timers].sort((a, b) => a.due - b.due)
      if (next === undefined || next.due > end) break
      this.time = Math.max(this.time, next.due)
      next.due = this.time + next.interval
      next.action()
    }
    this.time = end
  }

  /** Moves the time like a pause of the process: due timers run late, and once. */
  stall(ms: number): void {
    this.time += ms
    this.advance(0)
  }

  /** Advances in small steps, between which promises settle. */
  async pass(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= stepMs) {
      this.advance(Math.min(left, stepMs))
      await nextTurn()
    }
  }

  /** Advances no faster than real time until the work is done, for work that needs both timers and I/O. */
  runDuring<T>(work: Promise<T>): Promise<T> {
    const timer = setInterval(() => this.advance(stepMs), stepMs)
    return work.finally(() => clearInterval(timer))
  }
}
