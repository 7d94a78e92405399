/**
 * Stands before a server, and records each frame in both directions, in order. A case decides what happens to a frame, to a connection
 * and to the port.
 */
import { once } from 'node:events'
import { createConnection, createServer, type Server, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { type SecureContext, TLSSocket } from 'node:tls'
import { firstByte } from '../../../server/io/tls/first-byte.js'
import { FrameSplitter } from '../../../core/wire/index.js'
import { clipped } from '../transcript.js'
import { ConnectionReader } from '../../../compare/traffic/connection-reader.js'
import { formatMessage, type ProxiedMessage, type Side } from '../../../compare/traffic/proxied-message.js'

/** `hold`: it waits for {@link DoorConnection.release} or {@link DoorConnection.drip}, with everything behind it. `cut`: the connection ends instead. Bytes replace it. */
type Fate = 'pass' | 'drop' | 'hold' | 'cut' | Buffer

/** Gets a message and its frame. Undefined: it passes. */
type Decide = (message: ProxiedMessage, frame: Buffer, connection: DoorConnection) => Fate | undefined

export interface Seen {
  readonly message: ProxiedMessage
  readonly from: Side
  readonly connection: DoorConnection
  /** Whether the other side doesn't get it. */
  readonly isLost: boolean
  /** Whether it gets other bytes instead. */
  readonly isReplaced: boolean
  /** By `performance.now()`. */
  readonly at: number
}

/** Where a door reports what it sees, over all doors of a case. */
export interface DoorLog {
  readonly connections: DoorConnection[]
  readonly seen: Seen[]
  readonly lines: string[]
}

/** The session timeout that clients are told, in milliseconds. */
export const sessionTimeout = 4000

const longest = 0x3fff_ffff
const host = '127.0.0.1'

export class FrontDoor {
  /** What happens to each frame; all pass by default. */
  decide: Decide = () => undefined
  /** With one, the door ends TLS for the server, and closes connections in plain text. */
  certificate: SecureContext | undefined
  gotPlainText = false
  private listener: Server | undefined

  /**
   * @param name what the transcript calls it; empty for the first one
   * @param port where clients connect to
   * @param server the one that the next connections reach
   */
  constructor(
    private readonly name: string,
    readonly port: number,
    public server: { readonly port: number },
    private readonly log: DoorLog,
  ) {}

  get address(): string {
    return `${host}:${this.port}`
  }

  get isOpen(): boolean {
    return this.listener !== undefined
  }

  /** Decides about the next message of a type; all others pass. */
  next<T extends ProxiedMessage['type']>(
    type: T,
    fate: (
      message: Extract<ProxiedMessage, { readonly type: T }>,
      frame: Buffer,
      connection: DoorConnection,
    ) => Fate,
  ): void {
    this.decide = (message, frame, connection) => {
      if (message.type !== type) return undefined
      this.decide = () => undefined
      return fate(message as Extract<ProxiedMessage, { readonly type: T }>, frame, connection)
    }
  }

  /** Accepts connections from now on. */
  async open(): Promise<void> {
    // Clients can end their side after a four-letter word, and still read its answer.
    this.listener = createServer({ noDelay: true, allowHalfOpen: true }, (client) => {
      if (this.certificate === undefined) this.connect(client)
      else void this.connectByTls(client, this.certificate)
    })
    await once(this.listener.listen(this.port, host), 'listening')
  }

  /** Refuses connections from now on; those that exist stay. */
  refuse(): void {
    this.listener?.close()
    this.listener = undefined
  }

  /** Ends all connections. */
  cut(): void {
    for (const connection of this.log.connections) if (connection.door === this) connection.cut()
  }

  close(): void {
    this.refuse()
    this.cut()
  }

  private connect(client: Socket): void {
    const behind = createConnection({ host, port: this.server.port, noDelay: true })
    const connection = new DoorConnection(client, behind, this, this.log)
    this.log.connections.push(connection)
    if (this.name !== '') connection.note(`reaches ${this.name}`)
  }

  private async connectByTls(client: Socket, secureContext: SecureContext): Promise<void> {
    const first = await firstByte(
      client.on('error', () => {}),
      60_000,
    )
    if (first === 'tls') return this.connect(new TLSSocket(client, { isServer: true, secureContext }))
    this.gotPlainText ||= first === 'plain'
    client.destroy()
  }
}

export class DoorConnection {
  private readonly waiting: Record<Side, Buffer[]> = { client: [], server: [] }
  private readonly sockets: Record<Side, Socket>
  private message: ProxiedMessage | undefined
  private isGreeted = false
  private isText = false
  private closer: 'the client' | 'the server' | undefined
  private readonly reader = new ConnectionReader((message) => (this.message = message))
  /** From 1, over all doors of the case. */
  readonly number: number
  readonly openedAt = performance.now()
  /** When it ended, by `performance.now()`; undefined while it is open. */
  endedAt: number | undefined

  constructor(
    client: Socket,
    server: Socket,
    readonly door: FrontDoor,
    private readonly log: DoorLog,
  ) {
    this.number = log.connections.length + 1
    this.sockets = { client, server }
    this.carry('client', server)
    this.carry('server', client)
    client.on('close', () => {
      this.endedAt = performance.now()
      this.note(`closed by ${this.closer ?? 'the client'}`)
    })
  }

  /** Whether an answer waits. */
  get isHolding(): boolean {
    return this.waiting.server.length > 0
  }

  /** Sends bytes to the client that no server has sent. @param what for the transcript */
  inject(bytes: Buffer, what: string): void {
    this.note(`< ${what}`)
    this.sockets.client.write(bytes)
  }

  /** Lets the answers pass that wait, all in one piece. */
  release(): void {
    if (this.isHolding) this.send('server', Buffer.concat(this.waiting.server.splice(0)))
  }

  /** Lets the answers pass that wait, in pieces: the length byte by byte, and the rest in about thirty. Later ones wait behind them. */
  async drip(): Promise<void> {
    const { server: frames } = this.waiting
    for (let frame = frames[0]; frame !== undefined; frame = frames[0]) {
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
    this.sockets.client.destroy()
    this.sockets.server.destroy()
  }

  private carry(from: Side, to: Socket): void {
    const source = this.sockets[from]
    const splitter = new FrameSplitter(longest)
    source.on('data', (bytes: Buffer) => {
      // A four-letter word, whose answer is text too.
      const word = from === 'client' && source.bytesRead === bytes.length && bytes.toString('latin1', 0, 4)
      if (word && /^[a-z]{4}/.test(word)) {
        this.isText = true
        this.note(`> ${word}`)
      }
      if (this.isText) return void to.write(bytes)
      try {
        splitter.push(bytes)
        while (splitter.next())
          this.frame(from, Buffer.from(splitter.bytes.subarray(splitter.start - 4, splitter.end)))
      } catch {
        to.write(bytes)
      }
    })
    source.on('error', () => {}) // the other side only needs to know that it has ended
    source.on('end', () => {
      this.closer ??= `the ${from}`
      if (this.isText) to.end()
      else source.end()
    })
    source.on('close', () => to.destroySoon())
  }

  private frame(from: Side, bytes: Buffer): void {
    // The first frame of a server is its welcome. The server's own timeout is long, so that only cases end sessions.
    if (from === 'server' && !this.isGreeted && bytes.readInt32BE(8) > 0)
      bytes.writeInt32BE(sessionTimeout, 8)
    this.isGreeted ||= from === 'server'
    this.reader.read(from, bytes)
    const { message } = this
    if (message === undefined) return
    const fate = this.door.decide(message, bytes, this) ?? 'pass'
    const isLost = fate === 'drop' || fate === 'cut'
    this.log.seen.push({
      message,
      from,
      connection: this,
      isLost,
      isReplaced: Buffer.isBuffer(fate),
      at: performance.now(),
    })
    const remark = fate === 'pass' ? '' : ` (${Buffer.isBuffer(fate) ? 'replaced' : remarks[fate]})`
    this.note(`${clipped(formatMessage(message))}${remark}`)
    if (fate === 'cut') return this.cut()
    if (fate === 'drop') return
    if (fate === 'hold' || this.waiting[from].length > 0) this.waiting[from].push(bytes)
    else this.send(from, Buffer.isBuffer(fate) ? fate : bytes)
  }

  private send(from: Side, bytes: Buffer): void {
    this.sockets[from === 'client' ? 'server' : 'client'].write(bytes)
  }

  /** Adds a line to the transcript. */
  note(text: string): void {
    this.log.lines.push(`${this.number} ${text}`)
  }
}

const remarks = { drop: 'lost', hold: 'delayed', cut: 'lost, and the connection ends' }
