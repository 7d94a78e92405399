/** The network between servers of an ensemble, by TCP. */
import { connect, createServer, isIP, type LookupFunction, type Socket } from 'node:net'
import { reasonOf } from '../../../base/platform/connect-first.js'
import type {
  Link,
  LinkListener,
  PeerAddress,
  PeerNetwork,
  PeerPort,
  NameResolver,
} from '../../../base/platform/peer-network.js'
import { JuteWriter } from '../../../core/wire/jute-writer.js'
import { listenOn, systemResolve } from '../../../base/io/listening.js'
import { resetSocket } from '../../../base/io/reset-socket.js'

const options = { noDelay: true, keepAlive: true, allowHalfOpen: false }

/** Bytes up to which a message is copied. A socket takes far longer for many short buffers than for one. */
const short = 4096

/** A socket as a connection between servers. */
class SocketLink implements Link {
  readonly peer: string
  /** Called when all sent bytes have left. Node's event `drain` is only for streams that were full. */
  drained = (): void => {}
  private isFlushScheduled = false
  private readonly gathered = new JuteWriter()

  /** @param tcp the socket below TLS */
  constructor(
    private readonly socket: Socket,
    private readonly tcp: Socket,
  ) {
    this.peer = `${socket.remoteAddress ?? 'unknown'}:${socket.remotePort ?? 0}`
  }

  get unsent(): number {
    return this.socket.writableLength + this.gathered.position
  }

  /** All messages of one input leave in one write. */
  send(bytes: Uint8Array): void {
    if (this.socket.destroyed) return
    if (!this.isFlushScheduled) {
      this.isFlushScheduled = true
      process.nextTick(this.flush)
    }
    if (bytes.length > short || this.gathered.position > 16 * short) {
      // Corking has a cost, so only an input with several buffers does it.
      if (this.socket.writableCorked === 0) this.socket.cork()
      this.writeGathered()
    }
    if (bytes.length > short) this.socket.write(bytes, this.written)
    else this.gathered.raw(bytes)
  }

  pause(): void {
    this.socket.pause()
  }

  resume(): void {
    this.socket.resume()
  }

  end(): void {
    this.writeGathered()
    this.socket.end()
  }

  close(): void {
    this.socket.destroy()
  }

  reset(): void {
    resetSocket(this.tcp, this.socket)
    this.socket.destroy()
  }

  private writeGathered(): void {
    const { gathered, socket } = this
    if (gathered.position === 0) return
    // In a queue, each shared buffer could keep a whole block of Node's pool alive.
    socket.write(socket.writableLength === 0 ? gathered.takeShared() : gathered.take(), this.written)
  }

  private readonly flush = (): void => {
    this.isFlushScheduled = false
    // Behind a backlog, short messages keep gathering: each buffer in a socket's queue costs far more than its bytes.
    if (this.socket.writableLength <= 16 * short) this.writeGathered()
    this.socket.uncork()
  }

  private readonly written = (error?: Error | null): void => {
    if (error || this.socket.writableLength > 0) return
    if (this.gathered.position > 0) this.writeGathered()
    else this.drained()
  }
}

/** Encrypts sockets, where the configuration says so. */
export interface SocketSecurity {
  /** A port is open. @returns is called when it closes */
  opened(): () => void
  /** Resolves with the socket to use; undefined for one that is refused, which it reports and closes. */
  accept(socket: Socket): Promise<Socket | undefined>
  /** Rejects if one of the servers refuses the other. @param host the name or address that was connected to */
  connect(socket: Socket, host: string): Promise<Socket>
}

export class SocketPeerNetwork implements PeerNetwork {
  constructor(
    private readonly resolve: NameResolver = systemResolve,
    private readonly security?: SocketSecurity,
  ) {}

  async listen(at: PeerAddress, accept: (link: Link) => LinkListener): Promise<PeerPort> {
    const sockets = new Set<Socket>()
    const make = () =>
      createServer(options, (socket) => {
        sockets.add(socket)
        socket.once('close', () => sockets.delete(socket))
        if (this.security === undefined) attach(socket, accept)
        else void this.attachAccepted(socket, this.security, accept)
      })
    const servers = await listenOn(at, make, this.resolve)
    const ended = this.security?.opened()
    return {
      close: async () => {
        ended?.()
        const closed = servers.map((server) => new Promise<void>((resolve) => server.close(() => resolve())))
        for (const socket of sockets) socket.destroy()
        await Promise.all(closed)
      },
    }
  }

  private async attachAccepted(
    socket: Socket,
    security: SocketSecurity,
    accept: (link: Link) => LinkListener,
  ): Promise<void> {
    socket.on('error', () => {}) // 'close' follows
    const secured = await security.accept(socket)
    if (secured === undefined || secured.destroyed) return
    attach(secured, accept, socket)
    secured.resume()
  }

  /** As `dns.lookup`: Node tries the addresses one after the other. */
  private readonly lookup: LookupFunction = (name, { all }, done) => {
    this.resolve(name).then(
      (found) => {
        const addresses = found.map((address) => ({ address, family: isIP(address) }))
        const [first] = addresses
        if (first === undefined) done(new Error(`${name} has no address`), '')
        else if (all) done(null, addresses)
        else done(null, first.address, first.family)
      },
      (error: Error) => done(error, ''),
    )
  }

  connect(
    { host, port }: PeerAddress,
    timeout: number,
    listener: (link: Link) => LinkListener,
  ): Promise<Link> {
    return new Promise((resolve, reject) => {
      const socket = connect({ host: host ?? 'localhost', port, lookup: this.lookup, ...options })
      const giveUp = (error: Error): void => {
        socket.destroy()
        reject(error)
      }
      // First of all, because a socket without an error handler would stop the process. It stays for later errors.
      socket.on('error', giveUp)
      const timer =
        timeout > 0
          ? setTimeout(() => giveUp(new Error(`no answer within ${Math.ceil(timeout)} ms`)), timeout)
          : undefined
      socket.once('close', () => clearTimeout(timer))
      const use = (connected: Socket): void => {
        clearTimeout(timer)
        if (connected.destroyed) reject(new Error('the other server closed the connection'))
        else resolve(attach(connected, listener, socket))
      }
      socket.once('connect', () => {
        if (this.security === undefined) use(socket)
        else this.security.connect(socket, host ?? 'localhost').then(use, giveUp)
      })
    })
  }
}

/** Passes a socket's events on. 'close' also follows a reset. */
function attach(socket: Socket, listen: (link: Link) => LinkListener, tcp = socket): Link {
  const link = new SocketLink(socket, tcp)
  const listener = listen(link)
  socket.on('data', (bytes: Buffer) => listener.received(bytes))
  link.drained = () => listener.drained()
  let why: string | undefined
  socket.on('error', (error) => (why = reasonOf(error)))
  socket.on('close', () => listener.ended(why))
  return link
}
