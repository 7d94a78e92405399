/**
 * FILES-50: the digest of a znode, version 2 of Apache's: a CRC-32 of its path, its data and its Stat. A znode caches the CRC of
 * path and data as `content`, so a change of the Stat alone doesn't read them again. Results are signed 32-bit numbers (`| 0`),
 * whereas zlib's `crc32` takes unsigned ones (`>>> 0`).
 */
import type { Bytes } from '../../../../spec/vocabulary/index.js'
import { viewOf } from '../../../base/collections/copy-bytes.js'
import { Field, type StoredStat, type StoredZnode, storedStatSize, type Znode } from '../znode.js'
import { type Crc32, shortCrc32 } from './crc32.js'

/** The version that logs and snapshots name. */
export const digestVersion = 2

/** A shared buffer for a short path and short data, up to 512 bytes each, or for a Stat. */
const scratch = Buffer.alloc(1024)
const fields = viewOf(scratch)
/** Data from this length on is left to zlib. */
const longData = 512

/** Whether a znode counts: servers set those below `/zookeeper` on their own. */
export function isDigested(path: string): boolean {
  return !path.startsWith('/zookeeper/')
}

/** @param path the root's is `''` */
export function znodeDigest(crc32: Crc32, path: string, node: StoredZnode): number {
  return digestWith(checksumContent(crc32, path, node.data), node)
}

export function checksumContent(crc32: Crc32, path: string, data: Bytes | null): number {
  const length = writePath(path)
  if (length >= 0 && (data === null || data.length < longData)) {
    if (data !== null) scratch.set(data, length)
    return shortCrc32(fields, 0, length + (data?.length ?? 0), 0)
  }
  const ofPath = length < 0 ? crc32(Buffer.from(path), 0) : shortCrc32(fields, 0, length, 0) >>> 0
  return (data === null || data.length === 0 ? ofPath : crc32(data, ofPath)) | 0
}

/** Continues the CRC `content` over the Stat, in the order of Apache's digest. */
export function digestWith(content: number, stat: StoredStat): number {
  fields.setBigInt64(0, stat.czxid)
  fields.setBigInt64(8, stat.mzxid)
  fields.setBigInt64(16, stat.pzxid)
  writeTime(24, stat.ctime)
  writeTime(32, stat.mtime)
  fields.setInt32(40, stat.version)
  fields.setInt32(44, stat.creations)
  fields.setInt32(48, stat.aversion)
  fields.setBigInt64(52, stat.ephemeralOwner)
  return shortCrc32(fields, 0, storedStatSize, content)
}

/** The same as {@link checksumContent}, read in place. */
export function checksumRecord(crc32: Crc32, { chunk, at, size, longData }: Znode): number {
  const checksum = shortCrc32(chunk.words, at + Field.path, at + size, 0)
  return longData === undefined ? checksum : crc32(longData, checksum >>> 0) | 0
}

/** The same as {@link digestWith}, read in place. A record stores pzxid last and the digest has it third, hence three parts. */
export function digestOfRecord({ chunk: { words }, at, content }: Znode): number {
  let checksum = shortCrc32(words, at + Field.czxid, at + Field.ctime, content)
  checksum = shortCrc32(words, at + Field.pzxid, at + Field.path, checksum)
  return shortCrc32(words, at + Field.ctime, at + Field.pzxid, checksum)
}

/** Writes a short path of ASCII characters. @returns its length; -1 for any other */
function writePath(path: string): number {
  const { length } = path
  if (length > 512) return -1
  for (let at = 0; at < length; at++) {
    const unit = path.charCodeAt(at)
    if (unit > 127) return -1
    scratch[at] = unit
  }
  return length
}

function writeTime(at: number, time: number): void {
  fields.setInt32(at, Math.floor(time / 0x1_0000_0000))
  fields.setInt32(at + 4, time)
}
