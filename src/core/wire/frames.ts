/** Splits a stream into frames, each with a 4-byte length (WIRE-12, WIRE-15, WIRE-16). */
import { copyRange } from '../../base/collections/copy-bytes.js'

/** Apache's default of `jute.maxbuffer`: bytes. */
export const defaultMaxBuffer = 0xfffff

/** A length that no frame may have. The connection must end, because the next frame's start is unknown. */
export class FrameError extends Error {
  override readonly name = 'FrameError'

  constructor(
    readonly length: number,
    readonly max: number,
  ) {
    super(`frame length ${length}: must be 0 to ${max} (jute.maxbuffer)`)
  }
}

const nothing: Buffer = Buffer.alloc(0)

/** Splits the bytes of a connection into frames: `push` gives it a chunk, and `next` finds the frames that are now complete. */
export class FrameSplitter {
  private chunk = nothing
  private at = 0
  /** A copy of an incomplete frame, with its length prefix. Its first `filled` bytes are valid. */
  private pending: Buffer | undefined
  private filled = 0
  /** The payload that `next` has found is `bytes` from `start` to `end`. Valid until the next call. */
  bytes = nothing
  start = 0
  end = 0

  /** @param max the longest frame, in bytes */
  constructor(public max: number = defaultMaxBuffer) {}

  /** Bytes of an incomplete frame. */
  get buffered(): number {
    return this.filled
  }

  /** Bytes that the incomplete frame will have; 0 while its length is unknown. */
  get announced(): number {
    return this.filled < 4 ? 0 : 4 + this.pending!.readInt32BE(0)
  }

  /** Drops all input. No frame can be found afterwards. */
  clear(): void {
    this.chunk = this.bytes = nothing
    this.pending = undefined
    this.filled = 0
  }

  /** Replaces the previous chunk, so call `next` until it returns false before pushing again. */
  push(chunk: Buffer): void {
    this.chunk = chunk
    this.at = 0
  }

  /**
   * Finds the next frame. On false, the incomplete rest has been copied, and the caller may reuse the chunk.
   * @throws FrameError at a length that is negative or too large
   */
  next(): boolean {
    const { chunk, at } = this
    if (this.pending !== undefined) {
      this.at = this.fill(this.pending, chunk)
      const frame = this.pending
      if (this.filled >= 4 && this.filled === 4 + frame.readInt32BE(0)) {
        this.pending = undefined
        this.found(frame, 4, this.filled)
        this.filled = 0
        return true
      }
    } else if (chunk.length - at >= 4) {
      const end = at + 4 + this.checked(chunk.readInt32BE(at))
      if (end <= chunk.length) {
        this.at = end
        this.found(chunk, at + 4, end)
        return true
      }
      this.keep(chunk, at)
    } else if (at < chunk.length) this.keep(chunk, at)
    this.chunk = this.bytes = nothing
    return false
  }

  private found(bytes: Buffer, start: number, end: number): void {
    this.bytes = bytes
    this.start = start
    this.end = end
  }

  private checked(length: number): number {
    if (length < 0 || length > this.max) throw new FrameError(length, this.max)
    return length
  }

  /** Stores the start of a frame. Memory grows with the received bytes, not with the announced length. */
  private keep(chunk: Buffer, at: number): void {
    this.filled = chunk.length - at
    this.pending = Buffer.allocUnsafeSlow(Math.max(64, this.filled))
    copyRange(chunk, at, this.filled, this.pending, 0)
  }

  /** Extends the stored frame up to its end. @returns how many bytes of the chunk it used */
  private fill(pending: Buffer, chunk: Buffer): number {
    let taken = 0
    if (this.filled < 4) {
      taken = Math.min(4 - this.filled, chunk.length)
      copyRange(chunk, 0, taken, pending, this.filled)
      this.filled += taken
      if (this.filled < 4) return taken
    }
    const total = 4 + this.checked(pending.readInt32BE(0))
    const more = Math.min(total - this.filled, chunk.length - taken)
    let into = pending
    if (this.filled + more > into.length) {
      into = Buffer.allocUnsafeSlow(Math.min(total, Math.max(this.filled + more, into.length * 2)))
      copyRange(pending, 0, this.filled, into, 0)
      this.pending = into
    }
    copyRange(chunk, taken, more, into, this.filled)
    this.filled += more
    return taken + more
  }
}
