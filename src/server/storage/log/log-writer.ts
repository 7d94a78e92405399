/**
 * Writes the transaction log. One write and fsync is in progress at a time, and all records that arrive meanwhile share the
 * next. If the file has `commit`, they are handed over meanwhile, so that the next fsync starts at once. It reports the last durable zxid after each fsync.
 *
 * Any error stops the writer for good. After a failed fsync the system may have dropped the data, so a successful retry would
 * prove nothing.
 */
import { assert, AssertionError } from '../../../core/assert.js'
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { Clock } from '../../../base/platform/clock.js'
import type { Logger } from '../../../base/platform/logger.js'
import { formatPath } from '../../../base/text/format-path.js'
import type { Transaction } from '../../../core/tree/txn.js'
import { JuteWriter } from '../../../core/wire/index.js'
import { inBackground } from '../background-disk.js'
import { type BackgroundFile, type Disk, type DiskCallback, inFolder } from '../disk.js'
import { adviceFor, reasonOf, StorageError } from '../errors.js'
import type { FsyncWatch } from '../fsync-watch.js'
import { logEnd, logHeader, writeRecord } from './log-format.js'
import { fileName } from '../names.js'
import { assertLater, assertAtMost } from '../../../core/tree/zxid.js'
import { transactionWeight } from '../../../core/tree/txn-size.js'

interface LogWriterOptions {
  readonly disk: Disk
  readonly clock: Clock
  readonly logger: Logger
  /** The folder of the logs. */
  readonly folder: string
  readonly forceSync: boolean
  /** Bytes by which a file grows ahead of its records. */
  readonly preAllocSize: number
  /** Bytes after which a new file begins; 0: never. */
  readonly sizeLimit: number
  readonly syncWarningMs: number
  readonly fsyncs?: FsyncWatch
  /** Reports the duration of an fsync with its write, and the number of transactions that it made durable. */
  readonly onSynced?: ((ms: number, transactions: number) => void) | undefined
  /** Records up to this one are on disk. */
  readonly onDurable: (zxid: Zxid) => void
  /** The log can't be written, or an assertion has failed, here or in `onDurable`: nothing more becomes durable. */
  readonly onFailure: (error: StorageError | AssertionError) => void
}

/** The verb for the error message, by system call. Writes run in the background, so their errors arrive with the next fsync. */
const failedSteps: Readonly<Record<string, string>> = {
  open: 'created',
  write: 'written',
  ftruncate: 'written',
}

/** The log up to one record, and the writer's `weight` at that point. */
interface Batch {
  readonly zxid: Zxid
  readonly weight: number
}

export class LogWriter {
  private file: BackgroundFile | undefined
  /** The path of the file that was written last. */
  private path = ''
  private size = 0
  private allocated = 0
  /** Collects the encoded records that are not written yet. */
  private writer = new JuteWriter(1 << 16)
  /**
   * Double buffering: `lent` is the last write's buffer, which the disk may read until the next fsync ends. Then it is `spare`.
   */
  private lent: JuteWriter | undefined
  private spare: JuteWriter | undefined
  /** The zxids of the first record in `writer`, of the last record encoded, and of the last one handed to the file. */
  private first: Zxid = 0n
  private appended: Zxid = 0n
  private written: Zxid = 0n
  private isScheduled = false
  /** The newest batch that the disk has; undefined while the disk is idle. */
  private running: Batch | undefined
  /** Whether the disk takes further batches before that one is durable. */
  private isPipelining = false
  private fsyncBeganAt = 0
  private isFailed = false
  /** Files that get no more records, and are not fsynced yet. */
  private readonly retired: BackgroundFile[] = []
  private idleWaiters: (() => void)[] = []
  /** Records since the last roll. */
  count = 0
  /** Totals since the writer's start. */
  private records = 0
  private reportedRecords = 0
  private weight = 0
  private durableWeight = 0

  constructor(private readonly options: LogWriterOptions) {}

  /** Bytes of the records that are not durable, plus a fixed amount each for the work of committing them. */
  get unlogged(): number {
    return this.weight - this.durableWeight
  }

  /** Bytes of the current file's records. */
  get bytes(): number {
    return this.size
  }

  /** @returns bytes of the transaction */
  append(transaction: Transaction): number {
    if (this.isFailed) return 0
    const { zxid } = transaction.header
    assertLater(zxid, this.appended, 'SERVICE-20', 'the zxids of the log rise')
    if (this.writer.position === 0) this.first = zxid
    const size = writeRecord(this.writer, transaction)
    this.appended = zxid
    this.count++
    this.records++
    this.weight += size + transactionWeight
    if (this.running === undefined || this.isPipelining) this.schedule()
    return size
  }

  /** Starts a new file with the next record. */
  roll(): void {
    if (this.file === undefined) return
    if (this.writer.position > 0) this.write()
    if (this.isFailed) return
    this.retired.push(this.file)
    this.file = undefined
    this.count = 0
  }

  /** Makes everything durable, and closes the file. */
  async close(): Promise<void> {
    while (!this.isFailed && (this.isScheduled || this.running !== undefined || this.writer.position > 0)) {
      await new Promise<void>((resolve) => this.idleWaiters.push(resolve))
    }
    assert(this.isFailed || this.unlogged === 0, 'WIRE-84', 'an idle log counts no memory')
    this.trimPreallocated()
    this.options.fsyncs?.begin()
    await this.abandon()
    this.options.fsyncs?.finish()
  }

  /** Closes the file as it is. */
  async abandon(): Promise<void> {
    this.isFailed = true
    const files = [...this.retired.splice(0), ...(this.file === undefined ? [] : [this.file])]
    this.file = undefined
    await Promise.all(files.map((file) => file.close()))
  }

  private schedule(): void {
    if (this.isScheduled) return
    this.isScheduled = true
    this.options.clock.soon(this.commit)
  }

  /** One group commit: fsyncs the retired files, then writes and fsyncs the collected records. */
  private readonly commit = (): void => {
    this.isScheduled = false
    if (this.isFailed) return
    const batch = { zxid: this.appended, weight: this.weight }
    this.isPipelining = this.pipeline(batch)
    if (this.running !== undefined) return
    this.running = batch
    // A new file must not be durable before the old one, or a crash would leave a gap.
    const old = this.retired[0]
    if (old !== undefined) {
      this.fsync(old, () => {
        void old.close()
        this.retired.shift()
        this.running = undefined
        this.commit()
      })
      return
    }
    if (this.writer.position > 0) this.write()
    if (this.isFailed) return
    if (this.file === undefined) this.done(batch)
    else this.fsync(this.file, () => this.done(batch))
  }

  /** Hands the collected records to the file's `commit`. @returns whether it has taken them */
  private pipeline(batch: Batch): boolean {
    const { file, writer } = this
    if (file?.commit === undefined || !this.options.forceSync || this.retired.length > 0) return false
    this.grow(file, writer.position)
    const done = this.afterFsync(() => {
      if (this.running !== batch) this.beginFsync()
      this.done(batch)
    })
    if (!file.commit(writer.view(), done)) return false
    if (this.running === undefined) this.beginFsync()
    this.running = batch
    this.size += writer.position
    this.written = batch.zxid
    writer.clear()
    return true
  }

  private fsync(file: BackgroundFile, then: () => void): void {
    const { forceSync } = this.options
    const { lent } = this
    this.lent = undefined
    this.beginFsync()
    file[forceSync ? 'fsync' : 'flush'](
      this.afterFsync(() => {
        this.spare ??= lent
        then()
      }),
    )
  }

  private beginFsync(): void {
    this.fsyncBeganAt = this.runningTime
    this.options.fsyncs?.begin()
  }

  /** The callback of an fsync: it reports the duration, and continues unless the log has failed. */
  private afterFsync(then: () => void): DiskCallback {
    const { records } = this
    return (error) => {
      const { forceSync, logger, syncWarningMs, onSynced, fsyncs } = this.options
      fsyncs?.finish()
      if (this.isFailed) return
      if (error !== null)
        return this.fail(failedSteps[(error as { syscall?: string }).syscall ?? ''] ?? 'synced', error)
      if (!forceSync) return then()
      const took = this.runningTime - this.fsyncBeganAt
      onSynced?.(took, records - this.reportedRecords)
      this.reportedRecords = records
      if (took > syncWarningMs)
        logger.warn({ file: formatPath(this.path), ms: Math.round(took) }, 'slow sync of the log')
      then()
    }
  }

  /** Time for which the process was suspended doesn't count as disk latency. */
  private get runningTime(): number {
    const { clock } = this.options
    return clock.elapsed() - (clock.stoodStill?.() ?? 0)
  }

  private done(batch: Batch): void {
    try {
      this.finishBatch(batch)
    } catch (error) {
      if (!(error instanceof AssertionError)) throw error
      this.stop(error)
    }
  }

  private finishBatch(batch: Batch): void {
    assertAtMost(batch.zxid, this.written, 'SERVICE-26', 'a record is written before it is durable')
    assert(batch.weight >= this.durableWeight, 'SERVICE-26', 'batches become durable in order')
    this.durableWeight = batch.weight
    if (this.running === batch) this.running = undefined
    this.options.onDurable(batch.zxid)
    if (this.isFailed) return
    const { sizeLimit } = this.options
    if (sizeLimit > 0 && this.size > sizeLimit) this.roll()
    // `onDurable` may have appended more records.
    if (this.writer.position > 0 || this.retired.length > 0) this.schedule()
    else for (const resolve of this.idleWaiters.splice(0)) resolve()
  }

  private write(): void {
    this.guard('created', () => {
      this.file ??= this.create()
    })
    const { file } = this
    if (this.isFailed || file === undefined) return
    this.guard('written', () => {
      const bytes = this.writer.view()
      this.grow(file, bytes.length)
      file.append(bytes)
      this.size += bytes.length
      this.written = this.appended
      // A buffer that has grown beyond 4 MiB is released.
      if (bytes.length <= 1 << 22) this.lent = this.writer
      this.writer = this.spare ?? new JuteWriter(1 << 16)
      this.writer.clear()
      this.spare = undefined
    })
  }

  private create(): BackgroundFile {
    const { disk, folder } = this.options
    this.path = inFolder(folder, fileName('log', this.first))
    const file = inBackground(disk).create(this.path)
    const header = logHeader()
    file.append(header)
    this.size = header.length
    this.allocated = header.length
    file.fsyncName()
    return file
  }

  /** Removes the preallocated rest of the file, which the next start would search for records. FILES-32: some zeros stay. */
  private trimPreallocated(): void {
    const { file, size } = this
    if (file === undefined || this.isFailed) return
    this.guard('cut', () => file.resize(size + logEnd.length))
  }

  /** Grows the file ahead of its records, so that an fsync rarely has to note a new size. */
  private grow(file: BackgroundFile, more: number): void {
    const { preAllocSize } = this.options
    if (preAllocSize === 0 || this.size + more + 4096 < this.allocated) return
    this.allocated = Math.ceil((this.size + more + preAllocSize) / 4096) * 4096
    file.resize(this.allocated)
  }

  /** @param done completes the message "the log can't be …" */
  private guard(done: string, action: () => void): void {
    try {
      action()
    } catch (error) {
      this.fail(done, error)
    }
  }

  private fail(done: string, error: unknown): void {
    if (this.isFailed) return
    this.stop(new StorageError(this.path, `the log can't be ${done} (${reasonOf(error)})`, adviceFor(error)))
  }

  private stop(error: StorageError | AssertionError): void {
    this.isFailed = true
    for (const resolve of this.idleWaiters.splice(0)) resolve()
    this.options.onFailure(error)
  }
}
