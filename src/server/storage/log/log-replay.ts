/**
 * Applies the logs' transactions to a tree and its sessions. Rejects missing transactions and damaged records (SERVICE-20,
 * SERVICE-71), and truncates a record that a crash tore.
 */
import type { SessionId, Zxid } from '../../../../spec/vocabulary/index.js'
import type { Logger } from '../../../base/platform/logger.js'
import { formatPath } from '../../../base/text/format-path.js'
import type { DataTree } from '../../../core/tree/data-tree.js'
import type { Transaction } from '../../../core/tree/txn.js'
import { type Disk, inFolder } from '../disk.js'
import { StorageError } from '../errors.js'
import { logHeaderSize } from './log-format.js'
import { type LogReader, readLog } from './log-reader.js'
import { epochOf, followsOnDisk, formatHex, makeZxid } from '../../../core/tree/zxid.js'
import { type NamedFile } from '../names.js'

interface LogReplayOptions {
  readonly disk: Disk
  readonly logger: Logger
  /** The folder of the logs. */
  readonly folder: string
  readonly tree: DataTree
  /** Timeouts in milliseconds. */
  readonly sessions: Map<SessionId, number>
  /** Called for each applied transaction. */
  readonly onApplied: ((transaction: Transaction) => void) | undefined
}

export class LogReplay {
  /** Transactions that were applied. */
  count = 0
  /** The logs that a crash left without a header. */
  readonly headless: string[] = []
  /** The file of the last transaction. */
  private lastFile: string | undefined
  /** The logs after `lastFile` that had no transaction, for the message about a gap. */
  private empty: string[] = []

  constructor(private readonly options: LogReplayOptions) {}

  /** Applies the transactions that are newer than the tree. */
  run(logs: readonly NamedFile[]): void {
    const { disk, folder } = this.options
    for (const [index, { name }] of logs.entries())
      readLog(disk, inFolder(folder, name), (log) => this.read(name, log, logs[index + 1]))
  }

  private get last(): Zxid {
    return this.options.tree.lastProcessedZxid
  }

  private read(name: string, log: LogReader, next: NamedFile | undefined): void {
    this.empty.push(name)
    if (!log.header()) return this.checkHeadless(name, log)
    for (;;) {
      const found = log.next(this.last)
      if (found.kind === 'record') this.apply(name, found.transaction)
      else if (found.kind === 'earlier') this.found(name)
      else if (found.kind === 'end') return this.checkRest(name, log, next)
      else return this.cut(name, log, found.problem, next)
    }
  }

  private apply(name: string, transaction: Transaction): void {
    const { header, txn } = transaction
    const { tree, sessions } = this.options
    if (header.zxid > this.last) {
      if (!followsOnDisk(header.zxid, this.last)) throw this.gap(name, header.zxid)
      tree.apply(transaction, () => {})
      if (txn.op === 'createSession') sessions.set(header.clientId, txn.timeOut)
      if (txn.op === 'closeSession') sessions.delete(header.clientId)
      this.count++
      this.options.onApplied?.(transaction)
    }
    this.found(name)
  }

  private found(name: string): void {
    if (this.lastFile === name) return
    this.lastFile = name
    this.empty = []
  }

  private gap(name: string, zxid: Zxid): StorageError {
    const { last } = this
    const before = this.lastFile === undefined ? 'the snapshot' : this.lastFile
    const from = epochOf(zxid) === epochOf(last) ? last + 1n : makeZxid(epochOf(zxid), 1)
    const empty = this.empty.filter((each) => each !== name)
    const hint = empty.length === 0 ? '' : `; no transactions in ${empty.join(', ')}`
    return new StorageError(
      inFolder(this.options.folder, name),
      `continues at zxid ${formatHex(zxid)}, but ${before} ends at ${formatHex(last)}: ${formatHex(from)} to ${formatHex(zxid - 1n)} are missing${hint}`,
      'Restore the missing logs, or a newer snapshot, from a backup',
    )
  }

  /** A crash between creating a log and writing its header; nothing in it was ever acknowledged. */
  private checkHeadless(name: string, log: LogReader): void {
    const file = inFolder(this.options.folder, name)
    if (log.size >= logHeaderSize && !log.isZeroFrom(0) && !log.hasGrown())
      throw new StorageError(file, 'not a transaction log: the header is missing', 'Restore it from a backup')
    this.headless.push(file)
  }

  /** Only zeros may follow the last record. A record after them shows that others are missing. */
  private checkRest(name: string, log: LogReader, next: NamedFile | undefined): void {
    if (next?.zxid === this.last + 1n || log.isZeroFrom(log.offset)) return
    const later = log.laterRecord()
    if (later !== undefined && !log.hasGrown())
      throw this.corrupt(name, log.offset, 'zeros', `valid records follow at byte ${later}`)
  }

  /** Truncates the log at a damaged record. Throws instead if later records show that it is not just a torn last write. */
  private cut(name: string, log: LogReader, problem: string, next: NamedFile | undefined): void {
    const { disk, folder, logger } = this.options
    const { last } = this
    const at = log.offset
    const later = log.laterRecord()
    if (log.hasGrown()) return
    if (later !== undefined) throw this.corrupt(name, at, problem, `valid records follow at byte ${later}`)
    // A log of a later epoch doesn't prove that the torn record was committed (BROADCAST-80).
    if (next !== undefined && next.zxid > last && !followsOnDisk(next.zxid, last))
      throw this.corrupt(name, at, problem, `a later log continues (${next.name})`)
    logger.warn(
      { file: formatPath(inFolder(folder, name)), byte: at, last: formatHex(last) },
      `the log ends with ${problem}, torn by a crash: truncated`,
    )
    disk.truncate(inFolder(folder, name), at)
  }

  private corrupt(name: string, at: number, problem: string, proof: string): StorageError {
    return new StorageError(
      inFolder(this.options.folder, name),
      `corrupt at byte ${at}, after zxid ${formatHex(this.last)}: ${problem}, and ${proof}`,
      'Restore the file from a backup. Truncate it there only if everything after it was being written during a power loss',
    )
  }
}
