/** Starts a server together with its endpoint for Prometheus, which ends with it. */
import type { Logger } from '../../../base/platform/logger.js'
import type { ServerConfig } from '../../config/config.js'
import type { Family } from '../../metrics/family.js'
import { openMetricsEndpoint } from './endpoint.js'
import { ProcessMetrics } from './process-metrics.js'

/** A server, standalone or a member. */
interface MeasuredServer {
  /** All figures that it has at the moment; fewer while it serves no clients. */
  metricFamilies(): readonly Family[]
  start(): Promise<void>
  /** Rejects after a failure. */
  readonly stopped: Promise<void>
}

/** The endpoint opens first, so that a long start can be watched. */
export async function startMeasured(
  server: MeasuredServer,
  config: ServerConfig,
  logger: Logger,
): Promise<void> {
  if (!config.prometheus) return server.start()
  const own = config.exportProcessInfo ? new ProcessMetrics() : undefined
  const read = () => [...server.metricFamilies(), ...(own?.families() ?? [])]
  const endpoint = await openMetricsEndpoint(config, logger, read)
  const close = () => {
    endpoint.close()
    own?.close()
  }
  try {
    await server.start()
  } catch (error) {
    close()
    throw error
  }
  server.stopped.then(close, close)
}
