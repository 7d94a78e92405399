/**
 * What a connection has yet to send, and whether its socket takes more. `requests/output-buffers.ts` lends it writers, and
 * decides when the output leaves.
 */
import type { Transport } from '../effects.js'
import { type OutputAccount, OutputQueue } from './output-queue.js'
import type { OutputWriter } from './output-writer.js'

export class ConnectionOutput {
  #writer: OutputWriter | undefined
  #queue: OutputQueue | undefined
  #isFlushScheduled = false
  #isBufferKept = false
  #isBlocked = false
  #isEvicted = false
  #notifiedUpTo = 0

  /** The newest output. */
  get writer(): OutputWriter | undefined {
    return this.#writer
  }

  /** The older output. It exists while the client is behind, even if it is empty. */
  get queue(): OutputQueue | undefined {
    return this.#queue
  }

  /** Whether the transport kept the buffer of the last write. */
  get isBufferKept(): boolean {
    return this.#isBufferKept
  }

  /** Whether the socket is full, until the client has read. */
  get isBlocked(): boolean {
    return this.#isBlocked
  }

  /** Whether a limit is exceeded. The core then discards the output, and closes the connection after the current input. */
  get isEvicted(): boolean {
    return this.#isEvicted
  }

  /** The position in the queue of `Notifications`: the client is notified of all changes before this sequence number. */
  get notifiedUpTo(): number {
    return this.#notifiedUpTo
  }

  /** The bytes that the transport doesn't have yet. */
  get unsent(): number {
    return (this.#queue?.length ?? 0) + (this.#writer?.length ?? 0)
  }

  borrowWriter(writer: OutputWriter): void {
    this.#writer = writer
  }

  /** Gives up the writer, with its content. */
  takeWriter(): OutputWriter | undefined {
    const writer = this.#writer
    this.#writer = undefined
    return writer
  }

  /** The client is behind. @returns the queue for its further output */
  openQueue(account: OutputAccount): OutputQueue {
    return (this.#queue ??= new OutputQueue(account))
  }

  /** Ends the wait for the client, and frees any output that is still queued. */
  dropQueue(): void {
    this.#queue?.clear()
    this.#queue = undefined
    this.#isBlocked = false
  }

  /** @returns false if a flush is already scheduled */
  scheduleFlush(): boolean {
    if (this.#isFlushScheduled) return false
    return (this.#isFlushScheduled = true)
  }

  beginFlush(): void {
    this.#isFlushScheduled = false
  }

  /** Records the transport's answer to a write. */
  sent(answer: ReturnType<Transport['send']>): void {
    this.#isBufferKept = answer !== 'taken'
    this.#isBlocked = answer === 'full'
  }

  /** The client has read what the transport had. */
  drained(): void {
    this.#isBlocked = false
  }

  /** Moves past a change in the queue of `Notifications`. @returns false if the client is already past it */
  passChange(sequence: number): boolean {
    if (this.#notifiedUpTo > sequence) return false
    this.#notifiedUpTo = sequence + 1
    return true
  }

  /** @returns false if the connection is already evicted */
  evict(): boolean {
    if (this.#isEvicted) return false
    return (this.#isEvicted = true)
  }
}
