/** WIRE-85: measures the work for clients in each round of the event loop, and schedules a turn for the work that has to wait. */
import type { Clock } from '../../base/platform/clock.js'
import type { Limits } from '../limits.js'

export class Turns {
  /** Milliseconds of work in this round. */
  private busy = 0
  private began = 0
  private isScheduled = false

  /** @param work does some of the waiting work, after the inputs of a round */
  constructor(
    private readonly clock: Pick<Clock, 'elapsed' | 'soon'>,
    private readonly limits: Limits,
    private readonly work: () => void,
  ) {}

  /** Whether this round has had its piece of work. */
  get isSpent(): boolean {
    return this.busy >= this.limits.pieceMs
  }

  /** Whether the current turn may continue. */
  readonly hasTime = (): boolean => this.clock.elapsed() - this.began < this.limits.turnMs

  begin(): void {
    this.began = this.clock.elapsed()
  }

  end(): void {
    this.busy += this.clock.elapsed() - this.began
    // Only a scheduled turn shows where a round ends. Rounds with little work share one.
    if (this.busy > this.limits.turnMs) this.schedule()
  }

  schedule(): void {
    if (this.isScheduled) return
    this.isScheduled = true
    this.clock.soon(() => {
      this.isScheduled = false
      this.busy = 0
      this.work()
    })
  }
}
