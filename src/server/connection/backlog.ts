/**
 * The queue of a connection's requests that have arrived and can't be served yet. Each is still a frame: 4 bytes of length,
 * then the encoded request.
 */
import { Fifo } from '../../base/collections/fifo.js'
import { assert } from '../../core/assert.js'
import { entryOverhead } from '../limits.js'

/** A frame's payload, as a range of a buffer. */
export interface Frame {
  readonly bytes: Buffer
  readonly start: number
  readonly end: number
}

/**
 * Frames that arrived together. They share one buffer, because a buffer for each would cost ten times their size. As a
 * `Frame`, a batch stands for its oldest remaining frame.
 */
class FrameBatch implements Frame {
  /** The offset of the current frame's payload. */
  start = 4

  /** @param bytes whole frames, each with its length */
  constructor(
    readonly bytes: Buffer,
    readonly arrived: number,
  ) {}

  get end(): number {
    return this.start + this.bytes.readInt32BE(this.start - 4)
  }
}

export class Backlog {
  #bytes = 0
  #fault: Error | undefined
  private readonly batches = new Fifo<FrameBatch>()

  /** The memory of all batches. A batch counts in full until its last frame is removed. */
  get bytes(): number {
    return this.#bytes
  }

  /** The error of invalid input after the frames. */
  get fault(): Error | undefined {
    return this.#fault
  }

  /** The oldest frame, which is valid until {@link shift}. */
  get first(): (Frame & { readonly arrived: number }) | undefined {
    return this.batches.peek()
  }

  /** The memory of the oldest frame. */
  get firstBytes(): number {
    const { start = 0, end = 0 } = this.first ?? {}
    return 4 + end - start + entryOverhead
  }

  /** Keeps whole frames, each with its length. The caller must not change them. */
  push(frames: Buffer, now: number): void {
    this.batches.push(new FrameBatch(frames, now))
    this.#bytes += frames.length + entryOverhead
  }

  /** Invalid input follows the frames. `ClientInput` closes the connection once they are served. */
  endWith(fault: Error): void {
    this.#fault = fault
  }

  /** Removes the oldest frame: its batch advances to the next one, or is dropped if there is none. */
  shift(): void {
    const batch = this.batches.peek()!
    batch.start = batch.end + 4
    if (batch.start <= batch.bytes.length) return
    this.batches.shift()
    this.#bytes -= batch.bytes.length + entryOverhead
    assert(
      this.batches.length === 0 ? this.#bytes === 0 : this.#bytes > 0,
      'WIRE-84',
      'a backlog holds memory exactly while it has frames',
    )
  }
}
