/** Looks for a server that takes writes while the client is on a read-only one (CLIENT-73). */
import type { Cancel } from '../../base/platform/clock.js'

export interface SearchHost {
  after(ms: number, action: () => void): Cancel
  /** Asks the next server whether it takes writes. Without this, the client stays until its server closes the connection. */
  askWritable?(answered: (isWritable: boolean) => void): void
}

const [firstWait, maxWait] = [100, 60_000]

export class WritableSearch {
  private cancelTimer: Cancel = () => {}
  private isRunning = false

  constructor(
    private readonly host: SearchHost,
    private readonly found: () => void,
  ) {}

  start(): void {
    this.isRunning = true
    this.wait(firstWait)
  }

  stop(): void {
    this.isRunning = false
    this.cancelTimer()
  }

  private wait(ms: number): void {
    this.cancelTimer = this.host.after(ms, () => {
      this.host.askWritable?.((isWritable) => {
        if (isWritable && this.isRunning) this.found()
      })
      this.wait(Math.min(2 * ms, maxWait))
    })
  }
}
