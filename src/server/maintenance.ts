/** The regular work of every server: logs pauses of the process, deletes unused containers, and purges old files. */
import type { Clock } from '../base/platform/clock.js'
import type { Logger } from '../base/platform/logger.js'
import type { ServerConfig } from './config/config.js'
import { pauseMonitor } from './metrics/pause-monitor.js'
import type { ServerMetrics } from './metrics/server-metrics.js'
import type { ServerTimers } from './server-timers.js'
import { StallNotice } from './stall-notice.js'

const hour = 3_600_000

export interface Maintained {
  readonly clock: Clock
  readonly config: ServerConfig
  readonly logger: Logger
  readonly metrics: ServerMetrics
  /** Deletes containers without children. @param now milliseconds since 1970 */
  reap(now: number): void
  purge(): void
}

export function startMaintenance(
  timers: ServerTimers,
  { clock, config, logger, metrics, reap, purge }: Maintained,
): void {
  const stalls = new StallNotice(clock, logger)
  timers.every(1000, () => stalls.tick())
  const checkPause = pauseMonitor(clock, config, logger, metrics.eventLoop.pauses)
  if (checkPause !== undefined) timers.every(config.pauseIntervalMs, checkPause)
  timers.every(config.containerCheckIntervalMs, () => reap(clock.now()))
  if (config.purgeInterval === 0) return
  // At once too: a server that is restarted more often than that would never purge.
  purge()
  timers.every(config.purgeInterval * hour, purge)
}
