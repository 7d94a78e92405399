/** TLS between servers: sockets to other servers' ports, and sockets that this server's ports accept (TLS-60). */
import type { Socket } from 'node:net'
import { connect, createServer, type TLSSocket } from 'node:tls'
import { reasonOf } from '../../../base/platform/connect-first.js'
import type { Logger } from '../../../base/platform/logger.js'
import { PeerRefusal } from '../../../base/platform/peer-network.js'
import { resetSocket } from '../../../base/io/reset-socket.js'
import type { SocketSecurity } from './socket-peer-network.js'
import type { ClientSuspicion } from '../tls/client-certificates.js'
import { firstByte } from '../tls/first-byte.js'
import type { NameService } from '../tls/named-host.js'
import type { TlsContext } from '../tls/tls-context.js'

interface PeerTlsOptions {
  readonly context: TlsContext
  /** `sslQuorum`: this server connects by TLS. */
  readonly isEncrypted: boolean
  /** `portUnification`: its ports accept plain connections, too. */
  readonly acceptsPlain: boolean
  /** `sslQuorumReloadCertFiles` */
  readonly reloads: boolean
  /** The hosts of all `server.N` lines. */
  readonly hosts: () => readonly string[]
  readonly suspect: ClientSuspicion
  /** The system's by default. */
  readonly names?: NameService
  /** Milliseconds that a handshake may take. */
  readonly timeout: number
  readonly logger: Logger
}

export class PeerTls implements SocketSecurity {
  private openPorts = 0
  private unwatch = (): void => {}

  constructor(private readonly options: PeerTlsOptions) {}

  /** Watches the files while this server takes part in the ensemble. */
  opened(): () => void {
    const { context, reloads } = this.options
    if (reloads && this.openPorts++ === 0) this.unwatch = context.watch()
    return () => {
      if (reloads && --this.openPorts === 0) this.unwatch()
    }
  }

  async accept(socket: Socket): Promise<Socket | undefined> {
    const peer = `${socket.remoteAddress}:${socket.remotePort}`
    const { context, hosts, names, suspect } = this.options
    let accepted: TLSSocket | undefined
    try {
      const first = await this.firstAllowed(socket)
      if (first !== 'tls') return first && socket
      accepted = await handshake(socket, context)
      const refusal = await context.refusalOf(accepted, undefined, { hosts: hosts(), names, suspect }) // TLS-63
      if (refusal !== undefined) throw new PeerRefusal(refusal)
      return accepted
    } catch (error) {
      this.options.logger.warn({ peer }, `a server was refused: ${reasonOf(error)}`)
      // A reset, so that the other server can tell it from the usual end of a connection.
      resetSocket(socket, accepted)
      return undefined
    }
  }

  /** How the connection begins; undefined if it ends first. Throws the reason why it is refused. */
  private async firstAllowed(socket: Socket): Promise<'tls' | 'plain' | undefined> {
    const { acceptsPlain, timeout } = this.options
    const first = await firstByte(socket, timeout)
    if (first === undefined && !socket.destroyed)
      throw new PeerRefusal(`it sent nothing within ${timeout} ms`) // TLS-65
    // TLS-61
    if (first === 'plain' && !acceptsPlain)
      throw new PeerRefusal('it speaks plain text, and sslQuorum demands TLS')
    return first
  }

  async connect(socket: Socket, host: string): Promise<Socket> {
    const { context, isEncrypted, hosts, names, suspect } = this.options
    if (!isEncrypted) return socket
    const secured = connect({ ...context.clientOptions(host), socket })
    await new Promise<void>((resolve, reject) => {
      secured.once('secureConnect', resolve)
      secured.on('error', (error) => reject(handshakeFailed(error)))
    })
    const refusal = await context.refusalOf(secured, host, { hosts: hosts(), names, suspect })
    if (refusal !== undefined) throw new PeerRefusal(refusal)
    this.explainReset(secured)
    return secured
  }

  /** The other server checks this one's certificate last, when the connection is complete for this side. */
  private explainReset(socket: TLSSocket): void {
    const { remoteAddress, remotePort } = socket
    socket.on('error', (error) => {
      if (socket.bytesRead > 0) return
      this.options.logger.warn(
        { peer: `${remoteAddress}:${remotePort}` },
        `another server ended the connection after the TLS handshake (${reasonOf(error)}): it may refuse this server's certificate; its log has the reason`,
      )
    })
  }
}

/** The error of OpenSSL, or that of the socket. */
function handshakeFailed(error: Error & { readonly reason?: string }): PeerRefusal {
  return new PeerRefusal(`no TLS connection: ${error.reason ?? reasonOf(error)}`)
}

/** The server's side of a handshake. A `Server` that doesn't listen does it, as Node documents. */
function handshake(socket: Socket, context: TlsContext): Promise<TLSSocket> {
  return new Promise((resolve, reject) => {
    const server = createServer(context.serverOptions(), (secured) => {
      secured.on('error', () => {}) // 'close' follows
      resolve(secured)
    })
    server.on('tlsClientError', (error) => reject(handshakeFailed(error)))
    server.emit('connection', socket)
  })
}
