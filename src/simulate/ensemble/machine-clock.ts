/** The clock of a simulated machine, which may drift and whose wall clock may be set. */
import type { Cancel, Clock } from '../../base/platform/clock.js'
import type { EventQueue } from './event-queue.js'

/** Every simulation starts at this time, in milliseconds since 1970. */
const start = 1_700_000_000_000

/** The errors of a machine's clocks, which survive its programs. */
export interface ClockError {
  /** The clock's speed: its milliseconds for each millisecond of the simulation. */
  rate: number
  /** The milliseconds by which the wall clock is ahead. */
  ahead: number
  /** An offset of both the wall clock and the monotonic clock, in milliseconds. */
  skipped: number
}

/** Changes the speed of a machine's clocks. It adjusts the offset, so that they don't jump. */
export function setRate(error: ClockError, rate: number, { now }: EventQueue): void {
  error.skipped += now * (error.rate - rate)
  error.rate = rate
}

export class MachineClock implements Clock {
  /** The program's timers wait until this time of the simulation. */
  pausedUntil = 0
  /** Called whenever the program has work left for the end of its turn. */
  onWork: (() => void) | undefined
  private isStopped = false

  constructor(
    private readonly queue: EventQueue,
    private readonly error: ClockError,
  ) {}

  now(): number {
    return Math.floor(start + this.elapsed() + this.error.ahead)
  }

  steady(): number {
    return Math.floor(start + this.elapsed())
  }

  elapsed(): number {
    return this.queue.now * this.error.rate + this.error.skipped
  }

  soon(action: () => void): void {
    this.onWork?.()
    this.after(0, () => {
      if (!this.isStopped) action()
    })
  }

  every(interval: number, action: () => void): Cancel {
    let isCancelled = false
    const again = () =>
      this.after(interval / this.error.rate, () => {
        if (isCancelled || this.isStopped) return
        again()
        action()
      })
    again()
    return () => void (isCancelled = true)
  }

  /** Runs an action after a delay, or after the pause that the program is in by then. */
  after(delay: number, action: () => void): void {
    const { queue } = this
    queue.after(delay, () => (this.pausedUntil > queue.now ? queue.at(this.pausedUntil, action) : action()))
  }

  /** Stops all timers of this clock. */
  stop(): void {
    this.isStopped = true
  }
}
