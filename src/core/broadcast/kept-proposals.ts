/**
 * Stores the proposals that a learner has received but not yet applied, in order (BROADCAST-43, 44). During synchronization,
 * a COMMIT sometimes only marks its proposal as committed, and the proposal is logged and applied later.
 */
import { assert } from '../assert.js'
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import { Fifo } from '../../base/collections/fifo.js'
import { follows } from '../tree/zxid.js'

export class KeptProposals {
  private marked = 0
  private readonly kept = new Fifo<Transaction>()

  /** @param last the last zxid that the learner received, whether or not its proposal is stored here */
  constructor(private last: Zxid) {}

  get lastZxid(): Zxid {
    return this.last
  }

  /** How many of the stored proposals are marked as committed. The marked proposals are always the oldest ones. */
  get committedCount(): number {
    return this.marked
  }

  /** Marks the next proposal as committed, without applying it. */
  markCommitted(): void {
    assert(this.marked < this.kept.length, 'BROADCAST-44', 'a commit follows its proposal')
    this.marked++
  }

  /** Sets the zxid that the next proposal must follow, after SNAP or TRUNC. */
  beginAfter(zxid: Zxid): void {
    this.last = zxid
  }

  isNext(transaction: Transaction): boolean {
    return follows(transaction.header.zxid, this.last)
  }

  keep(transaction: Transaction): void {
    this.kept.push(transaction)
    this.last = transaction.header.zxid
  }

  /** The zxid that the next COMMIT must carry, which is the zxid of the oldest uncommitted proposal. */
  get nextCommit(): Zxid | undefined {
    return this.kept.at(this.committedCount)?.header.zxid
  }

  get oldest(): Transaction | undefined {
    return this.kept.peek()
  }

  /** Whether all kept proposals are committed. */
  get isAllCommitted(): boolean {
    return this.committedCount === this.kept.length
  }

  /** Removes and returns the oldest proposal. */
  take(): Transaction | undefined {
    assert(this.marked === 0, 'BROADCAST-75', 'marked proposals are applied before later ones')
    return this.kept.shift()
  }

  /** Removes and returns the proposals that are marked as committed, oldest first. */
  takeCommitted(): readonly Transaction[] {
    const { committedCount } = this
    this.marked = 0
    return Array.from({ length: committedCount }, () => this.take()!)
  }

  /** The oldest `count` proposals; all by default. */
  list(count?: number): readonly Transaction[] {
    return this.kept.toArray(count)
  }
}
