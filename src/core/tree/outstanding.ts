/** The tree as it will be once all proposed transactions are applied. A leader validates requests against it. */
import { assert } from '../assert.js'
import type { Acl, Bytes, SessionId, Zxid } from '../../../spec/vocabulary/index.js'
import { TextMap, TextSet } from '../../base/collections/text-map.js'
import type { DataTree } from './data-tree.js'
import { Sum } from './digest/sum.js'
import type { TxnDigest } from './digest/tree-digest.js'
import { checksumContent, digestVersion, digestWith, isDigested } from './digest/znode-digest.js'

/** A znode after all proposed transactions; `exists` is false for a deleted one. */
export interface ExpectedZnode {
  readonly path: string
  zxid: Zxid
  exists: boolean
  dataLength: number
  /** The checksum of path and data. */
  content: number
  acl: readonly Acl[]
  version: number
  creations: number
  aversion: number
  childCount: number
  ephemeralOwner: bigint
  czxid: Zxid
  mzxid: Zxid
  pzxid: Zxid
  ctime: number
  mtime: number
  /** The znode's part of the tree's digest; 0 before it is recorded. */
  digest: number
}

/**
 * A znode as a write of this zxid will leave it: a copy, to be changed and recorded. Field by field: a spread of so many
 * fields costs more than all the checks of a write.
 */
export function successor(node: ExpectedZnode, zxid: Zxid): ExpectedZnode {
  return copyOf(node, node.path, zxid, node.exists)
}

function copyOf(
  node: Omit<ExpectedZnode, 'path' | 'zxid' | 'exists'>,
  path: string,
  zxid: Zxid,
  exists: boolean,
): ExpectedZnode {
  return {
    path,
    zxid,
    exists,
    dataLength: node.dataLength,
    content: node.content,
    acl: node.acl,
    version: node.version,
    creations: node.creations,
    aversion: node.aversion,
    childCount: node.childCount,
    ephemeralOwner: node.ephemeralOwner,
    czxid: node.czxid,
    mzxid: node.mzxid,
    pzxid: node.pzxid,
    ctime: node.ctime,
    mtime: node.mtime,
    digest: node.digest,
  }
}

/** The state to restore if a multi fails. */
type Mark = number

/** The changes under way, newest per path. */
export class OutstandingChanges {
  private readonly latest = new TextMap<ExpectedZnode>()
  /** In the order in which they will be applied; `head` is the first that still waits. */
  private queue: (ExpectedZnode | undefined)[] = []
  private head = 0
  /** The paths of the changes before `indexed`, by owner. Only the end of a session extends it, so other writes don't pay for it. */
  private byOwner: Map<SessionId, string[]> | undefined
  private indexed = 0
  /** The earlier version of each change since the mark. */
  private undo: (ExpectedZnode | undefined)[] | undefined
  /** The digest of the tree after all of them, and as it was at the mark. */
  private readonly digests = new Sum()
  private readonly digestsAtMark = new Sum()

  constructor(private readonly tree: DataTree) {}

  /** How many changes wait. */
  get size(): number {
    return this.queue.length - this.head
  }

  /**
   * SERVICE-22: the znode after all proposed transactions; undefined if it won't exist. Don't change it: {@link
   * successor} returns a copy.
   */
  expected(path: string): ExpectedZnode | undefined {
    if (this.latest.size > 0) {
      const change = this.latest.get(path === '/' ? '' : path)
      if (change !== undefined) return change.exists ? change : undefined
    }
    const node = this.tree.get(path)
    return node && copyOf(node, path === '/' ? '' : path, 0n, true)
  }

  /** The digest of the tree after all proposed transactions, if there is one. */
  get digest(): TxnDigest | undefined {
    const { digest } = this.tree
    if (digest === undefined) return undefined
    const { high, low } = this.size === 0 ? digest.sum : this.digests
    return { version: digestVersion, high, low }
  }

  /** Gives a znode other data, before its change is recorded. */
  setData(next: ExpectedZnode, data: Bytes | null): void {
    const { digest } = this.tree
    next.dataLength = data?.length ?? 0
    if (digest !== undefined) next.content = checksumContent(digest.crc32, next.path, data)
  }

  /** Records a change of a znode. */
  record(next: ExpectedZnode): void {
    if (this.tree.digest !== undefined) this.addDigest(next)
    this.undo?.push(this.latest.get(next.path))
    this.latest.set(next.path, next)
    this.queue.push(next)
  }

  /** Begins changes that may be rolled back. */
  mark(): Mark {
    this.undo = []
    this.digestsAtMark.copy(this.digests)
    return this.queue.length
  }

  /** Rolls back all changes since the mark, newest first. */
  rollback(mark: Mark): void {
    assert(mark >= this.head, 'SERVICE-21', 'no part of a multi is applied before its rollback')
    for (let i = this.queue.length - 1; i >= mark; i--) {
      const change = this.queue[i] as ExpectedZnode
      const before = this.undo?.[i - mark]
      if (before === undefined) this.latest.delete(change.path)
      else this.latest.set(change.path, before)
    }
    this.queue.length = mark
    this.indexed = Math.min(this.indexed, mark)
    this.undo = undefined
    this.digests.copy(this.digestsAtMark)
  }

  /** Keeps all changes since the mark. */
  keep(): void {
    this.undo = undefined
  }

  /** The tree has applied all transactions up to this zxid, so their records are obsolete. */
  applied(zxid: Zxid): void {
    while (this.head < this.queue.length) {
      const change = this.queue[this.head] as ExpectedZnode
      if (change.zxid > zxid) break
      if (this.latest.get(change.path) === change) this.latest.delete(change.path)
      this.queue[this.head++] = undefined // or it would live long enough to reach the old generation
    }
    assert(this.size > 0 || this.latest.size === 0, 'SERVICE-22', 'applied writes leave no pending change')
    // The rest is copied only when it is the smaller part.
    if (this.size === 0 || this.head > Math.max(this.size, 4096)) {
      this.queue = this.size === 0 ? [] : this.queue.slice(this.head)
      this.head = this.indexed = 0
      this.byOwner = undefined
    }
  }

  /** The ephemeral znodes of a session, after all proposed transactions. */
  ephemeralsOf(session: SessionId): string[] {
    const applied = this.tree.ephemeralsOf(session)
    const proposed = new TextSet()
    for (const path of this.indexOwners().get(session) ?? [])
      if (!applied.has(path) && this.latest.has(path)) proposed.add(path)
    return [...applied, ...proposed].filter((path) => {
      const change = this.latest.get(path)
      return change === undefined || (change.exists && change.ephemeralOwner === session)
    })
  }

  /** WIRE-85: sessions that end together read each change once. */
  private indexOwners(): ReadonlyMap<SessionId, readonly string[]> {
    const byOwner = (this.byOwner ??= new Map<SessionId, string[]>())
    for (let i = Math.max(this.head, this.indexed); i < this.queue.length; i++) {
      const { exists, ephemeralOwner, path } = this.queue[i] as ExpectedZnode
      if (!exists || ephemeralOwner === 0n) continue
      if (!byOwner.has(ephemeralOwner)) byOwner.set(ephemeralOwner, [])
      byOwner.get(ephemeralOwner)!.push(path)
    }
    this.indexed = this.queue.length
    return byOwner
  }

  private addDigest(next: ExpectedZnode): void {
    const { sum } = this.tree.digest!
    if (this.size === 0) this.digests.copy(sum)
    if (!isDigested(next.path)) return
    this.digests.subtract(next.digest)
    next.digest = next.exists ? digestWith(next.content, next) : 0
    this.digests.add(next.digest)
  }
}
