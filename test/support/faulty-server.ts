/**
 * A ZooKeeper server with mistakes of your choice, for tests of the suite: it lacks operations, leaves fields out, falls silent, or ends.
 * A sound server of this process does the work behind it.
 *
 *     const server = await startFaultyServer({ operations: ['create', 'getData'] })
 *     const server = await startFaultyServer({ alter: mistakes.shortStat })
 */
import { type AddressInfo, createConnection, createServer, type Server, type Socket } from 'node:net'
import { ErrorCode, type Request } from '../../spec/vocabulary/index.js'
import { type EmbeddedServer, startServer } from '../../src/server/io/embedded-server.js'
import { resetSocket } from '../../src/base/io/reset-socket.js'
import { defaultMaxBuffer, JuteWriter, requestNames, writeReply } from '../../src/core/wire/index.js'
import { eachFrame, framed } from './relay.js'

export type Operation = Request['op']

export interface Faults {
  /** Its operations; by default all of ours. Handshakes are always answered. */
  readonly operations?: readonly Operation[]
  /** The reaction to other operations: an error and the connection's end (default, as in WIRE-41), only the end, or nothing. */
  readonly others?: 'refused' | 'closed' | 'unanswered'
  /**
   * Changes a reply's frame or, for `notification`, a notification's. The frame has no length and starts with the xid.
   * Undefined keeps it.
   */
  readonly alter?: (frame: Buffer, op: Operation | 'connect' | 'notification') => Buffer | void
  /** Changes a request's frame in place. */
  readonly alterRequest?: (frame: Buffer, op: Operation) => void
  /** Whether a frame, as `alter` gets it, is left out. */
  readonly drops?: (frame: Buffer, op: Operation | 'connect' | 'notification') => boolean
  /** After this many requests it sends nothing more to anybody, not even to handshakes. */
  readonly silentAfter?: number
  /** Replies to these, or notifications, are delayed by these milliseconds, and others can overtake them. */
  readonly late?: Partial<Record<Operation | 'notification', number>>
  /** It closes each connection this many milliseconds later than it should. */
  readonly closeDelay?: number
  /** These reads are answered, but don't renew their session, as if a follower never reported them. They set no watch. */
  readonly unreported?: readonly Operation[]
  /** It crashes on this request. */
  readonly endsAt?: (op: Operation, record: Buffer) => boolean
  /** A supervisor restarts it at once after a crash, so clients only lose their connections. */
  readonly isSupervised?: boolean
  /** Keys of zoo.cfg. */
  readonly config?: Readonly<Record<string, string | number | boolean>>
}

export interface FaultyServer {
  readonly port: number
  /** Whether it has ended by itself. */
  readonly hasEnded: () => boolean
  /** Crashes it, and restarts it on its data. */
  kill(): Promise<void>
  start(): Promise<void>
  /** Ends it for good. */
  stop(): Promise<void>
}

/** Frames that clients can't read, or misread. */
export const mistakes = {
  /** A Stat lacks its last field. */
  shortStat: (frame, op) => (hasStat.has(op) && isOk(frame) ? frame.subarray(0, -8) : frame),
  noErr: (frame, op) => (isReply(op) ? Buffer.concat([frame.subarray(0, 12), frame.subarray(16)]) : frame),
  noZxid: (frame, op) => (isReply(op) ? Buffer.concat([frame.subarray(0, 4), frame.subarray(12)]) : frame),
  xidZero: (frame, op) => (isReply(op) ? Buffer.concat([Buffer.alloc(4), frame.subarray(4)]) : frame),
  /** `create` has no path in its answer. */
  noPath: (frame, op) => (op === 'create' && isOk(frame) ? frame.subarray(0, 16) : frame),
  emptyReplies: (frame, op) => (isReply(op) ? Buffer.alloc(0) : frame),
  /** The length of a list is too large. */
  longList: (frame, op) => {
    if (op === 'getChildren' && isOk(frame)) frame.writeInt32BE(1000, 16)
  },
  /** The end of a `multi`'s results is missing. */
  endlessMulti: (frame, op) => (op === 'multi' && isOk(frame) ? frame.subarray(0, -9) : frame),
  /** The length of data is invalid. */
  negativeLength: (frame, op) => {
    if (op === 'getData' && isOk(frame)) frame.writeInt32BE(-7, 16)
  },
  noPassword: (frame, op) => (op === 'connect' ? frame.subarray(0, 16) : frame),
  noReadOnly: (frame, op) => (op === 'connect' ? frame.subarray(0, 36) : frame),
} satisfies Record<string, NonNullable<Faults['alter']>>

const isReply = (op: string): boolean => op !== 'connect' && op !== 'notification'
const isOk = (frame: Buffer): boolean => frame.readInt32BE(12) === 0
const hasStat = new Set<string>([
  ...['exists', 'getData', 'setData', 'getACL', 'setACL'],
  ...['getChildren2', 'create2', 'createContainer', 'createTTL'],
])

/** @param start starts the server behind it, which may be a mutant */
export async function startFaultyServer(faults: Faults = {}, start = startServer): Promise<FaultyServer> {
  const behind = await start({ config: { maxClientCnxns: 0, ...faults.config } })
  const server = new Faulty(behind, faults)
  await server.listen(0)
  return server
}

class Faulty implements FaultyServer {
  port = 0
  private readonly clients = new Set<Socket>()
  private server: Server | undefined
  private answered = 0

  constructor(
    private readonly behind: EmbeddedServer,
    private readonly faults: Faults,
  ) {}

  readonly hasEnded = (): boolean => this.server === undefined

  async listen(port: number): Promise<void> {
    const server = createServer((client) => this.serve(client))
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject)
      server.listen(port, '127.0.0.1', resolve)
    })
    this.server = server
    this.port = (server.address() as AddressInfo).port
  }

  kill = async (): Promise<void> => {
    this.drop()
    await this.behind.kill()
  }

  start = async (): Promise<void> => {
    await this.behind.start().catch(() => {}) // it runs where only this side of it has ended
    await this.listen(this.port)
  }

  async stop(): Promise<void> {
    this.drop()
    await this.behind.stop()
  }

  private drop(): void {
    this.server?.close()
    this.server = undefined
    for (const client of this.clients) resetSocket(client)
  }

  private get isSilent(): boolean {
    return this.answered >= (this.faults.silentAfter ?? Infinity)
  }

  private serve(client: Socket): void {
    const behind = createConnection({ port: this.behind.port, host: '127.0.0.1' })
    /** Requests without a reply, by xid. */
    const asked: { readonly xid: number; readonly op: Operation }[] = []
    this.clients.add(client)
    let hello: Buffer | undefined
    let aside: Socket | undefined
    client.on(
      'data',
      eachFrame(
        (frame) => {
          const op =
            hello !== undefined && frame.length >= 8 ? requestNames.get(frame.readInt32BE(4)) : undefined
          hello ??= frame
          if (op !== undefined && this.faults.endsAt?.(op, frame.subarray(8)) === true) return this.crash()
          if (op !== undefined && !this.has(op)) return this.refuse(client, frame.readInt32BE(0))
          if (op !== undefined && this.faults.unreported?.includes(op) === true)
            return void (aside ??= this.openAside(client, hello)).write(framed(frame))
          if (op !== undefined) this.faults.alterRequest?.(frame, op)
          if (op !== undefined) asked.push({ xid: frame.readInt32BE(0), op })
          behind.write(framed(frame))
        },
        (rest) => behind.write(rest),
        defaultMaxBuffer,
      ),
    )
    let isWelcome = false
    behind.on(
      'data',
      eachFrame(
        (frame) => {
          if (this.isSilent) return
          const op = isWelcome ? this.opOf(frame, asked) : 'connect'
          isWelcome = true
          if (isReply(op)) this.answered++
          if (this.faults.drops?.(frame, op) === true) return
          const said = framed(this.faults.alter?.(frame, op) ?? frame)
          const delay = op === 'connect' ? undefined : this.faults.late?.[op]
          if (delay === undefined) client.write(said)
          else setTimeout(() => client.write(said), delay)
        },
        (rest) => client.write(rest),
        shorterThanWords,
      ),
    )
    const end = () => !this.isSilent && client.end()
    const { closeDelay } = this.faults
    behind.on('close', () => (closeDelay === undefined ? end() : setTimeout(end, closeDelay).unref()))
    client.on('close', () => {
      this.clients.delete(client)
      behind.destroy()
      aside?.destroy()
    })
    for (const socket of [client, behind]) socket.on('error', () => socket.destroy())
  }

  private crash(): void {
    if (this.faults.isSupervised !== true) return this.drop()
    for (const client of this.clients) resetSocket(client)
  }

  /** Opens a second session, whose replies go to the client. */
  private openAside(client: Socket, hello: Buffer): Socket {
    const aside = createConnection({ port: this.behind.port, host: '127.0.0.1' })
    // The session id of a handshake is at this offset, and 0 asks for a new one.
    aside.write(framed(Buffer.from(hello).fill(0, 16, 24)))
    let frames = 0
    const forward = (frame: Buffer) => void (frames++ > 0 && client.write(framed(frame)))
    aside.on(
      'data',
      eachFrame(forward, () => {}, Infinity),
    )
    return aside.on('error', () => aside.destroy())
  }

  private has(op: Operation): boolean {
    return this.faults.operations?.includes(op) ?? true
  }

  private opOf(frame: Buffer, asked: { xid: number; op: Operation }[]): Operation | 'notification' {
    const xid = frame.readInt32BE(0)
    if (xid === -1) return 'notification'
    const at = asked.findIndex((each) => each.xid === xid)
    return at === -1 ? 'ping' : asked.splice(at, 1)[0]!.op
  }

  private refuse(client: Socket, xid: number): void {
    const { others = 'refused' } = this.faults
    if (others === 'unanswered') return
    const writer = new JuteWriter()
    writeReply(writer, { xid, zxid: -1n, err: ErrorCode.Unimplemented })
    if (others === 'refused') client.write(writer.take())
    client.end()
  }
}

/** A four-letter word read as a length is larger than this. */
const shorterThanWords = 0xfff_ffff
