/**
 * Replication of a learner: forwards its clients' writes to the leader (BROADCAST-50), and matches them with the committed
 * transactions.
 *
 * The leader's answers come back as `Decision`s for the server to
 * execute. A transaction's `Origin` names the request that it answers, or is `elsewhere` if no client here waits for it.
 */
import { OpCode, type SessionId } from '../../../spec/vocabulary/index.js'
import { Fifo } from '../../base/collections/fifo.js'
import type { Forwarded } from '../../core/broadcast/learner-event.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { Client, PendingRequest } from '../pipeline/session-order.js'
import { sessionRecord } from './forwarded-request.js'
import type { CommittedTransaction, Decision, Origin, OwnOrigin, Replication } from './replication.js'

/**
 * ANSWERS-15: a SYNC that the learner sends before a session's first write after a reconnection. Transactions are matched
 * with requests by session and xid, which could go wrong without it:
 * 1. A client sends a write with xid 1, and loses its connection before the commit.
 * 2. It reconnects here, and sends another write with xid 1.
 * 3. The old write is committed, and its result is taken for the answer to the new one.
 *
 * The leader answers the SYNC after the old write's commit, and before the new one's. So no transaction is matched with
 * the new write until that answer has arrived.
 */
interface Barrier {
  readonly write: PendingRequest
}

/** The encoded body of a `sync` of `/`: the path's length in 4 bytes, and the path. */
const syncRoot = Buffer.from('\0\0\0\x01/')

export class LearnerReplication implements Replication {
  readonly leads = false
  /** A learner proposes nothing. */
  readonly proposedCount = 0
  /** Writes under way, by session, oldest first. */
  private readonly writes = new Map<SessionId, PendingRequest[]>()
  /** The connections that wait for the commit of their createSession. */
  private readonly opening = new Map<SessionId, Client>()
  private readonly syncs = new Fifo<PendingRequest | Barrier>()
  /** The number of unanswered REVALIDATEs of each session. */
  private readonly revalidations = new Map<SessionId, number>()
  /** Sessions that haven't written since they reconnected. */
  private readonly reconnected = new Set<SessionId>()
  /** The writes whose barrier is not answered yet. No transaction can be theirs. */
  private readonly behindBarrier = new Set<PendingRequest>()
  private waiting = 0

  constructor(private readonly forward: (message: Forwarded) => void) {}

  get outstanding(): number {
    return this.waiting
  }

  propose(pending: PendingRequest): void {
    const { sessionId, xid: cxid, type: op, record: body, identities } = pending
    const earlier = this.writes.get(sessionId)
    if (earlier === undefined) this.writes.set(sessionId, [pending])
    else earlier.push(pending)
    this.waiting++
    if (this.reconnected.delete(sessionId)) this.sendBarrier(pending)
    // SERVICE-28: a request is never resent. The leader may have proposed it already, and it would be applied twice.
    this.forward({ type: 'REQUEST', sessionId, cxid, op, body, identities })
  }

  proposeSession(connection: Client): void {
    this.opening.set(connection.session.id, connection)
    this.waiting++
    this.proposeGlobal(connection.session.id, connection.session.timeout)
  }

  /** Forwards a createSession, for a new session or the upgrade of a local one. No request has caused it, so its xid is 0. */
  proposeGlobal(sessionId: SessionId, timeout: number): void {
    const body = sessionRecord(timeout)
    this.forward({ type: 'REQUEST', sessionId, cxid: 0, op: OpCode.createSession, body, identities: [] })
  }

  /** Only leaders and standalone servers expire sessions and delete containers. */
  proposeOwn({ cause }: OwnOrigin): never {
    throw new Error(`only the leader can propose a transaction (${cause})`)
  }

  /** Forwards a `sync`. Returns whether it can be answered at once, which is never so on a learner: `synced` completes it. */
  sync(pending: PendingRequest): boolean {
    const { sessionId, xid: cxid, record: body } = pending
    this.syncs.push(pending)
    this.waiting++
    this.forward({ type: 'SYNC', sessionId, cxid, body })
    return false
  }

  revalidate(sessionId: SessionId, timeout: number): void {
    this.revalidations.set(sessionId, (this.revalidations.get(sessionId) ?? 0) + 1)
    this.forward({ type: 'REVALIDATE', sessionId, timeout })
  }

  /** The leader has confirmed or denied a session. */
  revalidated(sessionId: SessionId, isAlive: boolean): readonly Decision[] {
    const asked = this.revalidations.get(sessionId) ?? 0
    // SESSION-53: this answers an earlier connection, and the session may have been at another server since.
    if (asked > 1) {
      this.revalidations.set(sessionId, asked - 1)
      return []
    }
    this.revalidations.delete(sessionId)
    if (isAlive) this.reconnected.add(sessionId)
    return [{ type: 'REVALIDATED', sessionId, isAlive }]
  }

  /** The leader has committed a transaction. They arrive in the order of their zxids. */
  committed(transaction: Transaction): readonly CommittedTransaction[] {
    const { type, clientId } = transaction.header
    if (type === OpCode.closeSession) this.reconnected.delete(clientId)
    const origin = this.takeOrigin(transaction)
    if (origin.cause !== 'elsewhere') this.waiting--
    return [{ type: 'COMMITTED', transaction, origin }]
  }

  /** ANSWERS-20: the leader has answered the oldest sync. */
  synced(): readonly Decision[] {
    const oldest = this.syncs.shift()
    if (oldest === undefined) return []
    if ('write' in oldest) {
      this.behindBarrier.delete(oldest.write)
      return []
    }
    this.waiting--
    return [{ type: 'SYNCED', pending: oldest }]
  }

  /** Sends the {@link Barrier} that precedes a write. */
  private sendBarrier(write: PendingRequest): void {
    this.syncs.push({ write })
    this.behindBarrier.add(write)
    this.forward({ type: 'SYNC', sessionId: write.sessionId, cxid: 0, body: syncRoot })
  }

  /** Finds and removes the request of this server's clients that a transaction answers, by session, xid and type. */
  private takeOrigin({ header: { clientId, cxid, type } }: Transaction): Origin {
    if (type === OpCode.createSession) {
      const connection = this.opening.get(clientId)
      this.opening.delete(clientId)
      return connection === undefined ? { cause: 'elsewhere' } : { cause: 'createSession', connection }
    }
    const writes = this.writes.get(clientId)
    const pending = writes?.[0]
    // Another xid: the session sent the request through its previous server.
    if (writes === undefined || pending?.xid !== cxid) return { cause: 'elsewhere' }
    const isOtherType = type !== pending.type && type !== OpCode.error
    if (isOtherType || this.behindBarrier.has(pending)) return { cause: 'elsewhere' }
    writes.shift()
    if (writes.length === 0) this.writes.delete(clientId)
    return { cause: 'request', pending }
  }
}
