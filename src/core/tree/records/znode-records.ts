/**
 * The records of all znodes, by path and by id. The root's path is `''`, and it is also found as `/`.
 *
 * A record is a znode's Stat, path and data as bytes in a chunk of `heap`, at the offsets of `Field`. A `Znode` is a temporary
 * view of a record. An id is a small integer, `families` links parents and children by id, and `acls` counts references to shared
 * ACLs.
 */
import type { Acl, Bytes } from '../../../../spec/vocabulary/index.js'
import { copyBytes, viewOf } from '../../../base/collections/copy-bytes.js'
import { AclTable } from '../acl-table.js'
import { Field, isLong, recordSize, Znode } from '../znode.js'
import { none } from './column.js'
import { eachChild, Families, Walk } from './families.js'
import { HashIndex } from './hash-index.js'
import { RecordHeap } from './record-heap.js'
import { type SubtreeSize, SubtreeSizes } from './subtree-sizes.js'

export class ZnodeRecords {
  readonly acls = new AclTable()
  readonly families = new Families()
  readonly heap = new RecordHeap()
  private readonly index = new HashIndex()
  /** Data that is too long to be stored in its record, by id. */
  private readonly longData = new Map<number, Bytes>()
  private readonly key: PathKey
  /** Built by the first `measure`, and updated from then on. Most trees are never measured, so their writes skip that work. */
  private sizes: SubtreeSizes | undefined

  constructor(seed: number) {
    this.key = new PathKey(seed)
  }

  get size(): number {
    return this.index.size
  }

  get hasLongData(): boolean {
    return this.longData.size > 0
  }

  get(path: string): Znode | undefined {
    const id = this.index.find(this.keyOf(path).hash, this.hasKey)
    return id === none ? undefined : this.at(id)
  }

  at(id: number): Znode {
    const chunk = this.heap.chunkOf(id)
    const at = this.heap.offsetOf(id)
    const acl = this.acls.listOf(chunk.words.getInt32(at + Field.acl))
    const long = isLong(chunk.words.getInt32(at + Field.dataLength)) ? this.longData.get(id) : undefined
    return new Znode(id, chunk, at, acl, long)
  }

  /** Adds a znode with a new path. It has no parent, and its Stat is zeros. Long data is kept, not copied. */
  add(path: string, data: Bytes | null, acl: readonly Acl[]): Znode {
    const key = this.keyOf(path)
    const id = this.families.add()
    this.sizes?.added(id)
    this.index.add(key.hash, id)
    this.heap.allocate(id, recordSize(key.length, data))
    const chunk = this.heap.chunkOf(id)
    const at = this.heap.offsetOf(id)
    const number = this.acls.use(acl)
    for (let field = 0; field < Field.path; field += 4) chunk.words.setInt32(at + field, 0)
    chunk.words.setInt32(at + Field.acl, number)
    chunk.words.setInt32(at + Field.pathLength, key.length)
    copyBytes(key.words, 0, key.length, chunk.words, at + Field.path)
    const node = new Znode(id, chunk, at, this.acls.listOf(number), undefined)
    this.writeData(node, data)
    return node
  }

  delete(path: string, node: Znode): void {
    const parent = this.families.parentOf(node.id)
    if (parent !== none) this.at(parent).childCount--
    this.sizes?.moved(node.id, -1)
    this.families.delete(node.id)
    this.index.delete(this.keyOf(path).hash, node.id)
    this.acls.release(node.aclNumber)
    if (node.longData !== undefined) this.longData.delete(node.id)
    this.heap.free(node.id)
  }

  setData(node: Znode, data: Bytes | null): void {
    const { id, chunk, at, pathLength } = node
    const size = recordSize(pathLength, data)
    if (size !== node.size) {
      this.heap.free(id)
      this.heap.allocate(id, size)
      node.chunk = this.heap.chunkOf(id)
      node.at = this.heap.offsetOf(id)
      copyBytes(chunk.words, at, Field.path + pathLength, node.chunk.words, node.at)
    }
    if (node.longData !== undefined) this.longData.delete(id)
    this.writeData(node, data)
  }

  setAcl(node: Znode, acl: readonly Acl[]): void {
    const number = this.acls.use(acl)
    this.acls.release(node.aclNumber)
    node.aclNumber = number
    node.acl = this.acls.listOf(number)
  }

  /** Links a znode that has no parent yet to its parent. */
  adopt(parent: Znode, child: Znode): void {
    this.families.adopt(parent.id, child.id)
    this.sizes?.moved(child.id, 1)
    parent.childCount++
  }

  isChild(node: Znode, parent: Znode): boolean {
    return this.families.parentOf(node.id) === parent.id
  }

  /** Visits children in the order of their creation. */
  eachChild(node: Znode, visit: (child: Znode) => void): void {
    eachChild(this.families, node.id, (id) => visit(this.at(id)))
  }

  /** The znode at a path and all below it, parents before their children. */
  *subtree(path: string): Generator<Znode> {
    const walk = new Walk(this.families, this.get(path)?.id ?? none)
    for (let id = walk.next(); id !== none; id = walk.next()) yield this.at(id)
  }

  /** The size of {@link subtree}. */
  measure(path: string): SubtreeSize {
    const node = this.get(path)
    if (node === undefined) return { count: 0, bytes: 0 }
    const { families, heap } = this
    this.sizes ??= new SubtreeSizes(families, (id) =>
      Math.max(heap.chunkOf(id).words.getInt32(heap.offsetOf(id) + Field.dataLength), 0),
    )
    return this.sizes.of(node.id)
  }

  private writeData(node: Znode, data: Bytes | null): void {
    this.sizes?.grew(node.id, 0, (data?.length ?? 0) - node.dataLength)
    node.writeData(data)
    if (node.longData !== undefined) this.longData.set(node.id, node.longData)
  }

  private keyOf(path: string): PathKey {
    return this.key.set(path === '/' ? '' : path)
  }

  /** Whether a record has the path of the last `keyOf`. */
  private readonly hasKey = (id: number): boolean => {
    const { words } = this.heap.chunkOf(id)
    const at = this.heap.offsetOf(id)
    return words.getInt32(at + Field.pathLength) === this.key.length && this.key.isAt(words, at + Field.path)
  }
}

/** Characters up to which a loop is quicker than the system's encoder. */
const short = 128

/** A path as bytes of UTF-8, with its hash. One instance is reused for all paths, to avoid allocations. */
class PathKey {
  /** A UTF-16 unit needs at most 3 bytes. The hash reads 4 bytes at a time, so 4 zeros follow the path. */
  private bytes = Buffer.alloc(3 * short + 4)
  words = viewOf(this.bytes)
  length = 0
  hash = 0
  /** The path that is encoded now. It saves encoding it again when a look-up is followed by an add or a delete. */
  private path: string | undefined

  /** @param seed keeps clients from choosing paths with equal hashes */
  constructor(private readonly seed: number) {}

  set(path: string): this {
    if (path === this.path) return this
    this.path = path
    this.length = path.length <= short && this.writeAscii(path) ? path.length : this.write(path)
    const { words, length } = this
    words.setInt32(length, 0)
    let hash = this.seed ^ length
    for (let at = 0; at < length; at += 4) {
      hash = Math.imul(hash ^ words.getInt32(at, true), 0x9e37_79b1)
      hash = Math.imul(hash ^ (hash >>> 15), this.seed | 1) ^ (hash >>> 13)
    }
    hash = Math.imul(hash, 0x85eb_ca6b)
    this.hash = hash ^ (hash >>> 16)
    return this
  }

  /** Whether its bytes are at an offset. */
  isAt(other: DataView, start: number): boolean {
    const { words, length } = this
    let at = 0
    for (; at + 4 <= length; at += 4)
      if (words.getInt32(at, true) !== other.getInt32(start + at, true)) return false
    for (; at < length; at++) if (words.getUint8(at) !== other.getUint8(start + at)) return false
    return true
  }

  private writeAscii(path: string): boolean {
    const { bytes } = this
    for (let at = 0; at < path.length; at++) {
      const unit = path.charCodeAt(at)
      if (unit > 0x7f) return false
      bytes[at] = unit
    }
    return true
  }

  private write(path: string): number {
    if (3 * path.length + 4 > this.bytes.length) {
      this.bytes = Buffer.alloc(3 * path.length + 4)
      this.words = viewOf(this.bytes)
    }
    return this.bytes.write(path)
  }
}
