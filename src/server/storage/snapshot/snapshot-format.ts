/**
 * The format of Apache's snapshots: header, sessions, ACLs and znodes, then the tree's digest and the zxid, each part with a
 * checksum of all before it. The tree may change while it is written: the snapshot is as of its beginning.
 */
import {
  type Acl,
  openAcl,
  type SessionId,
  unknownAcl,
  type Zxid,
} from '../../../../spec/vocabulary/index.js'
import type { DataTree } from '../../../core/tree/data-tree.js'
import { digestVersion } from '../../../core/tree/digest/znode-digest.js'
import { Field, storedStatSize, type StoredZnode, type Znode } from '../../../core/tree/znode.js'
import { type JuteReader, JuteWriter, writeAcls } from '../../../core/wire/index.js'
import { writeDataOf, writePathOf } from '../../../core/wire/znode-bytes.js'
import { adler32 } from '../adler32.js'
import type { ZxidDigest } from '../../../core/tree/digest/tree-digest.js'
import { SnapshotMemory } from './snapshot-memory.js'

/** `ZKSN`. */
const magic = 0x5a4b_534e
const version = 2
/** The number of the ACL that allows everybody everything. */
export const openNumber = -1
/** The number of an ACL that this snapshot doesn't have. */
const unknownNumber = 1
/** Bytes before the sessions. */
export const headerSize = 16
/** The bytes of a "seal", which ends each part: an 8-byte checksum, and the string `/` with its 4-byte length. */
export const sealSize = 13
/** Znodes at which a chunk ends, however short they are. */
const stride = 512

/** A session as snapshots keep it: its id, and its timeout in milliseconds. */
export type SessionEntry = readonly [SessionId, number]

/** FILES-40, FILES-45: encodes a snapshot in chunks. The caller may do other work in between; the snapshot is as of the first chunk. */
export function* writeSnapshot(
  tree: DataTree,
  sessions: readonly SessionEntry[],
  withZxid = true,
  memory?: SnapshotMemory,
): Generator<Buffer> {
  const writer = new JuteWriter(1 << 20)
  writer.int(magic)
  writer.int(version)
  writer.long(-1n)
  const { lastProcessedZxid: zxid, digest } = tree
  const treeDigest = digest?.value
  let checksum = 1
  const add = (bytes: Buffer) => {
    checksum = adler32(bytes, 0, bytes.length, checksum)
    return bytes
  }
  for (const bytes of writeContent(writer, tree, sessions, memory)) yield add(bytes)
  const seal = () => {
    writer.long(BigInt(checksum))
    writer.string('/')
    return add(writer.take())
  }
  yield seal()
  // Apache 3.8 takes a zxid without a digest before it for a digest, and refuses the snapshot.
  if (treeDigest === undefined) return
  writer.long(zxid)
  writer.int(digestVersion)
  writer.long(treeDigest)
  yield add(writer.take())
  yield seal()
  if (!withZxid) return
  writer.long(zxid)
  yield add(writer.take())
  yield seal()
}

/** FILES-42: encodes sessions, ACLs and znodes in chunks, after the writer's content. */
export function* writeContent(
  writer: JuteWriter,
  tree: DataTree,
  sessions: readonly SessionEntry[],
  memory = new SnapshotMemory(),
): Generator<Buffer> {
  const isFull = () => writer.position >= memory.chunkSize
  const frozen = tree.freeze()
  memory.trees.add(frozen)
  try {
    writer.int(sessions.length)
    for (const [id, timeOut] of sessions) {
      writer.long(id)
      writer.int(timeOut)
      if (isFull()) yield memory.takeChunk(writer)
    }
    // FILES-43: the unknown list has a number too: Apache can't load a snapshot where a number has none.
    const lists = [unknownAcl, ...frozen.aclLists]
    const numbers = new Map<readonly Acl[], number>()
    writer.int(lists.length)
    for (const acl of lists) {
      if (isFull()) yield memory.takeChunk(writer)
      const number = unknownNumber + numbers.size
      numbers.set(acl, number)
      writer.longFromNumber(number)
      writeAcls(writer, acl)
    }
    yield memory.takeChunk(writer)
    let count = 0
    for (let node = frozen.next(); node !== undefined; node = frozen.next()) {
      writeNode(writer, node, node.acl === openAcl ? openNumber : (numbers.get(node.acl) ?? unknownNumber))
      if (++count % stride === 0 || isFull()) yield memory.takeChunk(writer)
    }
    writer.string('/')
    yield memory.takeChunk(writer)
  } finally {
    memory.trees.delete(frozen)
    tree.release(frozen)
  }
}

/** FILES-41: writes path, data, ACL number and Stat. The tree stores the Stat in the file's layout, so it is copied. */
function writeNode(writer: JuteWriter, node: Znode, acl: number): void {
  writePathOf(writer, node)
  writeDataOf(writer, node)
  writer.longFromNumber(acl)
  writer.copy(node.chunk.words, node.at + Field.czxid, storedStatSize)
}

/** Whether bytes begin as a snapshot does. */
export function isSnapshotHeader(bytes: Buffer): boolean {
  return bytes.length >= headerSize && bytes.readInt32BE(0) === magic && bytes.readInt32BE(4) === version
}

/** FILES-44: whether the last bytes of a snapshot have the checksum of all before them. */
export function isSealed(seal: Buffer, checksum: number): boolean {
  return sealOf(seal) === BigInt(checksum)
}

/** The checksum in a snapshot's last bytes; undefined if they are invalid. */
export function sealOf(seal: Buffer): bigint | undefined {
  const isSeal = seal.length === sealSize && seal.readInt32BE(8) === 1 && seal[12] === 0x2f
  return isSeal ? seal.readBigInt64BE(0) : undefined
}

/** Reads a znode's stored Stat. */
export function readNode(reader: JuteReader, data: Buffer | null, acl: readonly Acl[]): StoredZnode {
  return {
    data,
    dataLength: data?.length ?? 0,
    acl,
    czxid: reader.long(),
    mzxid: reader.long(),
    ctime: reader.time(),
    mtime: reader.time(),
    version: reader.int(),
    creations: reader.int(),
    aversion: reader.int(),
    ephemeralOwner: reader.long(),
    pzxid: reader.long(),
  }
}

export interface Trailer {
  readonly digest?: ZxidDigest
  /** The last transaction that is at least in part in the snapshot. */
  readonly zxid?: Zxid
}

const digestSize = 20

/**
 * What servers since 3.6 append to a snapshot: the tree's digest, and the last zxid. Each part ends with a checksum.
 * @param bytes all after the znodes but the last checksum. Unknown parts of newer servers are ignored
 */
export function readTrailer(bytes: Buffer): Trailer {
  // The length tells what follows the first seal: a zxid (8 bytes), a digest, or a digest, a seal and a zxid.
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
