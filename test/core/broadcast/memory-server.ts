/** A server's disk, tree and committed log in memory. */
import type { Disk } from '../../../spec/broadcast/broadcast-types.js'
import { CommittedLog } from '../../../src/core/broadcast/committed-log.js'
import type { DatabaseAfter } from '../../../src/core/broadcast/leaving.js'
import type { Truncated } from '../../../src/core/broadcast/truncated.js'
import type { Transaction } from '../../../src/core/tree/txn.js'
import { abstract, concrete } from './transactions.js'

interface MemoryDisk {
  acceptedEpoch: number
  currentEpoch: number
  snapshot: { readonly zxid: bigint; readonly transactions: readonly Transaction[] }
  /** Records after the snapshot. */
  log: readonly Transaction[]
}

export class MemoryServer {
  applied: Transaction[] = []
  lastZxid = 0n
  readonly committedLog: CommittedLog
  /** On its way to the log. */
  toLog: Transaction[] = []
  readonly disk: MemoryDisk

  constructor(disk: Disk, committedLogLimit: number) {
    const snapshot = { zxid: BigInt(disk.snapshot.zxid), transactions: disk.snapshot.txns.map(concrete) }
    this.disk = { ...disk, snapshot, log: disk.log.map(concrete) }
    this.committedLog = new CommittedLog(committedLogLimit)
    this.reload()
  }

  /** The options with which a leader or a learner begins on this data. */
  get roleOptions() {
    const { acceptedEpoch, currentEpoch } = this.disk
    return { acceptedEpoch, currentEpoch, lastZxid: this.lastZxid, committedLog: this.committedLog }
  }

  get lastLogged(): bigint {
    return this.disk.log.at(-1)?.header.zxid ?? this.disk.snapshot.zxid
  }

  /** BROADCAST-13 */
  reload(): void {
    this.toLog = []
    this.applied = [...this.disk.snapshot.transactions]
    this.lastZxid = this.disk.snapshot.zxid
    this.committedLog.clear()
    for (const transaction of this.disk.log) this.recover(transaction)
  }

  /** Applies a committed transaction. Repeating it changes nothing. */
  apply(transaction: Transaction): void {
    const { zxid } = transaction.header
    this.lastZxid = zxid
    if (this.applied.some(({ header }) => header.zxid === zxid)) return
    const place = this.applied.findIndex(({ header }) => header.zxid > zxid)
    this.applied.splice(place === -1 ? this.applied.length : place, 0, transaction)
  }

  takeTree(zxid: bigint, transactions: readonly Transaction[]): void {
    this.applied = [...transactions]
    this.lastZxid = zxid
  }

  /** The oldest that waits for the log is in it. */
  logOldest(): Transaction | undefined {
    const transaction = this.toLog.shift()
    if (transaction !== undefined) this.disk.log = [...this.disk.log, transaction]
    return transaction
  }

  /** @returns the event that reports the write */
  writeEpoch({ type, epoch }: { type: 'WRITE_ACCEPTED_EPOCH' | 'WRITE_CURRENT_EPOCH'; epoch: number }) {
    const isAccepted = type === 'WRITE_ACCEPTED_EPOCH'
    this.disk[isAccepted ? 'acceptedEpoch' : 'currentEpoch'] = epoch
    return { type: isAccepted ? 'ACCEPTED_EPOCH_WRITTEN' : 'CURRENT_EPOCH_WRITTEN' } as const
  }

  /** BROADCAST-41 */
  truncate(zxid: bigint): Truncated {
    if (zxid < this.disk.snapshot.zxid) return { isTruncated: false }
    this.disk.log = this.disk.log.filter(({ header }) => header.zxid <= zxid)
    this.reload()
    return { isTruncated: true, lastZxid: this.lastZxid }
  }

  /** BROADCAST-58 */
  saveSnapshot(): void {
    this.disk.snapshot = { zxid: this.lastZxid, transactions: [...this.applied] }
    this.disk.log = this.disk.log.filter(({ header }) => header.zxid > this.lastZxid)
  }

  /** BROADCAST-45 */
  writeSynchronized(): void {
    this.disk.snapshot = { zxid: this.lastZxid, transactions: [...this.applied] }
    this.disk.log = []
  }

  /** BROADCAST-63, BROADCAST-64 */
  leave(database: DatabaseAfter, isLogLost = false): void {
    if (database === 'kept') return
    if (database === 'fromDisk') {
      this.reload()
      return
    }
    if (!isLogLost) while (this.toLog.length > 0) this.logOldest()
    this.toLog = []
    if (this.lastLogged < this.lastZxid) this.reload()
    else
      for (const transaction of this.disk.log)
        if (transaction.header.zxid > this.lastZxid) this.recover(transaction)
  }

  private recover(transaction: Transaction): void {
    this.committedLog.add(transaction)
    this.apply(transaction)
  }

  /** The disk as the spec has it. */
  diskNow(): Disk {
    const { snapshot, log, acceptedEpoch, currentEpoch } = this.disk
    return {
      acceptedEpoch,
      currentEpoch,
      snapshot: { zxid: Number(snapshot.zxid), txns: snapshot.transactions.map(abstract) },
      log: log.map(abstract),
    }
  }
}
