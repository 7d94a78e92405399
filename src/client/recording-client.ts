/**
 * A minimal client for tests, scenarios and comparisons: it sends exactly the given requests, and records all replies and
 * events in order. No reconnection, retries or pings.
 */
import { Xid, type ConnectRequest, type ConnectResponse } from '../../spec/vocabulary/index.js'
import type { Reply, Request } from '../../spec/vocabulary/index.js'
import {
  FrameSplitter,
  JuteReader,
  JuteWriter,
  readConnectResponse,
  readReplyHeader,
  readResult,
  readWatcherEvent,
  unreadField,
  writeConnectRequest,
  writeRequest,
} from '../core/wire/index.js'
import {
  type ClientEvent,
  type ClientEventType,
  ConnectionClosedError,
  type UnnumberedEvent,
  UnreadableAnswer,
} from './recorded-events.js'

/** The connection that a client needs. */
export interface Link {
  send(bytes: Uint8Array): void
  /** Sends the remaining bytes, then closes this direction. */
  end(): void
  /** Drops the connection at once. */
  close(): void
  /** Pauses or resumes receiving. */
  pause(): void
  resume(): void
}

/** The fields of the handshake. Omitted ones are those of a new client. */
export type Hello = Partial<ConnectRequest>

/** A caller that waits for an event. */
interface Waiter {
  readonly enough: () => boolean
  readonly resolve: () => void
}

interface PendingRequest {
  readonly xid: number
  readonly op: Request['op']
  readonly resolve: (reply: Reply) => void
  readonly reject: (error: Error) => void
}

/** Replies may be larger than requests: `jute.maxbuffer` does not bind the server. */
const maxReplyLength = 0x7fff_ffff

/** One connection's client. */
export class Client {
  /** All events in order. */
  readonly events: ClientEvent[] = []
  /** Resolves when the connection has ended. */
  readonly closed: Promise<void>
  /** The handshake's answer, once it is there. */
  response: ConnectResponse | undefined
  /** Called with each frame of the server, without its length, and with the event that it was read as. */
  onFrame: ((frame: Buffer, event: ClientEvent) => void) | undefined
  /** Removes a known mistake of the server from a reply, before it is recorded. */
  correct: ((op: Request['op'], reply: Reply) => Reply) | undefined
  private readonly link: Link
  private readonly splitter = new FrameSplitter(maxReplyLength)
  private readonly reader = new JuteReader(Buffer.alloc(0))
  private readonly writer = new JuteWriter()
  private readonly pending: PendingRequest[] = []
  private waiters: Waiter[] = []
  private greeting:
    | { resolve: (response: ConnectResponse) => void; reject: (error: Error) => void }
    | undefined
  private settleClosed!: () => void
  private nextXid = 1
  private isOver = false

  constructor(link: Link) {
    this.link = link
    this.closed = new Promise((resolve) => (this.settleClosed = resolve))
  }

  /** The session's id; 0 before the handshake and after a refusal. */
  get sessionId(): bigint {
    return this.response?.sessionId ?? 0n
  }

  /** The negotiated timeout in milliseconds; 0 without a session. */
  get timeOut(): number {
    return this.response?.timeOut ?? 0
  }

  get passwd(): Uint8Array {
    return this.response?.passwd ?? new Uint8Array(16)
  }

  /** Whether the connection has ended. */
  get isClosed(): boolean {
    return this.isOver
  }

  // --- sending ---

  /**
   * The handshake. Resolves with the server's answer, a refusal (`timeOut` 0) included; rejects with
   * {@link ConnectionClosedError} when the connection ends without one.
   */
  greet(hello: Hello = {}): Promise<ConnectResponse> {
    const answer = new Promise<ConnectResponse>((resolve, reject) => (this.greeting = { resolve, reject }))
    answer.catch(() => {}) // the caller may ignore it
    writeConnectRequest(this.writer, {
      protocolVersion: 0,
      lastZxidSeen: 0n,
      timeOut: 10_000,
      sessionId: 0n,
      passwd: new Uint8Array(16),
      readOnly: false,
      ...hello,
    })
    if (this.isOver) this.greeting?.reject(new ConnectionClosedError('the handshake'))
    else this.link.send(this.writer.take())
    return answer
  }

  /**
   * Sends a request without waiting for those before it. Resolves with its reply, an error's too; rejects with
   * {@link ConnectionClosedError} when the connection ends without one.
   */
  request(request: Request, xid = this.xidOf(request)): Promise<Reply> {
    const answer = new Promise<Reply>((resolve, reject) =>
      this.pending.push({ xid, op: request.op, resolve, reject }),
    )
    answer.catch(() => {})
    writeRequest(this.writer, xid, request)
    const bytes = this.writer.take()
    if (this.isOver) this.pending.pop()!.reject(new ConnectionClosedError(request.op))
    else this.link.send(bytes)
    return answer
  }

  ping(): Promise<Reply> {
    return this.request({ op: 'ping' })
  }

  /** Ends the session and waits for the connection's end. */
  async close(): Promise<void> {
    if (!this.isOver) void this.request({ op: 'closeSession' })
    await this.closed
  }

  /** Drops the connection at once; the session lives on until it expires. */
  destroy(): void {
    this.link.close()
  }

  /** Closes its own direction, and continues to receive. */
  endSending(): void {
    this.link.end()
  }

  /** Sends bytes as they are, good or bad. */
  sendRaw(bytes: Uint8Array): void {
    this.link.send(bytes)
  }

  /** Stops receiving. */
  stopReading(): void {
    this.link.pause()
  }

  startReading(): void {
    this.link.resume()
  }

  // --- receiving ---

  /** Events of one kind, in order. */
  heard<T extends ClientEventType>(type: T): Extract<ClientEvent, { type: T }>[] {
    return this.events.filter((event): event is Extract<ClientEvent, { type: T }> => event.type === type)
  }

  /** Resolves when `count` events of a kind have arrived; rejects when the connection ends first. */
  async until<T extends ClientEventType>(type: T, count = 1): Promise<Extract<ClientEvent, { type: T }>[]> {
    const enough = () => this.heard(type).length >= count
    if (!enough() && !this.isOver) {
      await new Promise<void>((resolve) => this.waiters.push({ enough, resolve }))
    }
    if (!enough()) throw new ConnectionClosedError(`${count} of ${type}`)
    return this.heard(type)
  }

  /** Bytes have arrived. For the link. */
  received(bytes: Buffer): void {
    if (this.isOver) return
    try {
      const { splitter } = this
      splitter.push(bytes)
      while (splitter.next()) {
        this.frame(this.reader.reset(splitter.bytes, splitter.start, splitter.end))
        this.onFrame?.(splitter.bytes.subarray(splitter.start, splitter.end), this.events.at(-1)!)
      }
    } catch (error) {
      this.ended(error as Error)
      this.link.close()
    }
  }

  /** The connection has ended. For the link. */
  ended(error?: Error): void {
    if (this.isOver) return
    this.isOver = true
    this.note(error === undefined ? { type: 'closed' } : { type: 'closed', error })
    this.greeting?.reject(new ConnectionClosedError('the handshake', error))
    for (const { op, reject } of this.pending.splice(0)) reject(new ConnectionClosedError(op, error))
    this.settleClosed()
  }

  private frame(reader: JuteReader): void {
    if (this.response === undefined) {
      this.response = readable('the handshake’s answer', reader, readConnectResponse)
      this.note({ type: 'connected', response: this.response })
      this.greeting?.resolve(this.response)
      this.greeting = undefined
      return
    }
    const header = readable('the header of a reply', reader, readReplyHeader)
    if (header.xid === Xid.notification) {
      const event = readable('a notification', reader, readWatcherEvent)
      this.note({ type: 'notification', notification: { zxid: header.zxid, event } })
    } else {
      this.answer(header, reader)
    }
  }

  /** Replies arrive in order, except for a few that may overtake, so the first pending request with this xid is meant. */
  private answer(header: { xid: number; zxid: bigint; err: number }, reader: JuteReader): void {
    const place = this.pending.findIndex(({ xid }) => xid === header.xid)
    const asked = this.pending[place]
    if (asked === undefined) {
      this.note({ type: 'reply', reply: header })
      return
    }
    const { op } = asked
    const read = () => readable(`the reply to ${op}`, reader, (record) => readResult(op, record))
    const received = header.err === 0 ? { ...header, result: read() } : header
    const reply = this.correct?.(op, received) ?? received
    this.pending.splice(place, 1) // one that can't be read ends the connection, and is rejected with the others
    this.note({ type: 'reply', op, reply })
    asked.resolve(reply)
  }

  private note(event: UnnumberedEvent): void {
    this.events.push({ sequence: this.events.length, ...event } as ClientEvent)
    this.waiters = this.waiters.filter((waiter) => {
      const done = this.isOver || waiter.enough()
      if (done) waiter.resolve()
      return !done
    })
  }

  private xidOf(request: Request): number {
    switch (request.op) {
      case 'ping':
        return Xid.ping
      case 'auth':
        return Xid.auth
      case 'setWatches':
      case 'setWatches2':
        return Xid.setWatches
      default:
        return this.nextXid++
    }
  }
}

/** Decodes bytes of the server. Throws {@link UnreadableAnswer}. */
function readable<T>(what: string, reader: JuteReader, read: (reader: JuteReader) => T): T {
  const start = reader.offset
  try {
    return read(reader)
  } catch (error) {
    throw new UnreadableAnswer(what, error as Error, unreadField(reader.goBackTo(start).copyRest(), read))
  }
}
