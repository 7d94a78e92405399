/**
 * A snapshot as a stream from a leader to a learner (BROADCAST-95), and the body of a snapshot file. The stream has no length:
 * its end shows when it is read.
 *
 * It has the sessions (8 bytes of id and 4 of timeout each), the numbered ACLs, and the znodes, parents first. The root's path is
 * `''`, and the path `/` ends the list. A leader then appends `signature`.
 */
import { type Acl, openAcl, unknownAcl, type Zxid } from '../../../../spec/vocabulary/index.js'
import { viewOf } from '../../../base/collections/copy-bytes.js'
import { DataTree, type TreeOptions } from '../../../core/tree/data-tree.js'
import { isLong, storedStatSize, type StoredZnode } from '../../../core/tree/znode.js'
import { JuteReader, JuteWriter, MarshallingError, readAcls } from '../../../core/wire/index.js'
import { openNumber, readNode, type SessionEntry, writeContent } from './snapshot-format.js'
import type { SnapshotMemory } from './snapshot-memory.js'

const signature = 'BenWasHere'
/** Bytes of a znode after its data: the number of its ACL, and its Stat. */
const fieldsSize = 8 + storedStatSize
const windowSize = 1 << 17
/** The limit on a path, scheme or id, in bytes. A higher limit on data raises it too. */
const maxStringLength = 1 << 24

/** Encodes the stream in chunks. The caller may do other work in between. */
export function* writeSnapshotStream(
  tree: DataTree,
  sessions: readonly SessionEntry[],
  memory?: SnapshotMemory,
): Generator<Buffer> {
  const writer = new JuteWriter(1 << 20)
  yield* writeContent(writer, tree, sessions, memory)
  writer.string(signature)
  yield writer.take()
}

/** The tree copies short data itself, but retains the buffer of long data, which therefore must not be the reused window. */
const toKeep = (data: Buffer): Uint8Array => (isLong(data.length) ? ownCopy(data) : data)

function ownCopy(data: Buffer): Buffer {
  const copy = Buffer.allocUnsafeSlow(data.length)
  copy.set(data)
  return copy
}

/** Receives the stream in chunks. Its tree must not be used before it is complete. */
export class SnapshotIntake {
  readonly tree: DataTree
  readonly sessions: SessionEntry[] = []
  /** The filled part of `window`, whose unparsed bytes begin at `at`. */
  private bytes: Buffer = Buffer.alloc(0)
  private at = 0
  private window = Buffer.allocUnsafeSlow(windowSize)
  /** Bytes read before `bytes`. */
  private before = 0
  /** The parser, as a coroutine: it yields when it needs more bytes, and `push` resumes it. */
  private readonly reading: Generator<void, void>
  private readonly reader = new JuteReader(Buffer.alloc(0))
  /** The bytes of the ACL that is being read. */
  private readonly list = new JuteWriter()
  private failure: unknown
  private hasRoot = false

  /**
   * @param zxid the snapshot's zxid, which becomes the tree's last
   * @param maxDataLength bytes that a znode may have
   */
  constructor(
    private readonly zxid: Zxid,
    options: TreeOptions,
    private readonly maxDataLength: number,
    private readonly from: 'leader' | 'file' = 'leader',
    /** If given, it receives the znodes, and the tree stays empty. A znode's data is valid only during the call. */
    private readonly visit?: (path: string, node: StoredZnode) => void,
  ) {
    this.tree = new DataTree(options, 'nothing')
    this.reading = this.read()
  }

  /**
   * Adds bytes. @returns the bytes after the stream once it is complete, undefined before @throws MarshallingError for
   * invalid bytes: the connection must be closed
   */
  push(bytes: Buffer): Buffer | undefined {
    const left = this.bytes.subarray(this.at)
    const size = left.length + bytes.length
    if (size > this.window.length) this.window = Buffer.allocUnsafeSlow(2 * size)
    this.window.set(left)
    this.window.set(bytes, left.length)
    this.before += this.at
    this.bytes = this.window.subarray(0, size)
    this.at = 0
    // A generator that has thrown would report that it is done.
    if (this.failure !== undefined) throw this.failure
    try {
      return this.reading.next().done === true ? this.bytes.subarray(this.at) : undefined
    } catch (error) {
      this.failure = error
      throw error
    }
  }

  private *read(): Generator<void, void> {
    for (let left = yield* this.count('sessions'); left > 0; left--) {
      const at = yield* this.take(12)
      this.sessions.push([this.bytes.readBigInt64BE(at), this.bytes.readInt32BE(at + 8)])
    }
    const acls = yield* this.readAclLists()
    while (!this.readNodes(acls)) yield
    // The end marker `/` has 5 bytes with its length.
    if (!this.hasRoot) throw this.error('the root', 'the end of the znodes', this.offset - 5)
    if (this.from === 'leader') yield* this.readSignature()
    this.tree.restored()
    this.tree.lastProcessedZxid = this.zxid
  }

  private *readSignature(): Generator<void> {
    const start = this.offset
    const found = yield* this.string('the signature', signature.length)
    if (found !== signature) throw this.error(`the signature "${signature}"`, JSON.stringify(found), start)
  }

  private *readAclLists(): Generator<void, Map<number, readonly Acl[]>> {
    const lists = new Map<number, readonly Acl[]>([[openNumber, openAcl]])
    for (let left = yield* this.count('ACLs'); left > 0; left--) {
      const at = yield* this.take(8)
      // `time` reads any 64-bit integer as a number.
      const number = this.reader.reset(this.bytes, at, at + 8).time()
      lists.set(number, yield* this.readAclList())
    }
    return lists
  }

  private *readAclList(): Generator<void, readonly Acl[]> {
    // An ACL has no overall length, so its bytes are collected field by field, and decoded at the end.
    const { list } = this
    const keep = (at: number) => list.raw(this.bytes.subarray(at, this.at))
    const count = yield* this.count('entries of an ACL')
    list.clear()
    list.int(count)
    for (let left = count; left > 0; left--) {
      keep(yield* this.take(4))
      for (let part = 0; part < 2; part++) {
        const length = Math.max(yield* this.length('a scheme or an id', this.maxTextLength), 0)
        list.int(length)
        keep(yield* this.take(length))
      }
    }
    return readAcls(new JuteReader(list.view())) ?? unknownAcl
  }

  /** Reads the complete znodes. @returns whether the last one was among them */
  private readNodes(acls: ReadonlyMap<number, readonly Acl[]>): boolean {
    const { bytes, reader, tree } = this
    const words = viewOf(bytes)
    // Reports an invalid znode before all of it has arrived.
    for (;;) {
      const { at } = this
      const pathEnd = this.endOf(at, 'a path', this.maxTextLength)
      if (pathEnd > bytes.length) return false
      const path = bytes.toString('utf8', at + 4, pathEnd)
      if (path === '/') {
        this.at = pathEnd
        return true
      }
      if (this.from === 'leader') this.checkPlace(path, this.offset)
      const end = this.endOf(pathEnd, 'data', this.maxDataLength) + fieldsSize
      if (end > bytes.length) return false
      const dataEnd = end - fieldsSize
      const data = words.getInt32(pathEnd) < 0 ? null : bytes.subarray(pathEnd + 4, dataEnd)
      const acl = acls.get(reader.reset(bytes, dataEnd, end).time()) ?? unknownAcl // ACL-25
      if (path === '') this.hasRoot = true
      if (this.visit !== undefined) this.visit(path, readNode(reader, data, acl))
      else tree.restore(path, data && toKeep(data), acl, words, end - storedStatSize)
      this.at = end
    }
  }

  /** The end of a string or buffer; Infinity while its length is incomplete. */
  private endOf(at: number, what: string, max: number): number {
    if (this.bytes.length < at + 4) return Infinity
    const length = this.bytes.readInt32BE(at)
    this.checkLength(length, what, max, this.before + at)
    return at + 4 + Math.max(length, 0)
  }

  /** A path must be new and below an earlier znode; the root's is empty. */
  private checkPlace(path: string, at: number): void {
    const { tree } = this
    const refuse = (expected: string) => this.error(expected, JSON.stringify(path), at)
    // Names are not checked: servers have accepted different ones.
    if (path !== '' && (!path.startsWith('/') || path.endsWith('/') || path.includes('//')))
      throw refuse('a path')
    if (tree.get(path) !== undefined) throw refuse('a path that no znode has yet')
    if (path !== '' && !tree.hasRestoredParent(path)) throw refuse('a path whose parent came before')
  }

  private *count(what: string): Generator<void, number> {
    const at = yield* this.take(4)
    const count = this.bytes.readInt32BE(at)
    if (count < -1) throw this.error(`a count of ${what}`, String(count), this.offset - 4)
    return count
  }

  private *length(what: string, max: number): Generator<void, number> {
    const at = yield* this.take(4)
    const length = this.bytes.readInt32BE(at)
    this.checkLength(length, what, max, this.offset - 4)
    return length
  }

  private checkLength(length: number, what: string, max: number, at: number): void {
    if (length < -1 || length > max)
      throw this.error(`the length of ${what}, -1 to ${max}`, String(length), at)
  }

  private *string(what: string, max: number): Generator<void, string> {
    const length = Math.max(yield* this.length(what, max), 0)
    const at = yield* this.take(length)
    return this.bytes.toString('utf8', at, at + length)
  }

  /** Waits for some bytes, and skips them. @returns their offset */
  private *take(count: number): Generator<void, number> {
    while (this.bytes.length - this.at < count) yield
    this.at += count
    return this.at - count
  }

  private get maxTextLength(): number {
    return Math.max(maxStringLength, this.maxDataLength)
  }

  /** Bytes of the stream that were read. */
  private get offset(): number {
    return this.before + this.at
  }

  private error(expected: string, found: string, at: number): MarshallingError {
    return new MarshallingError(at, expected, found)
  }
}
