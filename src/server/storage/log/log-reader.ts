/**
 * Reads a log record by record through a moving window, so that logs of any size fit into memory.
 *
 * A record is a 12-byte prefix (8 of Adler-32 checksum, 4 of length), the transaction, and a one-byte end mark. `frameSize` is
 * all of that but the transaction. Zeros pad the file after the last record.
 */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { TxnHeader } from '../../../core/tree/txn.js'
import { JuteReader } from '../../../core/wire/index.js'
import { readTxnHeader } from '../../../core/wire/transactions.js'
import type { Disk, ReadableFile } from '../disk.js'
import { adler32 } from '../adler32.js'
import {
  cutRecord,
  endMark,
  frameSize,
  isLogHeader,
  logHeaderSize,
  type RecordAt,
  recordAt,
} from './log-format.js'

/** Bytes of a log that are read at a time. */
const windowSize = 1 << 17

const maxZxid = 2n ** 63n - 1n

type BadRecord = Extract<RecordAt, { kind: 'bad' }>

/** Reads a log, and closes it. */
export function readLog<T>(disk: Disk, path: string, read: (log: LogReader) => T): T {
  const log = new LogReader(disk, path)
  try {
    return read(log)
  } finally {
    log.close()
  }
}

export class LogReader {
  private readonly file: ReadableFile
  private window = Buffer.allocUnsafeSlow(windowSize)
  /** The bytes in the window, its offset in the file, and the offset of the next record in the window. */
  private bytes = this.window.subarray(0, 0)
  private from = 0
  private at = 0
  private readonly reader = new JuteReader(this.bytes)

  constructor(
    private readonly disk: Disk,
    private readonly path: string,
  ) {
    this.file = disk.open(path)
    this.more()
  }

  /** The offset of the next record in the file. */
  get offset(): number {
    return this.from + this.at
  }

  /** Passes over the header; false if the file begins otherwise. */
  header(): boolean {
    if (!isLogHeader(this.bytes)) return false
    this.at = logHeaderSize
    return true
  }

  /** Reads the next record. Transactions up to `after` are only reported, not decoded. */
  next(after: Zxid): RecordAt {
    for (;;) {
      const found = recordAt(this.bytes, this.at, after)
      if (found.kind === 'record' || found.kind === 'earlier') {
        this.at = found.end
        return found
      }
      // Twelve zeros prove the end of the log. With fewer, or with half a record, the window may just end.
      if (found.kind === 'end' && this.bytes.length - this.at >= 12) return found
      if (found.kind === 'bad' && !this.mayBeWhole(found)) return this.withRest(found)
      if (!this.more()) return found
    }
  }

  /** The header of the record that was read last, which began at an offset. */
  headerAt(offset: number): TxnHeader {
    return readTxnHeader(this.reader.reset(this.bytes, offset - this.from + 12, this.at))
  }

  /**
   * Whether reading more could complete a record that the window cuts off. `cut` is its declared length, or 0 if even the prefix
   * is incomplete. A damaged length can be huge, so the end mark is checked before the window grows.
   */
  private mayBeWhole({ cut }: BadRecord): boolean {
    if (cut === undefined) return false
    if (cut === 0) return true
    const mark = Buffer.alloc(1)
    return this.file.read(mark, 0, 1, this.offset + 12 + cut) === 1 && mark[0] === endMark
  }

  /** Restates the problem of a cut record for the whole file: `recordAt` has seen only the window. */
  private withRest(found: BadRecord): BadRecord {
    const { cut } = found
    if (cut === undefined) return found
    const left = this.size - this.offset
    const problem = left < cut + frameSize ? cutRecord(cut, left) : 'a record without its end mark'
    return { ...found, problem }
  }

  get size(): number {
    return this.disk.size(this.path)
  }

  /** Whether there is nothing but zeros from an offset to the end of the file. */
  isZeroFrom(offset: number): boolean {
    const zeros = Buffer.alloc(windowSize)
    const window = Buffer.allocUnsafeSlow(windowSize)
    for (let from = offset; ;) {
      const got = this.file.read(window, 0, windowSize, from)
      if (got === 0) return true
      if (window.compare(zeros, 0, got, 0, got) !== 0) return false
      from += got
    }
  }

  /** The offset of the next valid record after this one, if there is any. */
  laterRecord(): number | undefined {
    return nextRecord(this.file, this.size, this.offset + 1)
  }

  /**
   * Whether a running server has completed the header or record at this offset since the reader found it missing. What looked
   * like damage was then only the end of the log. Ask this last, because a server may write at any moment.
   */
  hasGrown(): boolean {
    const start = Buffer.alloc(Math.max(logHeaderSize, 12))
    this.file.read(start, 0, start.length, this.offset)
    if (this.offset === 0) return isLogHeader(start)
    const length = start.readInt32BE(8)
    const wasComplete = recordAt(this.bytes, this.at, maxZxid).kind === 'earlier'
    return (
      !wasComplete &&
      length >= 32 &&
      isRecord(this.file, this.offset, length, start.readUInt32BE(4)) &&
      start.readUInt32BE(0) === 0
    )
  }

  /** Reads on from another offset, such as that of a {@link laterRecord}. */
  skipTo(offset: number): void {
    this.from = offset
    this.at = 0
    this.bytes = this.window.subarray(0, 0)
    this.more()
  }

  close(): void {
    this.file.close()
  }

  /** Moves the window to the next record, and reads on; false at the end of the file. */
  private more(): boolean {
    const left = this.bytes.subarray(this.at)
    if (left.length > this.window.length / 2) this.window = Buffer.allocUnsafeSlow(this.window.length * 2)
    this.window.set(left)
    this.from += this.at
    this.at = 0
    const freeBytes = this.window.length - left.length
    const got = this.file.read(this.window, left.length, freeBytes, this.from + left.length)
    this.bytes = this.window.subarray(0, left.length + got)
    return got > 0
  }
}

/** The bytes that {@link nextRecord} reads at a time. */
const searchWindow = 1 << 20
const zeros = Buffer.alloc(searchWindow)

/** The offset of the first valid record at or after `from`. If there is one, damage before it is not the end of the log. */
export function nextRecord(file: ReadableFile, size: number, from: number): number | undefined {
  const window = Buffer.allocUnsafeSlow(searchWindow)
  for (let start = from; start + frameSize < size;) {
    const got = file.read(window, 0, searchWindow, start)
    if (got < frameSize) return undefined
    // The zeros after the end of a log.
    const isEmpty = window.compare(zeros, 0, got, 0, got) === 0
    for (let at = 0; !isEmpty && at + 12 <= got; at++) {
      // Cheap signs first: the checksum's high half is zero, the length fits, the end mark is where it should be.
      if (window[at] !== 0 || window[at + 1] !== 0 || window[at + 2] !== 0 || window[at + 3] !== 0) continue
      const length = window.readInt32BE(at + 8)
      // A transaction's header alone has 32 bytes.
      if (length < 32 || start + at + 12 + length >= size) continue
      if (isRecord(file, start + at, length, window.readUInt32BE(at + 4))) return start + at
    }
    // The first bytes of a record may be the last of this window.
    start += got - 11
  }
  return undefined
}

function isRecord(file: ReadableFile, at: number, length: number, checksum: number): boolean {
  const mark = Buffer.alloc(1)
  if (file.read(mark, 0, 1, at + 12 + length) !== 1 || mark[0] !== endMark) return false
  const chunk = Buffer.allocUnsafeSlow(Math.min(length, searchWindow))
  let sum = 1
  for (let done = 0; done < length;) {
    const got = file.read(chunk, 0, Math.min(chunk.length, length - done), at + 12 + done)
    if (got === 0) return false
    sum = adler32(chunk, 0, got, sum)
    done += got
  }
  return sum === checksum
}
