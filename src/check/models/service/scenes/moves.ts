/** The "moves" of the checker's model `service`: requests and faults, each expanded to a few events of the spec that run atomically. */
import type { Asked, ServiceEvent } from '../../../../../spec/service/service-events.js'
import type { Service } from '../../../../../spec/service/service-state.js'
import { reapable } from '../../../../../spec/tree/tree-model.js'
import { type ConnectRequest, type Id, type Request, Xid } from '../../../../../spec/vocabulary/index.js'
import type { Operation } from '../../../../../spec/variants/step-invariants.js'
import { formatRequest } from '../../tree/format-tree.js'
import { address, connectionOf, passwdOf, sessionOf, timeOut } from '../plain-state.js'
import { isOpen } from '../service-actions.js'
import { listWatches } from '../taken.js'

const phrases = {
  open: 'opens a session',
  disconnect: 'loses its connection',
  reconnect: 'reconnects',
  longerTimeout: 'reconnects with a longer timeout',
  wrongPassword: 'reconnects with a wrong password',
  emptyPassword: 'reconnects with an empty password',
  similarPassword: 'reconnects with one wrong bit in its password',
  otherPassword: "reconnects with another session's password",
  ahead: 'reconnects with a later zxid',
  pause: 'is silent for exactly its timeout',
  silence: 'is silent beyond its timeout',
  expire: 'loses its session',
}

export type SceneMove =
  | { readonly kind: 'request'; readonly client: number; readonly request: Asked }
  | { readonly kind: keyof typeof phrases; readonly client: number }
  /** With `age`, the service waits until that many milliseconds have passed since the znode's mtime. */
  | { readonly kind: 'reap'; readonly path: string; readonly age?: number }

export interface SceneClient {
  readonly identities: readonly Id[]
  /** Its last accepted connection, and the service when that was last open. */
  readonly connection: number
  readonly lastSeen: Service
}

export interface World {
  readonly service: Service
  readonly clients: readonly SceneClient[]
}

/** Milliseconds between two moves. */
const interval = 10

export const sends = (client: number, ...requests: readonly Asked[]): readonly SceneMove[] =>
  requests.map((request) => ({ kind: 'request', client, request }))

export const faultsOf = (client: number): readonly SceneMove[] =>
  (['disconnect', 'reconnect', 'silence'] as const).map((kind) => ({ kind, client }))

/** The spec refuses or ignores most of these. */
export const rareMoves: readonly SceneMove[] = [
  ...(['longerTimeout', 'wrongPassword', 'ahead', 'pause', 'expire'] as const).map((kind) => ({
    kind,
    client: 0,
  })),
  ...['/q', '/a/b/c', '/a/d', '/a/x', '/zookeeper'].map((path) => ({ kind: 'reap' as const, path })),
]

/** The unusual handshakes of the first client. */
export const handshakes: readonly SceneMove[] = (
  ['longerTimeout', 'wrongPassword', 'emptyPassword', 'similarPassword', 'otherPassword', 'ahead'] as const
).map((kind) => ({ kind, client: 0 }))

/** The moves that complete earlier ones: a reconnection, an expiry, a reaping. */
export function followUps({ service, clients }: World): readonly SceneMove[] {
  const ofClients = clients.flatMap(({ connection }, client): SceneMove[] => {
    const session = service.sessions.get(sessionOf(client))
    if (session?.givenUp) return [{ kind: 'expire', client }]
    return session === undefined || isOpen(service, connection) ? [] : [{ kind: 'reconnect', client }]
  })
  const spent = reapable(service.tree, service.now + interval, service.settings)
  return [...ofClients, ...spent.map((path): SceneMove => ({ kind: 'reap', path }))]
}

export const isPossible = ({ service, clients }: World, move: SceneMove): boolean =>
  (move.kind !== 'request' && move.kind !== 'disconnect') || isOpen(service, clients[move.client]!.connection)

export function formatMove(move: SceneMove): string {
  if (move.kind === 'reap')
    return `the service reaps ${move.path}${move.age === undefined ? '' : `, ${move.age} ms after its mtime`}`
  return `client ${move.client + 1} ${move.kind === 'request' ? `asks: ${formatRequest(move.request as Operation)}` : phrases[move.kind]}`
}

/** The events of a move. The first that the service doesn't allow ends it. */
export function eventsOf(world: World, move: SceneMove): readonly ServiceEvent[] {
  const { service, clients } = world
  const now = service.now + interval
  if (move.kind === 'reap') {
    const { path, age = 0 } = move
    return [{ type: 'reap', path, now: Math.max(now, (service.tree.get(path)?.mtime ?? 0) + age) }]
  }
  const client = clients[move.client]!
  const session = sessionOf(move.client)
  const giveUpAfter = (delay: number): readonly ServiceEvent[] => {
    const { heard = now, timeOut = 0 } = service.sessions.get(session) ?? {}
    const then = Math.max(now, heard + timeOut + delay)
    return [
      { type: 'tick', now: then },
      { type: 'giveUp', session, now: then },
    ]
  }
  switch (move.kind) {
    case 'request':
      return call(client.connection, move.request, now)
    case 'disconnect':
      return [{ type: 'disconnect', connection: client.connection, now }]
    case 'expire':
      return [{ type: 'expire', session, now }]
    case 'pause':
      return giveUpAfter(0)
    case 'silence':
      return giveUpAfter(service.settings.tickTime + 1)
    case 'open':
      return connect(world, move.client, now, { sessionId: 0n })
    case 'reconnect':
      return connect(world, move.client, now, {})
    case 'longerTimeout':
      return connect(world, move.client, now, { timeOut: 2 * service.settings.maxSessionTimeout })
    case 'wrongPassword':
      return connect(world, move.client, now, { passwd: new Uint8Array(16) })
    case 'emptyPassword':
      return connect(world, move.client, now, { passwd: new Uint8Array() })
    case 'similarPassword':
      return connect(world, move.client, now, {
        passwd: passwdOf(session).with(-1, passwdOf(session).at(-1)! ^ 1),
      })
    case 'otherPassword':
      return connect(world, move.client, now, { passwd: passwdOf(session + 1n) })
    case 'ahead':
      return connect(world, move.client, now, { lastZxidSeen: service.zxid + 1n })
  }
}

/** A client after a move. While it is connected, its pings keep its zxid current. */
export function advance(client: SceneClient, at: number, service: Service): SceneClient {
  const connection = service.sessions.get(sessionOf(at))?.connection ?? null
  return connection === null ? client : { ...client, connection, lastSeen: service }
}

const fixedXids: Readonly<Record<string, number>> = { ...Xid, setWatches2: Xid.setWatches }

const call = (connection: number, request: Asked, now: number): readonly ServiceEvent[] => [
  { type: 'request', connection, xid: fixedXids[request.op] ?? 1, request, now },
  { type: 'serve', connection, now },
]

/** A handshake, and then the client's watches if it has any. */
function connect(
  { service, clients }: World,
  at: number,
  now: number,
  changed: Partial<ConnectRequest>,
): readonly ServiceEvent[] {
  const client = clients[at]!
  const connection = connectionOf(at, service.connections.size)
  const grant = { sessionId: sessionOf(at), passwd: passwdOf(sessionOf(at)) }
  const request = { protocolVersion: 0, lastZxidSeen: client.lastSeen.zxid, timeOut, ...grant, ...changed }
  const watches = setWatches(client)
  return [
    { type: 'connect', connection, request, address, certified: client.identities, grant, now },
    ...(watches ? call(connection, watches, now) : []),
  ]
}

/** WATCHER-60: the request with which a reconnecting client restores its watches; undefined if it had none. */
function setWatches({ connection, lastSeen: { watches, tree, zxid } }: SceneClient): Request | undefined {
  const own = listWatches(watches).filter((each) => each.connection === connection)
  if (own.length === 0) return undefined
  // Apache 3.8 keeps persistent and recursive watches in the data and child tables, so the mode takes precedence.
  const lasting: Readonly<Record<string, string>> = {
    persistent: 'persistent',
    persistentRecursive: 'recursive',
  }
  const pathsOf = (kind: string) => [
    ...new Set(own.filter(({ table, mode }) => (lasting[mode] ?? table) === kind).map(({ path }) => path)),
  ]
  const standard = {
    relativeZxid: zxid,
    dataWatches: pathsOf('data').filter((path) => tree.has(path)),
    existWatches: pathsOf('data').filter((path) => !tree.has(path)),
    childWatches: pathsOf('child'),
  }
  const [persistentWatches, persistentRecursiveWatches] = [pathsOf('persistent'), pathsOf('recursive')]
  return persistentWatches.length + persistentRecursiveWatches.length === 0
    ? { op: 'setWatches', ...standard }
    : { op: 'setWatches2', ...standard, persistentWatches, persistentRecursiveWatches }
}
