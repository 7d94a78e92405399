/**
 * The interface by which a `ServerCore` has writes ordered and committed ("final"). Standalone servers, leaders and learners
 * implement it, so the code that serves clients is the same for all.
 */
import type { SessionId, Zxid } from '../../../spec/vocabulary/index.js'
import type { WriteRequest } from '../../core/tree/prepare.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { Client, PendingRequest } from '../pipeline/session-order.js'

/** The reason for a transaction, and the request that waits for it. */
export type Origin =
  | { readonly cause: 'request'; readonly pending: PendingRequest }
  | { readonly cause: 'createSession'; readonly connection: Client }
  | { readonly cause: 'expire' }
  /** The deletion of an empty container or an expired TTL node. It is traced even if it deletes nothing (SERVICE-61). */
  | { readonly cause: 'reap'; readonly path: string }
  /** From another server, or without a waiting request. */
  | { readonly cause: 'elsewhere' }

/** The reason for a write of the server itself. */
export type OwnOrigin = Extract<Origin, { readonly cause: 'expire' | 'reap' }>

/** A final transaction. They come in the order of their zxids, each once. */
export interface CommittedTransaction {
  readonly type: 'COMMITTED'
  readonly transaction: Transaction
  readonly origin: Origin
}

/** What other servers or the disk have decided, for the core to carry out. */
export type Decision =
  | CommittedTransaction
  /** The leader has confirmed or denied a session (SESSION-53). */
  | { readonly type: 'REVALIDATED'; readonly sessionId: SessionId; readonly isAlive: boolean }
  /** All that a `sync` waits for has taken effect here. */
  | { readonly type: 'SYNCED'; readonly pending: PendingRequest }

/** Nothing is answered during a call: each write becomes a {@link Decision} later. */
export interface Replication {
  /**
   * Whether this server orders writes and expires sessions, as leaders and standalone servers do. Others don't expire
   * sessions or delete containers.
   */
  readonly leads: boolean
  /** The number of writes that are not final. */
  readonly outstanding: number
  /** Transactions proposed since the start. */
  readonly proposedCount: number
  /** SERVICE-20, SERVICE-23: orders a client's write, even if it fails. */
  propose(pending: PendingRequest): void
  /** Proposes `createSession` for a new connection. Its `session` already has an id and a timeout. */
  proposeSession(connection: Client): void
  /** SESSION-96: makes a local session global; absent without local sessions. No request waits for it. */
  proposeGlobal?(sessionId: SessionId, timeout: number): void
  /** A write of the server itself: the end of an expired session, or the deletion of a container. */
  proposeOwn(origin: OwnOrigin, request: WriteRequest, sessionId: SessionId): void
  /** Starts a `sync`. @returns true if there is nothing to wait for, so the caller answers it; otherwise SYNCED follows */
  sync(pending: PendingRequest): boolean
  /**
   * SESSION-53: asks the leader whether a session is alive; undefined where this server decides that. Times in
   * milliseconds.
   */
  revalidate?(sessionId: SessionId, timeout: number): void
  /** SESSION-50: a session was renewed here; absent where sessions can't move. */
  renewed?(sessionId: SessionId): void
  /** The log's records up to a zxid are on disk; absent where that alone makes nothing final (BROADCAST-53). */
  durable?(zxid: Zxid): readonly Decision[]
}

/** Replication of a read-only server: there is none, because writes are rejected before (SERVICE-82). */
export class NoReplication implements Replication {
  readonly leads = false
  readonly outstanding = 0
  readonly proposedCount = 0

  propose = refuse
  proposeSession = refuse
  proposeOwn = refuse
  sync = refuse
}

function refuse(): never {
  throw new Error('a server without a quorum cannot commit writes')
}
