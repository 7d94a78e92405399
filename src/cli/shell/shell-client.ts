/**
 * The shell's client. It uses the session layer of `zoospec/client`, which reconnects and pings. That library's own API hides what
 * `zkCli.sh` shows: one-time watches, null data and `addauth` within a session.
 */
import { ErrorCode, type Request, type Result } from '../../../spec/vocabulary/index.js'
import type { ClientEvents, Identity, SessionOptions } from '../../client/client-host.js'
import { onAbort } from '../../client/or-aborted.js'
import { relative } from '../../client/requests-of-api.js'
import { isForEveryServer, type QueuedRequest } from '../../client/session/request-queue.js'
import { SessionConnection } from '../../client/session/session-connection.js'
import type { Runtime } from '../../client/start-client.js'
import { ZooKeeperError } from '../../client/zookeeper-error.js'
import { configPath } from '../../core/tree/paths.js'
import { CommandError } from './command.js'
import { Refusal } from './refusal.js'
import { ShellWatches } from './shell-watches.js'

export interface ShellClientOptions {
  readonly servers: number
  /** The znode below which all paths are; empty for the root. */
  readonly chroot: string
  /** Milliseconds to wait for a connection, and for each response. */
  readonly timeout: number
  readonly session?: Partial<SessionOptions>
  /** Receives each watch event and change of the connection, as `zkCli.sh` prints it. */
  report(line: string): void
  /** Why no server responds, if the caller knows better than the connection. */
  explainSilence?(): string | undefined
  /** Awaited before the client is used. */
  wake?(): Promise<void>
}

/** The session timeout of `zkCli.sh`, in milliseconds. */
export const defaultSessionTimeout = 30_000
const defaultMaxBuffer = 0xfffff
/** The other fields of a request that adds an identity. */
const identityOverhead = 20

export class ShellClient {
  readonly watches = new ShellWatches((type, path) => this.report('SyncConnected', type, this.relative(path)))
  private connection: SessionConnection | undefined
  private identities: Identity[] = []
  /** Whether `close` was entered. Until `connect`, commands then fail instead of opening a session without the identities. */
  private isClosed = false
  private closed = Promise.resolve()
  /** Called after each change of the connection. */
  private readonly waiters = new Set<() => void>()

  constructor(
    private readonly host: Runtime,
    private readonly options: ShellClientOptions,
  ) {}

  get chroot(): string {
    return this.options.chroot
  }

  get isConnected(): boolean {
    return this.connection !== undefined && (this.connection.isConnected || this.connection.isReadOnly)
  }

  relative(path: string): string {
    return relative(path, this.chroot)
  }

  /** Waits until a server has accepted the session and its identities. It sends no request, which a server may refuse until `addauth`. */
  async connect(signal: AbortSignal): Promise<void> {
    this.isClosed = false
    await this.whenReady(signal)
  }

  /** Sends a request, whose path includes the chroot. Rejects with a {@link Refusal} if the server refuses it. */
  async ask(request: Request, signal: AbortSignal): Promise<Result> {
    // A write that waited in the queue would fail with its session. So it is queued only when there is one.
    const connection = await this.whenReady(signal)
    const path = this.relative(
      ('path' in request && request.path) || (request.op === 'reconfig' ? configPath : '/'),
    )
    if (connection.isReadOnly && !isForEveryServer({ request }))
      throw new Refusal(ErrorCode.NotReadOnly, path)
    const response = new Promise<Result>((resolve, reject) => {
      const stopWaiting = this.watchDeadline(connection, signal, (why) => {
        const isUncertain = !connection.cancel(queued) && !isForEveryServer(queued)
        reject(new CommandError(isUncertain ? `${why}; ${mayHaveEffect}` : why, 'failed'))
      })
      const queued: QueuedRequest = {
        operation: 'the request',
        request,
        done: (outcome) => {
          stopWaiting()
          if (outcome instanceof ZooKeeperError) return reject(describeLoss(outcome))
          this.watches.answered(request, outcome)
          if (outcome.err === ErrorCode.Ok) resolve(outcome.result!)
          else reject(new Refusal(outcome.err, path))
        },
      }
      connection.ask(queued)
    })
    return this.host.holding(response)
  }

  /** An identity that isn't accepted would be sent on every connection, so its session ends. The next request opens a new one. */
  async addIdentity(identity: Identity, signal: AbortSignal): Promise<void> {
    const max = (this.options.session?.maxBuffer ?? defaultMaxBuffer) - identityOverhead
    const length = Buffer.byteLength(identity.scheme) + identity.credentials.length
    if (length > max)
      throw new CommandError(`the identity has ${length} bytes, and servers accept ${max}`, 'failed')
    const connection = await this.whenReady(signal)
    connection.addIdentity(identity)
    try {
      await this.whenAuthenticated(connection, signal)
    } catch (error) {
      connection.close()
      this.connection = undefined
      await this.host.holding(this.closed)
      const { message, failure } = error as CommandError
      throw new CommandError(`${message}; the next command opens a new session`, failure)
    }
    this.identities.push(identity)
  }

  /** Ends the session, which deletes its ephemeral znodes, and forgets its identities. */
  async close(): Promise<void> {
    await this.options.wake?.()
    this.isClosed = true
    this.identities = []
    this.connection?.close()
    await this.host.holding(this.closed)
  }

  private async whenReady(signal: AbortSignal): Promise<SessionConnection> {
    if (signal.aborted) throw new CommandError('interrupted', 'failed')
    if (this.isClosed) throw new CommandError('Not connected', 'failed')
    await this.options.wake?.()
    const connection = this.connection?.isClosed === false ? this.connection : this.open()
    if (!connection.isAuthenticated) await this.whenAuthenticated(connection, signal)
    return connection
  }

  private whenAuthenticated(connection: SessionConnection, signal: AbortSignal): Promise<void> {
    const outcome = new Promise<void>((resolve, reject) => {
      const check = (): void => {
        if (!connection.isAuthenticated && !connection.isClosed) return
        stopWaiting()
        this.waiters.delete(check)
        if (connection.isAuthenticated) resolve()
        else reject(authenticationFailure(connection.failure))
      }
      const stopWaiting = this.watchDeadline(connection, signal, (why) => {
        this.waiters.delete(check)
        reject(new CommandError(why, 'failed'))
      })
      this.waiters.add(check)
    })
    return this.host.holding(outcome)
  }

  /** Calls `giveUp` after the timeout, or on Ctrl-C. @returns a function that ends the wait */
  private watchDeadline(
    connection: SessionConnection,
    signal: AbortSignal,
    giveUp: (why: string) => void,
  ): () => void {
    const { timeout, servers, explainSilence } = this.options
    const stop = (): void => stops.forEach((each) => each())
    const stops = [
      this.host.after(timeout, () => {
        stop()
        const why = explainSilence?.() ?? (this.isConnected ? undefined : connection.problem)
        giveUp(`no response within ${timeout / 1000} s${why === undefined ? '' : `: ${why}`}`)
        // The next command should try another server.
        if (servers > 1 && connection.isConnected) connection.giveUp()
      }),
      onAbort(signal, () => {
        stop()
        giveUp('interrupted')
      }),
    ]
    return stop
  }

  private open(): SessionConnection {
    const { servers, timeout, session } = this.options
    const { promise, resolve: closed } = Promise.withResolvers<void>()
    this.closed = promise
    this.watches.clear()
    let wasDisconnected = false
    const changed = (): void => this.waiters.forEach((check) => check())
    void this.closed.then(changed)
    const events: ClientEvents = {
      connected: () => void (wasDisconnected && this.report('SyncConnected')),
      authenticated: changed,
      disconnected: () => {
        wasDisconnected = true
        this.report('Disconnected')
      },
      expired: () => {
        this.watches.clear()
        this.report('Expired')
      },
      closed,
      notified: (event) => this.watches.notified(event),
      watches: () => this.watches.list(),
    }
    const connection = new SessionConnection(this.host, events, {
      timeout: defaultSessionTimeout,
      servers,
      attemptTimeout: timeout / servers,
      identities: this.identities,
      maxBuffer: defaultMaxBuffer,
      readOnly: false,
      ...session,
    })
    this.connection = this.host.connection = connection
    connection.start()
    return connection
  }

  private report(state: string, type = 'None', path = 'null'): void {
    this.options.report(`WatchedEvent state:${state} type:${type} path:${path}`)
  }
}

const mayHaveEffect = 'the request may have taken effect'

const authenticationFailure = (why?: string): CommandError =>
  new CommandError(`Authentication failed${why === undefined ? '' : `: ${why}`}`, 'refused')

function describeLoss({ code, effect, message }: ZooKeeperError): CommandError {
  if (code === 'AuthFailed') return authenticationFailure()
  return new CommandError(
    effect === 'unknown' ? `the connection was lost; ${mayHaveEffect}` : message,
    'failed',
  )
}
