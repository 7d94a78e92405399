/** The regular work of every server: logs pauses of the process, deletes unused containers, and purges old files. */
import type { Clock } from '../base/platform/clock.js'
import type { Logger } from '../base/platform/logger.js'
import type { ServerConfig } from './config/config.js'
import type { ServerMetrics } from './metrics/server-metrics.js'
import type { ServerTimers } from './server-timers.js'
import type { Summary } from './metrics/summary.js'

const hour = 3_600_000

interface MaintenanceParts {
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
  { clock, config, logger, metrics, reap, purge }: MaintenanceParts,
): void {
  const stalls = new StallNotice(clock, logger)
  timers.every(1000, () => stalls.tick())
  const checkPause = pauseMonitor(clock, config, logger, metrics.eventLoop.pauses)
  if (checkPause !== undefined) timers.every(config.pauseIntervalMs, checkPause)
  timers.every(config.containerCheckIntervalMs, () => reap(clock.now()))
  if (config.purgeInterval === 0) return
  // Purges at the start too, or a server that is restarted within each interval would never purge.
  purge()
  timers.every(config.purgeInterval * hour, purge)
}

const minLoggedStallMs = 2000
/** A process that had a CPU for this share of a stall was busy. The share is low, to allow for a loaded machine. */
const busyShare = 0.15

const formatSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`

/**
 * Logs when the process was paused or busy, so that its delays aren't blamed on the disk or another server. The clock keeps
 * two running totals: `stoodStill` is the time in which the event loop stalled, and `workedInStalls` the CPU time used
 * meanwhile. Each tick looks at their growth.
 */
export class StallNotice {
  private stallTotalMs: number
  private cpuTotalMs: number

  constructor(
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {
    this.stallTotalMs = clock.stoodStill?.() ?? 0
    this.cpuTotalMs = clock.workedInStalls?.() ?? 0
  }

  tick(): void {
    const total = this.clock.stoodStill?.() ?? 0
    const ms = total - this.stallTotalMs
    this.stallTotalMs = total
    const cpuTotalMs = this.clock.workedInStalls?.() ?? 0
    const cpuMs = cpuTotalMs - this.cpuTotalMs
    this.cpuTotalMs = cpuTotalMs
    if (ms < minLoggedStallMs) return
    const what =
      cpuMs >= busyShare * ms
        ? `was busy for ${formatSeconds(ms)} and answered nobody: it used ${formatSeconds(cpuMs)} of CPU time`
        : `did not run for ${formatSeconds(ms)}: it was stopped, blocked, or starved of CPU time`
    this.logger.warn(
      { ms: Math.round(ms), cpuMs: Math.round(cpuMs) },
      `this process ${what}; other servers may have dropped it`,
    )
  }
}

/**
 * Measures and logs how late the event loop is (`jvm.pause.monitor`): all requests waited for as long.
 * @returns what to call every `jvm.pause.sleep.time.ms`; undefined where pauses are not measured
 */
function pauseMonitor(
  clock: Clock,
  config: ServerConfig,
  logger: Logger,
  pauses: Summary,
): (() => void) | undefined {
  const { pauseIntervalMs, pauseInfoMs, pauseWarningMs } = config
  let due = clock.elapsed() + pauseIntervalMs
  if (!config.pauseMonitor) return undefined
  return () => {
    const now = clock.elapsed()
    const late = Math.max(0, now - due)
    due = now + pauseIntervalMs
    pauses.add(late)
    if (late <= pauseInfoMs) return
    const level = late > pauseWarningMs ? 'warn' : 'info'
    logger[level]({ ms: Math.round(late) }, 'the event loop paused')
  }
}
