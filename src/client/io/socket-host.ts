/** Runs a client with the sockets and timers of this process. */
import { randomUUID } from 'node:crypto'
import { tracingChannel } from 'node:diagnostics_channel'
import { createConnection, type Socket } from 'node:net'
import { connect as connectByTls, type ConnectionOptions } from 'node:tls'
import type { ServerAddress } from '../connection-string.js'
import type { SessionConnection } from '../session/session-connection.js'
import type { Runtime } from '../start-client.js'
import type { TracedCall } from '../shared-session.js'
import {
  clearInterval,
  clearTimeout,
  nextTick,
  setInterval,
  setTimeout,
  type Timer,
} from '../../base/io/real-time.js'
import { nameHost, weakKeyAdvice } from '../../base/io/tls-options.js'
import * as real from '../../base/io/real-time.js'

/** Milliseconds that a server has for the answer to `isro`. */
const isroTimeout = 1000

const requests = tracingChannel<TracedCall>('zookeeper:request')

function traced<T>(call: TracedCall, run: () => Promise<T>): Promise<T> {
  return requests.hasSubscribers ? requests.tracePromise(run, call) : run()
}

export class SocketHost implements Runtime {
  connection!: SessionConnection
  readonly newId = randomUUID
  readonly holding = holdProcess()
  readonly traced = traced
  readonly now = bootClock()
  /** The address of the last attempt. */
  server = ''
  private socket: Socket | undefined
  private readonly addresses: readonly ServerAddress[]
  private turn = 0
  readonly usesTls: boolean

  /** CLIENT-10: shuffles the addresses. `turn` then advances through them round-robin. */
  constructor(
    addresses: readonly ServerAddress[],
    private readonly tls: ConnectionOptions | undefined,
  ) {
    this.usesTls = tls !== undefined
    this.addresses = addresses
      .map((address) => ({ address, place: Math.random() }))
      .sort((a, b) => a.place - b.place)
      .map(({ address }) => address)
  }

  open(isAgain = false): void {
    if (isAgain) this.turn--
    const address = this.addresses[this.turn++ % this.addresses.length]!
    this.server = address.host.includes(':')
      ? `[${address.host}]:${address.port}`
      : `${address.host}:${address.port}`
    const socket = this.socketTo(address, () => ifCurrent(() => this.connection.opened()))
    this.socket = socket
    const ifCurrent = (action: () => void): void => {
      if (this.socket === socket) action()
    }
    let failure: string | undefined
    socket.on('data', (bytes: Buffer) => ifCurrent(() => this.connection.received(bytes)))
    // 'close' follows
    socket.on('error', (error) => (failure = this.tls === undefined ? error.message : serverFault(error)))
    socket.on('close', () =>
      ifCurrent(() => {
        this.socket = undefined
        this.connection.lost(failure)
      }),
    )
  }

  send(bytes: Uint8Array): void {
    const { socket } = this
    if (socket === undefined) return
    if (socket.writableCorked === 0) {
      // Batches the requests of one tick into a single write.
      socket.cork()
      nextTick(() => socket.uncork())
    }
    socket.write(bytes)
  }

  close(): void {
    const { socket } = this
    this.socket = undefined
    socket?.destroy()
  }

  /** CLIENT-73: a server that takes writes is the next one to connect to. */
  askWritable(answered: (isWritable: boolean) => void): void {
    const turn = this.turn++
    let answer = ''
    const socket = this.socketTo(this.addresses[turn % this.addresses.length]!, () => socket.write('isro'))
    socket.setTimeout(isroTimeout, () => socket.destroy())
    socket.on('data', (bytes: Buffer) => (answer += bytes.toString('latin1')))
    socket.on('error', () => {}) // 'close' follows
    socket.on('close', () => {
      const isWritable = answer.startsWith('rw')
      if (isWritable) this.turn = turn
      answered(isWritable)
    })
  }

  after(ms: number, action: () => void): () => void {
    const timer = setTimeout(action, ms).unref()
    return () => clearTimeout(timer)
  }

  warn(message: string): void {
    process.emitWarning(message, 'ZooKeeperWarning')
  }

  random(): number {
    return Math.random()
  }

  private socketTo({ host, port }: ServerAddress, connected: () => void): Socket {
    const socket =
      this.tls === undefined
        ? createConnection({ host, port, noDelay: true }, connected)
        : connectByTls({ ...nameHost(host), ...this.tls, host, port }, connected).setNoDelay(true) // CLIENT-75, CLIENT-76
    return socket.unref()
  }
}

/** Sockets and timers don't keep the process alive; what the application waits for does. */
function holdProcess(): Runtime['holding'] {
  const longest = 2 ** 31 - 1
  let [count, timer] = [0, undefined as Timer | undefined]
  const letGo = (): void => {
    if (--count === 0) clearInterval(timer)
  }
  // All promises share these two handlers, which saves closures when many iterators wait.
  const done = <T>(value: T): T => {
    letGo()
    return value
  }
  const failed = (error: unknown): never => {
    letGo()
    throw error
  }
  return (promise) => {
    if (count++ === 0) timer = setInterval(() => {}, longest)
    return promise.then(done, failed)
  }
}

/** Smaller differences between the two clocks come from corrections of the time of day. */
const shortestSleep = 1000

/**
 * A monotonic clock that counts the time in which the machine sleeps, like Linux's CLOCK_BOOTTIME. Node's own one stands still.
 * @returns a function with the milliseconds since any time
 */
export function bootClock(steady = real.elapsed, timeOfDay = real.timeOfDay): () => number {
  let [asleep, difference] = [0, timeOfDay() - steady()]
  return () => {
    const now = steady()
    const ahead = timeOfDay() - now - difference
    difference += ahead
    // A time of day that is set forward looks the same: then a lease ends early, which is safe.
    if (ahead > shortestSleep) asleep += ahead
    return now + asleep
  }
}

/** Codes of Node.js for certificates that no trusted authority has signed. */
const untrusted =
  /^(SELF_SIGNED_CERT_IN_CHAIN|DEPTH_ZERO_SELF_SIGNED_CERT|UNABLE_TO_(VERIFY_LEAF_SIGNATURE|GET_ISSUER_CERT(_LOCALLY)?))$/

const wantsCertificate =
  /alert (certificate required|bad certificate|handshake failure|unknown ca|certificate unknown)/

/**
 * Why a client has no TLS connection to a server, and what to change, in words instead of OpenSSL's.
 * @param error of a connection by `node:tls`
 */
function serverFault(error: Error & { readonly reason?: string; readonly code?: string }): string {
  const { code = '', reason = '', message } = error
  if (untrusted.test(code))
    return `its certificate isn't signed by a trusted authority (${message}); expected the authority's certificate as the option tls.ca`
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `its certificate is for another name (${message}); the option tls.servername can name the one in the certificate`
  if (/key too weak/i.test(message)) return `its certificate has a key that is too short: ${weakKeyAdvice}`
  if (wantsCertificate.test(reason))
    return `it serves only clients with a certificate that it accepts (${reason}); expected the options tls.cert and tls.key`
  if (reason === 'wrong version number' || /before secure TLS connection/.test(message))
    return `it doesn't answer by TLS; expected a port for TLS (secureClientPort), or no option tls`
  return message
}
