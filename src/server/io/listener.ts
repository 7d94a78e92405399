/** The TCP side of a server: passes bytes to the core, and writes its output, once for each input. */
import { createServer, type Socket } from 'node:net'
import type { ConnectionNumber } from '../effects.js'
import type { Inbound, Listener, PortKind, TlsProtection } from '../outside.js'
import { type Logger, silent } from '../../base/platform/logger.js'
import { defaultConfig } from '../config/config.js'
import { deriveLimits, type Limits } from '../limits.js'
import { kindOf, RepeatLimit } from '../repeat-limit.js'
import { guardFiles } from './open-files.js'
import { javaAddress } from './java-address.js'
import type { NameResolver } from '../../base/platform/peer-network.js'
import { MovablePort } from './movable-port.js'
import { separateWrites, writeFrames } from './tls/frame-records.js'
import type { SecureClients } from './tls/secure-clients.js'
import { clearTimeout, elapsed, setImmediate, setTimeout } from '../../base/io/real-time.js'

/** Milliseconds until a closed connection is destroyed, after its client has received everything. */
const lingerMs = 1000
/** The bytes that a client may have to read before Linux takes more output. */
const drainBytes = 1.5 * 2 ** 20

/** A socket with its connection's number, so that all sockets share one set of handlers, to save memory. */
interface NumberedSocket extends Socket {
  number: ConnectionNumber
  inbound: Inbound
  caught: (error: unknown) => void
  /** Whether it uses TLS. */
  isSecure: boolean
}

interface ListenerOptions {
  readonly keepAlive: boolean
  /** Defaults to the limits of the default configuration. */
  readonly limits?: Limits
  readonly logger?: Logger
  /** The system's by default. */
  readonly resolve?: NameResolver
  /** Prepares TLS, when a port first needs it. @param accept called for each client whose handshake is done */
  readonly secure?: (accept: (socket: Socket, protection: TlsProtection) => void) => Promise<SecureClients>
  /** Whether the port for plain text accepts TLS too. */
  readonly unifies?: boolean
}

/** Accepts connections and carries their bytes. */
export class SocketListener implements Listener {
  private readonly ports: Readonly<Record<PortKind, MovablePort>>
  private secure: SecureClients | undefined
  private backlog = -1
  private readonly sockets = new Map<ConnectionNumber, NumberedSocket>()
  private readonly lost = lostFrom(this.sockets)
  private inbound!: Inbound
  private caught = (error: unknown): void => {
    throw error
  }
  private next = 1
  /** Closed connections whose clients still receive their last answer, with its size. */
  private readonly ending = new Map<Socket, number>()
  private endingBytes = 0
  private readonly limits: Limits
  private readonly refusals: RepeatLimit

  constructor(private readonly options: ListenerOptions) {
    const { keepAlive, resolve, unifies = false, logger = silent } = options
    this.limits = options.limits ?? deriveLimits(defaultConfig())
    this.refusals = new RepeatLimit((fields, message) => logger.warn(fields, message))
    const admits = guardFiles('clients', (peer, why) => this.warn(peer, `connection refused: ${why}`))
    // It bounds both what a paused socket reads ahead, and what waits in a socket before it counts as full.
    const highWaterMark = this.limits.connectionInput
    const portFor = (accept: (socket: Socket) => void): MovablePort => {
      const settings = { noDelay: true, keepAlive, highWaterMark, allowHalfOpen: false }
      return new MovablePort(
        () => createServer(settings, (socket) => admits(socket) && accept(socket)),
        resolve,
      )
    }
    const acceptPlain = (socket: Socket): void => this.accept(socket)
    this.ports = {
      plain: portFor(unifies ? (socket) => void this.secure!.startEither(socket, acceptPlain) : acceptPlain),
      secure: portFor((socket) => this.secure!.start(socket)),
    }
  }

  async listen(
    inbound: Inbound,
    port: number,
    host: string | null,
    backlog: number,
    kind: PortKind = 'plain',
  ): Promise<number> {
    this.serve(inbound)
    this.backlog = backlog
    await this.prepare(kind)
    return this.ports[kind].open({ host, port, backlog })
  }

  serve(inbound: Inbound): void {
    this.inbound = inbound
  }

  catchErrors(caught: (error: unknown) => void): void {
    this.caught = caught
  }

  hand(id: ConnectionNumber, inbound: Inbound): void {
    const socket = this.sockets.get(id)
    if (socket !== undefined) socket.inbound = inbound
  }

  async move(port: number, host: string | null, kind: PortKind = 'plain'): Promise<number> {
    await this.prepare(kind)
    return this.ports[kind].move({ host, port, backlog: this.backlog })
  }

  stopAccepting(): void {
    this.ports.plain.close()
    this.ports.secure.close()
    this.secure?.stop()
  }

  destroy(): void {
    this.stopAccepting()
    for (const socket of this.sockets.values()) socket.destroy()
  }

  async closed(grace: number): Promise<void> {
    const timer = setTimeout(() => this.destroy(), grace)
    await new Promise<void>((resolve) => {
      this.stopAccepting()
      const check = () => {
        if (this.sockets.size === 0) resolve()
        else setTimeout(check, 5)
      }
      check()
    })
    clearTimeout(timer)
  }

  send(id: ConnectionNumber, bytes: Uint8Array, isContinuation = false): 'taken' | 'kept' | 'full' {
    const socket = this.sockets.get(id)
    if (socket === undefined || socket.destroyed) return 'taken'
    if (socket.isSecure && !isContinuation) writeFrames(socket, bytes)
    else socket.write(bytes)
    const waiting = socket.writableLength
    // All bytes are in the system's buffer, so the caller may reuse its own.
    if (waiting === 0) return 'taken'
    return socket.writableNeedDrain ? 'full' : 'kept'
  }

  close(id: ConnectionNumber): void {
    const socket = this.sockets.get(id)
    if (socket === undefined) return
    // Continues to read, because unread input would make the system reset the connection before the last answer.
    const left = socket.writableLength
    socket.end()
    socket.resume()
    const giveUp = () => void socket.destroy()
    const timeToRead = (bytes: number) => (1000 * bytes) / this.limits.minReadRate // WIRE-92
    let timer = setTimeout(giveUp, left === 0 ? lingerMs : timeToRead(drainBytes + left)).unref()
    if (left > 0) {
      this.forgetEnding(socket)
      this.ending.set(socket, left)
      this.endingBytes += left
      socket.setTimeout(timeToRead(drainBytes), giveUp)
      socket.once('finish', () => {
        this.forgetEnding(socket)
        clearTimeout(timer)
        timer = setTimeout(giveUp, lingerMs).unref()
      })
      this.boundEnding()
    }
    socket.once('close', () => {
      this.forgetEnding(socket)
      clearTimeout(timer)
    })
  }

  /** WIRE-84: bounds the unsent output of closed connections by destroying the oldest. The newest is always kept. */
  private boundEnding(): void {
    const { lastOutput } = this.limits
    for (const [socket, size] of this.ending) {
      if (this.endingBytes <= lastOutput || this.ending.size === 1) return
      this.warn(
        `${socket.remoteAddress}:${socket.remotePort}`,
        `connection closed before its client has read the last ${size} bytes (limit "lastOutput": ${lastOutput} bytes)`,
      )
      this.forgetEnding(socket)
      socket.destroy()
    }
  }

  private warn(peer: string | undefined, message: string): void {
    this.refusals.tick(elapsed())
    this.refusals.write(kindOf(message), elapsed(), { peer }, message)
  }

  private forgetEnding(socket: Socket): void {
    this.endingBytes -= this.ending.get(socket) ?? 0
    this.ending.delete(socket)
  }

  drop(id: ConnectionNumber): void {
    this.sockets.get(id)?.destroy()
  }

  pause(id: ConnectionNumber): void {
    this.sockets.get(id)?.pause()
  }

  resume(id: ConnectionNumber): void {
    this.sockets.get(id)?.resume()
  }

  private async prepare(kind: PortKind): Promise<void> {
    const { secure, unifies = false } = this.options
    if (kind === 'secure' || unifies)
      this.secure ??= await secure?.((socket, protection) => this.accept(socket, protection))
  }

  private accept(socket: Socket, protection?: TlsProtection): void {
    const id = this.next++
    const { caught, inbound, lost } = this
    const numbered = Object.assign(socket, {
      number: id,
      inbound,
      caught,
      isSecure: protection !== undefined,
    })
    this.sockets.set(id, numbered)
    if (protection !== undefined) separateWrites(socket)
    numbered.on('data', data)
    numbered.allowHalfOpen = true
    numbered.on('end', endOfInput)
    numbered.on('drain', drain)
    numbered.on('error', ignore)
    numbered.on('close', lost)
    try {
      inbound.connectionOpened(
        id,
        javaAddress(socket.remoteAddress ?? ''),
        socket.remotePort ?? 0,
        protection,
      )
      inbound.flush()
    } catch (error) {
      this.caught(error)
    }
  }
}

function data(this: NumberedSocket, bytes: Buffer): void {
  const { inbound } = this
  try {
    inbound.bytesReceived(this.number, bytes)
    if (this.isSecure) flushAfterRecords(inbound, this)
    else inbound.flush()
  } catch (error) {
    this.caught(error)
  }
}

const unflushed = new Set<Inbound>()

/**
 * Each TLS record is an input of its own. If each got its own reply, in two records (TLS-15), a client's batches would split until every
 * request travelled alone.
 */
function flushAfterRecords(inbound: Inbound, socket: NumberedSocket): void {
  if (unflushed.has(inbound)) return
  unflushed.add(inbound)
  setImmediate(() => {
    unflushed.delete(inbound)
    try {
      inbound.flush()
    } catch (error) {
      socket.caught(error)
    }
  })
}

/** Handles a client's half-close. The server closes its side after the requests that only wait for a time slice. */
function endOfInput(this: NumberedSocket): void {
  if (this.inbound.answersWord?.(this.number) === true) return
  if (this.inbound.awaitsTimeSlice?.(this.number) === true) setImmediate(() => endOfInput.call(this))
  else this.end()
}

function drain(this: NumberedSocket): void {
  const { inbound } = this
  try {
    inbound.drained(this.number)
    inbound.flush()
  } catch (error) {
    this.caught(error)
  }
}

function lostFrom(sockets: Map<ConnectionNumber, NumberedSocket>) {
  return function (this: NumberedSocket): void {
    const { inbound } = this
    sockets.delete(this.number)
    try {
      inbound.connectionClosed(this.number)
      inbound.flush()
    } catch (error) {
      this.caught(error)
    }
  }
}

/** A reset is an end like any other: 'close' follows. */
function ignore(): void {}
