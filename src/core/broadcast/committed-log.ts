/**
 * This class keeps the newest committed transactions in memory, so that a leader can send them to learners that lack them
 * (BROADCAST-16). It is cleared and refilled when the server reloads its tree from disk.
 */
import { assert } from '../assert.js'
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import { formatHex } from '../tree/zxid.js'
import { weigh } from '../tree/txn-size.js'
import { Fifo } from '../../base/collections/fifo.js'

/** How many transactions are kept by default. Apache's `commitLogCount` has the same default. */
const defaultCommitLogCount = 500

export class CommittedLog {
  private readonly transactions = new Fifo<Transaction>()
  private readonly sizes = new Fifo<number>()
  private totalBytes = 0

  /**
   * @param limit the maximum number of transactions, 1 or more
   * @param limitBytes the maximum memory of all transactions together. The newest transaction is kept even if it exceeds
   * this limit
   */
  constructor(
    private readonly limit = defaultCommitLogCount,
    private readonly limitBytes = Infinity,
  ) {
    if (!(limit >= 1)) throw new RangeError(`a committed log of ${limit} transactions: must be 1 or more`)
  }

  get length(): number {
    return this.transactions.length
  }

  /** The approximate memory that this log's transactions use. It is only measured if `limitBytes` is set, and is 0 otherwise. */
  get bytes(): number {
    return this.totalBytes
  }

  get last(): Transaction | undefined {
    return this.transactions.at(this.length - 1)
  }

  /** @throws RangeError if the zxid is not later than the last one */
  add(transaction: Transaction): void {
    const last = this.last?.header.zxid
    const { zxid } = transaction.header
    if (last !== undefined && zxid <= last)
      throw new RangeError(`${formatHex(zxid)} after ${formatHex(last)} in the committed log: must be later`)
    // Sizes are only measured if there is a byte limit, because a program that embeds the broadcast may use transactions that
    // `weigh` can't read.
    const size = this.limitBytes === Infinity ? 0 : weigh(transaction)
    this.transactions.push(transaction)
    this.sizes.push(size)
    this.totalBytes += size
    while (this.length > this.limit || (this.totalBytes > this.limitBytes && this.length > 1)) {
      this.transactions.shift()
      this.totalBytes -= this.sizes.shift()!
    }
    assert(this.length > 1 || this.totalBytes === size, 'WIRE-84', 'dropped transactions count no memory')
  }

  clear(): void {
    this.transactions.clear()
    this.sizes.clear()
    this.totalBytes = 0
  }

  /** Returns the transactions, oldest first. */
  toArray(): readonly Transaction[] {
    return this.transactions.toArray()
  }

  /** Returns the first and the last zxid in this log. If the log is empty, both are `lastProcessed` (BROADCAST-31). */
  bounds(lastProcessed: Zxid): { readonly min: Zxid; readonly max: Zxid } {
    return {
      min: this.transactions.peek()?.header.zxid ?? lastProcessed,
      max: this.last?.header.zxid ?? lastProcessed,
    }
  }
}
