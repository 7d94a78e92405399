/** Updates the usage counts of quotas (TREE-93 to TREE-95), which are the data of znodes beside the limits. */
import { formatCounts, holdsQuotas, limitName, parseQuota, quotaOwner, statName, statPath } from './quota.js'
import { nameOf, parentOf } from './paths.js'
import { QuotaPaths } from './quota-paths.js'
import type { SubtreeSize } from './records/subtree-sizes.js'
import type { ZnodeRecords } from './records/znode-records.js'
import type { Znode } from './znode.js'

export class QuotaCounts {
  private readonly limited = new QuotaPaths()
  /** WIRE-85: the changes of the current transaction by quota, so that its counts are written once. */
  private readonly unwritten = new Map<string, SubtreeSize>()

  constructor(
    private readonly nodes: ZnodeRecords,
    private readonly write: (path: string, node: Znode, counts: Uint8Array) => void,
  ) {}

  /** The path with a quota that a path falls under. */
  covering(path: string): string | undefined {
    return this.limited.covering(path)
  }

  /** A znode was created. */
  created(parentPath: string, name: string, path: string, node: Znode): void {
    const { dataLength } = node // TREE-94: a recount includes the data of the counts themselves
    if (holdsQuotas(parentPath)) {
      if (name === limitName) this.limited.add(quotaOwner(parentPath))
      if (name === statName) this.recount(quotaOwner(parentPath))
    }
    this.changed(path, 1, dataLength)
  }

  /** A client deletes a znode: with its limits a path loses its quota. */
  deleting(parentPath: string, name: string): void {
    if (name === limitName && holdsQuotas(parentPath)) this.limited.delete(quotaOwner(parentPath))
  }

  /** There are so many znodes and bytes more at a path. */
  changed(path: string, znodes: number, bytes: number): void {
    const covering = this.limited.covering(path)
    if (covering === undefined) return
    const earlier = this.unwritten.get(covering) ?? { count: 0, bytes: 0 }
    this.unwritten.set(covering, { count: earlier.count + znodes, bytes: earlier.bytes + bytes })
  }

  /** To be called before a write looks up its znodes: a write to a quota sees the counts of all earlier parts. */
  writing(path: string): void {
    if (this.unwritten.size > 0 && holdsQuotas(path)) this.flush()
  }

  /** Writes the counts. To be called at the end of each transaction. */
  flush(): void {
    if (this.unwritten.size === 0) return
    for (const [path, { count, bytes }] of this.unwritten) this.add(path, count, bytes)
    this.unwritten.clear()
  }

  /** Finds the quotas of a tree that a snapshot has filled. */
  restored(): void {
    for (const { path } of this.nodes.subtree('/zookeeper/quota')) {
      if (nameOf(path) !== limitName) continue
      const owner = quotaOwner(parentOf(path) ?? '')
      this.limited.add(owner)
      this.recount(owner)
    }
  }

  /** TREE-94: counts the znodes at and below a path again. */
  private recount(path: string): void {
    const holder = this.nodes.get(statPath(path))
    if (holder === undefined) return
    const { count, bytes } = this.nodes.measure(path)
    this.write(statPath(path), holder, formatCounts(count, bytes, null))
  }

  // TREE-93: counting leaves no trace in the counting znode's Stat.
  private add(path: string, znodes: number, bytes: number): void {
    const at = statPath(path)
    const holder = this.nodes.get(at)
    if (holder === undefined) return
    const counts = parseQuota(holder.data)
    this.write(at, holder, formatCounts(counts.count + znodes, counts.bytes + bytes, holder.data))
  }
}
