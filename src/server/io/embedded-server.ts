/**
 * A server inside a program or a test: `import { startServer } from 'zoospec/server'`. It takes a free port and a folder of
 * its own, and is gone when it is stopped.
 * @module
 */
import { type Logger, silent } from '../../base/platform/logger.js'
import { checkAccess } from '../config/check-access.js'
import { bareKey } from '../config/counting-lines.js'
import { defaultConfig, type ServerConfig } from '../config/config.js'
import { ConfigError, setKey } from '../config/read-config.js'
import type { RunningServer } from '../server.js'
import { runFakedTicks } from '../../base/io/real-time.js'
import { ScratchFolder } from '../../base/io/scratch-folder.js'
import { checkStandalone } from './disk/check-standalone.js'
import { startServer as startRunning } from './server.js'

export type { Log, Logger } from '../../base/platform/logger.js'

/** The options of a server. */
export interface EmbeddedServerOptions {
  /** The port to listen on; 0, the default: any free one. With `secureClientPort` in `config` there is none by default. */
  readonly port?: number
  /** The address to listen on; 127.0.0.1 by default. */
  readonly host?: string
  /**
   * The folder for the data, which the server never deletes. By default it uses a temporary one, which {@link EmbeddedServer.stop}
   * or the exit of the process deletes. That one stays behind if a signal kills the process, because the server handles no signals.
   */
  readonly dataDir?: string
  /**
   * Keys of `zoo.cfg`: `{ tickTime: 200, extendedTypesEnabled: true }`. Unlike in a file, `tickTime` defaults to 500
   * milliseconds, and all four-letter words are allowed.
   */
  readonly config?: Readonly<Record<string, string | number | boolean>>
  /** The logger; none by default. */
  readonly logger?: Logger
}

/** A server that runs in this process. */
export interface EmbeddedServer {
  /** `HOST:PORT`, as clients want it. If there is only a port for TLS, it is that one's. */
  readonly address: string
  readonly port: number
  /** The port for TLS; -1: none. */
  readonly securePort: number
  /** The folder of its data. */
  readonly dataDir: string
  /** Stops the server cleanly, and deletes a temporary folder. Does nothing after the first call. */
  stop(): Promise<void>
  /** Stops the server as a crash would. {@link EmbeddedServer.start} continues with the same port and data. */
  kill(): Promise<void>
  /**
   * Restarts the server after {@link EmbeddedServer.kill}, on the same port and data.
   * @throws Error if the server is running or was stopped, or another process has taken its port
   * @throws StorageError if the data can't be read, or the folder is in use
   * @example
   * ```js
   * import { connect } from 'zoospec/client'
   * import { startServer } from 'zoospec/server'
   *
   * const server = await startServer()
   * const client = await connect(server.address)
   * await client.create('/color', 'blue')
   * await server.kill()
   * await server.start()
   * console.log((await client.getData('/color')).data.toString()) // blue
   * await client.close()
   * await server.stop()
   * ```
   */
  start(): Promise<void>
  /** Stops the server at the end of a block with `await using`. */
  [Symbol.asyncDispose](): Promise<void>
}

/**
 * Starts a standalone server in this process, by default on a free port with a temporary folder. Resolves when clients can
 * connect.
 * @throws ConfigError if a key or a value of `config` is invalid, has no effect here, or contradicts an option
 * @throws StorageError if the data can't be read, or the folder is in use
 * @throws Error with the code `EADDRINUSE` if the port is taken
 * @example
 * ```js
 * import { connect } from 'zoospec/client'
 * import { startServer } from 'zoospec/server'
 *
 * const server = await startServer({ config: { extendedTypesEnabled: true } })
 * const client = await connect(server.address)
 * console.log((await client.getChildren('/')).children) // [ 'zookeeper' ]
 * await client.close()
 * await server.stop()
 * ```
 */
export async function startServer(options: EmbeddedServerOptions = {}): Promise<EmbeddedServer> {
  const config = { ...defaultConfig(), tickTime: 500, fourLetterWords: ['*'] }
  for (const [key, value] of Object.entries(options.config ?? {}))
    setKey(config, key, String(value), 'config')
  rejectAdminKeys(config, options)
  const { logger } = options
  for (const warning of checkAccess(config, new Map(), 'config')) logger?.warn({}, warning)
  const host = choose(options, 'host', config, 'clientPortAddress') ?? '127.0.0.1'
  const port = choose(options, 'port', config, 'clientPort') ?? (config.secureClientPort === null ? 0 : null)
  if (options.config?.['secureClientPortAddress'] === undefined) config.secureClientPortAddress = host
  const ownDataDir = choose(options, 'dataDir', config, 'dataDir')
  if (ownDataDir !== undefined) checkStandalone(ownDataDir, undefined, 'config', logger ?? silent)
  const temporary = ownDataDir === undefined ? new ScratchFolder('server', false) : undefined
  const dataDir = ownDataDir ?? temporary!.path
  const run: Run = (plain, secure) => {
    const whole = { ...config, secureClientPort: secure }
    return startRunning({
      config: whole,
      port: plain,
      host,
      dataDir,
      ...(logger === undefined ? {} : { logger }),
    })
  }
  const stopTicks = runFakedTicks()
  const forget = (): void => {
    stopTicks()
    temporary?.remove()
  }
  try {
    return new InProcessServer(await run(port, config.secureClientPort), host, dataDir, run, forget)
  } catch (error) {
    forget()
    throw error
  }
}

/** The keys of `config`, which may have Java's prefix. */
const keysOf = ({ config = {} }: EmbeddedServerOptions): readonly string[] => Object.keys(config).map(bareKey)

/** A setting that can be given as an option or as a key of `config`. Undefined if it is given in neither way. */
function choose<Option extends 'host' | 'port' | 'dataDir'>(
  options: EmbeddedServerOptions,
  option: Option,
  config: ServerConfig,
  key: 'clientPortAddress' | 'clientPort' | 'dataDir',
): EmbeddedServerOptions[Option] {
  if (!keysOf(options).includes(key)) return options[option]
  const value = (config[key] ?? undefined) as EmbeddedServerOptions[Option]
  if (options[option] === undefined || options[option] === value) return value
  throw new ConfigError(
    `config: ${key} is ${value}, but the option ${option} is ${options[option]}; expected only one of them`,
  )
}

function rejectAdminKeys(config: ServerConfig, options: EmbeddedServerOptions): void {
  const key = keysOf(options).find((each) => each.startsWith('admin.'))
  if (key === undefined || config.adminEnabled === false) return
  throw new ConfigError(
    `config: ${key} has no effect, because an embedded server has no admin server; remove the key, or run zoospec serve`,
  )
}

/** Null: no such port. */
type Run = (port: number | null, securePort: number | null) => Promise<RunningServer>

const portOrNone = (port: number): number | null => (port === -1 ? null : port)

class InProcessServer implements EmbeddedServer {
  readonly address: string
  readonly port: number
  readonly securePort: number
  private running: RunningServer | undefined
  private isStopped = false

  constructor(
    first: RunningServer,
    host: string,
    readonly dataDir: string,
    private readonly run: Run,
    private readonly forget: () => void,
  ) {
    this.running = first
    this.port = first.port
    this.securePort = first.securePort
    const port = this.port === -1 ? this.securePort : this.port
    this.address = `${host.includes(':') ? `[${host}]` : host}:${port}`
  }

  async stop(): Promise<void> {
    this.isStopped = true
    const { running } = this
    this.running = undefined
    try {
      await running?.stop()
    } finally {
      this.forget()
    }
  }

  async kill(): Promise<void> {
    const { running } = this
    this.running = undefined
    await running?.kill()
  }

  async start(): Promise<void> {
    if (this.isStopped) throw new Error(`the server on ${this.address} was stopped; start another one`)
    if (this.running !== undefined) throw new Error(`the server on ${this.address} runs already`)
    this.running = await this.run(portOrNone(this.port), portOrNone(this.securePort))
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop()
  }
}
