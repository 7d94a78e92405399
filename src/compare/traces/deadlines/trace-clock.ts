/** Measures how long a traced server has run. Timestamps alone don't show that, because its process may have been paused. */
import type { TraceEvent } from '../../../server/trace/trace-event.js'
import type { Coverage } from '../rule-coverage.js'

/** A server may handle inputs for so many milliseconds before it checks its timers. */
export const maxBusyMs = 5000

/** Counts a role's half ticks. They are its HALF_TICK events, or are inferred from its other inputs if those events stop. */
export class TraceClock {
  /** The times of the last input, and of the last HALF_TICK. */
  private lastInput: number
  private lastHalfTick: number
  /** A HALF_TICK before this time doesn't count, so a fast timer shortens no deadline. */
  private earliest = -Infinity
  /** The running time since the last HALF_TICK, less that of the inferred half ticks. */
  private busyMs = 0

  /** @param tickTime without it, only HALF_TICK events count */
  constructor(
    private readonly tickTime: number | undefined,
    now: number,
    private readonly coverage?: Coverage,
  ) {
    this.lastInput = this.lastHalfTick = now
  }

  /** Takes any event of the server. @returns whether a half tick has passed */
  advance({ subsystem, input, time }: TraceEvent): boolean {
    const { tickTime, lastInput } = this
    const isHalfTick = input.type === 'HALF_TICK'
    if (tickTime === undefined) return isHalfTick
    // One input can cause any number of outputs, and no timer runs between them.
    if (subsystem === 'connection' || (subsystem === 'service' && input.type !== 'request')) return false
    this.lastInput = time
    const lateAt = this.lastHalfTick + 1.5 * tickTime
    if (lastInput <= lateAt && time > lateAt)
      this.coverage?.recordUnchecked('whether a pause made a leader or learner miss half ticks')
    return isHalfTick ? this.count(time, tickTime) : this.infer(time - lastInput, tickTime)
  }

  private count(time: number, tickTime: number): boolean {
    this.lastHalfTick = time
    this.busyMs = 0
    if (time < this.earliest) return false
    this.earliest = Math.max(this.earliest + tickTime / 2, time)
    return true
  }

  /** A long gap may be a pause, so only its beginning counts. Inferred half ticks last twice as long, to allow for jitter. */
  private infer(gap: number, tickTime: number): boolean {
    this.busyMs += Math.min(gap, tickTime / 4)
    if (this.busyMs < maxBusyMs + tickTime) return false
    this.busyMs -= tickTime
    return true
  }
}
