/** One connection through `fault-proxy.ts`: decodes each frame, applies the case's fault (its `Fate`), and records it for the test oracle. */
import type { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Reply, type Request, Xid } from '../../../../spec/vocabulary/index.js'
import { ConnectionReader } from '../../../compare/traffic/connection-reader.js'
import { formatMessage } from '../../../compare/traffic/proxied-message.js'
import {
  FrameSplitter,
  JuteWriter,
  writeConnectRequest,
  writeConnectResponse,
  writeReply,
  writeRequest,
} from '../../../core/wire/index.js'
import type { Frame } from '../oracle/history.js'
import { type ServerValues, sessionTimeout } from '../server-values.js'
import { clipped } from '../transcript.js'
import type { ProxiedMessage, Side } from '../../../server/trace/client-input.js'

/**
 * `hold`: the frame waits for {@link ProxyConnection.release} or {@link ProxyConnection.drip}, with everything behind it. `cut`: the
 * connection ends instead. A reply or bytes replace the frame.
 */
export type Fate = 'pass' | 'drop' | 'hold' | 'cut' | Reply | Buffer

/** The case may choose a fault for it. */
export interface FrameInTransit {
  readonly message: ProxiedMessage
  readonly bytes: Buffer
  readonly connection: ProxyConnection
  /** The request that it is, or that it answers. */
  readonly request: Request | undefined
}

export interface ObservedFrame extends Frame {
  readonly connection: ProxyConnection
}

/** The proxy that has accepted a connection. */
interface Owner {
  readonly decide: (frame: FrameInTransit) => Fate | undefined
  close(): void
}

/** What the proxies of a case share. */
export interface ProxyLog {
  readonly connections: ProxyConnection[]
  readonly seen: ObservedFrame[]
  readonly lines: string[]
  readonly values: ServerValues
}

/** It counts as lost until it is forwarded, because the client can't know its content. */
interface DelayedFrame {
  readonly bytes: Buffer
  readonly letThrough: () => void
}

const maxFrameLength = 0x3fff_ffff

export class ProxyConnection {
  /** The held frames, by the side that sent them. */
  private readonly waiting: Record<Side, DelayedFrame[]> = { client: [], server: [] }
  private readonly sockets: Record<Side, Socket>
  private readonly decoded: ProxiedMessage[] = []
  private readonly reader = new ConnectionReader((message) => void this.decoded.push(message))
  /** The requests without a reply, with the xids that their replies will have. */
  private readonly unanswered: { readonly xid: number; readonly frame: ObservedFrame }[] = []
  /** Since when the server has been silent with a request unanswered; undefined if none is. */
  private owedSince: number | undefined
  private maxPastDelay = 0
  private closer: 'the client' | 'the server' | undefined
  /** Whether the suite has ended it. */
  isCut = false
  /** From 1, over all proxies of the case. */
  readonly number: number
  /** Whether the client sends a four-letter word or opens a session. Undefined before its first four bytes. */
  purpose: 'word' | 'session' | undefined
  /** When the client first got bytes that no server would send. */
  garbledAt: number | undefined
  /** Whether the suite has injected a fault: its end, a frame that didn't pass as it was, a short timeout, or a pause of the client. */
  hasFault: boolean
  /** When it ended, by `performance.now()`; undefined while it is open. */
  endedAt: number | undefined

  constructor(
    client: Socket,
    server: Socket,
    readonly proxy: Owner,
    private readonly log: ProxyLog,
  ) {
    this.number = log.connections.length + 1
    this.hasFault = log.values.timeout < sessionTimeout
    this.sockets = { client, server }
    this.carry('client', server)
    this.carry('server', client)
    server.on('close', () => (this.hasFault ||= this.endedAt === undefined && this.closer !== 'the client'))
    client.on('close', () => {
      this.endedAt = performance.now()
      this.note(`closed by ${this.closer ?? 'the client'}`)
    })
  }

  /** Whether the client has closed or reset it, and not the suite or the server. */
  get isLeftByClient(): boolean {
    return this.endedAt !== undefined && this.closer !== 'the server'
  }

  /** The longest time in which the server owed an answer and sent nothing, in milliseconds. */
  get maxDelay(): number {
    const open = (this.endedAt ?? performance.now()) - (this.owedSince ?? Infinity)
    return Math.max(this.maxPastDelay, open)
  }

  /** Whether a frame of the server is being held. */
  get isHolding(): boolean {
    return this.waiting.server.length > 0
  }

  /** Sends bytes to the client that no server has sent. @param what for the transcript */
  inject(bytes: Buffer, what: string): void {
    this.note(`< ${what}`)
    this.garbledAt ??= performance.now()
    this.hasFault = true
    this.sockets.client.write(bytes)
  }

  /** Forwards the held replies in one write. */
  release(): void {
    const frames = this.waiting.server.splice(0)
    for (const { letThrough } of frames) letThrough()
    if (frames.length > 0) this.send('server', Buffer.concat(frames.map(({ bytes }) => bytes)))
  }

  /** Forwards the held replies in fragments: the length byte by byte, the rest in about thirty chunks. Later replies queue behind them. */
  async drip(): Promise<void> {
    const { server: frames } = this.waiting
    for (let delayedFrame = frames[0]; delayedFrame !== undefined; delayedFrame = frames[0]) {
      const frame = delayedFrame.bytes
      delayedFrame.letThrough()
      const size = Math.ceil(frame.length / 30)
      for (let at = 0; at < frame.length;) {
        const end = at < 4 ? at + 1 : at + size
        this.send('server', frame.subarray(at, end))
        at = end
        await sleep(1)
      }
      frames.shift()
    }
  }

  cut(): void {
    this.closer ??= 'the server'
    this.isCut = true
    this.hasFault = true
    this.sockets.client.destroy()
    this.sockets.server.destroy()
  }

  /** Adds a line to the transcript. */
  note(text: string): void {
    this.log.lines.push(`${this.number} ${text}`)
  }

  /** Relays one direction: a four-letter word as it is, and a session frame by frame through `pass`. */
  private carry(from: Side, to: Socket): void {
    const source = this.sockets[from]
    const splitter = new FrameSplitter(maxFrameLength)
    let first = Buffer.alloc(0)
    source.on('data', (bytes: Buffer) => {
      if (from === 'client' && this.purpose === undefined) {
        bytes = first = Buffer.concat([first, bytes])
        if (bytes.length < 4) return
        const word = bytes.toString('latin1', 0, 4)
        this.purpose = /^[a-z]{4}$/.test(word) ? 'word' : 'session'
        if (this.purpose === 'word') this.note(`> ${word}`)
      }
      if (this.purpose === 'word') return void to.write(bytes)
      const frames: Buffer[] = []
      let why: string | undefined
      try {
        splitter.push(bytes)
        while (splitter.next())
          frames.push(Buffer.from(splitter.bytes.subarray(splitter.start - 4, splitter.end)))
      } catch (error) {
        why = (error as Error).message
      }
      for (const frame of frames) {
        this.reader.read(from, frame)
        this.pass(from, frame, this.decoded.shift())
      }
      if (why === undefined) return
      // A server closes the connection at an impossible length (WIRE-16).
      this.pass(from, Buffer.alloc(0), { type: 'unreadable', from, why })
      this.cut()
    })
    source.on('error', () => {}) // the other side only needs to know that it has ended
    source.on('end', () => {
      this.closer ??= `the ${from}`
      if (this.purpose === 'word') to.end()
      else source.end()
    })
    source.on('close', () => to.destroySoon())
  }

  /** Asks the case for a frame's fate, records it, and applies it. @param decoded undefined after an unreadable frame */
  private pass(from: Side, original: Buffer, decoded: ProxiedMessage | undefined): void {
    if (this.isCut) return
    if (decoded === undefined) return this.send(from, original)
    let [message, bytes] = translate(decoded, original, this.log.values)
    const answered = message.type === 'reply' ? this.takeRequest(message.reply.xid) : undefined
    const asked = answered?.message ?? message
    const request = asked.type === 'request' ? asked.request : undefined
    const fate = this.proxy.decide({ message, bytes, connection: this, request }) ?? 'pass'
    this.hasFault ||= fate !== 'pass'
    const isReplaced = Buffer.isBuffer(fate)
    if (isReplaced) bytes = fate
    else if (typeof fate === 'object')
      [message, bytes] = [{ type: 'reply', reply: fate }, encode((writer) => writeReply(writer, fate))]
    if (isReplaced && from === 'server') this.garbledAt ??= performance.now()
    const isLost = fate === 'drop' || fate === 'cut' || (isReplaced && from === 'server')
    const at = performance.now()
    const frame = { message, connection: this, length: original.length - 4, isLost, answered, at }
    this.log.seen.push(frame)
    if (message.type === 'request' && !isLost)
      this.unanswered.push({ xid: request?.op === 'ping' ? Xid.ping : message.xid, frame })
    if (from === 'server') {
      this.maxPastDelay = this.maxDelay
      this.owedSince = this.unanswered.length > 0 ? at : undefined
    } else if (!isLost) this.owedSince ??= at
    const remark = isReplaced ? ' (replaced)' : typeof fate === 'string' ? remarks[fate] : ''
    this.note(`${clipped(formatMessage(message))}${remark}`)
    if (fate === 'cut') return this.cut()
    if (fate === 'drop') return
    if (fate !== 'hold' && this.waiting[from].length === 0) return this.send(from, bytes)
    frame.isLost = true
    this.waiting[from].push({ bytes, letThrough: () => void (frame.isLost = isLost) })
  }

  private takeRequest(xid: number): ObservedFrame | undefined {
    const at = this.unanswered.findIndex((each) => each.xid === xid)
    return at === -1 ? undefined : this.unanswered.splice(at, 1)[0]!.frame
  }

  private send(from: Side, bytes: Buffer): void {
    this.sockets[from === 'client' ? 'server' : 'client'].write(bytes)
  }
}

const remarks = { pass: '', drop: ' (lost)', hold: ' (delayed)', cut: ' (lost, and the connection ends)' }

/**
 * A case can show the client other values than the server's, such as another timeout. This maps between the two.
 * @returns the message as the client sees it, and the bytes for the other side
 */
function translate(message: ProxiedMessage, bytes: Buffer, values: ServerValues): [ProxiedMessage, Buffer] {
  if (message.type === 'connect')
    return [message, encode((writer) => writeConnectRequest(writer, values.realHandshake(message.request)))]
  if (message.type === 'connected') {
    const response = values.showWelcome(message.response)
    return [{ ...message, response }, encode((writer) => writeConnectResponse(writer, response))]
  }
  if (message.type === 'request' && message.request !== undefined) {
    const real = values.realRequest(message.request)
    if (real !== message.request)
      return [message, encode((writer) => writeRequest(writer, message.xid, real))]
  }
  if (message.type === 'reply') {
    const reply = values.showReply(message.reply)
    if (reply !== message.reply) return [{ ...message, reply }, encode((writer) => writeReply(writer, reply))]
  }
  return [message, bytes]
}

export function encode(write: (writer: JuteWriter) => void): Buffer {
  const writer = new JuteWriter()
  write(writer)
  return writer.take()
}
