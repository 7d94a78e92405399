/** The types and schemas of a server trace's `service` events, such as handshakes and commits, for trace validation. */
import {
  type Bytes,
  ErrorCode,
  type ConnectRequest,
  type ConnectResponse,
  type Id,
  type Notification,
  type Reply,
  type Request,
  type SessionId,
  type Zxid,
} from '../../../spec/vocabulary/index.js'
import type { Finding } from '../../../spec/authentication/answer-token.js'
import type { Settings, Znode } from '../../../spec/tree/tree-types.js'
import type { Txn } from '../../core/tree/txn.js'
import type { ConnectionId } from '../../../spec/service/service-events.js'

/** A session as a start recovers it. */
export interface RecoveredSession {
  readonly sessionId: SessionId
  /** Milliseconds. */
  readonly timeOut: number
}

/** A session from which a learner has received requests, and its timeout there. */
export interface RenewedSession {
  readonly session: SessionId
  readonly timeOut: number
}

/** A write takes effect. */
export type Commit = Cause & {
  readonly type: 'commit'
  readonly zxid: Zxid
  /** The transaction's time, in milliseconds since 1970. */
  readonly time: number
  /** 0 for a reaping. */
  readonly session: SessionId

  /** An error transaction's code, 0 for any other. */
  readonly err?: number

  /** For `request`: the write is refused, because its session has moved to another server (SESSION-51). */
  readonly isMoved?: boolean
  /** The new configuration after a successful `reconfig`. */
  readonly configuration?: Bytes
}

type Cause =
  | { readonly cause: 'createSession'; readonly connection: ConnectionId }
  | { readonly cause: 'request'; readonly connection: ConnectionId; readonly xid: number }
  | { readonly cause: 'expire' }
  | { readonly cause: 'reap'; readonly path: string }
  /** A request of another server's client, or a transaction of the leader. */
  | { readonly cause: 'elsewhere'; readonly txn: Txn }

/** Every input of a `service` event. */
export type Input =
  | {
      readonly type: 'start'
      readonly settings: Settings
      readonly zxid: Zxid
      readonly sessions: readonly RecoveredSession[]
      /** Absent for a fresh data directory. */
      readonly nodes?: readonly (readonly [string, Znode])[]
      /** For a member of an ensemble: its new role and epoch. */
      readonly role?: 'leading' | 'following' | 'observing'
      readonly epoch?: number
    }
  | {
      readonly type: 'connect'
      readonly connection: ConnectionId
      readonly address: string
      readonly certified?: readonly Id[]
      readonly request: ConnectRequest
    }
  | { readonly type: 'connected'; readonly connection: ConnectionId; readonly response: ConnectResponse }
  | {
      readonly type: 'request'
      readonly connection: ConnectionId
      readonly xid: number
      readonly opcode: number
      /** Absent if the record is unreadable, or clients may not use the operation. */
      readonly request?: Request
      /** The record was read, but for a path that is null. */
      readonly isPathNull?: boolean
      /** The mechanism's result for a `sasl` request. */
      readonly finding?: Finding
    }
  | Commit
  | { readonly type: 'giveUp'; readonly session: SessionId }
  /** On a learner: the leader's reply whether a reconnecting client's session is alive. */
  | { readonly type: 'revalidated'; readonly connection: ConnectionId; readonly isAlive: boolean }
  /** On a leader: its reply about a session that a learner asks for. */
  | {
      readonly type: 'renewed'
      readonly session: SessionId
      readonly timeOut: number
      readonly isAlive: boolean
    }
  /** On a leader: sessions from which learners have received requests. */
  | { readonly type: 'heard'; readonly sessions: readonly RenewedSession[] }
  | { readonly type: 'notification'; readonly connection: ConnectionId; readonly notification: Notification }
  | { readonly type: 'reply'; readonly connection: ConnectionId; readonly reply: Reply }
  | { readonly type: 'closed'; readonly connection: ConnectionId; readonly reason?: string }
  | { readonly type: 'disconnect'; readonly connection: ConnectionId }
  | { readonly type: 'stop' }

/** The required fields of each input, with their types. */
const fields: Readonly<Record<Input['type'], Readonly<Record<string, string>>>> = {
  start: { settings: 'object', zxid: 'bigint', sessions: 'object' },
  connect: { connection: 'number', address: 'string', request: 'object' },
  connected: { connection: 'number', response: 'object' },
  request: { connection: 'number', xid: 'number', opcode: 'number' },
  commit: { zxid: 'bigint', time: 'number', session: 'bigint', cause: 'string' },
  giveUp: { session: 'bigint' },
  revalidated: { connection: 'number', isAlive: 'boolean' },
  renewed: { session: 'bigint', timeOut: 'number', isAlive: 'boolean' },
  heard: { sessions: 'object' },
  notification: { connection: 'number', notification: 'object' },
  reply: { connection: 'number', reply: 'object' },
  closed: { connection: 'number' },
  disconnect: { connection: 'number' },
  stop: {},
}

/** The additional fields of a commit, by its cause. */
const causes: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  createSession: { connection: 'number' },
  request: { connection: 'number', xid: 'number' },
  expire: {},
  reap: { path: 'string' },
  elsewhere: { txn: 'object' },
}

/** An event with a missing or wrong field. */
export class TraceInputError extends Error {
  override readonly name = 'TraceInputError'
}

/** Reads the input of a `service` event. Throws {@link TraceInputError}. */
export function readInput(input: { readonly type: string } & Readonly<Record<string, unknown>>): Input {
  const needed = fields[input.type as Input['type']]
  if (needed === undefined) {
    throw new TraceInputError(
      `unknown service event ${input.type}; expected one of ${Object.keys(fields).join(', ')}`,
    )
  }
  checkFields(input, input.type, needed)
  if (input.type === 'commit') {
    const more = causes[String(input.cause)]
    if (more === undefined)
      throw new TraceInputError(
        `unknown cause ${String(input.cause)} of a commit; expected one of ${Object.keys(causes).join(', ')}`,
      )
    checkFields(input, `commit (${String(input.cause)})`, more)
  }
  return input as unknown as Input
}

/** Throws {@link TraceInputError} if a field is missing or has the wrong type. */
export function checkFields(
  input: Readonly<Record<string, unknown>>,
  name: string,
  needed: Readonly<Record<string, string>>,
): void {
  for (const [field, type] of Object.entries(needed)) {
    if (typeof input[field] !== type || input[field] === null) {
      throw new TraceInputError(`${name} needs ${field} (${type}), found ${typeof input[field]}`)
    }
  }
}

/** RECONFIGURATION-11: a `reconfig`'s new configuration or error. NoAuth isn't passed on: the spec checks that itself, last. */
export function decided({ err = 0, configuration = new Uint8Array() }: Commit): Bytes | number {
  return err === ErrorCode.Ok || err === ErrorCode.NoAuth ? configuration : err
}
