/** The periodic timers of a standalone server or ensemble member, which are all cancelled when it stops. */
import type { Cancel, Clock } from '../base/platform/clock.js'

export class ServerTimers {
  private readonly running: Cancel[] = []

  /** @param after called after each action, to flush its output to the clients */
  constructor(
    private readonly clock: Clock,
    private readonly after: () => void,
  ) {}

  get isStopped(): boolean {
    return this.running.length === 0
  }

  every(interval: number, action: () => void): void {
    this.running.push(
      this.clock.every(interval, () => {
        action()
        this.after()
      }),
    )
  }

  stop(): void {
    for (const cancel of this.running.splice(0)) cancel()
  }
}
