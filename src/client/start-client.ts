/** Assembles a `Client` on real or simulated sockets and timers, and waits until its session is open. `connect` and the simulation call it. */
import type { ConnectOptions } from './client-types.js'
import type { ChangeSignal } from './watches/latest.js'
import { orAborted } from './or-aborted.js'
import { resultOf } from './result-of.js'
import type { Authentication, ClientHost } from './client-host.js'
import { SessionConnection } from './session/session-connection.js'
import { WatchedPaths } from './watches/watched-paths.js'
import { Client } from './recipes/client.js'
import { OwnEphemerals } from './session/own-ephemerals.js'
import type { SharedSession } from './shared-session.js'
import { ZooKeeperError } from './zookeeper-error.js'

/** The platform of a `Client`: `SocketHost`, or a simulated one. */
export interface Runtime extends ClientHost, Pick<SharedSession, 'newId' | 'holding' | 'traced'> {
  /** Reports to the people who run the application. */
  warn(message: string): void
  /** Receives the host's socket events. `startClient` sets it before the first connection. */
  connection: SessionConnection
}

interface Target {
  /** How many servers the host can connect to. */
  readonly servers: number
  /** The znode below which the client works; empty for the root. */
  readonly chroot: string
  readonly authentication?: Authentication | undefined
}

/** Resolves when the session is open, and tries until the signal aborts. */
export async function startClient(
  host: Runtime,
  { servers, chroot, authentication }: Target,
  options: ConnectOptions,
): Promise<Client> {
  const {
    signal,
    sessionTimeout = 10_000,
    auth = [],
    readOnly = false,
    keepProcessAlive = false,
    session,
  } = options
  const maxBuffer = Number(options.maxBuffer ?? 0xfffff)
  signal?.throwIfAborted()
  let hasConnected = false
  const { promise: connected, resolve: answer } = Promise.withResolvers<'connected' | 'refused'>()
  const { promise: closed, resolve: close } = Promise.withResolvers<void>()
  const states = new Set<ChangeSignal>()
  const changed = (): void => states.forEach((signal) => signal.changed())
  const connection: SessionConnection = new SessionConnection(
    host,
    {
      connected() {
        hasConnected = true
        watched.missed()
        changed()
        answer('connected')
      },
      disconnected: changed,
      expired() {
        if (session !== undefined && !hasConnected) answer('refused')
        const { ending } = sharedSession
        ephemerals.clear()
        sharedSession.ending = new AbortController()
        ending.abort(new ZooKeeperError('SessionExpired', 'the session has ended'))
      },
      closed() {
        sharedSession.ending.abort(new ZooKeeperError('SessionExpired', 'the client is closed'))
        changed()
        close()
      },
      notified: (event) => watched.notify(event),
      watches: () => watched.paths(),
    },
    {
      timeout: Number(sessionTimeout),
      servers,
      maxBuffer,
      readOnly: Boolean(readOnly),
      quorumLease: Boolean(options.quorumLease ?? true),
      authentication,
      identities: auth.map(({ scheme, credentials }) => ({ scheme, credentials: Buffer.from(credentials) })),
      ...(session === undefined ? {} : { session }),
    },
  )
  host.connection = connection
  const watched: WatchedPaths = new WatchedPaths((path, request) =>
    resultOf(connection, { operation: 'watch', path, request }),
  )
  void closed.then(() => watched.missed()) // so that loops end
  const ephemerals: OwnEphemerals = new OwnEphemerals(
    {
      async read() {
        // CLIENT-36
        const requests = [
          { op: 'sync', path: '/' },
          { op: 'getEphemerals', prefixPath: '/' },
        ] as const
        const [, result] = await Promise.all(
          requests.map((request) => resultOf(connection, { operation: request.op, request })),
        )
        return result !== undefined && 'ephemerals' in result ? result.ephemerals : []
      },
      warn: (message) => host.warn(message),
    },
    maxBuffer,
  )
  const sharedSession: SharedSession = {
    connection,
    watched,
    states,
    ephemerals,
    folders: new Map(),
    recipeAcl: options.recipeAcl,
    ending: new AbortController(),
    closed,
    newId: () => host.newId(),
    holding: (promise) => host.holding(promise),
    pause: (longest) =>
      host.holding(new Promise((resolve) => void host.after(host.random() * longest, resolve))),
    ...(host.traced === undefined ? {} : { traced: host.traced }),
  }
  const client = new Client(sharedSession, chroot)
  if (keepProcessAlive) void host.holding(closed)
  connection.start()
  let failure: ZooKeeperError
  try {
    if ((await host.holding(orAborted(connected, signal))) === 'refused') {
      const hint = 'the session to continue has ended, or has another password'
      failure = new ZooKeeperError('SessionExpired', 'connect', { hint })
    } else {
      if (session !== undefined) void ephemerals.review()
      // CLIENT-18, CLIENT-19: the answer to this read tells whether the server accepts the identities.
      if (auth.length === 0 && authentication === undefined && chroot === '') return client
      if ((await client.exists('/', { signal })) !== null) return client
      failure = new ZooKeeperError('NoNode', 'connect', {
        path: chroot,
        hint: 'all paths start from this znode',
      })
    }
  } catch (cause) {
    const { problem } = connection
    connection.close()
    throw failureToConnect(cause, problem)
  }
  connection.close()
  throw failure
}

/** An aborted attempt keeps the name of its signal's reason, and tells what went wrong with the last server. */
function failureToConnect(cause: unknown, failure: string | undefined): unknown {
  if (cause instanceof ZooKeeperError) {
    const hint = cause.code === 'AuthFailed' ? failure : undefined
    return new ZooKeeperError(cause.code, 'connect', { cause, hint })
  }
  if (!(cause instanceof DOMException) || failure === undefined) return cause
  return new DOMException(`${cause.message}; ${failure}`, { name: cause.name, cause })
}
