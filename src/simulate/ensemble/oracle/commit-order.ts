/** The simulation's oracle for total order: all servers commit the same transactions in the same order, and a new leader has them all. */
import { isDeepStrictEqual } from 'node:util'
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import { formatHex } from '../../../core/tree/zxid.js'
import type { Transaction } from '../../../core/tree/txn.js'
import type { EstablishedData } from '../../../server/ensemble/role.js'
import { Violation } from './violation.js'

interface OrderedTransaction {
  readonly transaction: Transaction
  /** The previous zxid; undefined for the first of an epoch. */
  readonly after: Zxid | undefined
}

/** The number of transactions kept for comparison. A server that lags further gets a snapshot. */
const kept = 20_000

export class CommitOrder {
  last: Zxid = 0n
  /** The committed transactions, in order. The first server to commit one fixes its position; `last` is the newest. */
  private readonly placed = new Map<Zxid, OrderedTransaction>()
  /** All transactions in any log. */
  private readonly logged = new Map<Zxid, OrderedTransaction>()
  private readonly leaders = new Map<number, bigint>()

  /** @param next called for each transaction once, in order */
  constructor(private readonly next: (transaction: Transaction) => void) {}

  /** A server appends a transaction to its log, which may never be committed. `after`: the previous one there. */
  appended(sid: bigint, transaction: Transaction, after: Zxid): void {
    const { zxid } = transaction.header
    const known = this.logged.get(zxid)
    if (known !== undefined) return this.checkSame(sid, known, transaction)
    this.logged.set(zxid, { transaction, after: isEpochStart(after) ? undefined : after })
    if (this.logged.size > kept) this.logged.delete(this.logged.keys().next().value!)
  }

  /** A server commits a transaction. `after`: the last that it has applied. */
  committed(sid: bigint, transaction: Transaction, after: Zxid): void {
    const { zxid } = transaction.header
    const known = this.placed.get(zxid)
    const before = isEpochStart(after) ? undefined : after
    if (known === undefined) {
      if (zxid < this.oldest) return
      if (zxid <= this.last) {
        throw new Violation(
          'BROADCAST-74',
          `server ${sid} commits ${formatHex(zxid)}, which no other server committed, after ${formatHex(this.last)}`,
        )
      }
      if (before !== undefined && before !== this.last)
        throw new Violation(
          'BROADCAST-74',
          `server ${sid} commits ${formatHex(zxid)} right after ${formatHex(after)}, but ${formatHex(this.last)} was committed in between`,
        )
      this.place(transaction, before)
      return
    }
    this.checkSame(sid, known, transaction)
    if (before !== undefined && known.after !== undefined && before !== known.after)
      throw new Violation(
        'BROADCAST-74',
        `server ${sid} commits ${formatHex(zxid)} right after ${formatHex(after)}, but others after ${formatHex(known.after)}`,
      )
  }

  /** A leader is established: its whole history is committed (BROADCAST-10). */
  leads(sid: bigint, epoch: number, { lastZxid, recent }: EstablishedData): void {
    const other = this.leaders.get(epoch)
    if (other !== undefined)
      throw new Violation('BROADCAST-70', `server ${sid} leads epoch ${epoch}, which server ${other} has led`)
    this.leaders.set(epoch, sid)
    if (lastZxid < this.last)
      throw new Violation(
        'BROADCAST-71',
        `server ${sid} leads epoch ${epoch} with last zxid ${formatHex(lastZxid)}, but ${formatHex(this.last)} was committed`,
      )
    for (const placed of this.upTo(sid, lastZxid)) this.place(placed.transaction, placed.after)
    this.compare(sid, recent)
  }

  /** A leader's transactions after the committed ones, oldest first. */
  private upTo(sid: bigint, lastZxid: Zxid): OrderedTransaction[] {
    const found: OrderedTransaction[] = []
    for (let zxid: Zxid | undefined = lastZxid; zxid !== undefined && zxid > this.last;) {
      if (isEpochStart(zxid)) break
      const placed = this.logged.get(zxid)
      if (placed === undefined)
        throw new Violation(
          'BROADCAST-73',
          `server ${sid} leads with ${formatHex(zxid)}, which no server has logged`,
        )
      found.unshift(placed)
      zxid = placed.after
      if (zxid !== undefined && zxid < this.last)
        throw new Violation(
          'BROADCAST-71',
          `server ${sid} leads with last zxid ${formatHex(lastZxid)}, but lacks the committed ${formatHex(this.last)}`,
        )
    }
    return found
  }

  /** A learner begins to serve its data. */
  serves(sid: bigint, { lastZxid, recent }: EstablishedData): void {
    if (lastZxid > this.last && !isEpochStart(lastZxid))
      throw new Violation(
        'BROADCAST-74',
        `server ${sid} serves ${formatHex(lastZxid)}, but the last committed zxid is ${formatHex(this.last)}`,
      )
    this.compare(sid, recent)
  }

  /** Checks that a server's recent transactions are all committed, and that none is missing between them. */
  private compare(sid: bigint, recent: readonly Transaction[]): void {
    for (const transaction of recent) {
      const { zxid } = transaction.header
      const known = this.placed.get(zxid)
      if (known === undefined && zxid >= this.oldest)
        throw new Violation('BROADCAST-74', `server ${sid} has ${formatHex(zxid)}, which was not committed`)
      if (known !== undefined) this.checkSame(sid, known, transaction)
    }
    const has = new Set(recent.map(({ header }) => header.zxid))
    const first = recent[0]?.header.zxid ?? 0n
    const last = recent.at(-1)?.header.zxid ?? 0n
    for (const zxid of this.placed.keys())
      if (zxid > first && zxid < last && !has.has(zxid))
        throw new Violation(
          'BROADCAST-76',
          `server ${sid} has ${formatHex(first)} to ${formatHex(last)}, but lacks the committed ${formatHex(zxid)}`,
        )
  }

  /** Earlier transactions are no longer kept. */
  private get oldest(): Zxid {
    return this.placed.size < kept ? 0n : this.placed.keys().next().value!
  }

  private checkSame(sid: bigint, { transaction: known }: OrderedTransaction, transaction: Transaction): void {
    if (!isDeepStrictEqual(asEncoded(known), asEncoded(transaction)))
      throw new Violation(
        'BROADCAST-78',
        `server ${sid} has a different transaction ${formatHex(transaction.header.zxid)}`,
      )
  }

  private place(transaction: Transaction, after: Zxid | undefined): void {
    const { zxid } = transaction.header
    this.placed.set(zxid, { transaction, after })
    if (this.placed.size > kept) this.placed.delete(this.placed.keys().next().value!)
    this.last = zxid
    this.next(transaction)
  }
}

/** Drops the digest of a closeSession without paths. Its encoding has none, so copies that were decoded lack it. */
function asEncoded(transaction: Transaction): Transaction {
  const { header, txn } = transaction
  return txn.op === 'closeSession' && txn.paths === null ? { header, txn } : transaction
}

function isEpochStart(zxid: Zxid): boolean {
  return (zxid & 0xffffffffn) === 0n
}
