/**
 * A znode is a record of bytes: a few counters, its Stat as snapshots store it, its path and its data. A million of them cost the
 * garbage collector nothing. A {@link Znode} reads and writes one record, and is valid until the tree applies its next transaction.
 */
import type { Acl, Bytes, Stat, Zxid } from '../../../spec/vocabulary/index.js'
import { copyBytes } from '../../base/collections/copy-bytes.js'
import type { Chunk } from './records/record-heap.js'

/** The offsets in a record. Numbers are big-endian. */
export const Field = {
  pathLength: 0,
  /** -1 for null. */
  dataLength: 4,
  acl: 8,
  childCount: 12,
  content: 16,
  digest: 20,
  // FILES-41: the stored Stat.
  czxid: 24,
  mzxid: 32,
  ctime: 40,
  mtime: 48,
  version: 56,
  creations: 60,
  aversion: 64,
  ephemeralOwner: 68,
  pzxid: 76,
  /** The data follows it, unless it is long. */
  path: 84,
} as const

export const storedStatSize = Field.path - Field.czxid

/** Long data stays in the buffer in which it came. */
export const isLong = (dataLength: number): boolean => dataLength > 1024

const inRecord = (dataLength: number): number => (isLong(dataLength) ? 0 : dataLength)

export const recordSize = (pathLength: number, data: Bytes | null): number =>
  Field.path + pathLength + inRecord(data?.length ?? 0)

/** The fields of a Stat that snapshots store and digests cover. */
export interface StoredStat {
  readonly czxid: Zxid
  readonly mzxid: Zxid
  readonly pzxid: Zxid
  readonly ctime: number
  readonly mtime: number
  readonly version: number
  /** How often a child was created. */
  readonly creations: number
  readonly aversion: number
  readonly ephemeralOwner: bigint
}

/** All that snapshots store of a znode, but its path. */
export interface StoredZnode extends StoredStat {
  readonly data: Bytes | null
  readonly dataLength: number
  readonly acl: readonly Acl[]
}

// oxfmt-ignore
export class Znode implements StoredZnode {
  /** @param acl shared with every znode that has an equal one */
  constructor(
    readonly id: number,
    public chunk: Chunk,
    public at: number,
    public acl: readonly Acl[],
    public longData: Bytes | undefined,
  ) {}

  get pathLength(): number { return this.int(Field.pathLength) }
  get dataLength(): number { return Math.max(this.int(Field.dataLength), 0) }
  get aclNumber(): number { return this.int(Field.acl) }
  set aclNumber(value: number) { this.setInt(Field.acl, value) }
  get childCount(): number { return this.int(Field.childCount) }
  set childCount(value: number) { this.setInt(Field.childCount, value) }
  /** The checksum of path and data, which the digest continues. */
  get content(): number { return this.int(Field.content) }
  set content(value: number) { this.setInt(Field.content, value) }
  /** The znode's part of the tree's digest. */
  get digest(): number { return this.int(Field.digest) }
  set digest(value: number) { this.setInt(Field.digest, value) }
  get czxid(): Zxid { return this.long(Field.czxid) }
  set czxid(value: Zxid) { this.setLong(Field.czxid, value) }
  get mzxid(): Zxid { return this.long(Field.mzxid) }
  set mzxid(value: Zxid) { this.setLong(Field.mzxid, value) }
  get ctime(): number { return this.time(Field.ctime) }
  set ctime(value: number) { this.setTime(Field.ctime, value) }
  get mtime(): number { return this.time(Field.mtime) }
  set mtime(value: number) { this.setTime(Field.mtime, value) }
  get version(): number { return this.int(Field.version) }
  set version(value: number) { this.setInt(Field.version, value) }
  get creations(): number { return this.int(Field.creations) }
  set creations(value: number) { this.setInt(Field.creations, value) }
  get aversion(): number { return this.int(Field.aversion) }
  set aversion(value: number) { this.setInt(Field.aversion, value) }
  get ephemeralOwner(): bigint { return this.hasOwner ? this.long(Field.ephemeralOwner) : 0n }
  set ephemeralOwner(value: bigint) { this.setLong(Field.ephemeralOwner, value) }
  get pzxid(): Zxid { return this.long(Field.pzxid) }
  set pzxid(value: Zxid) { this.setLong(Field.pzxid, value) }

  /** Whether it is ephemeral, a container or a TTL node. */
  get hasOwner(): boolean {
    return (this.int(Field.ephemeralOwner) | this.int(Field.ephemeralOwner + 4)) !== 0
  }

  /** Where it is in the tree; the root's is empty. */
  get path(): string {
    return this.chunk.bytes.toString('utf8', this.at + Field.path, this.dataAt)
  }

  /** The offset of short data in the chunk. */
  get dataAt(): number {
    return this.at + Field.path + this.pathLength
  }

  get hasNullData(): boolean {
    return this.int(Field.dataLength) < 0
  }

  /** Bytes that stay as they are when the znode changes. */
  get data(): Bytes | null {
    if (this.hasNullData) return null
    return this.longData ?? Buffer.from(this.chunk.bytes.subarray(this.dataAt, this.dataAt + this.dataLength))
  }

  /** The record must have the size for it. */
  writeData(data: Bytes | null): void {
    this.setInt(Field.dataLength, data === null ? -1 : data.length)
    this.longData = data !== null && isLong(data.length) ? data : undefined
    if (data !== null && this.longData === undefined) this.chunk.bytes.set(data, this.dataAt)
  }

  /** Bytes of its record. */
  get size(): number {
    return Field.path + this.pathLength + inRecord(this.dataLength)
  }

  /** TREE-22: the number of creations and deletions of children, as in a Stat. */
  get cversion(): number {
    return (this.creations * 2 - this.childCount) | 0
  }

  /** A copy outside of the tree, at the end of a chunk that has space for it. */
  copyTo(chunk: Chunk): Znode {
    const at = chunk.end
    chunk.end += this.size
    copyBytes(this.chunk.words, this.at, this.size, chunk.words, at)
    return new Znode(this.id, chunk, at, this.acl, this.longData)
  }

  // TREE-20: the stored part of the Stat.
  stat(shownOwner: bigint): Stat {
    return {
      czxid: this.czxid,
      mzxid: this.mzxid,
      ctime: this.ctime,
      mtime: this.mtime,
      version: this.version,
      cversion: this.cversion,
      aversion: this.aversion,
      ephemeralOwner: shownOwner,
      dataLength: this.dataLength,
      numChildren: this.childCount,
      pzxid: this.pzxid,
    }
  }

  private int(field: number): number { return this.chunk.words.getInt32(this.at + field) }
  private setInt(field: number, value: number): void { this.chunk.words.setInt32(this.at + field, value) }
  private long(field: number): bigint { return this.chunk.words.getBigInt64(this.at + field) }
  private setLong(field: number, value: bigint): void { this.chunk.words.setBigInt64(this.at + field, value) }
  private time(field: number): number { return this.int(field) * 0x1_0000_0000 + (this.int(field + 4) >>> 0) }

  private setTime(field: number, time: number): void {
    this.setInt(field, Math.floor(time / 0x1_0000_0000))
    this.setInt(field + 4, time)
  }
}
