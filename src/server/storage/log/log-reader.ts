/** Reads a log record by record through a moving window, so that logs of any size fit into memory. */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { TxnHeader } from '../../../core/tree/txn.js'
import { JuteReader } from '../../../core/wire/index.js'
import { readTxnHeader } from '../../../core/wire/transactions.js'
import type { Disk, ReadFile } from '../disk.js'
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

type Bad = Extract<RecordAt, { kind: 'bad' }>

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
  private readonly file: ReadFile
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

  /** Whether the rest of a record can make it whole: its length may be anything, and is not to be read for nothing. */
  private mayBeWhole({ cut }: Bad): boolean {
    if (cut === undefined) return false
    if (cut === 0) return true
    const mark = Buffer.alloc(1)
    return this.file.read(mark, 0, 1, this.offset + 12 + cut) === 1 && mark[0] === endMark
  }

  /** A problem as it is in the file, and not in the window. */
  private withRest(found: Bad): Bad {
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

/** Bytes that are looked at at a time. */
const searchWindow = 1 << 20
const zeros = Buffer.alloc(searchWindow)

/**
 * Finds the next valid record in a log. It proves that a damaged one before it is not the end of the log.
 * Where the next whole record from an offset on starts, if there is one.
 */
export function nextRecord(file: ReadFile, size: number, from: number): number | undefined {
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
      if (length < 32 || start + at + 12 + length >= size) continue
      if (isRecord(file, start + at, length, window.readUInt32BE(at + 4))) return start + at
    }
    // The first bytes of a record may be the last of this window.
    start += got - 11
  }
  return undefined
}

function isRecord(file: ReadFile, at: number, length: number, checksum: number): boolean {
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
