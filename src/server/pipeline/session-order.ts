/**
 * Keeps the order of one session's requests and replies, also across connections (WIRE-31, WIRE-91). Reads wait for earlier
 * writes of their session.
 */
import type { Reply } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { Connection } from '../connection/connection.js'
import type { Write } from './write.js'

/** A request between its arrival and its answer. */
export interface PendingRequest extends Write {
  /** The connection that gets the reply, if it is still open. */
  readonly connection: Client
  /** The queue of its session's unanswered requests. */
  readonly order: SessionOrder
  /** The encoded request, which a learner forwards to its leader; empty on other servers. */
  readonly record: Buffer
  /** Bytes of its frame, which it keeps. */
  readonly size: number
  /** The memory that it holds, with that of its expected reply. */
  readonly weight: number
  /** When it arrived, in milliseconds. */
  readonly arrived: number
  /** A reply that is already known, and only waits for earlier replies. */
  readonly ready: Reply | undefined
  /** A `sync`, which has no transaction but may need other servers. */
  readonly isSync: boolean
  /** Whether it waits for the replication. */
  isReplicating: boolean
  /** A write's transaction, once it is final. */
  transaction: Transaction | undefined
}

/** A connection, and the order of the requests of its session. */
export type Client = Connection<SessionOrder>

/** One session's requests without an answer, in order: those in replication, and the reads after them. */
export class SessionOrder {
  private readonly waiting: PendingRequest[] = []

  /** A request that waits for the replication: a write (SERVICE-23, ANSWERS-11), or a `sync` (SERVICE-33). */
  replicate(pending: PendingRequest): void {
    pending.isReplicating = true
    this.waiting.push(pending)
  }

  /** Keeps a read if it has to wait for earlier requests (SERVICE-11, SERVICE-25, ANSWERS-12). @returns whether it does */
  keeps(pending: PendingRequest): boolean {
    if (this.isClear) return false
    this.waiting.push(pending)
    return true
  }

  /** The oldest request, whose replication is over. */
  takeFinal(): PendingRequest {
    return this.waiting.shift()!
  }

  /** The next read, if no request in replication is before it (SERVICE-12, ANSWERS-13). */
  takeRead(): PendingRequest | undefined {
    return this.waiting[0]?.isReplicating === false ? this.waiting.shift() : undefined
  }

  /** Whether nothing of this session is in progress, so that a read may be answered at once. */
  get isClear(): boolean {
    return this.waiting.length === 0
  }
}
