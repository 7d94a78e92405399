/**
 * Replication of a leader: proposes its own clients' writes and those that learners forward, in one order (BROADCAST-50,
 * BROADCAST-51).
 *
 * A write is first offered to the `ProposalWindow`, which calls its `take` when it may get a zxid. Its `Origin` tells the
 * server whom to answer at the commit.
 *
 * The Zab leader is a state machine, and a "step" is its handling of one event. A write can arrive during a step, but is
 * proposed only between steps. So it passes three stages: `arriving`, waiting in the `window`, and proposed (`origins`).
 */
import { ErrorCode, OpCode, type SessionId } from '../../../spec/vocabulary/index.js'
import { Fifo } from '../../base/collections/fifo.js'
import type { Transaction } from '../../core/tree/txn.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { LearnerMessage } from '../../core/wire/peer/quorum-message.js'
import type { Client, PendingRequest } from '../pipeline/session-order.js'
import {
  checkForwarded,
  forwardedSession,
  forwardedSize,
  forwardedWrite,
  requestHeadSize,
} from './forwarded-request.js'
import { type TransactionBuilder, OrderingReplication } from './ordering-replication.js'
import type { Entry, Pacing } from './proposal-window.js'
import type { ProposerParts } from './proposer.js'
import type { CommittedTransaction, Decision, Origin, Replication } from './replication.js'

/** The leader's functions for the replication (`src/core/broadcast`). */
interface LeaderFunctions {
  /** Runs an action between two steps of the leader, now or after the current one. Only such actions call the other functions. */
  betweenSteps(action: () => void): void
  /** Proposes the result of `build` at once. It is not called if there is no next zxid or this server no longer leads. */
  propose(build: TransactionBuilder): void
  /** `LeaderReplication.synced` is to be called once all current proposals are committed. */
  sync(): void
}

type Request = Extract<LearnerMessage, { type: 'REQUEST' }>

/** The origin of a transaction for which no client of this server waits. */
const elsewhere: Origin = { cause: 'elsewhere' }

export class LeaderReplication extends OrderingReplication implements Replication {
  /** The origins of uncommitted proposals, oldest first. */
  private readonly origins = new Fifo<Origin>()
  /** The `sync` requests of this server's clients that wait for commits, oldest first. */
  private readonly syncs = new Fifo<PendingRequest>()
  /** The number of entries that wait for the end of the leader's step. */
  private arriving = 0
  private isRetiring = false

  constructor(
    private readonly leader: LeaderFunctions,
    parts: ProposerParts,
    pacing?: Pacing,
  ) {
    super(parts, pacing)
  }

  get outstanding(): number {
    return this.arriving + this.window.waiting + this.origins.length
  }

  /** Whether requests wait for their turn. A retiring leader takes none (ENSEMBLE-61). */
  get holdsRequests(): boolean {
    return this.isRetiring || this.window.waiting > 0
  }

  override propose(pending: PendingRequest): void {
    if (!this.isRetiring) super.propose(pending)
  }

  override proposeSession(connection: Client): void {
    this.parts.sessions.claim(connection.session.id, this.parts.sid)
    super.proposeSession(connection)
  }

  /** Upgrades a local session. `claim` records the server that owns a session, the only one through which it may write. */
  proposeGlobal(sessionId: SessionId, timeout: number): void {
    this.parts.sessions.claim(sessionId, this.parts.sid)
    this.offerSession(elsewhere, sessionId, timeout)
  }

  /** BROADCAST-50: proposes a write of a learner's client. Throws a MarshallingError for an invalid one. */
  request(sid: bigint, message: Request): void {
    const { sessions, now } = this.parts
    if (message.op === OpCode.createSession) {
      const { sessionId, timeout } = forwardedSession(message)
      sessions.admit(sessionId, timeout, now())
      sessions.claim(sessionId, sid) // SESSION-50
      this.offerSession(elsewhere, sessionId, timeout)
    } else if (!this.isRetiring) this.offerForwarded(sid, message)
  }

  /**
   * ANSWERS-21: calls back once the session's earlier writes are proposed. Otherwise the answer to a learner's `sync` could
   * overtake them.
   */
  requestSync(from: bigint, sessionId: SessionId, sync: () => void): void {
    this.offer({ kind: 'sync', sessionId, size: requestHeadSize, from, take: withoutProposal(sync) })
  }

  /** ENSEMBLE-61: takes no more writes, and calls back when all earlier ones are proposed. */
  retire(then: () => void): void {
    this.offer({ kind: 'end', sessionId: 0n, size: 0, from: undefined, take: withoutProposal(then) })
    this.isRetiring = true
  }

  /** SESSION-50, SESSION-54: a session has moved to this server. Writes via its previous server fail from now on. */
  renewed(sessionId: SessionId): void {
    const { sessions, sid } = this.parts
    sessions.claim(sessionId, sid)
  }

  /**
   * SESSION-54: moves a session to the learner at which its client has reconnected.
   * @returns whether the session is alive
   */
  renew(sid: bigint, sessionId: SessionId, timeout: number): boolean {
    const { sessions, now } = this.parts
    const isAlive = sessions.has(sessionId) && sessions.touch(sessionId, timeout, now()) // SESSION-92
    if (isAlive) sessions.claim(sessionId, sid)
    return isAlive
  }

  /** ENSEMBLE-10: a transaction is committed, and its client is answered. They arrive in the order of the proposals. */
  committed(transaction: Transaction): readonly CommittedTransaction[] {
    this.window.shrinkTo(this.origins.length - 1)
    return [{ type: 'COMMITTED', transaction, origin: this.origins.shift()! }]
  }

  /**
   * SERVICE-33, ANSWERS-21: waits for all outstanding proposals. Returns true if there are none, so the caller can answer
   * at once.
   */
  sync(pending: PendingRequest): boolean {
    const { sessionId, size } = pending
    if (this.arriving + this.origins.length === 0 && !this.window.holds(sessionId)) return true
    const take = withoutProposal(() => {
      this.syncs.push(pending)
      this.leader.sync()
    })
    this.offer({ kind: 'sync', sessionId, size, from: undefined, take })
    return false
  }

  /** All that was proposed before the oldest sync is committed. */
  synced(): readonly Decision[] {
    return [{ type: 'SYNCED', pending: this.syncs.shift()! }]
  }

  protected override offer(entry: Entry): void {
    if (this.isRetiring) return
    this.arriving++
    this.leader.betweenSteps(() => {
      this.arriving--
      this.window.offer(entry)
    })
  }

  protected proposeNext(origin: Origin, build: TransactionBuilder): Transaction | undefined {
    let transaction: Transaction | undefined
    this.leader.propose((zxid) => {
      transaction = build(zxid)
      this.origins.push(origin)
      return transaction
    })
    return transaction
  }

  /** The request waits as bytes, which take less memory than its decoded parts. */
  private offerForwarded(from: bigint, message: Request): void {
    checkForwarded(message)
    const { sessionId, op: type, identities } = message
    const limit = this.pacing?.limits.learnerBacklog ?? Infinity
    // A session without queued requests has a higher limit, so that the sessions that fill the queue are refused first.
    const max = this.window.holds(sessionId) ? limit : limit * 1.25
    if (type !== OpCode.closeSession && this.window.forwarded.of(from) > max)
      return this.refuse(from, sessionId, message.cxid, limit)
    const by = this.proposer.admit({ sessionId, type, identities }, from)
    const take = () => this.order(elsewhere, (zxid) => this.proposer.write(forwardedWrite(message), by, zxid))
    this.offer({ kind: 'write', sessionId, size: forwardedSize(message), from, take })
  }

  /** BROADCAST-50: drops a request's body, and queues an error transaction in its place. The learner needs that to answer in order. */
  private refuse(from: bigint, sessionId: SessionId, xid: number, limit: number): void {
    this.parts.warn?.(
      'many-forwarded',
      { session: formatHex(sessionId), learner: String(from) },
      `write refused: more than ${limit} bytes of requests from server ${from} wait for a zxid`,
    )
    // SESSION-51: if the session has moved meanwhile, the error must say so. Its new server sees this transaction too, and
    // could pass ThrottledOp to the client as the reply to another request with the same xid.
    const sessionErr = this.parts.sessions.check(sessionId, from)
    const err = sessionErr === ErrorCode.Ok ? ErrorCode.ThrottledOp : sessionErr
    const take = () => this.order(elsewhere, (zxid) => this.proposer.error(sessionId, xid, err, zxid))
    this.offer({ kind: 'write', sessionId, size: requestHeadSize, from, take })
  }
}

/** Makes a `take` for an entry that only needs its place in the order. It returns 0, the size of no proposal. */
function withoutProposal(action: () => void): Entry['take'] {
  return () => {
    action()
    return 0
  }
}
