/** Runs a standalone server in this process. */
import { randomBytes } from 'node:crypto'
import { resolve } from 'node:path'
import { type Logger, silent } from '../../base/platform/logger.js'
import { defaultConfig, type ServerConfig } from '../config/config.js'
import { deriveLimits } from '../limits.js'
import type { Outside } from '../outside.js'
import { TlsMetrics } from '../metrics/tls-metrics.js'
import { reportOpenAccess } from '../report-open-access.js'
import { type RunningServer, Server } from '../server.js'
import type { Tracer } from '../trace/trace-event.js'
import { clientSasl } from './client-sasl.js'
import { FileDisk } from './disk/file-disk.js'
import { nodeHash } from './hash.js'
import { SocketListener } from './listener.js'
import { nodeCompression } from './disk/node-compression.js'
import { processInfo } from './process-info.js'
import { startMeasured } from './prometheus/start-measured.js'
import { SystemClock } from '../../base/io/system-clock.js'
import { SecureClients } from './tls/secure-clients.js'

/** The options of a server. */
export interface StartOptions {
  /** Settings of `zoo.cfg`; Apache's defaults otherwise. */
  readonly config?: Partial<ServerConfig>
  /** 0: any free port; null: none for plain text. */
  readonly port?: number | null
  readonly host?: string | null
  /** The folder for snapshots, and for logs without `dataLogDir`. */
  readonly dataDir: string
  readonly dataLogDir?: string | null
  readonly tracer?: Tracer
  readonly logger?: Logger
  /** Milliseconds since 1970, instead of the machine's clocks: sessions go by it too. */
  readonly now?: () => number
  /** Called before the log says that it serves. */
  readonly onServing?: () => void
}

/** Starts a server. Rejects when the data can't be read, the folder can't be written, or the port can't be had. */
export async function startServer(options: StartOptions): Promise<RunningServer> {
  const config = configOf(options)
  const { logger = silent, tracer, onServing } = options
  const outside = { ...outsideOf(config, logger, options.now), sasl: await clientSasl(config, logger) }
  const server = new Server(outside, { config, logger, tracer, onServing })
  reportOpenAccess(config, logger)
  await startMeasured(server, config, logger)
  return server
}

/** The settings, with absolute paths for messages. */
function configOf({ config, port, host, dataDir, ...rest }: StartOptions): ServerConfig {
  const whole = { ...defaultConfig(), ...config }
  const dataLogDir = rest.dataLogDir ?? whole.dataLogDir
  return {
    ...whole,
    dataDir: resolve(dataDir),
    dataLogDir: dataLogDir === null ? null : resolve(dataLogDir),
    clientPort: port === undefined ? whole.clientPort : port,
    clientPortAddress: host === undefined ? whole.clientPortAddress : host,
  }
}

/** The environment of a server in this process. */
export function outsideOf(config: ServerConfig, logger: Logger = silent, now?: () => number): Outside {
  const tlsMetrics = new TlsMetrics()
  return {
    disk: new FileDisk(),
    clock: new SystemClock(now),
    listener: new SocketListener({
      keepAlive: config.tcpKeepAlive,
      limits: deriveLimits(config),
      logger,
      secure: (accept) => SecureClients.load(config, logger, tlsMetrics, accept),
      unifies: config.clientPortUnification,
    }),
    tlsMetrics,
    random: Math.random,
    pathSeed: (Math.random() * 2 ** 32) | 0,
    secret: randomBytes(32).toString('hex'),
    hash: nodeHash,
    compression: nodeCompression,
    process: processInfo,
  }
}
