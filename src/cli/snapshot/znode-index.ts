/** Remembers the znodes of a snapshot in a few bytes each, to compare another snapshot with them. */
import type { Acl } from '../../../spec/vocabulary/index.js'
import { nodeCompression } from '../../server/io/disk/node-compression.js'
import { crc32Of } from '../../core/tree/digest/crc32.js'
import { znodeDigest } from '../../core/tree/digest/znode-digest.js'
import type { StoredZnode } from '../../core/tree/znode.js'

const crc32 = crc32Of(nodeCompression)

/** The parts of a znode that tell what has changed. */
export interface ZnodeMark {
  /** Of path, data and Stat. */
  readonly digest: number
  readonly data: number
  readonly acl: number
  readonly bytes: number
  readonly version: number
  readonly czxid: bigint
}

const noData = Buffer.alloc(0)

/** Marks znodes. Lists that are one object are read once. */
export function znodeMarker(): (path: string, node: StoredZnode) => ZnodeMark {
  const acls = new Map<readonly Acl[], number>()
  return (path, node) => {
    let acl = acls.get(node.acl)
    if (acl === undefined) acls.set(node.acl, (acl = crc32(Buffer.from(JSON.stringify(node.acl)), 0) | 0))
    return {
      digest: znodeDigest(crc32, path, node),
      data: crc32(node.data ?? noData, 0) | 0,
      acl,
      bytes: node.dataLength,
      version: node.version,
      czxid: node.czxid,
    }
  }
}

export class ZnodeIndex {
  private readonly rows = new Map<string, number>()
  private numbers = new Int32Array(5 << 10)
  private czxids = new BigInt64Array(1 << 10)

  add(path: string, { digest, data, acl, bytes, version, czxid }: ZnodeMark): void {
    const row = this.rows.size
    if (row === this.czxids.length) this.grow()
    this.numbers.set([digest, data, acl, bytes, version], 5 * row)
    this.czxids[row] = czxid
    this.rows.set(path, row)
  }

  /** The mark of a path, which is forgotten; what is left at the end is in no other snapshot. */
  take(path: string): ZnodeMark | undefined {
    const row = this.rows.get(path)
    if (row === undefined) return undefined
    this.rows.delete(path)
    return this.at(row)
  }

  *left(): Generator<[string, ZnodeMark]> {
    for (const [path, row] of this.rows) yield [path, this.at(row)]
  }

  private at(row: number): ZnodeMark {
    const [digest, data, acl, bytes, version] = this.numbers.subarray(5 * row) as unknown as number[]
    return {
      ...{ digest: digest!, data: data!, acl: acl!, bytes: bytes!, version: version! },
      czxid: this.czxids[row]!,
    }
  }

  private grow(): void {
    const { numbers, czxids } = this
    this.numbers = new Int32Array(2 * numbers.length)
    this.numbers.set(numbers)
    this.czxids = new BigInt64Array(2 * czxids.length)
    this.czxids.set(czxids)
  }
}
