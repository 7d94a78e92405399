/**
 * The production `Clock` of the server: wall-clock time (`now`), monotonic time (`steady`) and timers. It also detects stalls of
 * the event loop, such as GC pauses, by how late a heartbeat timer fires. `stoodStill` returns their total length.
 */
import type { Cancel, Clock } from '../platform/clock.js'
import * as real from './real-time.js'

/** 20 days. A timer of Node's with a delay above 2^31 - 1, which is less than 25 days, would fire at once. */
const maxDelay = 20 * 24 * 3_600_000

export class SystemClock implements Clock {
  private readonly origin = real.timeOfDay() - real.elapsed()

  /** @param fakeNow a test's replacement for both `now` and `steady`, in milliseconds since 1970 */
  constructor(
    private readonly fakeNow?: () => number,
    private readonly intervals: real.Timers = real,
  ) {}

  now(): number {
    return this.fakeNow === undefined ? real.timeOfDay() : this.fakeNow()
  }

  steady(): number {
    return this.fakeNow === undefined ? Math.floor(this.origin + real.elapsed()) : this.fakeNow()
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

/** A heartbeat that is late by more than one such interval counts as a stall. */
const heartbeatMs = 250

interface Stalls {
  /** The time of the measurement, and the CPU time of the process until then. */
  readonly at: number
  readonly cpu: number
  /** The length of all stalls, and the CPU time in them. */
  readonly total: number
  readonly worked: number
}

/** Shared by the process, and started on first use. */
let lastHeartbeat: Stalls | undefined

function startHeartbeat(): Stalls {
  real
    .setInterval(() => {
      lastHeartbeat = { ...measureStalls(), at: real.elapsed(), cpu: cpuTime() }
    }, heartbeatMs)
    .unref()
  return { at: real.elapsed(), cpu: cpuTime(), total: 0, worked: 0 }
}

function measureStalls(): Pick<Stalls, 'total' | 'worked'> {
  const { at, cpu, total, worked } = (lastHeartbeat ??= startHeartbeat())
  const late = real.elapsed() - at - heartbeatMs
  return late > heartbeatMs
    ? { total: total + late, worked: worked + Math.min(late, cpuTime() - cpu) }
    : lastHeartbeat
}

function cpuTime(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** An interval that is too long for one timer, split into several. */
function everyLong({ setTimeout, clearTimeout }: real.Timers, interval: number, action: () => void): Cancel {
  let left = interval
  let timer: real.Timer
  const scheduleNext = () => {
    const delay = Math.min(left, maxDelay)
    left -= delay
    timer = setTimeout(() => {
      const isOver = left === 0
      if (isOver) left = interval
      scheduleNext()
      if (isOver) action()
    }, delay)
  }
  scheduleNext()
  return () => clearTimeout(timer)
}
