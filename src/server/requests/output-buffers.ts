/**
 * Buffers the output of all connections, within a limit in bytes (WIRE-81, WIRE-84).
 *
 * Replies are encoded into a connection's writer. After each input (one event, such as a socket's read), `flush` sends them in
 * one write. Output that is long, or that the socket doesn't accept, moves to the connection's queue, and leaves in chunks as
 * the client reads. Writers are pooled, so idle connections have none.
 *
 * Beyond a certain position, a writer refers to long values instead of copying them, so its
 * `length` can exceed its buffer's `position`. The transport answers a write with `taken` (the buffer is free again),
 * `kept` (it still needs the buffer) or `full` (kept, and wait for `drained`).
 */
import { assert } from '../../core/assert.js'
import { OutputAccount, type OutputQueue } from '../connection/output-queue.js'
import { OutputWriter } from '../connection/output-writer.js'
import type { Transport } from '../effects.js'
import type { Limits } from '../limits.js'
import type { Client } from '../pipeline/session-order.js'

/** Buffers that are kept for reuse. */
const spareLimit = 64

interface OutputHost {
  /** The transport has all of the output that had waited. */
  onDrained(connection: Client): void
  /** Closes a connection without its output, after the current input. */
  evict(connection: Client, limit: keyof Limits, why: string): void
}

export class OutputBuffers {
  /** Connections whose output leaves after this input, and those whose output leaves in a later time slice. */
  private readonly dirty: Client[] = []
  private readonly later = new Set<Client>()
  private readonly ending: Client[] = []
  /** Connections with a queue. */
  private readonly behind = new Set<Client>()
  private readonly spare: OutputWriter[] = []
  private readonly account: OutputAccount
  /** Bytes in the connections' writers. */
  private writerBytes = 0
  private lentWriters = 0

  constructor(
    private readonly transport: Transport,
    private readonly limits: Limits,
    private readonly host: OutputHost,
  ) {
    this.account = new OutputAccount(limits.hugeReply)
  }

  /** Output that the transport doesn't have yet. */
  get bytes(): number {
    return this.writerBytes + this.account.bytes
  }

  /** The size of the one very long reply that `bytes` leaves out; 0 without one. */
  get hugeBytes(): number {
    return this.account.hugeBytes
  }

  get needsTimeSlice(): boolean {
    return this.later.size > 0
  }

  /** The writer for a connection's next frame. Call {@link wrote} after each frame. */
  of(connection: Client): OutputWriter {
    if (connection.output.writer !== undefined) return connection.output.writer
    // A client that is behind may keep its writer for long, so it gets a small one.
    const isBehind = connection.output.queue !== undefined
    const out = (isBehind ? undefined : this.spare.pop()) ?? new OutputWriter(512)
    out.shareBeyond(isBehind ? this.limits.outputChunk / 2 : this.limits.outputChunk)
    connection.output.borrowWriter(out)
    this.lentWriters++
    return out
  }

  /** A frame is complete. @param isUrgent whether it leaves after this input, and not in a later time slice */
  wrote(connection: Client, bytes: number, isUrgent = true): void {
    const { length } = connection.output.writer!
    this.writerBytes += bytes
    if (connection.output.isEvicted) return this.drop(connection)
    if (!isUrgent) this.later.add(connection)
    else if (connection.output.scheduleFlush()) this.dirty.push(connection)
    // Output normally stays in the writer for now. From half a chunk on, or if memory is short, it leaves the writer at
    // once.
    if (2 * length < this.limits.outputChunk && this.bytes <= this.limits.output) return
    if (!this.sendDirectly(connection)) this.enqueue(connection)
    if (this.bytes > this.limits.output) this.evictLargest()
  }

  /** Closes a connection after its last reply. */
  end(connection: Client): void {
    this.ending.push(connection)
  }

  /** Sends the output of an input. */
  flush(): void {
    const { dirty, ending } = this
    // Most inputs from the disk and from other servers have no output, and setting an array's length is slow.
    if (dirty.length === 0 && ending.length === 0) return
    for (let i = 0; i < dirty.length; i++) {
      dirty[i]!.output.beginFlush()
      this.send(dirty[i]!)
    }
    dirty.length = 0
    for (let i = 0; i < ending.length; i++) this.close(ending[i]!)
    ending.length = 0
  }

  /** WIRE-85: sends output that has waited for a time slice. */
  sendLater(hasTime: () => boolean): void {
    for (const connection of this.later) {
      this.later.delete(connection)
      this.send(connection)
      if (!hasTime()) return
    }
  }

  /** The client has read what the transport had. */
  drained(connection: Client): void {
    connection.output.drained()
    this.send(connection)
  }

  /** Releases a connection's writer and queue, with any output in them: it has closed, or everything is sent. */
  drop(connection: Client): void {
    this.takeWriter(connection)
    connection.output.dropQueue()
    this.behind.delete(connection)
    this.later.delete(connection)
    assert(
      this.behind.size > 0 || this.account.bytes + this.hugeBytes === 0,
      'WIRE-84',
      'output is queued only for clients that are behind',
    )
  }

  /** Closes the connections with the most unsent output, until the total is low enough for notifications to flow again. */
  private evictLargest(): void {
    for (const connection of [...this.behind].sort((a, b) => b.output.unsent - a.output.unsent))
      if (this.bytes > this.limits.notifications && connection.output.unsent > 0)
        this.evict(connection, 'output')
  }

  private evict(connection: Client, limit: keyof Limits): void {
    const why = `its client has ${connection.output.unsent} bytes left to read, and other clients need that memory`
    this.host.evict(connection, limit, why)
    this.drop(connection)
  }

  /** Sends about `connectionOutput` bytes at most. The rest waits for a later time slice, or for the client. */
  private send(connection: Client): void {
    if (connection.output.isBlocked) return
    if (connection.output.writer !== undefined && !this.sendDirectly(connection)) this.enqueue(connection)
    const { queue } = connection.output
    if (queue === undefined) return
    const rest = Math.max(0, queue.length - this.limits.connectionOutput)
    while (queue.length > rest && !connection.output.isBlocked) {
      const { isAtFrame } = queue
      const chunk = this.spare.pop() ?? new OutputWriter(this.limits.outputChunk)
      chunk.shareBeyond(Infinity)
      queue.takeChunk(chunk, this.limits.outputChunk)
      this.writeToTransport(connection, chunk, !isAtFrame)
    }
    if (connection.output.isBlocked) return
    if (queue.length > 0) return void this.later.add(connection)
    this.drop(connection)
    this.host.onDrained(connection)
  }

  /** Sends the writer's content without queueing, if nothing is queued, it fits one chunk, and it refers to no shared value. */
  private sendDirectly(connection: Client): boolean {
    const { length, position } = connection.output.writer!
    if (connection.output.queue !== undefined || length !== position || length > this.limits.outputChunk)
      return false
    this.writeToTransport(connection, this.takeWriter(connection)!)
    return true
  }

  private writeToTransport(connection: Client, out: OutputWriter, isContinuation = false): void {
    // A transport that keeps a view keeps the writer's whole buffer alive. So if it kept the last write, and this one
    // fills less than half of the buffer, it gets a copy (`take`), and the writer can be reused.
    const isCopied = connection.output.isBufferKept && 2 * out.position < out.memory.byteLength
    const taken = this.transport.send(connection.id, isCopied ? out.take() : out.view(), isContinuation)
    connection.output.sent(taken)
    if (isCopied || taken === 'taken') this.recycle(out)
    // Creates a queue, even an empty one: it marks the client as behind, so that further output waits.
    if (connection.output.isBlocked) this.queueOf(connection)
  }

  private enqueue(connection: Client): void {
    const out = this.takeWriter(connection)!
    const { length } = out
    if (length > 0) this.queueOf(connection).push(out.takeSegment(), length)
    this.recycle(out)
  }

  /**
   * WIRE-71: passes all remaining output to the transport at once, without waiting for the client. This object is
   * discarded when the server stops leading or following, but the transport lives on, and can finish sending.
   */
  private close(connection: Client): void {
    if (connection.output.unsent > this.limits.lastOutput) this.evict(connection, 'lastOutput')
    if (connection.output.isEvicted) return
    if (connection.output.writer !== undefined) this.enqueue(connection)
    const { id } = connection
    const { queue } = connection.output
    while (queue !== undefined && queue.length > 0) {
      const { isAtFrame } = queue
      this.transport.send(id, queue.takeSlice(this.limits.connectionOutput), !isAtFrame)
    }
    this.drop(connection)
    this.transport.close(id)
  }

  private queueOf(connection: Client): OutputQueue {
    this.behind.add(connection)
    return connection.output.openQueue(this.account)
  }

  private takeWriter(connection: Client): OutputWriter | undefined {
    const out = connection.output.takeWriter()
    if (out === undefined) return undefined
    this.writerBytes -= out.length
    this.lentWriters--
    assert(
      this.lentWriters === 0 ? this.writerBytes === 0 : this.writerBytes >= 0,
      'WIRE-84',
      'writers free exactly the bytes that were counted for them',
    )
    return out
  }

  private recycle(out: OutputWriter): void {
    if (this.spare.length >= spareLimit || out.memory.byteLength > this.limits.connectionOutput) return
    out.clear()
    this.spare.push(out)
  }
}
