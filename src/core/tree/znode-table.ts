/** The znodes by path, with indexes for ACLs, owners, quotas and the total size. */
import {
  type Acl,
  type Bytes,
  openAcl,
  type SessionId,
  type Stat,
  unknownAcl,
  type Zxid,
} from '../../../spec/vocabulary/index.js'
import { copyBytes, viewOf } from '../../base/collections/copy-bytes.js'
import type { ReadonlyTextSet } from '../../base/collections/text-map.js'
import { type DigestCheck, TreeDigest } from './digest/tree-digest.js'
import { FrozenTree } from './frozen-tree.js'
import type { TtlOptions } from './ephemeral-owner.js'
import { NodeLifecycle } from './node-lifecycle.js'
import { configPath, parentOf } from './paths.js'
import { QuotaCounts } from './quota-counts.js'
import { ZnodeRecords } from './records/znode-records.js'
import { Field, storedStatSize, type Znode } from './znode.js'
import { eachChild } from './records/families.js'

/** The settings of a tree. */
export interface TreeOptions extends TtlOptions {
  /** `digest.enabled`: without it, the tree has no digest. */
  readonly digests?: DigestCheck | undefined
  /** For the hashes of paths. Nothing but speed depends on it. */
  readonly seed?: number | undefined
}

const readOnlyAcl: readonly Acl[] = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }]

const noData = new Uint8Array(0)

export class ZnodeTable {
  protected readonly nodes: ZnodeRecords
  protected readonly quotas: QuotaCounts
  protected readonly listless = new Set<string>()
  readonly digest: TreeDigest | undefined
  /** HISTORY-12: the last transaction that changed a znode. A snapshot doesn't show when an ACL was set. */
  lastChangeZxid: Zxid = 0n
  private readonly kinds: NodeLifecycle
  /** The earlier versions of the tree that unfinished snapshots still need. */
  private readonly frozen: FrozenTree[] = []
  private bytes = 0
  /** The parent of the znode that was restored last. */
  private restoring: { readonly path: string; readonly node: Znode | undefined } = {
    path: '/',
    node: undefined,
  }

  /** @param content `nothing` for a tree that a snapshot will fill */
  constructor(
    readonly options: TreeOptions = { extendedTypes: false },
    content: 'first znodes' | 'nothing' = 'first znodes',
  ) {
    this.nodes = new ZnodeRecords(options.seed ?? 0x5bd1_e995)
    this.quotas = new QuotaCounts(this.nodes, (path, node, counts) => {
      this.changing(path, node)
      this.replaceData(node, counts)
      this.changed(path, node)
    })
    this.kinds = new NodeLifecycle(options)
    this.digest = options.digests === undefined ? undefined : new TreeDigest(options.digests)
    if (content === 'nothing') return
    // TREE-15
    for (const path of ['', '/zookeeper', '/zookeeper/quota']) this.insertOwn(path, openAcl, 0)
    this.insertOwn(configPath, readOnlyAcl, -1)
  }

  /** A znode, until the next transaction; the root under `/` and under `''`. */
  get(path: string): Znode | undefined {
    return this.nodes.get(path)
  }

  /** How many znodes there are. */
  get size(): number {
    return this.nodes.size
  }

  /** Every znode by its path, the root as `''`, parents before their children. */
  *entries(): IterableIterator<[string, Znode]> {
    for (const node of this.nodes.subtree('')) yield [node.path, node]
  }

  /** In the order of their creation. */
  childNames(node: Znode): string[] {
    return childNames(this.nodes, node)
  }

  eachChild(node: Znode, visit: (child: Znode) => void): void {
    this.nodes.eachChild(node, visit)
  }

  /** TREE-23: the owner in a znode's Stat. */
  shownOwner(node: Znode): bigint {
    return node.hasOwner ? this.kinds.shownOwner(node) : 0n
  }

  stat(node: Znode): Stat {
    return node.stat(this.shownOwner(node))
  }

  /** Bytes of paths and data. As in Apache, the root counts under both of its names, the empty one and `/`. */
  get approximateDataSize(): number {
    return this.bytes + 1
  }

  get ephemeralCount(): number {
    let count = 0
    for (const paths of this.kinds.owned.values()) count += paths.size
    return count
  }

  /** The sessions that own znodes, with the znodes' paths. */
  get ephemerals(): ReadonlyMap<SessionId, ReadonlyTextSet> {
    return this.kinds.owned
  }

  ephemeralsOf(session: SessionId): ReadonlyTextSet {
    return this.kinds.ownedBy(session)
  }

  /** Whether any znode has more than 1 KiB of data. */
  get hasLongData(): boolean {
    return this.nodes.hasLongData
  }

  get containers(): ReadonlySet<string> {
    return new Set(this.findPaths('containers', () => true))
  }

  get ttlNodes(): ReadonlySet<string> {
    return new Set(this.findPaths('ttlNodes', () => true))
  }

  /** The first containers or TTL nodes that pass a test. */
  findPaths(kind: 'containers' | 'ttlNodes', isWanted: (node: Znode) => boolean, max = Infinity): string[] {
    const paths: string[] = []
    for (const id of this.kinds[kind]) {
      if (paths.length >= max) break
      const node = this.nodes.at(id)
      if (isWanted(node)) paths.push(node.path)
    }
    return paths
  }

  /** ACL-25: the znodes whose ACL is missing in the snapshot and in all later transactions. */
  get withoutAcl(): ReadonlySet<string> {
    return this.listless
  }

  /** Every ACL that a znode has, each once, but the open one and the unknown one. */
  get aclLists(): Iterable<readonly Acl[]> {
    return this.nodes.acls.all
  }

  /** Whether another znode may have the same ACL. */
  sharesAcl(node: Znode): boolean {
    return this.nodes.acls.usesOf(node.aclNumber) !== 1
  }

  /** The path with a quota that a path falls under. */
  quotaPathFor(path: string): string | undefined {
    return this.quotas.covering(path)
  }

  /** How many znodes are below a path; for the root, all but the root. */
  countBelow(path: string): number {
    if (path === '/') return this.size - 1
    // As `/`, the root counts itself, as in Apache.
    if (path === '') return this.size
    return Math.max(this.nodes.measure(path).count - 1, 0)
  }

  /** To be called before a znode changes or goes. */
  protected changing(path: string, node: Znode): void {
    for (const frozen of this.frozen) frozen.keep(node)
    this.digest?.remove(path, node)
  }

  /** To be called after a znode has come or changed. */
  protected changed(path: string, node: Znode): void {
    this.digest?.add(path, node)
  }

  /** The tree as it is now, for as long as it takes to write it; then it must be {@link release}d. */
  protected freezeAt(zxid: Zxid): FrozenTree {
    const frozen = new FrozenTree(this.nodes, zxid, this.digest?.value)
    this.frozen.push(frozen)
    return frozen
  }

  release(frozen: FrozenTree): void {
    this.frozen.splice(this.frozen.indexOf(frozen), 1)
  }

  /** Completes a znode whose record was added, once it has its Stat. */
  protected insert(path: string, node: Znode, parent: Znode | undefined): void {
    if (parent !== undefined) this.nodes.adopt(parent, node)
    this.digest?.readContent(node)
    this.changed(path, node)
    this.bytes += path.length + node.dataLength
    if (node.hasOwner) this.kinds.created(path, node)
  }

  protected remove(path: string, node: Znode): void {
    this.changing(path, node)
    this.nodes.delete(path, node)
    this.listless.delete(path)
    this.bytes -= path.length + node.dataLength
    this.kinds.deleted(path, node)
    this.quotas.changed(path, -1, -node.dataLength)
  }

  /** @returns how many bytes the znode has more than before */
  protected replaceData(node: Znode, data: Bytes | null): number {
    const before = node.dataLength
    this.nodes.setData(node, data)
    this.digest?.readContent(node)
    const more = node.dataLength - before
    this.bytes += more
    return more
  }

  /** Adds a znode that no transaction creates. */
  private insertOwn(path: string, acl: readonly Acl[], aversion: number): void {
    const parent = path === '' ? undefined : this.nodes.get(parentOf(path) ?? '')
    const node = this.nodes.add(path, noData, acl)
    node.aversion = aversion
    this.insert(path, node, parent)
  }

  /**
   * Adds a znode of a snapshot, whose stored Stat is at an offset of `words`. Parents come before their children, and the root, as
   * `''`, first. @throws Error if the parent is missing
   */
  restore(path: string, data: Bytes | null, acl: readonly Acl[], words: DataView, statAt: number): void {
    const earlier = this.nodes.get(path) // a damaged file may name it twice
    if (earlier !== undefined) {
      this.remove(path, earlier)
      this.restoring = { path: '/', node: undefined }
    }
    if (path !== '' && !this.hasRestoredParent(path))
      throw new Error(`a snapshot's znode ${path} comes before its parent`)
    const node = this.nodes.add(path, data, acl)
    copyBytes(words, statAt, storedStatSize, node.chunk.words, node.at + Field.czxid)
    if (node.acl === unknownAcl) this.listless.add(path)
    const { mzxid, pzxid } = node
    const changed = mzxid > pzxid ? mzxid : pzxid
    if (changed > this.lastChangeZxid && path !== configPath) this.lastChangeZxid = changed
    this.insert(path, node, path === '' ? undefined : this.restoring.node)
  }

  /** Whether the parent of a snapshot's znode exists. */
  hasRestoredParent(path: string): boolean {
    const slash = path.lastIndexOf('/')
    // Most siblings follow each other.
    if (slash !== this.restoring.path.length || !path.startsWith(this.restoring.path)) {
      const parent = path.slice(0, slash)
      this.restoring = { path: parent, node: this.nodes.get(parent) }
    }
    return this.restoring.node !== undefined
  }

  /** Called after the last znode of a snapshot: finds the quotas, and adds znodes that older servers lack. */
  restored(): void {
    this.quotas.restored()
    if (this.nodes.get(configPath) === undefined) this.insertOwn(configPath, readOnlyAcl, -1)
  }
}

const scratch = Buffer.alloc(1 << 13)
const scratchWords = viewOf(scratch)

/** Lists the names of a znode's children. They are decoded together, since each call of the decoder costs more than its name. */
export function childNames({ families, heap }: ZnodeRecords, parent: Znode): string[] {
  const names: string[] = []
  // Each name comes with the slash before it.
  const skipped = parent.pathLength
  let end = 0
  const decode = (): void => {
    if (end > 0) for (const name of scratch.toString('utf8', 1, end).split('/')) names.push(name)
    end = 0
  }
  eachChild(families, parent.id, (id) => {
    const { words, bytes } = heap.chunkOf(id)
    const at = heap.offsetOf(id)
    const start = at + Field.path + skipped
    const length = words.getInt32(at + Field.pathLength) - skipped
    if (end + length > scratch.length) decode()
    if (length > scratch.length) return void names.push(bytes.toString('utf8', start + 1, start + length))
    copyBytes(words, start, length, scratchWords, end)
    end += length
  })
  decode()
  return names
}
