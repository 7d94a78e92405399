/** Serves the metrics to Prometheus by HTTP, at the path of Apache's provider. */
import type { IncomingMessage, Server as HttpServer, ServerResponse } from 'node:http'
import type { Logger } from '../../../base/platform/logger.js'
import type { ServerConfig } from '../../config/config.js'
import { ConfigError } from '../../config/config-error.js'
import type { Family } from '../../metrics/family.js'
import { contentType, prometheusText } from '../../metrics/prometheus-text.js'
import { RecentQuantiles } from '../../metrics/recent-quantiles.js'
import { RepeatLimit } from '../../repeat-limit.js'
import { oneAtATime } from '../admin/one-at-a-time.js'
import { createHttpServer } from '../http.js'
import { guardFiles } from '../open-files.js'
import { listenOn, portOf } from '../../../base/io/listening.js'
import { elapsed } from '../../../base/io/real-time.js'

const path = '/metrics'
/** Milliseconds that a client may take for its request, or without reading. */
const timeout = 10_000
const maxConnections = 100

interface MetricsEndpoint {
  readonly port: number
  /** Frees the port at once. */
  close(): void
}

/** @param read the current metrics @throws ConfigError when the port can't be had */
export async function openMetricsEndpoint(
  { metricsPort: port, metricsHost: host }: ServerConfig,
  logger: Logger,
  read: () => readonly Family[],
): Promise<MetricsEndpoint> {
  const recent = new RecentQuantiles(elapsed)
  const excesses = new RepeatLimit((fields, message) => logger.warn(fields, message))
  const answer = (request: IncomingMessage, response: ServerResponse): void => {
    excesses.tick(elapsed())
    const refusal = refusalOf(request)
    if (refusal !== undefined) {
      response.writeHead(refusal.status, { allow: 'GET, HEAD' }).end(`${refusal.text}\n`)
      return
    }
    try {
      const text = prometheusText(read(), recent, namesIn(request))
      response.writeHead(200, { 'content-type': contentType }).end(text)
    } catch (error) {
      logger.error({ err: error }, 'the metrics can’t be read')
      response.writeHead(500).end()
    }
  }
  const closed = (peer: string, reason: string): void =>
    excesses.write('excess', elapsed(), { peer }, `metrics for Prometheus: connection closed: ${reason}`)
  const listener = oneAtATime(answer, closed)
  const make = (): HttpServer => {
    const server = createHttpServer({ requestTimeout: timeout, headersTimeout: timeout }, listener)
    server.setTimeout(timeout)
    server.maxConnections = maxConnections
    return server.on('connection', guardFiles('operators', closed))
  }
  try {
    const servers = (await listenOn({ host, port }, make)) as readonly HttpServer[]
    const taken = portOf(servers[0]!)
    logger.info({ port: taken }, 'metrics for Prometheus')
    return {
      port: taken,
      close: () => {
        for (const server of servers) {
          server.close()
          server.closeAllConnections()
        }
      },
    }
  } catch (error) {
    const { message } = error as Error
    throw new ConfigError(
      `the port for metrics can't be opened (${message}); set metricsProvider.httpPort to a free port, and metricsProvider.httpHost to an address of this machine`,
    )
  }
}

function refusalOf({ method, url = '' }: IncomingMessage): { status: number; text: string } | undefined {
  if (url.split('?', 1)[0] !== path) return { status: 404, text: `The metrics are at ${path}.` }
  if (method !== 'GET' && method !== 'HEAD') return { status: 405, text: 'Only GET is supported.' }
  return undefined
}

/** The samples that are asked for, as `?name[]=X`; undefined for all. */
function namesIn({ url = '' }: IncomingMessage): ReadonlySet<string> | undefined {
  const names = new URLSearchParams(url.slice(path.length)).getAll('name[]')
  return names.length === 0 ? undefined : new Set(names)
}
