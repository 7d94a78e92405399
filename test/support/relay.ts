/** A TCP relay between clients and their server, which loses, slows, cuts or rewrites traffic. */
import { once } from 'node:events'
import { createConnection, createServer, type Server, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { Server as TlsServer } from 'node:tls'
import { listen } from './sockets.js'

interface RelayOptions {
  /** A server of its own kind, such as one for TLS. */
  readonly listener?: Server
  /** Called for each client. The returned function gets the server's bytes in its place. */
  readonly answersTo?: (client: Socket) => (bytes: Buffer) => void
  /** Called when the server ends a client's connection. By default the client is cut off. */
  readonly onServerClose?: (client: Socket) => void
}

export class Relay {
  readonly address: string
  /** What is sent gets lost, in both directions or only answers. No connection ends. */
  isSilent: boolean | 'answers' = false
  /** The bytes a second at which each connection carries answers. */
  rate = Infinity
  /** Resolves when the network works again. */
  private outage: Promise<void> | undefined
  private readonly clients = new Set<Socket>()

  private constructor(
    private readonly listener: Server,
    readonly port: number,
    readonly target: number,
  ) {
    this.address = `127.0.0.1:${port}`
  }

  static async to(target: number, options: RelayOptions = {}): Promise<Relay> {
    const { listener = createServer({ noDelay: true }) } = options
    const relay = new Relay(listener, await listen(listener), target)
    const event = listener instanceof TlsServer ? 'secureConnection' : 'connection'
    listener.on(event, (client: Socket) => relay.carry(client, target, options))
    return relay
  }

  /** Ends all connections. */
  cut(): void {
    for (const client of this.clients) client.destroy()
  }

  /** Drops bytes for a while, then ends all connections. */
  async lose(what: 'answers' | 'everything', ms: number): Promise<void> {
    this.isSilent = what === 'everything' || what
    await sleep(ms)
    this.cut()
    this.isSilent = false
  }

  /** Delays all bytes and closes for a while, as TCP does during an outage. */
  async hold(ms: number): Promise<void> {
    await (this.outage = sleep(ms).then(() => (this.outage = undefined)))
  }

  close(): void {
    this.cut()
    this.listener.close()
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close()
    await once(this.listener, 'close')
  }

  private carry(client: Socket, target: number, { answersTo, onServerClose }: RelayOptions): void {
    const server = createConnection({ port: target, host: '127.0.0.1', noDelay: true })
    const answer = answersTo?.(client) ?? ((bytes: Buffer) => client.write(bytes))
    const pass = (step: () => unknown) => void (this.outage?.then(step) ?? step())
    this.clients.add(client)
    client.on('data', (bytes: Buffer) => pass(() => this.isSilent === true || server.write(bytes)))
    server.on('data', (bytes: Buffer) => pass(() => this.isSilent !== false || answer(bytes)))
    server.on('data', ({ length }) => {
      if (this.rate === Infinity) return
      server.pause()
      setTimeout(() => server.resume(), (1000 * length) / this.rate)
    })
    for (const socket of [client, server]) socket.on('error', () => {}) // 'close' follows
    server.on('close', () =>
      pass(() => (onServerClose === undefined ? client.destroy() : onServerClose(client))),
    )
    client.on('close', () => {
      this.clients.delete(client)
      pass(() => server.destroy())
    })
  }
}

/** Splits a connection's bytes into frames without their length. After an invalid length, they are passed on unchanged. */
export function eachFrame(
  take: (frame: Buffer) => void,
  pass: (rest: Buffer) => void,
  longest: number,
): (bytes: Buffer) => void {
  let rest = Buffer.alloc(0)
  let isRaw = false
  return (bytes) => {
    rest = Buffer.concat([rest, bytes])
    while (!isRaw && rest.length >= 4) {
      const length = rest.readInt32BE(0)
      isRaw = length < 0 || length > longest
      if (isRaw || rest.length < 4 + length) break
      const frame = Buffer.from(rest.subarray(4, 4 + length))
      rest = rest.subarray(4 + length)
      take(frame)
    }
    if (!isRaw) return
    pass(rest)
    rest = Buffer.alloc(0)
  }
}

export function framed(frame: Buffer): Buffer {
  const length = Buffer.alloc(4)
  length.writeInt32BE(frame.length)
  return Buffer.concat([length, frame])
}
