/** Reads a snapshot's file in chunks, whatever its size and compression. */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { Compression } from '../../../base/platform/compression.js'
import type { DataTree, TreeOptions } from '../../../core/tree/data-tree.js'
import { MarshallingError } from '../../../core/wire/index.js'
import { adler32 } from '../adler32.js'
import { inBackground } from '../background-disk.js'
import type { Disk } from '../disk.js'
import { uncompressed } from './snapshot-compression.js'
import {
  headerSize,
  isSealed,
  isSnapshotHeader,
  sealOf,
  sealSize,
  type SessionEntry,
  readTrailer,
  type Trailer,
} from './snapshot-format.js'
import { SnapshotIntake } from './snapshot-stream.js'

/** Bytes that are read at a time. */
const chunkSize = 1 << 16

/** The uncompressed content of a snapshot file, each chunk valid until the next one. */
export function* snapshotChunks(disk: Disk, path: string, compression: Compression): Generator<Buffer> {
  yield* uncompressed(path, fileChunks(disk, path), compression)
}

/** A file in chunks, each valid until the next one. */
export function* fileChunks(disk: Disk, path: string, from = 0): Generator<Buffer> {
  const file = disk.open(path)
  try {
    const chunk = Buffer.allocUnsafeSlow(chunkSize)
    for (let at = from; ;) {
      const got = file.read(chunk, 0, chunkSize, at)
      if (got === 0) return
      yield chunk.subarray(0, got)
      at += got
    }
  } finally {
    file.close()
  }
}

/** Far more chunks than a step of decompression consumes. */
const chunksAhead = 8

/** A file's chunks for a synchronous decoder, read in the background. The caller awaits `fill` before each step of the decoder. */
export class ReadAhead implements Iterable<Buffer> {
  private readonly chunks: Buffer[] = []
  private at = 0
  private isAtEnd = false

  constructor(
    private readonly disk: Disk,
    private readonly path: string,
  ) {}

  async fill(): Promise<void> {
    while (!this.isAtEnd && this.chunks.length < chunksAhead) {
      const bytes = await inBackground(this.disk).read(this.path, this.at, chunksAhead * chunkSize)
      for (let at = 0; at < bytes.length; at += chunkSize)
        this.chunks.push(bytes.subarray(at, at + chunkSize))
      this.at += bytes.length
      this.isAtEnd = bytes.length === 0
    }
  }

  *[Symbol.iterator](): Generator<Buffer> {
    while (this.chunks.length > 0) yield this.chunks.shift()!
    if (this.isAtEnd) return
    // A damaged file can make the decoder outrun the read-ahead. The rest is then read synchronously.
    this.isAtEnd = true
    yield* fileChunks(this.disk, this.path, this.at)
  }
}

/** Verifies a snapshot's final "seal": an Adler-32 checksum of all bytes before it, and an end marker. */
export class SealVerifier {
  private checksum = 1
  /** The last `sealSize` bytes so far. They are held back, because they are the seal if no chunk follows. */
  private tail: Buffer = Buffer.alloc(0)
  private size = 0

  /** To be called after the last chunk. @throws Error if a checksum is wrong */
  check(): void {
    const found = sealOf(this.tail)
    if (found === undefined) throw new Error(`it ends at byte ${this.size}, before its last checksum`)
    if (!isSealed(this.tail, this.checksum))
      throw new Error(`its checksum is ${found}, and should be ${this.checksum}`)
  }

  /** Yields the content without the final seal, and computes its checksum on the way. */
  *contentOf(chunks: Iterable<Buffer>): Generator<Buffer> {
    for (const chunk of chunks) {
      // Join `tail` and the chunk only if necessary: so that the header is in one buffer, or if the chunk is too short for a
      // seal.
      const isJoined = Math.min(this.size, chunk.length) < headerSize + sealSize
      const bytes = isJoined ? Buffer.concat([this.tail, chunk]) : chunk
      const end = Math.max(0, bytes.length - sealSize)
      const before = isJoined ? [] : [this.tail]
      this.size += chunk.length
      this.tail = Buffer.from(bytes.subarray(end))
      for (const part of [...before, bytes.subarray(0, end)]) {
        this.checksum = adler32(part, 0, part.length, this.checksum)
        if (part.length > 0) yield part
      }
    }
  }
}

/** The content of a snapshot. */
interface LoadedSnapshot {
  readonly tree: DataTree
  readonly sessions: readonly SessionEntry[]
  readonly trailer: Trailer
}

/** Reads the tree and the sessions of a snapshot. @throws Error or MarshallingError if it is damaged */
export function readSnapshot(chunks: Iterable<Buffer>, options: TreeOptions, zxid: Zxid): LoadedSnapshot {
  const intake = new SnapshotIntake(zxid, options, Infinity, 'file')
  const trailer = feedAll(intake, chunks)
  const { tree, sessions } = intake
  const { digest } = trailer
  // FILES-46: a fuzzy snapshot may have writes after its digest's zxid. A mismatch then proves nothing, and the check is skipped.
  const differs = tree.digest !== undefined && digest?.zxid === zxid && digest.digest !== tree.digest.value
  if (!differs || newestZxid(tree, zxid) === zxid) tree.digest?.loaded(zxid, digest)
  return { tree, sessions, trailer }
}

/** The newest zxid in the Stats of a tree. */
export function newestZxid(tree: DataTree, atLeast: Zxid): Zxid {
  let found = atLeast
  for (const [, { czxid, mzxid, pzxid }] of tree.entries())
    for (const zxid of [czxid, mzxid, pzxid]) if (zxid > found) found = zxid
  return found
}

/** Feeds a file to an intake without a pause. */
export function feedAll(intake: SnapshotIntake, chunks: Iterable<Buffer>): Trailer {
  const steps = feed(intake, chunks)
  let step = steps.next()
  while (step.done !== true) step = steps.next()
  return step.value
}

/** Feeds a file to an intake chunk by chunk; the caller may do other work in between. */
export function* feed(intake: SnapshotIntake, chunks: Iterable<Buffer>): Generator<void, Trailer> {
  const verifier = new SealVerifier()
  // The bytes after the znodes, which are the trailer; undefined until the intake is complete.
  let rest: Buffer | undefined
  let failure: unknown
  let hasBegun = false
  for (const bytes of verifier.contentOf(chunks)) {
    if (!hasBegun && !isSnapshotHeader(bytes)) throw new Error('it does not begin as a snapshot does')
    const content = hasBegun ? bytes : bytes.subarray(headerSize)
    hasBegun = true
    if (failure === undefined) {
      try {
        rest = rest === undefined ? intake.push(content) : Buffer.concat([rest, content])
      } catch (error) {
        // Keep reading: if the checksum is wrong too, that is the more useful error.
        failure = inFile(error)
      }
    }
    yield
  }
  verifier.check()
  if (failure !== undefined) throw failure
  if (rest === undefined) throw new Error('its znodes have no end')
  return readTrailer(rest)
}

/** Makes an error's offset relative to the file. The intake counts from the end of the header. */
function inFile(error: unknown): unknown {
  if (!(error instanceof MarshallingError)) return error
  return new MarshallingError(error.offset + headerSize, error.expected, error.found)
}
