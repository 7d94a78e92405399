/** Logs when the process was paused, so that its delays aren't blamed on the disk or another server. */
import type { Clock } from '../base/platform/clock.js'
import type { Logger } from '../base/platform/logger.js'

/** Milliseconds that are worth a line. */
const worthALine = 2000

export class StallNotice {
  private reported: number

  constructor(
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {
    this.reported = clock.stoodStill?.() ?? 0
  }

  tick(): void {
    const total = this.clock.stoodStill?.() ?? 0
    const ms = total - this.reported
    this.reported = total
    if (ms >= worthALine)
      this.logger.warn(
        { ms: Math.round(ms) },
        `this process did not run for ${(ms / 1000).toFixed(1)} s: it was stopped, or starved of CPU time; other servers may have dropped it`,
      )
  }
}
