/**
 * The output that waits for a slow client, and the total memory of all such queues (WIRE-84).
 *
 * A queue consists of segments. A segment has encoded bytes of its own, and references to shared values, such as a znode's
 * data. The socket gets a segment in slices, which are views, or in chunks, which are copies of several slices.
 *
 * The server delays replies while the total is above a limit. One huge reply is exempt from the total, or it alone would
 * block all other clients.
 */
import { Fifo } from '../../base/collections/fifo.js'
import { assert } from '../../core/assert.js'
import type { JuteWriter } from '../../core/wire/index.js'
import { type Segment, slicesOf } from './output-writer.js'

/** Bytes of a reference to a shared value. */
const referenceOverhead = 48

/** Counts each shared value once, however many segments refer to it. */
export class OutputAccount {
  bytes = 0
  /** The exempt segment: the first one above `hugeReply` bytes. Further ones count as usual. */
  huge: Segment | undefined
  hugeBytes = 0
  private readonly references = new Map<Uint8Array, number>()

  constructor(private readonly hugeReply: number) {}

  /** A segment's cost is the growth of the total, since other segments may share its values. So even a huge one is counted first. */
  add(segment: Segment): void {
    const before = this.bytes
    this.count(segment, 1)
    if (this.huge !== undefined || this.bytes - before <= this.hugeReply) return
    this.hugeBytes = this.bytes - before
    this.count(segment, -1)
    this.huge = segment
  }

  remove(segment: Segment): void {
    if (segment !== this.huge) return this.count(segment, -1)
    this.huge = undefined
    this.hugeBytes = 0
  }

  private count({ own, shared }: Segment, sign: 1 | -1): void {
    this.bytes += sign * (own.length + shared.length * referenceOverhead)
    for (const { value } of shared) {
      const before = this.references.get(value) ?? 0
      const after = before + sign
      if (before === 0 || after === 0) this.bytes += sign * value.length
      if (after === 0) this.references.delete(value)
      else this.references.set(value, after)
    }
    assert(this.bytes >= 0, 'WIRE-84', 'queued output frees no more memory than it took')
  }
}

export class OutputQueue {
  /** Bytes that the client has yet to receive from it. */
  length = 0
  /** Bytes of the notifications since its client fell behind. Flow control uses them to detect a client that can't keep up. */
  eventBytes = 0
  private readonly segments = new Fifo<{ readonly segment: Segment; left: number }>()
  /**
   * The read position in the first segment; undefined until that is begun. Each segment starts with a frame (a whole
   * message).
   */
  private slices: Iterator<Uint8Array, undefined> | undefined

  constructor(private readonly account: OutputAccount) {}

  /** Whether no segment is partly sent, so that the next byte begins a frame. */
  get isAtFrame(): boolean {
    return this.slices === undefined
  }

  get hasHugeReply(): boolean {
    for (let at = 0; at < this.segments.length; at++)
      if (this.segments.at(at)!.segment === this.account.huge) return true
    return false
  }

  push(segment: Segment, length: number): void {
    this.segments.push({ segment, left: length })
    this.account.add(segment)
    this.length += length
  }

  countNotification(bytes: number): void {
    this.eventBytes += bytes
  }

  /** The next bytes, as a view of at most `size` bytes. */
  takeSlice(size: number): Uint8Array {
    const first = this.segments.peek()!
    const slice = (this.slices ??= slicesOf(first.segment, size)).next().value!
    this.length -= slice.length
    first.left -= slice.length
    if (first.left === 0) this.dropFirst()
    return slice
  }

  /** Copies less than twice `size` bytes, and stops at the end of a segment. */
  takeChunk(into: JuteWriter, size: number): void {
    do into.raw(this.takeSlice(size))
    while (into.position < size && !this.isAtFrame)
  }

  clear(): void {
    while (this.segments.length > 0) this.dropFirst()
    this.length = 0
  }

  private dropFirst(): void {
    this.account.remove(this.segments.shift()!.segment)
    this.slices = undefined
  }
}
