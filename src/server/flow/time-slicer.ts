/**
 * WIRE-85: divides long work into time slices, so that the event loop can read other sockets between them.
 *
 * An owner uses its slicer in one of two ways:
 * - One slice in each iteration of the event loop: `while (hasWork && slicer.mayStep()) step()`. If the time runs out,
 *   `resume` is called after the iteration.
 * - Several slices, such as one for each socket: `begin()`, work while `hasTime()`, then `end()`. The owner reads `usedMs` to
 *   limit their total, and calls `request()` to get `resume` called for the work that is left.
 */
import type { Clock } from '../../base/platform/clock.js'

export class TimeSlicer {
  /** Whether work waits for the next iteration. */
  isWaiting = false
  /** The sum of the slices that `end` has finished since the last reset. Short slices can add up over several iterations. */
  usedMs = 0
  private sliceBeganAt = 0
  /** Whether the reset is pending: a callback that `clock.soon` runs at the end of this iteration. */
  private isResetScheduled = false

  /** @param resume continues the work that had to wait */
  constructor(
    private readonly clock: Pick<Clock, 'elapsed' | 'soon'>,
    private readonly sliceMs: number,
    private readonly resume: () => void,
  ) {}

  begin(): void {
    this.sliceBeganAt = this.clock.elapsed()
  }

  readonly hasTime = (): boolean => this.clock.elapsed() - this.sliceBeganAt < this.sliceMs

  end(): void {
    this.usedMs += this.clock.elapsed() - this.sliceBeganAt
    // The callback that resets `usedMs` has a cost, so it is scheduled only after a full slice of work.
    if (this.usedMs > this.sliceMs) this.beginAndScheduleReset()
  }

  /**
   * Whether another step fits. An iteration's first call begins the slice, and returns true. Once the slice is used up, it
   * returns false and sets `isWaiting`, so that the scheduled reset calls `resume`.
   */
  mayStep(): boolean {
    if (this.isResetScheduled) this.isWaiting ||= !this.hasTime()
    else this.beginAndScheduleReset()
    return !this.isWaiting
  }

  /** Has `resume` called at the end of this iteration. */
  request(): void {
    this.beginAndScheduleReset()
    this.isWaiting = true
  }

  /** Once in an iteration: begins a slice, and schedules the callback that resets this slicer and resumes waiting work. */
  private beginAndScheduleReset(): void {
    if (this.isResetScheduled) return
    this.isResetScheduled = true
    this.begin()
    this.clock.soon(() => {
      const { isWaiting } = this
      this.isResetScheduled = this.isWaiting = false
      this.usedMs = 0
      if (isWaiting) this.resume()
    })
  }
}
