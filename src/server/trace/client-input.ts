/** The inputs of a trace's `service` and `wire` events: what clients can see, as a server or a proxy records it. */
import type {
  Acl,
  Bytes,
  ConnectRequest,
  ConnectResponse,
  Id,
  Notification,
  Reply,
  Request,
  SessionId,
  Stat,
  Zxid,
} from '../../../spec/vocabulary/index.js'
import type { SaslStep } from '../../base/sasl/exchange.js'
import type { Txn } from '../../core/tree/txn.js'

/** The settings that every start has. Others appear under the spec's names if they aren't the defaults. */
interface StartSettings {
  readonly skipAcl: boolean
  readonly extendedTypes: boolean
  readonly enforceQuota: boolean
  readonly neverUsedInterval: number
  readonly superDigest: string | null
  readonly tickTime: number
  readonly minSessionTimeout: number
  readonly maxSessionTimeout: number
}

export interface RecoveredZnode extends Omit<Stat, 'dataLength' | 'numChildren'> {
  readonly data: Bytes | null
  readonly acl: readonly Acl[]
}

/** A session as a start recovers it. */
interface RecoveredSession {
  readonly sessionId: SessionId
  /** Milliseconds. */
  readonly timeOut: number
}

/** A session from which a learner has received requests, and its timeout there. */
interface RenewedSession {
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
  | { readonly cause: 'createSession'; readonly connection: number }
  | { readonly cause: 'request'; readonly connection: number; readonly xid: number }
  | { readonly cause: 'expire' }
  | { readonly cause: 'reap'; readonly path: string }
  /** A request of another server's client, or a transaction of the leader. */
  | { readonly cause: 'elsewhere'; readonly txn: Txn }

/** Every input of a `service` event. */
export type ServiceInput =
  | {
      readonly type: 'start'
      readonly settings: StartSettings
      readonly zxid: Zxid
      readonly sessions: readonly RecoveredSession[]
      /** Absent for a fresh data directory. */
      readonly nodes?: readonly (readonly [string, RecoveredZnode])[]
      /** For a member of an ensemble: its new role and epoch. */
      readonly role?: 'leading' | 'following' | 'observing'
      readonly epoch?: number
    }
  | {
      readonly type: 'connect'
      readonly connection: number
      readonly address: string
      readonly certified?: readonly Id[]
      readonly request: ConnectRequest
    }
  | { readonly type: 'connected'; readonly connection: number; readonly response: ConnectResponse }
  | {
      readonly type: 'request'
      readonly connection: number
      readonly xid: number
      readonly opcode: number
      /** Absent if the record is unreadable, or clients may not use the operation. */
      readonly request?: Request
      /** The record was read, but for a path that is null. */
      readonly isPathNull?: boolean
      /** The mechanism's result for a `sasl` request. */
      readonly finding?: SaslStep | 'failed'
    }
  | Commit
  | { readonly type: 'giveUp'; readonly session: SessionId }
  /** On a learner: the leader's reply whether a reconnecting client's session is alive. */
  | { readonly type: 'revalidated'; readonly connection: number; readonly isAlive: boolean }
  /** On a leader: its reply about a session that a learner asks for. */
  | {
      readonly type: 'renewed'
      readonly session: SessionId
      readonly timeOut: number
      readonly isAlive: boolean
    }
  /** On a leader: sessions from which learners have received requests. */
  | { readonly type: 'heard'; readonly sessions: readonly RenewedSession[] }
  | { readonly type: 'notification'; readonly connection: number; readonly notification: Notification }
  | { readonly type: 'reply'; readonly connection: number; readonly reply: Reply }
  | { readonly type: 'closed'; readonly connection: number; readonly reason?: string }
  | { readonly type: 'disconnect'; readonly connection: number }
  | { readonly type: 'stop' }

/** Every input of a `wire` event. */
export type ProxiedMessage =
  | { readonly type: 'connect'; readonly request: ConnectRequest }
  | { readonly type: 'connected'; readonly response: ConnectResponse }
  /** `request` is absent if the record is unreadable. */
  | { readonly type: 'request'; readonly xid: number; readonly opcode: number; readonly request?: Request }
  | { readonly type: 'reply'; readonly reply: Reply }
  | { readonly type: 'notification'; readonly notification: Notification }
  /** A four-letter word; text follows it. */
  | { readonly type: 'word'; readonly word: string }
  /** Bytes that are no frame or no expected record: nothing after them can be decoded. */
  | { readonly type: 'unreadable'; readonly from: Side; readonly why: string }
  | { readonly type: 'closed' }

export type Side = 'client' | 'server'
