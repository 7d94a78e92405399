/** A simulated TCP connection for `network.ts`: delivers bytes in order, in delayed chunks, with flow control. */
import type { Link, LinkListener } from '../../base/platform/peer-network.js'
import type { EventQueue } from './event-queue.js'

/** `end`: the connection ends after all sent bytes. */
type Item = Buffer | 'end'

/** What a connection needs from its network. */
export interface Wires {
  readonly queue: EventQueue
  /** The bytes that both kernels buffer for a program that does not read. */
  readonly capacity: number
  /** The bytes of a socket's send buffer. If set, it replaces `capacity`, and sockets report progress and close as on Linux. */
  readonly socketBuffer: number | undefined
  readonly pausedUntil: ReadonlyMap<string, number>
  /** The most bytes that arrive at once. */
  readSize(from: string, to: string): number
  /** The bytes per second of each connection; Infinity unless a fault limits the bandwidth (a "thin" link). */
  rate(from: string, to: string): number
  /** Milliseconds until the next chunk arrives. */
  delay(): number
  /** The milliseconds that a slow link adds to the next chunk. */
  lag(from: string, to: string): number
  /** How many of `length` bytes arrive in one chunk. */
  chunkOf(length: number): number
  isCut(from: string, to: string): boolean
  isOff(host: string): boolean
  forget(connection: Connection): void
}

/** A thin link delivers this many chunks per second. */
const chunksPerSecond = 2

export class Connection {
  readonly ends: readonly [End, End]
  /** A firewall discards its packets, and notifies neither end. */
  isDropped = false
  /** The time of its last packet. */
  activeAt: number

  constructor(
    readonly network: Wires,
    from: string,
    to: string,
  ) {
    const first = new End(this, from)
    const second = new End(this, to)
    first.other = second
    second.other = first
    this.ends = [first, second]
    this.activeAt = network.queue.now
  }

  isBetween(a: string, b: string): boolean {
    const [first, second] = this.ends
    return (first.host === a && second.host === b) || (first.host === b && second.host === a)
  }

  /** A cut has healed. */
  goOn(from: string, to: string): void {
    for (const end of this.ends) if (end.host === from && end.other.host === to) end.deliverLater()
  }

  /** Breaks the connection for both ends, or for one: the other notices when it sends again. */
  reset(hears: 'both' | 0 | 1): void {
    if (hears !== 'both') this.ends[hears].breakLater()
    else for (const end of this.ends) end.endLater()
  }

  leave(host: string, isOff: boolean): void {
    for (const end of this.ends) if (end.host === host) end.vanish(isOff)
  }

  /** The machine runs again, and rejects messages for its earlier programs. */
  joined(host: string): void {
    for (const end of this.ends) if (end.host === host && end.isGone) end.other.deliverLater()
  }
}

/** One end of a connection: what it sends is queued until it arrives. */
export class End implements Link {
  other!: End
  /** Its program has exited. */
  isGone = false
  /** The time at which its program has last sent bytes. */
  sentAt = 0
  private receivedAt = 0
  private listener: LinkListener | undefined
  private readonly queue: Item[] = []
  /** The bytes in `queue`: sent by the program, and not yet delivered. */
  private queued = 0
  /** The queued bytes that the socket's send buffer has accepted. */
  private buffered = 0
  /** A thin link is busy with the previous chunk until this time. */
  private busyUntil = 0
  /** This end is closed. `isClosing` only means that its `end` is queued. */
  private isOver = false
  private isPaused = false
  private isSending = false
  private isClosing = false
  /** A send didn't fit into the buffers, so the listener is owed a `drained`. */
  private hasOverflowed = false

  constructor(
    private readonly connection: Connection,
    readonly host: string,
  ) {}

  get peer(): string {
    return this.other.host
  }

  /** The time at which its program last had input. While it doesn't read, it still has earlier input to process. */
  get heardAt(): number {
    return this.isPaused && !this.isOver ? this.connection.network.queue.now : this.receivedAt
  }

  get unsent(): number {
    const { capacity, socketBuffer } = this.connection.network
    return Math.max(0, this.queued - (socketBuffer === undefined ? capacity : this.buffered))
  }

  attach(listener: (link: Link) => LinkListener): void {
    this.listener = listener(this)
    // Reports an end that came before anybody listened.
    if (this.isOver) this.connection.network.queue.after(0, () => this.listener?.ended())
    else this.other.deliverLater()
  }

  send(bytes: Uint8Array): void {
    if (this.isOver || this.isClosing || bytes.length === 0) return
    this.put(Buffer.from(bytes))
    this.sentAt = this.connection.network.queue.now
    this.queued += bytes.length
    if (!this.hasOverflowed) this.fillBuffer()
    if (this.unsent > 0) this.hasOverflowed = true
  }

  pause(): void {
    this.isPaused = true
  }

  resume(): void {
    if (!this.isPaused) return
    this.receivedAt = this.heardAt
    this.isPaused = false
    this.other.deliverLater()
  }

  end(): void {
    if (this.isOver || this.isClosing) return
    this.isClosing = true
    this.put('end')
  }

  close(): void {
    if (this.isOver) return
    if (this.connection.network.socketBuffer !== undefined) this.discardUnsent()
    this.end()
    this.endLater()
  }

  reset(): void {
    if (!this.isOver) this.buffered = 0
    this.close()
  }

  /** Closes this end in a later event, and discards input that is in transit. */
  endLater(): void {
    this.connection.network.queue.after(0, () => this.finish())
  }

  /** Ends this end, without notifying the other. */
  breakLater(): void {
    this.connection.network.queue.after(0, () => {
      if (this.isOver) return
      const { listener } = this
      this.vanish(true)
      listener?.ended()
    })
  }

  /** Its program has exited. `isSilent`: the connection isn't closed. */
  vanish(isSilent: boolean): void {
    this.isGone = true
    this.isOver = true
    this.listener = undefined
    if (isSilent) {
      this.queue.length = 0
      return
    }
    this.put('end')
  }

  /** Sends the first item of the queue, unless one is in transit. */
  deliverLater(): void {
    if (this.isSending || this.queue.length === 0) return
    this.isSending = true
    const { network } = this.connection
    const arrive = (isOverdue: boolean): void => {
      const until = network.pausedUntil.get(this.other.host) ?? 0
      // A program finds all that has arrived during its pause, in the first turn after it.
      if (until > network.queue.now) return network.queue.at(until, () => arrive(true))
      this.isSending = false
      this.deliver(isOverdue)
    }
    const delay = network.delay() + network.lag(this.host, this.other.host)
    network.queue.after(Math.max(delay, this.busyUntil - network.queue.now), () => arrive(false))
  }

  private fillBuffer(): void {
    this.buffered = Math.min(this.queued, this.connection.network.socketBuffer ?? 0)
  }

  /** A closed socket sends only its buffer, and rejects further input. */
  private discardUnsent(): void {
    const kept = this.takeBytes(Infinity).subarray(0, this.buffered)
    if (kept.length > 0) this.queue.unshift(kept)
    this.queued = this.buffered = kept.length
    this.isGone = true
  }

  /** Bytes have left. Linux wakes the writer only when a third of the buffer is free. */
  private release(length: number): void {
    const { socketBuffer = 0 } = this.connection.network
    this.queued -= length
    this.buffered -= length
    if (3 * this.buffered <= 2 * socketBuffer) this.fillBuffer()
  }

  private put(item: Item): void {
    this.queue.push(item)
    this.deliverLater()
  }

  private deliver(isOverdue: boolean): void {
    const { other } = this
    const { network } = this.connection
    if (this.connection.isDropped || network.isCut(this.host, other.host) || network.isOff(other.host)) return
    if (other.isOver) {
      // The receiver is closed, so its kernel answers further bytes with a reset.
      const hasBytes = this.queue[0] !== 'end'
      this.queue.length = 0
      if (hasBytes || other.isGone) this.endLater()
      return
    }
    if (other.listener === undefined || other.isPaused) return
    this.hand(other, isOverdue)
    this.deliverLater()
  }

  /** Delivers all queued bytes, or a part of them. */
  private hand(other: End, isOverdue: boolean): void {
    if (this.queue[0] === 'end') {
      this.queue.length = 0
      other.finish()
      return
    }
    const { network } = this.connection
    const rate = network.rate(this.host, other.host)
    const max = Math.min(network.readSize(this.host, other.host), Math.ceil(rate / chunksPerSecond))
    const whole = this.takeBytes(max)
    const readable = Math.min(max, whole.length)
    const length = isOverdue ? readable : network.chunkOf(readable)
    if (length < whole.length) this.queue.unshift(whole.subarray(length))
    this.release(length)
    this.connection.activeAt = other.receivedAt = network.queue.now
    this.busyUntil = network.queue.now + (1000 * length) / rate
    other.listener!.received(whole.subarray(0, length))
    if (this.queued === this.buffered && this.hasOverflowed && !this.isOver) {
      this.hasOverflowed = false
      const until = network.pausedUntil.get(this.host) ?? 0
      if (until > network.queue.now) network.queue.at(until, () => this.isOver || this.listener?.drained())
      else this.listener?.drained()
    }
  }

  /** Dequeues at least `min` bytes, or all up to the connection's end. */
  private takeBytes(min: number): Buffer {
    let [count, length] = [0, 0]
    for (const item of this.queue) {
      if (item === 'end' || length >= min) break
      count++
      length += item.length
    }
    const taken = this.queue.splice(0, count) as Buffer[]
    return count === 1 ? taken[0]! : Buffer.concat(taken)
  }

  /** Ends this end and notifies its program. The other end follows after all sent bytes. */
  private finish(): void {
    if (this.isOver) return
    this.end()
    this.isOver = true
    this.other.queue.length = 0
    this.listener?.ended()
    if (this.other.isOver) this.connection.network.forget(this.connection)
  }
}
