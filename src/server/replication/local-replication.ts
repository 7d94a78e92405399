/**
 * Replication of a standalone server: a write is final once its log record is on disk. Writes that arrive during a sync share
 * the next one.
 */
import type { SessionId, Zxid } from '../../../spec/vocabulary/index.js'
import type { WriteRequest } from '../../core/tree/prepare.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { Journal } from '../effects.js'
import type { Client, Pending } from '../pipeline/session-order.js'
import { Proposer, type ProposerParts } from './proposer.js'
import type { Committed, Origin, OwnOrigin, Replication } from './replication.js'

export class LocalReplication implements Replication {
  readonly leads = true
  proposedCount = 0
  /** The last assigned zxid. */
  private proposed: Zxid
  private readonly proposer: Proposer
  /** Writes whose records are not on disk yet. */
  private readonly proposals: Committed[] = []

  constructor(
    private readonly journal: Journal,
    parts: ProposerParts,
  ) {
    this.proposer = new Proposer(parts)
    this.proposed = parts.state.tree.lastProcessedZxid
  }

  get outstanding(): number {
    return this.proposals.length
  }

  propose(pending: Pending): void {
    this.log(this.proposer.write(pending, ++this.proposed), { cause: 'request', pending })
  }

  proposeSession(connection: Client): void {
    const { sessionId, timeout } = connection
    this.log(this.proposer.session(sessionId, timeout, ++this.proposed), {
      cause: 'createSession',
      connection,
    })
  }

  proposeOwn(origin: OwnOrigin, request: WriteRequest, sessionId: SessionId): void {
    this.log(this.proposer.own(request, sessionId, ++this.proposed), origin)
  }

  /** SERVICE-33: a standalone server has applied all writes that were final before. */
  sync(): boolean {
    return true
  }

  /** SERVICE-20, SERVICE-26: the records up to a zxid are durable, and so final. */
  durable(zxid: Zxid): readonly Committed[] {
    if (zxid > this.proposed) throw new Error(`the log is said to have ${zxid}, which was not proposed`)
    let done = 0
    while (done < this.proposals.length && this.proposals[done]!.transaction.header.zxid <= zxid) done++
    return this.proposals.splice(0, done)
  }

  private log(transaction: Transaction, origin: Origin): void {
    this.proposedCount++
    this.proposals.push({ type: 'COMMITTED', transaction, origin })
    this.journal.append(transaction)
  }
}
