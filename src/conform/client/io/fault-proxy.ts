/** A fault-injecting proxy between the client under test and a server. Cases use it to drop, delay or replace frames, and to cut connections. */
import { once } from 'node:events'
import { createConnection, createServer, type Server, type Socket } from 'node:net'
import { type SecureContext, TLSSocket } from 'node:tls'
import { firstByte } from '../../../server/io/tls/first-byte.js'
import { isForCall } from '../oracle/call-meaning.js'
import { type Fate, type FrameInTransit, ProxyConnection, type ProxyLog } from './proxy-connection.js'
import type { ProxiedMessage } from '../../../server/trace/client-input.js'

const host = '127.0.0.1'

type FrameOf<T extends ProxiedMessage['type']> = FrameInTransit & {
  readonly message: Extract<ProxiedMessage, { readonly type: T }>
}

export class FaultProxy {
  /** What happens to each frame. Undefined: it passes. */
  decide: (frame: FrameInTransit) => Fate | undefined = () => undefined
  /** With one, the proxy ends TLS for the server, and closes connections in plain text. */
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
    private readonly log: ProxyLog,
  ) {}

  get address(): string {
    return `${host}:${this.port}`
  }

  get isOpen(): boolean {
    return this.listener !== undefined
  }

  /** Decides about the next message of a type; all others pass. */
  next<T extends ProxiedMessage['type']>(type: T, fate: (frame: FrameOf<T>) => Fate | undefined): void {
    const decide = (frame: FrameInTransit): Fate | undefined => {
      const decided = frame.message.type === type ? fate(frame as FrameOf<T>) : undefined
      if (decided !== undefined && this.decide === decide) this.decide = () => undefined
      return decided
    }
    this.decide = decide
  }

  /** Decides about the next request of a call, or the next reply to one. Pings and the like pass: clients send them at any time. */
  nextOfCall<T extends 'request' | 'reply'>(type: T, fate: (frame: FrameOf<T>) => Fate): void {
    this.next(type, (frame) => (frame.request && isForCall(frame.request) ? fate(frame) : undefined))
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
    for (const connection of this.log.connections) if (connection.proxy === this) connection.cut()
  }

  close(): void {
    this.refuse()
    this.cut()
  }

  private connect(client: Socket): void {
    const behind = createConnection({ host, port: this.server.port, noDelay: true })
    const connection = new ProxyConnection(client, behind, this, this.log)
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
