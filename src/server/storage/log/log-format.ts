/**
 * The format of Apache's transaction log: a header, records with checksums, and zeros up to the preallocated size.
 *
 * A record is a 12-byte prefix (8 of checksum, 4 of length), the transaction, and a one-byte end mark.
 */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { JuteWriter } from '../../../core/wire/index.js'
import { JuteReader, MarshallingError, readTransaction, writeTransaction } from '../../../core/wire/index.js'
import type { Transaction } from '../../../core/tree/txn.js'
import { adler32Of } from '../adler32.js'

/** `ZKLG`. */
const magic = 0x5a4b_4c47
const version = 2
/** Bytes of the header: magic, version, database id. */
export const logHeaderSize = 16
/** Bytes of a record around its transaction: checksum, length, end mark. */
export const frameSize = 13
const txnHeaderSize = 32
/** Bytes of a record whose transaction is only a header. */
export const smallestRecord = frameSize + txnHeaderSize
export const endMark = 0x42
/** In place of checksum and length, until they are known. */
const unknownFrame = new Uint8Array(12)

/** FILES-32: readers recognize the end of a log by a checksum and a length of 0. */
export const logEnd: Uint8Array = new Uint8Array(12)

/** FILES-30: a log's header. */
export function logHeader(): Buffer {
  const header = Buffer.alloc(logHeaderSize)
  header.writeInt32BE(magic, 0)
  header.writeInt32BE(version, 4)
  return header
}

export function isLogHeader(bytes: Buffer): boolean {
  return bytes.length >= logHeaderSize && bytes.readInt32BE(0) === magic && bytes.readInt32BE(4) === version
}

/** FILES-31: encodes a record. @returns the size of its transaction in bytes */
export function writeRecord(writer: JuteWriter, transaction: Transaction): number {
  const start = writer.position
  writer.raw(unknownFrame)
  writeTransaction(writer, transaction)
  const end = writer.position
  writer.byte(endMark)
  const { memory } = writer
  // The checksum is 32 bits in a field of 64.
  memory.setUint32(start + 4, adler32Of(memory, start + 12, end))
  const size = end - start - 12
  memory.setInt32(start + 8, size)
  return size
}

/** The content at an offset of a log. */
export type RecordAt =
  | { readonly kind: 'record'; readonly transaction: Transaction; readonly end: number }
  /** A valid record of an earlier transaction, which is skipped. */
  | { readonly kind: 'earlier'; readonly zxid: Zxid; readonly end: number }
  /** Zeros or nothing: the log ends here. */
  | { readonly kind: 'end' }
  /** An invalid record. If it is merely cut off, `cut` is its declared length, or 0 if even the prefix is incomplete. */
  | { readonly kind: 'bad'; readonly problem: string; readonly cut?: number }

const reader = new JuteReader(Buffer.alloc(0))

/** FILES-32: reads the record at an offset. A transaction up to the zxid `after` is verified but not decoded (`earlier`). */
export function recordAt(bytes: Buffer, at: number, after: Zxid = -1n): RecordAt {
  const left = bytes.length - at
  if (left < 12)
    return isZero(bytes, at)
      ? { kind: 'end' }
      : { kind: 'bad', problem: 'a record of which only the start is there', cut: 0 }
  const length = bytes.readInt32BE(at + 8)
  if (length === 0) {
    return bytes.readBigInt64BE(at) === 0n
      ? { kind: 'end' }
      : { kind: 'bad', problem: 'a record without a transaction' }
  }
  if (length < 0) return { kind: 'bad', problem: `a record of length ${length}` }
  if (left < length + frameSize) return { kind: 'bad', problem: cutRecord(length, left), cut: length }
  const start = at + 12
  const end = start + length
  const { memory } = reader.reset(bytes, start, end)
  if (memory.getUint32(at) !== 0 || memory.getUint32(at + 4) !== adler32Of(memory, start, end))
    return { kind: 'bad', problem: 'a record whose checksum is wrong' }
  if (bytes[end] !== endMark) return { kind: 'bad', problem: 'a record without its end mark' }
  try {
    if (after >= 0n && length >= txnHeaderSize) {
      // The zxid follows the session id (8 bytes) and the cxid (4).
      const zxid = reader.reset(bytes, start + 12, end).long()
      if (zxid <= after) return { kind: 'earlier', zxid, end: end + 1 }
    }
    return { kind: 'record', transaction: readTransaction(reader.reset(bytes, start, end)), end: end + 1 }
  } catch (error) {
    if (!(error instanceof MarshallingError)) throw error
    return { kind: 'bad', problem: `a record that is no transaction (${error.message})` }
  }
}

/** Describes a truncated record. @param left the bytes that exist, including the prefix */
export function cutRecord(length: number, left: number): string {
  return `a record of ${length} bytes of which ${left - 12} are there`
}

function isZero(bytes: Buffer, from: number): boolean {
  for (let at = from; at < bytes.length; at++) if (bytes[at] !== 0) return false
  return true
}
