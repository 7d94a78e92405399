/** What a connection has received and not yet served, and whether it takes more. `requests/client-input.ts` serves it. */
import { FrameSplitter } from '../../core/wire/index.js'
import type { ConnectionNumber, Transport } from '../effects.js'
import { Backlog } from './backlog.js'

/**
 * What happens to further requests. This is no state of the connection's machine, whose steps are traced and must be those
 * of the spec (SERVICE-10).
 */
type Phase = 'serving' | 'awaitingSasl' | 'leaving'

export class ConnectionInput {
  #phase: Phase = 'serving'
  #isReading = true
  #heardAt: number
  #head: Buffer | undefined
  #word = ''
  #splitter: FrameSplitter | undefined
  #backlog: Backlog | undefined
  #fault = ''

  constructor(
    private readonly transport: Pick<Transport, 'pause' | 'resume'>,
    private readonly id: ConnectionNumber,
    now: number,
  ) {
    this.#heardAt = now
  }

  /** False while the socket is paused. */
  get isReading(): boolean {
    return this.#isReading
  }

  /** The first bytes, unless they have turned out to begin a frame. */
  get head(): Buffer | undefined {
    return this.#head
  }

  /** The four-letter word that came instead of a handshake; empty otherwise. */
  get word(): string {
    return this.#word
  }

  /** Splits the bytes into frames (length-prefixed requests); undefined until the first four bytes show a frame. */
  get splitter(): FrameSplitter | undefined {
    return this.#splitter
  }

  /** The frames that wait, if there are any. */
  get backlog(): Backlog | undefined {
    return this.#backlog
  }

  /** Why the input was rejected, for the log; empty otherwise. */
  get fault(): string {
    return this.#fault
  }

  /** The memory of the frames that are not served yet. */
  get bytes(): number {
    return (this.#backlog?.bytes ?? 0) + (this.#splitter?.buffered ?? 0)
  }

  /** Whether a SASL mechanism works on the client's token: further requests wait. */
  get isAwaitingSasl(): boolean {
    return this.#phase === 'awaitingSasl'
  }

  /** Whether the client has closed its session: further requests are ignored. */
  get isLeaving(): boolean {
    return this.#phase === 'leaving'
  }

  pause(): void {
    if (!this.#isReading) return
    this.#isReading = false
    this.transport.pause(this.id)
  }

  resume(): void {
    if (this.#isReading) return
    this.#isReading = true
    this.transport.resume(this.id)
  }

  restartHandshakeTimeout(now: number): void {
    this.#heardAt = now
  }

  isHandshakeLate(now: number, timeout: number): boolean {
    return now - this.#heardAt > timeout
  }

  /** Collects bytes until they show the protocol. @returns all bytes so far */
  extendHead(bytes: Buffer): Buffer {
    return (this.#head = this.#head === undefined ? bytes : Buffer.concat([this.#head, bytes]))
  }

  /** The head begins a frame. The caller feeds it to the splitter. */
  beginFrames(maxFrameBytes: number): void {
    this.#head = undefined
    this.#splitter = new FrameSplitter(maxFrameBytes)
  }

  /** The head is a four-letter word. It is kept, because an argument may follow the word. */
  beginWord(word: string): void {
    this.#word = word
  }

  /** A frame has to wait. @returns the backlog, for that frame and all later ones */
  openBacklog(): Backlog {
    return (this.#backlog ??= new Backlog())
  }

  /** All waiting frames are served. */
  closeBacklog(): void {
    this.#backlog = undefined
  }

  /** Drops the waiting frames, and an incomplete one. */
  discard(): void {
    this.#backlog = undefined
    this.#splitter?.clear()
  }

  awaitSasl(): void {
    this.#phase = 'awaitingSasl'
  }

  saslCompleted(): void {
    this.#phase = 'serving'
  }

  leave(): void {
    this.#phase = 'leaving'
  }

  reject(fault: string): void {
    this.#fault = fault
  }
}
