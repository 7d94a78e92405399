/** WIRE-85: divides long work into pieces of time, one for each turn of the event loop. */
import type { Clock } from '../../base/platform/clock.js'

export class Pieces {
  /** The end of this turn's piece; undefined before its first step. */
  private until: number | undefined
  /** Whether work waits for the next piece. */
  isWaiting = false

  /** @param resume continues the work that had to wait */
  constructor(
    private readonly clock: Pick<Clock, 'elapsed' | 'soon'>,
    private readonly pieceMs: number,
    private readonly resume: () => void,
  ) {}

  /** Whether another step fits into this piece. The first one always does. */
  mayStep(): boolean {
    if (this.until === undefined) this.begin()
    else this.isWaiting ||= this.clock.elapsed() >= this.until
    return !this.isWaiting
  }

  /** Asks for a piece at the end of this turn. */
  request(): void {
    if (this.until === undefined) this.begin()
    this.isWaiting = true
  }

  private begin(): void {
    this.until = this.clock.elapsed() + this.pieceMs
    this.clock.soon(this.end)
  }

  private readonly end = (): void => {
    this.until = undefined
    if (!this.isWaiting) return
    this.isWaiting = false
    this.resume()
  }
}
