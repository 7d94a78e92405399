/** Checks a whole snapshot: checksums, parents, owners and the digest of the tree. */
import { nodeCompression } from '../../server/io/disk/node-compression.js'
import { crc32Of } from '../../core/tree/digest/crc32.js'
import { digestOf, Sum } from '../../core/tree/digest/sum.js'
import { digestVersion, isDigested, znodeDigest } from '../../core/tree/digest/znode-digest.js'
import { formatHex } from '../../core/tree/zxid.js'
import { parentOf } from '../../core/tree/paths.js'
import type { StoredZnode } from '../../core/tree/znode.js'
import { scanSnapshot, type ScannedSnapshot } from './snapshot-file.js'

export interface VerifiedSnapshot {
  readonly znodes: number
  readonly scanned: ScannedSnapshot
  /** What a server would complain about. */
  readonly problems: readonly string[]
  /** Whether the digest could be compared. A snapshot of Apache's may have that of a later transaction, or changes after it (FILES-46). */
  readonly isDigestCompared: boolean
}

const crc32 = crc32Of(nodeCompression)

/** Throws InputError for a file that no server could read. */
export async function verifySnapshot(file: string): Promise<VerifiedSnapshot> {
  const paths = new Set<string>()
  const problems: string[] = []
  const sum = new Sum()
  let newest = 0n
  const visit = (path: string, node: StoredZnode) => {
    if (paths.has(path)) problems.push(`two znodes have the path ${path}`)
    paths.add(path)
    if (path !== '' && !paths.has(parentOf(path)!)) problems.push(`${path} comes before its parent`)
    for (const zxid of [node.mzxid, node.pzxid]) if (zxid > newest) newest = zxid
    if (isDigested(path)) sum.add(znodeDigest(crc32, path, node))
  }
  const scanned = await scanSnapshot(file, visit)
  const { digest } = scanned.trailer
  const isDigestCompared =
    digest !== undefined &&
    digest.version === digestVersion &&
    digest.zxid > 0n &&
    digest.zxid === scanned.zxid &&
    (newest <= digest.zxid || digest.digest === digestOf(sum))
  if (isDigestCompared && digest.digest !== digestOf(sum))
    problems.push(
      `the tree at zxid ${formatHex(digest.zxid)} should have the digest ${digest.digest}, and has ${digestOf(sum)}`,
    )
  return { znodes: paths.size, scanned, problems, isDigestCompared }
}
