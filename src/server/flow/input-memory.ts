/**
 * Shares the memory for received bytes among connections (WIRE-84, WIRE-92). Each connection has a small allowance of its own.
 * Longer frames and backlogs are charged to one pool, of `limits.input` bytes.
 *
 * Only bytes that have arrived are charged. The pool could fill up with incomplete frames, and deadlock. So, as in the banker's
 * algorithm, a frame is read only while all of it would fit: one frame can then always complete.
 *
 * A frame is one request, and `splitter.announced` its declared length. A backlog has complete frames that wait.
 * `connection.input.bytes` is all that a connection has buffered, and `flow.inputBytes` its charge to the pool. A sender is
 * "slow" once its frame has taken more than `stallMs`.
 */
import { assert } from '../../core/assert.js'
import type { Limits } from '../limits.js'
import type { Client } from '../pipeline/session-order.js'

export class InputMemory {
  private bytes = 0
  /** The bytes that queued frames still need, as of the last tick: of all senders, and of those that are not slow. */
  private demand = { any: 0, fast: 0 }
  /** Whether `grant` has to look at the queue again. */
  private hasChanged = false

  /** @param queue the connections whose incomplete frames wait for memory, oldest first */
  constructor(
    private readonly limits: Limits,
    private readonly queue: ReadonlySet<Client>,
  ) {}

  /**
   * Whether a connection's socket may be read further. If so, its buffered input is charged to the pool.
   * @param hasServed whether one of its requests was just served
   */
  mayRead(connection: Client, hasServed: boolean): boolean {
    const { limits } = this
    const { flow } = connection
    const input = connection.input.bytes
    // First release the charge for served bytes. The socket read that completed a frame may have brought the start of the
    // next one. That rest must not keep a charge, or the new frame could pass the queue (see `overtakes`).
    const socketReadBytes = limits.outputChunk
    const uncharged = limits.connectionInput + (hasServed ? socketReadBytes : 0)
    if (flow.inputBytes > 0)
      this.charge(connection, input <= uncharged ? 0 : Math.min(input, flow.inputBytes))
    // Within its own allowance, a connection needs nothing from the pool.
    if (input <= limits.connectionInput) return true
    const others = this.bytes - flow.inputBytes
    const frame = connection.input.backlog?.firstBytes ?? connection.input.splitter!.announced
    // There are two reasons to read on. Usually it is to complete the first frame, which must fit as a whole. But if the
    // buffer reaches well beyond that frame, the frame is complete and waits. Reading ahead then only finds the client's
    // pings or its disconnection (WIRE-86), so it must leave half of the pool for incomplete frames.
    const isReadingAhead = input > frame + limits.connectionInput
    const fits = isReadingAhead
      ? connection.awaits !== 'timeSlice' &&
        input <= frame + limits.readAhead &&
        others + input <= limits.input / 2
      : others + frame <= limits.input && !this.overtakes(connection)
    if (fits) this.charge(connection, isReadingAhead ? input : Math.min(input, frame))
    return fits
  }

  /** Yields the queued connections whose frames fit into the free memory together. Nothing is reserved for them. */
  *grant(): Generator<Client> {
    if (!this.hasChanged) return
    this.hasChanged = false
    let free = this.limits.input - this.bytes
    for (const connection of this.queue) {
      if (missingBytes(connection) > free || this.overtakes(connection)) continue
      free -= missingBytes(connection)
      yield connection
    }
  }

  /** Recomputes `demand` from the frames that have waited for at least half of `stallMs`. */
  tick(): void {
    this.hasChanged = true
    this.demand = { any: 0, fast: 0 }
    for (const connection of this.queue) {
      if (connection.flow.idleMs < this.limits.stallMs / 2) continue
      this.demand.any += missingBytes(connection)
      if (!this.isSlow(connection)) this.demand.fast += missingBytes(connection)
    }
  }

  /** Whether frames of a kind have waited for a while, and still lack memory. */
  isNeededBy(frames: 'any' | 'fast'): boolean {
    return this.bytes + this.demand[frames] > this.limits.input
  }

  isSlow({ flow }: Client): boolean {
    return flow.frameMs > this.limits.stallMs
  }

  /**
   * Whether reading a frame would unfairly pass the queue. A frame that already holds memory may pass, because its completion
   * frees that memory. A slow one may not while fast ones wait.
   */
  private overtakes(connection: Client): boolean {
    if (connection.flow.inputBytes > 0) return this.isSlow(connection) && this.demand.fast > 0
    // A frame without memory must let the oldest queued sender that isn't slow go first.
    for (const earlier of this.queue) if (!this.isSlow(earlier)) return earlier !== connection
    return false
  }

  private charge({ flow }: Client, bytes: number): void {
    const growth = flow.chargeInput(bytes)
    this.hasChanged ||= growth < 0
    this.bytes += growth
    assert(bytes >= 0 && this.bytes >= bytes, 'WIRE-84', "the input memory includes each connection's charge")
  }
}

const missingBytes = ({ flow, input }: Client): number => input.splitter!.announced - flow.inputBytes
