/**
 * A compacting arena allocator for znode records: a few large buffers, which the garbage collector needn't scan. Records are appended to the
 * newest chunk. A mostly unused chunk is evacuated into that one, so the heap is less than twice its live records.
 */
import { copyBytes, viewOf } from '../../../base/collections/copy-bytes.js'
import { newColumn, none, withPlace } from './column.js'

const chunkSize = 1 << 16
/** Before each record are its id (`none` once it is freed) and its size including this prefix, 4 bytes each. */
const prefixSize = 8

export class Chunk {
  readonly words: DataView
  /** `end` is the offset for the next record, and `used` the bytes of live records. */
  end = 0
  used = 0

  constructor(
    readonly bytes: Buffer,
    public number = none,
  ) {
    this.words = viewOf(bytes)
  }
}

export class RecordHeap {
  /** Indexed by `Chunk.number`. `freeNumbers` are the vacant indexes. */
  private readonly chunks: (Chunk | undefined)[] = []
  private readonly freeNumbers: number[] = []
  /** Each record's chunk and offset, in integer arrays indexed by id. `withPlace` grows such an array to fit an id. */
  private chunkNumbers = newColumn()
  private offsets = newColumn()
  private newest: Chunk | undefined
  /** Chunks that are less than half used, which `compact` evacuates. */
  private readonly sparse = new Set<Chunk>()
  /** An evacuated chunk for reuse, so that short-lived znodes cause no allocations. */
  private spare: Chunk | undefined

  /** The memory of all chunks with records. */
  get bytes(): number {
    return this.chunks.reduce((sum, chunk) => sum + (chunk?.bytes.length ?? 0), 0)
  }

  chunkOf(id: number): Chunk {
    return this.chunks[this.chunkNumbers[id]!]!
  }

  offsetOf(id: number): number {
    return this.offsets[id]!
  }

  /** Makes room for the record of an id that has none. Its bytes are not cleared. */
  allocate(id: number, length: number): void {
    const size = prefixSize + length
    const chunk = this.chunkFor(size)
    chunk.words.setInt32(chunk.end, id)
    chunk.words.setInt32(chunk.end + 4, size)
    this.chunkNumbers = withPlace(this.chunkNumbers, id)
    this.offsets = withPlace(this.offsets, id)
    this.chunkNumbers[id] = chunk.number
    this.offsets[id] = chunk.end + prefixSize
    chunk.end += size
    chunk.used += size
  }

  /** The record can still be read until {@link compact}. */
  free(id: number): void {
    const chunk = this.chunkOf(id)
    const at = this.offsetOf(id) - prefixSize
    chunk.words.setInt32(at, none)
    chunk.used -= chunk.words.getInt32(at + 4)
    if (chunk !== this.newest) this.noteIfSparse(chunk)
  }

  /** Moves the records of sparse chunks. All chunks and offsets must be looked up again afterwards. */
  compact(): void {
    if (this.sparse.size === 0) return
    for (const chunk of this.sparse) this.empty(chunk)
    this.sparse.clear()
  }

  private empty(chunk: Chunk): void {
    const { words } = chunk
    for (let at = 0; at < chunk.end; at += words.getInt32(at + 4)) {
      const id = words.getInt32(at)
      if (id === none) continue
      const length = words.getInt32(at + 4) - prefixSize
      this.allocate(id, length)
      copyBytes(words, at + prefixSize, length, this.chunkOf(id).words, this.offsetOf(id))
    }
    this.chunks[chunk.number] = undefined
    this.freeNumbers.push(chunk.number)
    chunk.end = chunk.used = 0
    if (chunk.bytes.length === chunkSize) this.spare = chunk
  }

  private chunkFor(size: number): Chunk {
    const { newest } = this
    if (newest !== undefined && newest.end + size <= newest.bytes.length) return newest
    // A long record has a chunk of its own, or it would leave much of the newest one empty.
    if (size > chunkSize / 4) return this.numbered(new Chunk(Buffer.allocUnsafeSlow(size)))
    if (newest !== undefined) this.noteIfSparse(newest)
    this.newest = this.numbered(this.spare ?? new Chunk(Buffer.allocUnsafeSlow(chunkSize)))
    this.spare = undefined
    return this.newest
  }

  private numbered(chunk: Chunk): Chunk {
    chunk.number = this.freeNumbers.pop() ?? this.chunks.length
    this.chunks[chunk.number] = chunk
    return chunk
  }

  private noteIfSparse(chunk: Chunk): void {
    if (2 * chunk.used < chunk.bytes.length) this.sparse.add(chunk)
  }
}
