/** What servers since 3.6 append to a snapshot: the tree's digest, and the last zxid. Each part ends with a checksum. */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { ZxidDigest } from '../../../core/tree/digest/tree-digest.js'
import { sealSize } from './snapshot-format.js'

export interface Trailer {
  readonly digest?: ZxidDigest
  /** The last transaction that is at least in part in the snapshot. */
  readonly zxid?: Zxid
}

const digestSize = 20

/** @param bytes all after the znodes but the last checksum. Unknown parts of newer servers are ignored */
export function readTrailer(bytes: Buffer): Trailer {
  const ends = (size: number) => bytes.length === sealSize + size
  const zxid =
    ends(8) || ends(digestSize + sealSize + 8) ? { zxid: bytes.readBigInt64BE(bytes.length - 8) } : {}
  if (!ends(digestSize) && !ends(digestSize + sealSize + 8)) return zxid
  const digest = {
    zxid: bytes.readBigInt64BE(sealSize),
    version: bytes.readInt32BE(sealSize + 8),
    digest: bytes.readBigInt64BE(sealSize + 12),
  }
  return { ...zxid, digest }
}
