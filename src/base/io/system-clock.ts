/** This machine's clock and timers. */
import type { Cancel, Clock } from '../platform/clock.js'
import * as real from './real-time.js'

/** 20 days. A timer of Node's with a delay above 2^31 - 1, which is less than 25 days, would fire at once. */
const longestDelay = 20 * 24 * 3_600_000

export class SystemClock implements Clock {
  private readonly origin = real.timeOfDay() - real.elapsed()

  /** Tests replace the machine's time. @param given milliseconds since 1970, also for sessions */
  constructor(
    private readonly given?: () => number,
    private readonly intervals: real.Timers = real,
  ) {}

  now(): number {
    return this.given === undefined ? real.timeOfDay() : this.given()
  }

  steady(): number {
    return this.given === undefined ? Math.floor(this.origin + real.elapsed()) : this.given()
  }

  elapsed(): number {
    return real.elapsed()
  }

  stoodStill(): number {
    return stoodStill()
  }

  soon(action: () => void): void {
    real.setImmediate(action)
  }

  every(interval: number, action: () => void): Cancel {
    if (interval <= longestDelay) {
      const timer = this.intervals.setInterval(action, interval)
      return () => this.intervals.clearInterval(timer)
    }
    return everyLong(this.intervals, interval, action)
  }
}

/** Milliseconds between two beats, and that one may be late before it counts. */
const beat = 250

/** Shared by the process, and started on first use. */
let stalls: { beatAt: number; total: number } | undefined

function stoodStill(): number {
  if (stalls === undefined) {
    const begun = (stalls = { beatAt: real.elapsed(), total: 0 })
    real
      .setInterval(() => {
        begun.total = stoodStill()
        begun.beatAt = real.elapsed()
      }, beat)
      .unref()
  }
  const late = real.elapsed() - stalls.beatAt - beat
  return stalls.total + (late > beat ? late : 0)
}

/** An interval that is too long for one timer, split into several. */
function everyLong({ setTimeout, clearTimeout }: real.Timers, interval: number, action: () => void): Cancel {
  let left = interval
  let timer: real.Timer
  const stretch = () => {
    const delay = Math.min(left, longestDelay)
    left -= delay
    timer = setTimeout(() => {
      const isOver = left === 0
      if (isOver) left = interval
      stretch()
      if (isOver) action()
    }, delay)
  }
  stretch()
  return () => clearTimeout(timer)
}
