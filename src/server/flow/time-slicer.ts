/**
 * WIRE-85: divides long work into time slices, so that the event loop can read other sockets between them.
 *
 * Work with several slices in one iteration of the event loop calls `begin`, `hasTime` and `end`, and `request` if some is
 * left. Work with one slice calls only `mayStep`.
 */
import type { Clock } from '../../base/platform/clock.js'

export class TimeSlicer {
  /** Whether work waits for the next iteration. */
  isWaiting = false
  /** The sum of this iteration's finished slices. */
  usedMs = 0
  private began = 0
  private isScheduled = false

  /** @param resume continues the work that had to wait */
  constructor(
    private readonly clock: Pick<Clock, 'elapsed' | 'soon'>,
    private readonly sliceMs: number,
    private readonly resume: () => void,
  ) {}

  begin(): void {
    this.began = this.clock.elapsed()
  }

  readonly hasTime = (): boolean => this.clock.elapsed() - this.began < this.sliceMs

  end(): void {
    this.usedMs += this.clock.elapsed() - this.began
    // The callback that resets `usedMs` has a cost, so it is scheduled only after a full slice of work.
    if (this.usedMs > this.sliceMs) this.schedule()
  }

  /** For work with one slice in each iteration: whether another step fits. The first one always does. */
  mayStep(): boolean {
    if (this.isScheduled) this.isWaiting ||= !this.hasTime()
    else this.schedule()
    return !this.isWaiting
  }

  /** Asks for a slice at the end of this iteration. */
  request(): void {
    this.schedule()
    this.isWaiting = true
  }

  private schedule(): void {
    if (this.isScheduled) return
    this.isScheduled = true
    this.begin()
    this.clock.soon(() => {
      const { isWaiting } = this
      this.isScheduled = this.isWaiting = false
      this.usedMs = 0
      if (isWaiting) this.resume()
    })
  }
}
