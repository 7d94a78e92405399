/** Measures and logs how late the event loop is (`jvm.pause.monitor`): all requests waited for as long. */
import type { Clock } from '../../base/platform/clock.js'
import type { Logger } from '../../base/platform/logger.js'
import type { ServerConfig } from '../config/config.js'
import type { Summary } from './summary.js'

/** @returns what to call every `jvm.pause.sleep.time.ms`; undefined where pauses are not measured */
export function pauseMonitor(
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
