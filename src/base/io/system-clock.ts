/** This machine's clock and timers. */
import type { Cancel, Clock } from '../platform/clock.js'
import * as real from './real-time.js'

/** 20 days. A timer of Node's with a delay above 2^31 - 1, which is less than 25 days, would fire at once. */
const maxDelay = 20 * 24 * 3_600_000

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
    return measureStalls().total
  }

  workedInStalls(): number {
    return measureStalls().worked
  }

  soon(action: () => void): void {
    real.setImmediate(action)
  }

  every(interval: number, action: () => void): Cancel {
    if (interval <= maxDelay) {
      const timer = this.intervals.setInterval(action, interval)
      return () => this.intervals.clearInterval(timer)
    }
    return everyLong(this.intervals, interval, action)
  }
}

/** Milliseconds between two beats, and that one may be late before it counts. */
const beat = 250

interface Stalls {
  /** The time of the measurement, and the CPU time of the process until then. */
  readonly at: number
  readonly cpu: number
  /** The length of all stalls, and the CPU time in them. */
  readonly total: number
  readonly worked: number
}

/** Shared by the process, and started on first use. */
let lastBeat: Stalls | undefined

function startBeats(): Stalls {
  real
    .setInterval(() => {
      lastBeat = { ...measureStalls(), at: real.elapsed(), cpu: cpuTime() }
    }, beat)
    .unref()
  return { at: real.elapsed(), cpu: cpuTime(), total: 0, worked: 0 }
}

function measureStalls(): Pick<Stalls, 'total' | 'worked'> {
  const { at, cpu, total, worked } = (lastBeat ??= startBeats())
  const late = real.elapsed() - at - beat
  return late > beat ? { total: total + late, worked: worked + Math.min(late, cpuTime() - cpu) } : lastBeat
}

function cpuTime(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** An interval that is too long for one timer, split into several. */
function everyLong({ setTimeout, clearTimeout }: real.Timers, interval: number, action: () => void): Cancel {
  let left = interval
  let timer: real.Timer
  const stretch = () => {
    const delay = Math.min(left, maxDelay)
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
