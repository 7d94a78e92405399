/** The abstract ZooKeeper's state: one tree, one order of writes, the sessions, and the connections with their queues. */
import type { Finding } from '../authentication/answer-token.js'
import { changedMap } from '../notation/changed-map.js'
import type { Bytes, Id, SessionId, Zxid } from '../vocabulary/index.js'
import type { Settings, Tree } from '../tree/tree-types.js'
import type { Asked, ConnectionId, ServiceOutput } from './service-events.js'

/** A request that has arrived and waits. */
export interface Waiting {
  readonly xid: number
  readonly request: Asked
  /** It arrived after its session was given up (SERVICE-58). */
  readonly isLate: boolean
  /** What the SASL mechanism makes of its token. */
  readonly finding?: Finding | undefined
}

/** A client's connection. */
export interface Connection {
  readonly id: ConnectionId
  /** The session's id; 0 if the handshake was refused. */
  readonly session: SessionId
  /** The client's identities; initially its address. */
  readonly identities: readonly Id[]
  /** Requests not served yet, oldest first. */
  readonly waiting: readonly Waiting[]
  /** `gone`: nothing can be sent to it, but its waiting requests may still be served (SERVICE-55). */
  readonly life: 'open' | 'gone'
}

export interface Session {
  readonly id: SessionId
  readonly passwd: Bytes
  /** As its last handshake negotiated it. Milliseconds. */
  readonly timeOut: number
  /** The timeout of its creation, which applies again after a restart (SERVICE-70, SESSION-70). Milliseconds. */
  readonly created: number
  /** When its client was last heard from, in milliseconds since 1970. */
  readonly heard: number
  /** Its connection, if it has one. */
  readonly connection: ConnectionId | null
  /** The service has decided to expire it (SERVICE-56). */
  readonly givenUp: boolean
  /** The last zxid that its client has seen. */
  readonly seen: Zxid
  /** Only its own server knows it (SESSION-90, SERVICE-83). */
  readonly isLocal?: boolean
  /** The state of its machine, unless `givenUp` and `connection` imply it. */
  readonly state?: string
}

/** A write in the order. The history is a list from the newest back, so that a later spec can read a prefix. */
interface Commit {
  readonly zxid: Zxid
  /** Milliseconds since 1970. */
  readonly time: number
  /** 0 for the service's own writes. */
  readonly session: SessionId
  readonly err: number
  /** The tree after this write. */
  readonly tree: Tree
  readonly before: Commit | null
}

/** The whole service; immutable. `W` is the watcher model's representation of watches. */
export interface Service<W = unknown> {
  readonly settings: Settings
  /** The time of the last event, in milliseconds since 1970. */
  readonly now: number
  /** The last write's zxid. */
  readonly zxid: Zxid
  /** The leader's epoch, if the server is a member of an ensemble. */
  readonly epoch?: number
  readonly tree: Tree
  readonly history: Commit | null
  readonly sessions: ReadonlyMap<SessionId, Session>
  readonly connections: ReadonlyMap<ConnectionId, Connection>
  readonly watches: W
  /**
   * The output of the last event, in order. To refuse a request, an action returns `failing(code, rule)(service, event)`, with
   * `failing` from `serve-requests.ts`.
   */
  readonly outputs: readonly ServiceOutput[]
  /** The rules that decided the last event. */
  readonly rules: readonly string[]
}

/** Sets one entry of a map. */
export function put<K, V>(map: ReadonlyMap<K, V>, key: K, value: V): ReadonlyMap<K, V> {
  return changedMap(map, [key, value])
}

/** Removes one entry of a map. */
export function without<K, V>(map: ReadonlyMap<K, V>, key: K): ReadonlyMap<K, V> {
  return changedMap(map, [key, undefined])
}
