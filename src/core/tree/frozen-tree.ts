/** SERVICE-72: a copy-on-write view of the tree at one zxid, which a snapshot iterates while writes continue. `znode-table.ts` creates it. */
import type { Acl, Zxid } from '../../../spec/vocabulary/index.js'
import { none } from './records/column.js'
import { type Descent, Walk } from './records/families.js'
import { Chunk } from './records/record-heap.js'
import type { ZnodeRecords } from './records/znode-records.js'
import type { Znode } from './znode.js'

const copiesSize = 8192

export class FrozenTree {
  /** Every ACL that a znode had, each once, but the open one and the unknown one. */
  readonly aclLists: readonly (readonly Acl[])[]
  private readonly links: Descent
  private readonly walk: Walk
  /** The old versions of znodes that were changed or deleted since, by id. WIRE-84: each is copied at most once. */
  private readonly before = new Map<number, Znode>()
  /** Copies share buffers, because a buffer's objects are larger than most records. */
  private copies = new Chunk(Buffer.alloc(0))
  /** The bytes of these znodes. */
  keptBytes = 0
  /** 1 for each id that `next` has returned. */
  private readonly passed: Uint8Array

  constructor(
    private readonly records: ZnodeRecords,
    readonly zxid: Zxid,
    readonly digest: bigint | undefined,
  ) {
    this.aclLists = records.acls.all
    this.links = records.families.copy()
    this.passed = new Uint8Array(this.links.next.length)
    this.walk = new Walk(this.links, records.get('')?.id ?? none)
  }

  /** Saves a copy of a znode before it is changed or deleted, unless the iteration has passed it. */
  keep(node: Znode): void {
    const isAwaited = (this.links.next[node.id] ?? none) !== none && this.passed[node.id] === 0
    if (!isAwaited || this.before.has(node.id)) return
    if (this.copies.end + node.size > this.copies.bytes.length)
      this.copies = new Chunk(Buffer.allocUnsafeSlow(Math.max(node.size, copiesSize)))
    this.before.set(node.id, node.copyTo(this.copies))
    this.keptBytes += weighCopy(node)
  }

  /** The next znode, parents before their children; undefined at the end. */
  next(): Znode | undefined {
    const id = this.walk.next()
    if (id === none) return undefined
    this.passed[id] = 1
    const kept = this.before.size > 0 ? this.before.get(id) : undefined
    if (kept === undefined) return this.records.at(id)
    this.before.delete(id)
    this.keptBytes -= weighCopy(kept)
    return kept
  }
}

/** Roughly the bytes of the objects around a copied record. */
const copyWeight = 256

function weighCopy({ size, longData }: Znode): number {
  return copyWeight + size + (longData?.length ?? 0)
}
