/**
 * Replication of a standalone server: a write is committed ("final") once its log record is on disk. It is applied only then,
 * or clients could read a write that a crash loses. Writes that arrive during an fsync share the next one.
 *
 * The base class has the `proposer`, which builds transactions, and the `window`, which queues writes while too many bytes
 * are uncommitted.
 */
import { assert } from '../../core/assert.js'
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { Journal } from '../effects.js'
import type { PendingRequest } from '../pipeline/session-order.js'
import { type TransactionBuilder, OrderingReplication } from './ordering-replication.js'
import type { Pacing } from './proposal-window.js'
import type { ProposerParts } from './proposer.js'
import type { CommittedTransaction, Origin, Replication } from './replication.js'

export class LocalReplication extends OrderingReplication implements Replication {
  /** The last assigned zxid. */
  private proposed: Zxid
  /** Writes whose records are not on disk yet. */
  private readonly proposals: CommittedTransaction[] = []

  constructor(
    private readonly journal: Journal,
    parts: ProposerParts,
    pacing?: Pacing,
  ) {
    super(parts, pacing)
    this.proposed = parts.state.tree.lastProcessedZxid
  }

  get outstanding(): number {
    return this.proposals.length + this.window.waiting
  }

  /**
   * A fast path: while the window `isOpen`, a write is proposed at once, without an entry in the queue. `admit` checks its
   * session, and `window.proposed` charges its weight (estimated memory) to the window until the commit.
   */
  override propose(pending: PendingRequest): void {
    if (!this.window.isOpen) return super.propose(pending)
    // The getter `changes` counts the uncommitted changes of znodes, and `proposer.write` adds to them. So it is read
    // first: `count` computes the write's weight from the difference.
    const { proposer, changes } = this
    const transaction = proposer.write(pending, proposer.admit(pending), ++this.proposed)
    this.log(transaction, { cause: 'request', pending })
    this.window.proposed(pending.sessionId, pending.size, this.count(transaction, changes))
  }

  /** SERVICE-33: a standalone server has applied all writes that were final before. True means that it can answer at once. */
  sync(): boolean {
    return true
  }

  /**
   * SERVICE-20, SERVICE-26: the records up to a zxid are durable, and so final. The caller applies the returned
   * transactions. `shrinkTo` frees their capacity in the window, and wakes its queue.
   */
  durable(zxid: Zxid): readonly CommittedTransaction[] {
    assert(zxid <= this.proposed, 'SERVICE-26', 'a commit follows its proposal')
    let done = 0
    while (done < this.proposals.length && this.proposals[done]!.transaction.header.zxid <= zxid) done++
    const final = this.proposals.splice(0, done)
    this.window.shrinkTo(this.proposals.length)
    return final
  }

  protected proposeNext(origin: Origin, build: TransactionBuilder): Transaction {
    return this.log(build(++this.proposed), origin)
  }

  private log(transaction: Transaction, origin: Origin): Transaction {
    this.proposals.push({ type: 'COMMITTED', transaction, origin })
    this.journal.append(transaction)
    return transaction
  }
}
