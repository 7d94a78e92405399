/**
 * Replication of a leader: proposes its own clients' writes and those that learners forward, in one order (BROADCAST-50,
 * BROADCAST-51).
 */
import { OpCode, type SessionId, type Zxid } from '../../../spec/vocabulary/index.js'
import type { WriteRequest } from '../../core/tree/prepare.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { LearnerMessage } from '../../core/wire/peer/quorum-message.js'
import type { Client, Pending } from '../pipeline/session-order.js'
import { forwardedSession, forwardedWrite } from './forwarded-request.js'
import { Proposer, type ProposerParts } from './proposer.js'
import type { Committed, Decision, Origin, OwnOrigin, Replication } from './replication.js'

/** The leader's functions for the replication (`src/core/broadcast`). */
interface Proposing {
  /** Proposes the result of `build`, which is not called if there is no next zxid or this server no longer leads. */
  propose(build: (zxid: Zxid) => Transaction): void
  /** `LeaderReplication.synced` is to be called once all current proposals are committed. */
  sync(): void
}

type Request = Extract<LearnerMessage, { type: 'REQUEST' }>

const elsewhere: Origin = { cause: 'elsewhere' }

export class LeaderReplication implements Replication {
  readonly leads = true
  proposedCount = 0
  private readonly proposer: Proposer
  /** The origins of uncommitted proposals, oldest first. */
  private readonly origins: Origin[] = []
  /** Oldest first. */
  private readonly syncs: Pending[] = []

  constructor(
    private readonly leader: Proposing,
    private readonly parts: ProposerParts,
  ) {
    this.proposer = new Proposer(parts)
  }

  get outstanding(): number {
    return this.origins.length
  }

  propose(pending: Pending): void {
    this.enter({ cause: 'request', pending }, (zxid) => this.proposer.write(pending, zxid))
  }

  proposeSession(connection: Client): void {
    const { sessionId, timeout } = connection
    this.parts.sessions.claim(sessionId, this.parts.sid)
    this.enter({ cause: 'createSession', connection }, (zxid) =>
      this.proposer.session(sessionId, timeout, zxid),
    )
  }

  proposeGlobal(sessionId: SessionId, timeout: number): void {
    this.parts.sessions.claim(sessionId, this.parts.sid)
    this.enter(elsewhere, (zxid) => this.proposer.session(sessionId, timeout, zxid))
  }

  proposeOwn(origin: OwnOrigin, request: WriteRequest, sessionId: SessionId): void {
    this.enter(origin, (zxid) => this.proposer.own(request, sessionId, zxid))
  }

  /** BROADCAST-50: proposes a write of a learner's client. Throws a MarshallingError for an invalid one. */
  request(sid: bigint, message: Request): void {
    const { sessions, now } = this.parts
    if (message.op === OpCode.createSession) {
      const { sessionId, timeout } = forwardedSession(message)
      sessions.admit(sessionId, timeout, now())
      sessions.claim(sessionId, sid) // SESSION-50
      this.enter(elsewhere, (zxid) => this.proposer.session(sessionId, timeout, zxid))
    } else {
      const write = forwardedWrite(message)
      this.enter(elsewhere, (zxid) => this.proposer.write(write, zxid, sid))
    }
  }

  /** SESSION-50, SESSION-54: the server that it was on before is its owner no longer. */
  renewed(sessionId: SessionId): void {
    const { sessions, sid } = this.parts
    sessions.claim(sessionId, sid)
  }

  /** SESSION-54: whether a session is alive that has moved to a learner. */
  renew(sid: bigint, sessionId: SessionId, timeout: number): boolean {
    const { sessions, now } = this.parts
    const isAlive = sessions.has(sessionId) && sessions.touch(sessionId, timeout, now()) // SESSION-92
    if (isAlive) sessions.claim(sessionId, sid)
    return isAlive
  }

  /** ENSEMBLE-10: a transaction is committed, and its client is answered. They arrive in the order of the proposals. */
  committed(transaction: Transaction): readonly Committed[] {
    return [{ type: 'COMMITTED', transaction, origin: this.origins.shift()! }]
  }

  /** SERVICE-33, ANSWERS-21: waits for all outstanding proposals. */
  sync(pending: Pending): boolean {
    if (this.outstanding === 0) return true
    this.syncs.push(pending)
    this.leader.sync()
    return false
  }

  /** All that was proposed before the oldest sync is committed. */
  synced(): readonly Decision[] {
    return [{ type: 'SYNCED', pending: this.syncs.shift()! }]
  }

  private enter(origin: Origin, make: (zxid: Zxid) => Transaction): void {
    this.leader.propose((zxid) => {
      const transaction = make(zxid)
      this.proposedCount++
      this.origins.push(origin)
      return transaction
    })
  }
}
