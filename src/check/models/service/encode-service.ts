/** Abstracts the spec's `Service` to the checker's compact state (`plain-state.ts`), with ranks in place of zxids and xids. */
import {
  addedToConnection,
  addedToService,
  addedToSession,
} from '../../../../spec/service/added-to-service.js'
import type { Service, Waiting } from '../../../../spec/service/service-state.js'
import { containerOwner } from '../../../../spec/tree/owners.js'
import type { Tree } from '../../../../spec/tree/tree-types.js'
import type { SessionId } from '../../../../spec/vocabulary/index.js'
import type { Watches, WatchTable } from '../../../../spec/watcher/watcher-model.js'
import { encodeStamps } from '../tree/stamps.js'
import { clientRequests, setWatches, watchable } from './client-requests.js'
import {
  bare,
  encodeAdded,
  read,
  sessionOf,
  type NodeDetails,
  type PlainClient,
  type PlainNode,
  type ServiceState,
} from './plain-state.js'
import type { ClientWatch } from './client-watches.js'

/** A client's own state, which the spec's `Service` lacks. `started`: it has had a session. */
export interface ClientState {
  readonly started: boolean
  /** The xid of the last request that was served. */
  readonly served: number
  readonly watches: readonly ClientWatch[]
}

/**
 * Encodes the state `after` a step. `left` is the remaining budget of requests. The previous state is given encoded (`from`) and
 * unencoded (`before`), so that unchanged clients keep their JSON text.
 */
export function encode(
  after: Service<Watches>,
  states: readonly ClientState[],
  left: number,
  from: ServiceState,
  before: Service<Watches>,
): Omit<ServiceState, 'broken'> {
  const watchedPaths = new Set(states.flatMap(({ watches }) => watches.map(({ path }) => path)))
  const details = from.details && (after.tree === before.tree ? from.details : encodeDetails(after.tree))
  const lastChange = Math.max(
    0,
    ...Object.values(details ?? {}).flatMap(({ stamps: [, mzxid, pzxid] }) => [mzxid, pzxid]),
  )
  // Besides the last zxid, only those that setWatches compares are kept: of watched znodes, and of watching clients.
  const order = orderOf(BigInt(lastChange), [
    after.zxid,
    ...[...after.tree].filter(([path]) => watchedPaths.has(path)).map(([, { mzxid }]) => mzxid),
    ...states.flatMap(({ watches }, at) =>
      watches.length === 0 ? [] : [after.sessions.get(sessionOf(at))?.seen ?? 0n],
    ),
  ])
  const clients = states.map((each, at) => {
    const text = from.clients[at]!
    const isWatching = each.watches.length > 0 || read<PlainClient>(text).watches.length > 0
    if (!isWatching && isUntouched(before, after, sessionOf(at))) return text
    return JSON.stringify(encodeClient(after, each, at, order))
  })
  const nodes = encodeNodes(after.tree, watchedPaths, order)
  return {
    nodes,
    zxid: order.get(after.zxid)!,
    clients,
    left,
    ...(details && { details }),
    ...encodeAdded(addedToService(after)),
  }
}

function encodeDetails(tree: Tree): Readonly<Record<string, NodeDetails>> {
  const details: Record<string, NodeDetails> = {}
  for (const [path, node] of tree) {
    const { data, acl, aversion } = node
    if (node !== bare.get(path))
      details[path] = { stamps: encodeStamps(node), data: data && [...data], acl, aversion }
  }
  return details
}

/** Whether a session and its connections are the identical objects. */
function isUntouched(before: Service, after: Service, id: SessionId): boolean {
  if (before.sessions.get(id) !== after.sessions.get(id)) return false
  for (const [number, connection] of after.connections)
    if (connection.session === id && before.connections.get(number) !== connection) return false
  return true
}

function encodeNodes(
  tree: Tree,
  watchedPaths: ReadonlySet<string>,
  order: ReadonlyMap<bigint, number>,
): string {
  const nodes: PlainNode[] = []
  for (const [path, { ephemeralOwner, version, cversion, mzxid }] of tree) {
    if (bare.has(path)) continue
    const owner = ephemeralOwner === containerOwner ? ('container' as const) : Number(ephemeralOwner)
    nodes.push({ path, owner, version, cversion, mzxid: watchedPaths.has(path) ? order.get(mzxid)! : 0 })
  }
  nodes.sort((a, b) => (a.path < b.path ? -1 : 1))
  return JSON.stringify(nodes)
}

function encodeClient(
  after: Service<Watches>,
  { started, served, watches }: ClientState,
  at: number,
  order: ReadonlyMap<bigint, number>,
): PlainClient {
  const session = after.sessions.get(sessionOf(at))
  const own = [...after.connections.values()].filter((each) => each.session === sessionOf(at))
  // setWatches has no effect on a closed connection, so it is dropped there.
  const relevant = own
    .map((each) => (each.life === 'open' ? each : { ...each, waiting: each.waiting.filter(hasEffect) }))
    .filter(({ life, waiting }) => life === 'open' || waiting.length > 0)
  // Xids become ranks relative to the last served one: with 7 served, the waiting 5, 8 and 9 become -1, 1 and 2.
  const xids = relevant.flatMap(({ waiting }) => waiting.filter(hasEffect).map(({ xid }) => xid))
  const rankOfServed = [...new Set(xids)].filter((xid) => xid < served).length
  const places = new Map([...new Set([...xids, served])].sort((a, b) => a - b).map((xid, n) => [xid, n]))
  const connections = relevant.map((connection) => ({
    isOpen: connection.life === 'open',
    waiting: connection.waiting.map(({ xid, request, isLate }) => {
      // A request is stored as its index in `clientRequests`.
      const letter =
        request.op === 'setWatches'
          ? setWatches
          : clientRequests.findIndex((each) => each.request === request)
      return { xid: letter === setWatches ? 0 : places.get(xid)! - rankOfServed, letter, isLate }
    }),
    watched: watchedBy(after.watches.data, connection.id),
    ...encodeAdded(addedToConnection(connection)),
  }))
  if (session === undefined) return { session: started ? 'over' : 'none', seen: 0, connections, watches: [] }
  return {
    session: session.givenUp ? 'given up' : 'living',
    ...(session.state !== undefined && { state: session.state }),
    seen: watches.length === 0 ? 0 : order.get(session.seen)!,
    connections,
    watches,
    ...encodeAdded(addedToSession(session)),
  }
}

const hasEffect = ({ request }: Waiting): boolean => request.op !== 'setWatches'

/** The paths that a connection watches. */
export function watchedBy(table: WatchTable, connection: number): readonly string[] {
  return watchable.filter((path) => table.get(path)?.has(connection) === true)
}

/** Maps zxids to their ranks: 0, 5, 9 become 0, 1, 2. Those up to `lastKept` stay as they are. */
function orderOf(lastKept: bigint, zxids: readonly bigint[]): ReadonlyMap<bigint, number> {
  const sorted = [...new Set([lastKept, ...zxids])].sort((a, b) => (a < b ? -1 : 1))
  const offset = Number(lastKept) - sorted.indexOf(lastKept)
  return new Map(sorted.map((zxid, at) => [zxid, zxid < lastKept ? Number(zxid) : at + offset]))
}
