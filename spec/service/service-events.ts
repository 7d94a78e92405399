/**
 * Inputs and outputs of the abstract ZooKeeper. The machine in this folder accepts these events; the trace validator and the
 * model tests create them.
 */
import type { Finding } from '../authentication/answer-token.js'
import type {
  Bytes,
  ConnectRequest,
  ConnectResponse,
  Id,
  Notification,
  Reply,
  Request,
  SessionId,
  Zxid,
} from '../vocabulary/index.js'

export type { Finding }

/** A client's connection, numbered by the caller; no number is used twice. */
export type ConnectionId = number

/** A request with an unreadable record, or with an operation that clients may not send. */
export interface Malformed {
  readonly op: 'malformed'
  /** The request header's `type`. */
  readonly opcode: number
  /** The record is readable except for a null path (WIRE-45). */
  readonly isPathNull?: boolean
}

/** The requests that a client can send after the handshake. */
export type Asked = Request | Malformed

/**
 * The service's inputs. Clients cause the first three. The others are the service's own steps, whose time the rules leave open
 * within bounds. `now` is in milliseconds since 1970; the `serve` of a write has the time of its transaction.
 */
export type ServiceEvent =
  /** The handshake. `grant` is the id and password for a new session, if the service creates one. */
  | {
      readonly type: 'connect'
      readonly connection: ConnectionId
      readonly request: ConnectRequest
      /** The client's address, its identity in the `ip` scheme. */
      readonly address: string
      /** By TLS: the identities that the client's certificate proves (TLS-30, TLS-31). */
      readonly certified?: readonly Id[]
      readonly grant: { readonly sessionId: SessionId; readonly passwd: Bytes }
      /** The session's connection is to another server, which this handshake can't close (SESSION-44). */
      readonly isMoving?: boolean
      /** The zxid of the session's creation is unknown: a later `skip` passes over it. */
      readonly isUnnumbered?: boolean
      readonly now: number
    }
  /** A request arrives; it waits for its connection's earlier ones. */
  | {
      readonly type: 'request'
      readonly connection: ConnectionId
      readonly xid: number
      readonly request: Asked
      /** For a `sasl` request, if there is a mechanism: what it makes of the token (AUTHENTICATION-20). */
      readonly finding?: Finding | undefined
      readonly now: number
    }
  /** The connection breaks or the client closes it. */
  | { readonly type: 'disconnect'; readonly connection: ConnectionId; readonly now: number }
  /** The service serves a connection's oldest waiting request: checks, orders, applies, notifies, replies. */
  | {
      readonly type: 'serve'
      readonly connection: ConnectionId
      readonly now: number
      /** For a `reconfig`: the text of the new configuration, or the error's code (RECONFIGURATION-11). */
      readonly configuration?: Bytes | number
    }
  /** The service drops the waiting requests of a lost connection. */
  | { readonly type: 'abandon'; readonly connection: ConnectionId; readonly now: number }
  /** Time passes; nothing else happens. */
  | { readonly type: 'tick'; readonly now: number }
  /** The service makes a local session global that asks for an ephemeral (SESSION-96). */
  | {
      readonly type: 'makeGlobal'
      readonly session: SessionId
      readonly isUnnumbered?: boolean
      readonly now: number
    }
  /** The service gives up an overdue session: from now on it can't be renewed. */
  | { readonly type: 'giveUp'; readonly session: SessionId; readonly now: number }
  /** A session that was given up ends. */
  | { readonly type: 'expire'; readonly session: SessionId; readonly now: number }
  /** The service deletes an empty container, or a TTL node whose time has passed. */
  | { readonly type: 'reap'; readonly path: string; readonly now: number }
  /** The zxids up to this one change nothing here: an epoch leaves them out, or they belong to unseen clients. */
  | { readonly type: 'skip'; readonly zxid: Zxid; readonly now: number }
  /** Another server reports that a session has moved there, or is active there, with this timeout (SESSION-54). */
  | { readonly type: 'report'; readonly session: SessionId; readonly timeOut: number; readonly now: number }
  /** The leader refuses a connection's oldest write, because its session has moved to another server (SESSION-51). */
  | { readonly type: 'moved'; readonly connection: ConnectionId; readonly now: number }
  /** A connection's oldest request fails with ThrottledOp (WIRE-80c). `isForwarded`: a learner's leader fails it (BROADCAST-50b). */
  | {
      readonly type: 'throttle'
      readonly connection: ConnectionId
      readonly isForwarded?: boolean
      readonly now: number
    }
  /** The service starts again from its disk. `isPartial`: other servers continue, and keep their local sessions. */
  | { readonly type: 'restart'; readonly isPartial?: boolean; readonly now: number }

/** One kind of {@link ServiceEvent}. */
export type On<T extends ServiceEvent['type']> = Extract<ServiceEvent, { type: T }>

/** The service's outputs, in the order in which a connection sees them. */
export type ServiceOutput =
  | { readonly type: 'connected'; readonly connection: ConnectionId; readonly response: ConnectResponse }
  | { readonly type: 'reply'; readonly connection: ConnectionId; readonly reply: Reply }
  | {
      readonly type: 'notification'
      readonly connection: ConnectionId
      readonly notification: Notification
    }
  /** The service closes a connection, after everything that it sent before. */
  | { readonly type: 'closed'; readonly connection: ConnectionId }
