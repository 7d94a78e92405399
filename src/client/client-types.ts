/** The types of the client's API. */
import type { Acl, EventTypeName, SessionId, Stat, Request, Result } from '../../spec/vocabulary/index.js'

/** Sends a request that is part of a call. Its paths are the server's. Rejects with a ZooKeeperError. */
export type Ask = (request: Request) => Promise<Result>

/** @public */
export type { Acl, ErrorName, Stat } from '../../spec/vocabulary/index.js'

/** Text is stored as UTF-8. */
export type Data = string | Uint8Array

/** The options that every call takes. */
export interface Call {
  /** Ends the call early. A request that was sent may take effect all the same. */
  readonly signal?: AbortSignal | undefined
}

/** The options of {@link Client.retry}. */
export interface RetryOptions extends Call {
  /** Whether the call can take effect twice without harm. Then it is repeated, too, if nobody can tell whether it took effect. */
  readonly idempotent?: boolean
}

export interface ConnectOptions extends Call {
  /** Milliseconds that the session may be without a connection; 10,000 by default. The server has limits of its own. */
  readonly sessionTimeout?: number
  /** Whether to use a server without a quorum, which only answers reads, while there is no other; false by default. */
  readonly readOnly?: boolean
  /** Whether the process lives until the client is closed, as for one that leads or waits for work; false by default. */
  readonly keepProcessAlive?: boolean
  /**
   * Whether only a quorum renews the lease of the session and its locks, at about five writes per timeout; true by default.
   * Otherwise any answer does, so the lease can outlast the session if the client's server is cut off from its ensemble. Two
   * clients can then hold one lock.
   */
  readonly quorumLease?: boolean
  /** Identities for access control lists, such as `{ scheme: 'digest', credentials: 'user:password' }`. */
  readonly auth?: readonly { readonly scheme: string; readonly credentials: Data }[]
  /**
   * The longest request that the servers take, in bytes: their `jute.maxbuffer`; 1,048,575 by default. The client rejects longer
   * requests without sending them. If this is too high, servers close the connection instead, and after three such losses the
   * client rejects requests of that length for ten seconds.
   */
  readonly maxBuffer?: number
  /** The ACL of the znodes that recipes create; by default that of each znode's parent. */
  readonly recipeAcl?: readonly Acl[]
  /** A session to continue, of another client that is gone. */
  readonly session?: { readonly id: SessionId; readonly password: Uint8Array }
}

/**
 * `connecting`: there is no connection, and the session may have ended. `readOnly`: the server has no quorum, so it answers reads, and
 * writes wait.
 */
export type ClientState = 'connecting' | 'connected' | 'readOnly' | 'closed'

/** A client's session, with signals for its end. */
export interface Session {
  readonly id: SessionId
  readonly password: Uint8Array
  /** Milliseconds, as the server has granted them. */
  readonly timeout: number
  /** Aborts when the session has ended, before anything of the next one is shown. */
  readonly signal: AbortSignal
  /**
   * Aborts when a working ensemble has ended the session, even if the client can't connect to learn that: two timeouts after its last
   * request. If the whole ensemble was down, the session can still continue.
   */
  readonly gone: AbortSignal
  /**
   * For work that must stop before the session can end. It is the lease that locks use. The client renews it from the first use
   * of this property on, so read it right after `connect`. After a gap, the property returns a new lease.
   */
  readonly lease: Lease
}

/** How long the client can be certain that its session exists. Only a write that a quorum commits renews it. */
export interface Lease {
  /** Aborts before the session can have ended, unless the process is paused. */
  readonly signal: AbortSignal
  /** Asks the clock, so it is right after a pause, too. */
  readonly isValid: boolean
}

/** A znode's data and metadata. */
export interface Znode {
  readonly data: Buffer
  readonly stat: Stat
}

/** The access control list of a znode. */
export interface AccessList {
  readonly acl: readonly Acl[]
  readonly stat: Stat
}

/** The options of a conditional write. */
export interface VersionedCall extends Call {
  /** The version that the znode must have, `stat.version`, or its list, `stat.aversion`; any by default. */
  readonly version?: number
}

/** The options of {@link Client.delete}. */
export interface Deletion extends VersionedCall {
  /** Deletes everything below the znode, too. */
  readonly recursive?: boolean
}

/** The options of {@link Client.create}. */
export interface Creation extends Call {
  /** The znode ends with the session. */
  readonly ephemeral?: boolean
  /** The server appends a number that grows with each sequential child: `/lock-0000000007`. */
  readonly sequential?: boolean
  /** The server deletes the znode some time after its last child. */
  readonly container?: boolean
  /** Milliseconds after which the server deletes the znode, if it isn't changed and has no children. The server must allow it. */
  readonly ttl?: number
  /** Everyone may do everything by default. */
  readonly acl?: readonly Acl[]
  /** Creates missing parents first: persistent ones, with the same `acl`. */
  readonly parents?: boolean
}

/** The result of {@link Client.create}. */
export interface Created {
  readonly path: string
  readonly stat: Stat
}

/** A creation within `multi`; servers up to 3.8 answer the path alone. */
export interface CreatedTogether {
  readonly path: string
  readonly stat?: Stat
}

/** What a part of `multi` doesn't have: it would be ignored. */
export type Without<Names extends string> = { readonly [Name in Names]?: never }

/** One of the changes that `multi` makes together. */
export type Operation =
  | ({
      readonly create: string
      readonly data?: Data
      readonly options?: Omit<Creation, 'signal' | 'parents'>
    } & Without<'setData' | 'delete' | 'check' | 'version' | Exclude<keyof Creation, 'signal'>>)
  | ({ readonly setData: string; readonly data: Data; readonly version?: number } & Without<
      'create' | 'delete' | 'check' | 'options'
    >)
  | ({ readonly delete: string; readonly version?: number } & Without<
      'create' | 'setData' | 'check' | 'data' | 'options'
    >)
  | ({ readonly check: string; readonly version?: number } & Without<
      'create' | 'setData' | 'delete' | 'data' | 'options'
    >)

/** The results of `multi`, each in the place of its part: null for `delete` and `check`. */
export type Results<Operations extends readonly Operation[]> = {
  readonly [Place in keyof Operations]: Operations[Place] extends { readonly create: string }
    ? CreatedTogether
    : Operations[Place] extends { readonly setData: string }
      ? Stat
      : Operations[Place] extends { readonly delete: string } | { readonly check: string }
        ? null
        : CreatedTogether | Stat | null
}

/** A change below a watched path. `missed`: some may have been missed while there was no connection. */
export type WatchEvent = { readonly type: EventTypeName; readonly path: string } | { readonly type: 'missed' }

/** The servers of an ensemble. */
export interface Configuration {
  /** Changes with each new configuration. */
  readonly version: bigint
  /** As in `zoo.cfg`: `server.1=10.0.0.1:2888:3888:participant;0.0.0.0:2181`. */
  readonly lines: readonly string[]
  /** Where clients connect to, as far as the ensemble knows: `10.0.0.1:2181`. */
  readonly clients: readonly string[]
}

/** Changes of an ensemble: servers that join and leave, or a whole list. */
export interface Reconfiguration extends Call {
  /** Lines such as `server.4=10.0.0.4:2888:3888;2181`. A member gets the new address or role. */
  readonly join?: readonly string[]
  /** The numbers of servers. */
  readonly leave?: readonly number[]
  /** All lines of the new configuration. */
  readonly lines?: readonly string[]
  /** The call fails with BadVersion if the configuration has another version. */
  readonly version?: bigint
}
