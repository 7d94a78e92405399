/** A logger that repeats a line at most once a minute, so that a lasting problem doesn't fill the disk. */
import type { Clock } from '../base/platform/clock.js'
import type { Log, Logger } from '../base/platform/logger.js'
import { RepeatLimit } from './repeat-limit.js'

const period = 60_000

export class LimitedLogger implements Logger {
  readonly debug: Log
  readonly info: Log
  readonly warn: Log
  readonly error: Log
  private readonly limits: RepeatLimit[] = []

  constructor(
    logger: Logger,
    private readonly clock: Clock,
  ) {
    this.debug = logger.debug.bind(logger)
    this.info = this.limited(logger.info.bind(logger))
    this.warn = this.limited(logger.warn.bind(logger))
    this.error = this.limited(logger.error.bind(logger))
  }

  /** Logs how many lines were held back. Without it the next line does. */
  tick(): void {
    for (const limit of this.limits) limit.tick(this.clock.elapsed())
  }

  private limited(log: Log): Log {
    const limit = new RepeatLimit(log, 1, period)
    this.limits.push(limit)
    return (fields, message) => {
      const now = this.clock.elapsed()
      limit.tick(now)
      limit.write(message, now, fields, message)
    }
  }
}
