/** The newest committed transactions, for learners that lack them (BROADCAST-16). A reload from disk clears and refills it. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import { formatHex } from '../tree/zxid.js'
import { weigh } from '../tree/txn-size.js'
import { Fifo } from '../../base/collections/fifo.js'

/** As Apache's `commitLogCount`. */
const defaultCommitLogCount = 500

export class CommittedLog {
  private readonly kept = new Fifo<Transaction>()
  private readonly weights = new Fifo<number>()
  private weight = 0

  /**
   * @param limit how many are kept, 1 or more
   * @param limitBytes the memory that they may take. The newest one is kept in any case
   */
  constructor(
    private readonly limit = defaultCommitLogCount,
    private readonly limitBytes = Infinity,
  ) {
    if (!(limit >= 1)) throw new RangeError(`a committed log of ${limit} transactions: must be 1 or more`)
  }

  get length(): number {
    return this.kept.length
  }

  /** Roughly the memory that its transactions take; 0 without a limit in bytes. */
  get bytes(): number {
    return this.weight
  }

  get last(): Transaction | undefined {
    return this.kept.at(this.length - 1)
  }

  /** @throws RangeError for one that is not later than the last: the caller has lost its place */
  add(transaction: Transaction): void {
    const last = this.last?.header.zxid
    const { zxid } = transaction.header
    if (last !== undefined && zxid <= last)
      throw new RangeError(`${formatHex(zxid)} after ${formatHex(last)} in the committed log: must be later`)
    // Programs that embed the broadcast have transactions of their own kind.
    const weight = this.limitBytes === Infinity ? 0 : weigh(transaction)
    this.kept.push(transaction)
    this.weights.push(weight)
    this.weight += weight
    while (this.length > this.limit || (this.weight > this.limitBytes && this.length > 1)) {
      this.kept.shift()
      this.weight -= this.weights.shift()!
    }
  }

  clear(): void {
    this.kept.clear()
    this.weights.clear()
    this.weight = 0
  }

  /** Oldest first. */
  toArray(): readonly Transaction[] {
    return Array.from({ length: this.length }, (_, place) => this.kept.at(place)!)
  }

  /** The first and the last zxid; both `lastProcessed` if the log is empty (BROADCAST-31). */
  bounds(lastProcessed: Zxid): { readonly min: Zxid; readonly max: Zxid } {
    return {
      min: this.kept.peek()?.header.zxid ?? lastProcessed,
      max: this.last?.header.zxid ?? lastProcessed,
    }
  }
}
