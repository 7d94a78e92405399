/**
 * Encodes a connection's output. It refers to long values instead of copying them, so that replies share them with the tree
 * (WIRE-84).
 *
 * The base class writes into one buffer, up to `position`. Shared values are not in that buffer, so `length` adds them. A
 * frame is a message after its 4-byte length, which `endFrame` fills in.
 */
import { JuteWriter } from '../../core/wire/index.js'

/** Bytes below which a reference costs more than a copy. */
const worthSharing = 128

/** Finished output. On the wire, each shared value is inserted into `own` at the offset `at`. */
export interface Segment {
  readonly own: Buffer
  readonly shared: readonly { readonly at: number; readonly value: Uint8Array }[]
}

export class OutputWriter extends JuteWriter {
  private copiesUpTo = Infinity
  private shared: Segment['shared'][number][] = []
  private sharedBytes = 0
  private sharedBeforeFrame = 0
  /** Caches the encoded lists of the current frame, because a multiRead may return the same list many times. */
  private lists: Map<readonly unknown[], Uint8Array> | undefined

  /** Bytes that the client will receive. */
  get length(): number {
    return this.position + this.sharedBytes
  }

  /**
   * Even long values are copied as long as they end before this position. `OutputBuffers` chooses at most the size of one
   * write to the socket, so that short output stays in a single buffer.
   */
  shareBeyond(position: number): void {
    this.copiesUpTo = position
  }

  override beginFrame(): number {
    this.sharedBeforeFrame = this.sharedBytes
    return super.beginFrame()
  }

  /**
   * Writes the frame's length at `start`: its bytes in the buffer after that field, plus the values shared since
   * `beginFrame`.
   */
  override endFrame(start: number): void {
    this.memory.setInt32(start, this.length - this.sharedBeforeFrame - start - 4)
    this.lists = undefined
  }

  /** @param value must never change */
  override raw(value: Uint8Array): void {
    if (value.length < worthSharing || this.position + value.length <= this.copiesUpTo)
      return super.raw(value)
    this.shared.push({ at: this.position, value })
    this.sharedBytes += value.length
  }

  override buffer(value: Uint8Array | null): void {
    this.int(value?.length ?? -1)
    if (value !== null) this.raw(value)
  }

  /** Beyond `copiesUpTo`, a list is encoded once, cut out of the buffer again, and then written as a shared value. */
  override vector<T>(elements: readonly T[] | null, element: (writer: JuteWriter, value: T) => void): void {
    if (elements === null || this.position <= this.copiesUpTo) return super.vector(elements, element)
    let encoded = this.lists?.get(elements)
    if (encoded === undefined) {
      const start = this.position
      super.vector(elements, element)
      encoded = new Uint8Array(this.view().subarray(start))
      this.position = start
      ;(this.lists ??= new Map()).set(elements, encoded)
    }
    this.raw(encoded)
  }

  /** Empties the writer, and returns its content. `take` copies the used part of the buffer. */
  takeSegment(): Segment {
    const segment = { own: this.take(), shared: this.shared }
    this.shared = []
    this.sharedBytes = 0
    return segment
  }
}

/** A segment's bytes in order, as views of at most `size` bytes. */
export function* slicesOf({ own, shared }: Segment, size: number): Generator<Uint8Array, undefined> {
  function* slices(bytes: Uint8Array, start: number, end: number): Generator<Uint8Array> {
    for (let at = start; at < end; at += size) yield bytes.subarray(at, Math.min(end, at + size))
  }
  let start = 0
  for (const { at, value } of shared) {
    yield* slices(own, start, at)
    yield* slices(value, 0, value.length)
    start = at
  }
  yield* slices(own, start, own.length)
}
