/** Builds the view model (`Picture`) of an animation frame from the clients' perspective, in which all servers share one tree. */
import type { Service } from '../../../../spec/service/service-state.js'
import type { Tree } from '../../../../spec/tree/tree-types.js'
import { tableIn, tableNames } from '../../../../spec/watcher/watch-tables.js'
import type { Watches } from '../../../../spec/watcher/watcher-model.js'
import type { Acl, SessionId } from '../../../../spec/vocabulary/index.js'
import type { ClientPicture, Picture, ServerPicture, Znode, ClientMood } from '../picture.js'
import type { ServingServers } from './serving-servers.js'

/** The state of a client in an animation. */
export interface Client {
  readonly name: string
  session: SessionId
  /** Null while it is not connected. */
  connection: number | null
  /** The server that it is connected to, from 0. */
  server: number
  /** It connects again by itself: it lost its server, not its network. */
  comesBack: boolean
  says: string
  mood: ClientMood
}

export function drawClients(
  service: Service<Watches>,
  clients: readonly Client[],
  servers: ServingServers,
  now: number,
  timeOut: number,
): Picture {
  return {
    servers: servers.isUp.map((_, at) => drawServer(at, servers)),
    clients: clients.map((client) => drawClient(service, client, now, timeOut)),
    cut: [],
    committed: [],
    tree: treeOf(service.tree, clients),
  }
}

/** The servers agree on each write before a client sees it, so clients see one service. */
export function drawServer(at: number, { isUp, leader, epoch }: ServingServers): ServerPicture {
  const isFollowing = isUp[at]! && leader !== null && leader !== at
  return {
    name: String(at + 1),
    role: !isUp[at]! ? 'down' : leader === null ? 'looking' : isFollowing ? 'following' : 'leading',
    leader: isFollowing ? leader : null,
    vote: null,
    epoch,
    isServing: isUp[at]! && leader !== null,
    log: [],
    machine: 'service',
    state: isUp[at]! && leader !== null ? 'serving' : 'stopped',
  }
}

function drawClient(
  { sessions, watches }: Service<Watches>,
  { name, session, connection, server, says, mood }: Client,
  now: number,
  timeOut: number,
): ClientPicture {
  const own = sessions.get(session)
  const watched = tableNames.flatMap((table) =>
    [...tableIn(watches, table)].flatMap(([path, watchers]) =>
      connection !== null && watchers.has(connection) ? [path] : [],
    ),
  )
  return {
    name,
    server: connection === null ? null : server,
    says,
    mood,
    watches: [...new Set(watched)],
    sessionLeft:
      own === undefined ? null : own.connection === null ? Math.max(0, 1 - (now - own.heard) / timeOut) : 1,
  }
}

const text = new TextDecoder()
/** The number of znodes that fit on the table. */
const maxZnodes = 6

/** The first znodes that clients created. */
export function treeOf(tree: Tree, clients: readonly Pick<Client, 'name' | 'session'>[]): readonly Znode[] {
  const shown = [...tree]
    .filter(([path]) => path !== '/' && !path.startsWith('/zookeeper'))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .slice(0, maxZnodes)
  const isOpen = shown.every(([, { acl }]) => formatAcl(acl) === 'anyone cdrwa')
  return shown.map(([path, { data, version, ephemeralOwner, acl }]) => ({
    ...(isOpen ? {} : { acl: formatAcl(acl) }),
    path,
    data: data === null ? '' : text.decode(data),
    version,
    owner: clients.find(({ session }) => session !== 0n && session === ephemeralOwner)?.name ?? null,
  }))
}

/** ACL-10, in the order in which ZooKeeper's tools print them. */
const letters = Object.entries({ c: 4, d: 8, r: 1, w: 2, a: 16 })

/** A user is named without its digest. */
const formatAcl = (acl: readonly Acl[]): string =>
  acl
    .map(({ id: { scheme, id }, perms }) => {
      const name = scheme === 'digest' ? id?.split(':')[0] : id
      return `${name} ${letters.flatMap(([letter, bit]) => (perms & bit ? letter : [])).join('')}`
    })
    .join(', ')
