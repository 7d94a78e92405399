/** Does the TLS handshakes of accepted connections, and refuses those without a certificate that the settings require. */
import type { X509Certificate } from 'node:crypto'
import type { Socket } from 'node:net'
import { createServer, type Server, type TLSSocket } from 'node:tls'
import { foreignProtocol, isTls } from '../../../core/wire/foreign-protocol.js'
import { subjectName } from '../../../base/tls/subject-name.js'
import { setTimeout } from '../../../base/io/real-time.js'
import { reasonOf } from '../../../base/platform/connect-first.js'
import type { Counter } from '../../metrics/metric-group.js'
import type { TlsMetrics } from '../../metrics/tls-metrics.js'
import { firstBytes } from './first-byte.js'
import type { TlsContext } from './tls-context.js'

export interface ClientLogFields {
  readonly peer: string
  /** The subject of the client's certificate, as ACLs name it. */
  readonly subject?: string
}

interface HandshakesOptions {
  readonly context: TlsContext
  readonly metrics: TlsMetrics
  /** How many may be in progress; 0 or less: any number. */
  readonly limit?: number
  /** Whether a client must show a certificate. */
  readonly isRequired: boolean
  /** Milliseconds in which a client must begin. */
  readonly timeout: number
  /** A connection is ready. `certificate` is accepted; undefined: there is none. */
  readonly accepted: (socket: TLSSocket, certificate: X509Certificate | undefined) => void
  readonly refused: (client: ClientLogFields, reason: string) => void
}

interface PendingHandshake {
  readonly socket: Socket
  readonly peer: string
  readonly closed: () => void
}

/** Milliseconds until a refused connection is dropped. */
const lingerMs = 1000

export class Handshakes {
  private readonly server: Server
  /** By {@link addressesOf}: Node makes another socket for TLS. */
  private readonly pending = new Map<string, PendingHandshake>()

  constructor(private readonly options: HandshakesOptions) {
    const { context, isRequired, metrics } = options
    metrics.countPending = () => this.pending.size
    // OpenSSL then sends an alert to clients without a certificate.
    this.server = createServer({ ...context.serverOptions(), rejectUnauthorized: isRequired })
      .on('secureConnection', (socket) => void this.check(socket))
      .on('tlsClientError', (error, socket) => this.fail(socket, error))
    if (isRequired) this.server.on('keylog', (_secret, socket) => leaveVerdict(socket))
    context.onReload(() => this.server.setSecureContext(context.serverOptions()))
  }

  /** @param socket has received nothing, or has the received bytes in its buffer */
  async start(socket: Socket): Promise<void> {
    const { limit = 0, timeout, metrics } = this.options
    const { remoteAddress = '', remotePort = 0 } = socket
    const peer = remoteAddress.includes(':')
      ? `[${remoteAddress}]:${remotePort}`
      : `${remoteAddress}:${remotePort}`
    const refuse = (reason: string, counter?: Counter): void => {
      this.report({ peer }, reason, counter)
      socket.destroy()
    }
    if (limit > 0 && this.pending.size >= limit)
      return refuse(`${limit} TLS handshakes are in progress already`, metrics.exceeded) // TLS-41
    const addresses = addressesOf(socket)
    let hasBegun = false
    const closed = (): void => {
      if (this.pending.delete(addresses) && hasBegun) this.report({ peer }, handshakeFault(hungUp))
    }
    this.pending.set(addresses, { socket, peer, closed })
    socket.once('close', closed).on('error', () => {}) // 'close' follows
    const head = await firstBytes(socket, timeout)
    if (socket.destroyed) return // as health checks do
    if (head === undefined) return refuse(`it sent nothing within ${timeout} ms`) // TLS-13
    if (!isTls(head))
      return refuse(`${foreignProtocol(head) ?? 'it speaks plain text'}, and this port takes TLS`) // TLS-10
    hasBegun = true
    this.server.emit('connection', socket)
  }

  /** Drops the connections whose handshake is in progress. */
  stop(): void {
    const sockets = [...this.pending.values()].map(({ socket }) => socket)
    this.pending.clear()
    for (const socket of sockets) socket.destroy()
  }

  private async check(socket: TLSSocket): Promise<void> {
    socket.on('error', () => {}) // 'close' follows
    const refusal = await this.options.context.refusalOf(socket)
    const pending = this.take(socket)
    if (pending === undefined) return // closed meanwhile
    const certificate = socket.getPeerX509Certificate()
    if (refusal === undefined) return this.options.accepted(socket, certificate)
    // TLS-22
    const subject = certificate && { subject: subjectName(certificate.raw) }
    this.report({ peer: pending.peer, ...subject }, refusal)
    // The end of TLS tells the client that the connection wasn't lost. A reset could overtake it.
    socket.end().resume()
    setTimeout(() => socket.destroy(), lingerMs).unref()
  }

  /** OpenSSL has sent an alert, if the client speaks TLS. */
  private fail(socket: TLSSocket, error: Error): void {
    const pending = this.take(socket)
    if (pending !== undefined) this.report({ peer: pending.peer }, handshakeFault(error))
    socket.destroy()
  }

  private report(client: ClientLogFields, reason: string, counter = this.options.metrics.failed): void {
    counter.value++
    this.options.refused(client, reason)
  }

  /** The handshake is over. @returns undefined if the connection is closed already */
  private take(socket: TLSSocket): PendingHandshake | undefined {
    const addresses = addressesOf(socket)
    const pending = this.pending.get(addresses)
    pending?.socket.off('close', pending.closed)
    this.pending.delete(addresses)
    return pending
  }
}

/**
 * Node's option also closes connections whose certificate OpenSSL doesn't accept, before {@link TlsContext.refusalOf} can validate it and
 * the log can name it. `keylog` is the only event that has the socket before that. Its secret isn't used.
 */
function leaveVerdict(socket: TLSSocket): void {
  Object.assign(socket, { _rejectUnauthorized: false })
}

const hungUp = Object.assign(new Error('closed'), { code: 'ECONNRESET' })

const addressesOf = ({ localAddress, localPort, remoteAddress, remotePort }: Socket): string =>
  `${localAddress} ${localPort} ${remoteAddress} ${remotePort}`

/** What a client's alert says about the server's certificate. */
const distrust =
  /alert (unknown ca|bad certificate|certificate unknown|certificate expired|certificate revoked|unsupported certificate|access denied)/

/**
 * Why a TLS handshake has failed, in words for an operator instead of OpenSSL's.
 * @param error of `node:tls`; OpenSSL's have a `reason`
 */
export function handshakeFault(error: Error & { readonly reason?: string; readonly code?: string }): string {
  const { reason, code } = error
  if (reason === undefined) {
    if (code === 'ERR_TLS_HANDSHAKE_TIMEOUT') return 'its TLS handshake takes too long'
    return code === 'ECONNRESET' ? 'it ended the connection during the TLS handshake' : reasonOf(error)
  }
  if (reason === 'peer did not return a certificate') return 'it shows no certificate'
  if (reason === 'http request') return 'it speaks HTTP, and this port takes TLS'
  if (reason === 'wrong version number') return 'it speaks plain text, and this port takes TLS'
  const alert = distrust.exec(reason)
  if (alert !== null)
    return `it doesn't accept this server's certificate (${alert[1]}); its trust store must have the authority that signed it`
  if (reason === 'unsupported protocol' || reason === 'no shared cipher')
    return `no version or cipher of TLS suits both sides (${reason})`
  return `no TLS connection (${reason})`
}
