/**
 * The shell's client. It uses the session layer of `zoospec/client`, which reconnects and pings. That library's own API hides what
 * `zkCli.sh` shows: one-time watches, null data and `addauth` within a session.
 */
import {
  AddWatchMode,
  ErrorCode,
  EventType,
  type Reply,
  type Request,
  type Result,
  type WatcherEvent,
} from '../../../spec/vocabulary/index.js'
import type { Identity } from '../../client/client-host.js'
import { onAbort } from '../../client/or-aborted.js'
import { relative } from '../../client/requests-of-api.js'
import { failureOf } from '../../client/result-of.js'
import { isForEveryServer, type QueuedRequest } from '../../client/session/request-queue.js'
import { SessionConnection } from '../../client/session/session-connection.js'
import type { Runtime } from '../../client/start-client.js'
import { hasCode, ZooKeeperError } from '../../client/zookeeper-error.js'
import { CommandError } from './command.js'

interface ShellClientOptions {
  readonly servers: number
  /** The znode below which all paths are; empty for the root. */
  readonly chroot: string
  /** Milliseconds to wait for each response. */
  readonly timeout: number
  /** Receives each watch event and change of the connection, as `zkCli.sh` prints it. */
  report(line: string): void
  /** Why no server responds, if the caller knows better than the connection. */
  explainSilence?(): string | undefined
}

type WatchKind = 'data' | 'exist' | 'child' | 'persistent' | 'recursive'

/** The session timeout of `zkCli.sh`, in milliseconds. */
const sessionTimeout = 30_000

export class ShellClient {
  private connection: SessionConnection | undefined
  private readonly identities: Identity[] = []
  private closed = Promise.resolve()
  /** The watches to set again after a reconnection. */
  private watches = noWatches()

  constructor(
    private readonly host: Runtime,
    private readonly options: ShellClientOptions,
  ) {}

  get chroot(): string {
    return this.options.chroot
  }

  get isConnected(): boolean {
    return this.connection?.isConnected === true
  }

  /** Waits until a server has accepted the session and its identities. */
  async connect(signal: AbortSignal): Promise<void> {
    try {
      await this.ask({ op: 'exists', path: '/', watch: false }, signal)
    } catch (error) {
      if (!hasCode(error, 'NoAuth')) throw error
    }
  }

  /** Sends a request, whose path includes the chroot. Rejects with a {@link ZooKeeperError} if the server refuses it. */
  ask(request: Request, signal: AbortSignal): Promise<Result> {
    if (signal.aborted) return Promise.reject(new CommandError('interrupted'))
    const connection = this.open()
    const path = 'path' in request && request.path !== null ? relative(request.path, this.chroot) : undefined
    const response = new Promise<Result>((resolve, reject) => {
      const giveUp = (why: string): void => {
        stopWaiting()
        const isUncertain = !connection.cancel(queued) && !isForEveryServer(queued)
        reject(new CommandError(isUncertain ? `${why}; the request may have taken effect` : why))
      }
      const stops = [
        this.host.after(this.options.timeout, () => giveUp(this.describeTimeout(connection))),
        onAbort(signal, () => giveUp('interrupted')),
      ]
      const stopWaiting = (): void => stops.forEach((stop) => stop())
      const queued: QueuedRequest = {
        operation: request.op,
        path,
        request,
        done: (outcome) => {
          stopWaiting()
          if (outcome instanceof ZooKeeperError) return reject(outcome)
          this.rememberWatch(request, outcome)
          if (outcome.err === ErrorCode.Ok) resolve(outcome.result!)
          else reject(failureOf(outcome.err, request.op, path, request.op))
        },
      }
      connection.ask(queued)
    })
    return this.host.holding(response)
  }

  /** A server that rejects the identity closes the connection. The next request then opens a new session without it. */
  async addIdentity(identity: Identity, signal: AbortSignal): Promise<void> {
    this.open().addIdentity(identity)
    await this.connect(signal)
    this.identities.push(identity)
  }

  /** Ends the session, which deletes its ephemeral znodes. */
  async close(): Promise<void> {
    this.connection?.close()
    await this.host.holding(this.closed)
  }

  private open(): SessionConnection {
    if (this.connection?.isClosed === false) return this.connection
    let closed!: () => void
    this.closed = new Promise((resolve) => (closed = resolve))
    this.watches = noWatches()
    let wasDisconnected = false
    const events = {
      connected: () => void (wasDisconnected && this.report('SyncConnected')),
      disconnected: () => {
        wasDisconnected = true
        this.report('Disconnected')
      },
      expired: () => {
        this.watches = noWatches()
        this.report('Expired')
      },
      closed,
      notified: (event: WatcherEvent) => this.notified(event),
      watches: () => {
        const { data, exist, child, persistent, recursive } = this.watches
        return {
          data: [...data],
          exist: [...exist],
          child: [...child],
          persistent: [...persistent],
          recursive: [...recursive],
        }
      },
    }
    const connection = new SessionConnection(this.host, events, {
      timeout: sessionTimeout,
      servers: this.options.servers,
      identities: [...this.identities],
      maxBuffer: 0xfffff,
      readOnly: false,
    })
    this.connection = this.host.connection = connection
    connection.start()
    return connection
  }

  private rememberWatch(request: Request, { err }: Reply): void {
    const { watches } = this
    if (request.op === 'addWatch' && err === ErrorCode.Ok)
      watches[request.mode === AddWatchMode.persistent ? 'persistent' : 'recursive'].add(request.path)
    if (!('watch' in request) || !request.watch) return
    if (err === ErrorCode.Ok)
      watches[request.op.startsWith('getChildren') ? 'child' : 'data'].add(request.path)
    else if (err === ErrorCode.NoNode && request.op === 'exists') watches.exist.add(request.path)
  }

  private notified({ type, path }: WatcherEvent): void {
    const { data, exist, child } = this.watches
    if (type !== EventType.NodeChildrenChanged) for (const paths of [data, exist]) paths.delete(path)
    if (type === EventType.NodeChildrenChanged || type === EventType.NodeDeleted) child.delete(path)
    const name = Object.entries(EventType).find(([, code]) => code === type)?.[0] ?? String(type)
    this.report('SyncConnected', name, relative(path, this.chroot))
  }

  private report(state: string, type = 'None', path = 'null'): void {
    this.options.report(`WatchedEvent state:${state} type:${type} path:${path}`)
  }

  private describeTimeout({ isConnected, problem }: SessionConnection): string {
    const why = this.options.explainSilence?.() ?? (isConnected ? undefined : problem)
    return `no response within ${this.options.timeout / 1000} s${why === undefined ? '' : `: ${why}`}`
  }
}

function noWatches(): Record<WatchKind, Set<string>> {
  return { data: new Set(), exist: new Set(), child: new Set(), persistent: new Set(), recursive: new Set() }
}
