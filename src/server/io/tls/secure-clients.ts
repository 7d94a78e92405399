/** Accepts clients by TLS: on a port of their own, or on one for plain text too. */
import type { Socket } from 'node:net'
import type { Logger } from '../../../base/platform/logger.js'
import type { ServerConfig } from '../../config/config.js'
import type { TlsMetrics } from '../../metrics/tls-metrics.js'
import type { TlsProtection } from '../../outside.js'
import { kindOf, RepeatLimit } from '../../repeat-limit.js'
import { certifiedIdentities } from '../../../base/tls/certified-identities.js'
import { firstByte } from './first-byte.js'
import { Handshakes } from './handshakes.js'
import { TlsContext } from './tls-context.js'
import { clearInterval, elapsed, setInterval, type Timer } from '../../../base/io/real-time.js'

export class SecureClients {
  private readonly handshakes: Handshakes
  /** Connections that may still turn out to be plain text. */
  private readonly silent = new Set<Socket>()
  private readonly refusals: RepeatLimit
  private readonly timer: Timer
  private readonly unwatch: (() => void) | undefined

  private constructor(
    context: TlsContext,
    private readonly config: ServerConfig,
    logger: Logger,
    metrics: TlsMetrics,
    accept: (socket: Socket, protection: TlsProtection) => void,
  ) {
    const { outstandingHandshakeLimit: limit, x509SuperUser, clientCertReload, tls } = config
    this.refusals = new RepeatLimit((fields, message) => logger.warn(fields, message))
    this.handshakes = new Handshakes({
      context,
      metrics,
      limit,
      isRequired: tls.clientAuth === 'need',
      timeout: tls.handshakeTimeoutMs,
      accepted: (socket, certificate) =>
        accept(socket, {
          identities: certificate === undefined ? [] : certifiedIdentities(certificate.raw, x509SuperUser),
        }),
      refused: (client, reason) =>
        this.refusals.write(kindOf(reason), elapsed(), { ...client }, `TLS connection refused: ${reason}`),
    })
    this.timer = setInterval(() => this.refusals.tick(elapsed()), 1000).unref()
    if (clientCertReload) this.unwatch = context.watch()
  }

  /** Throws `TlsError` if a file is missing or wrong. @param accept a client's handshake is done */
  static async load(
    config: ServerConfig,
    logger: Logger,
    metrics: TlsMetrics,
    accept: (socket: Socket, protection: TlsProtection) => void,
  ): Promise<SecureClients> {
    return new SecureClients(await TlsContext.load(config.tls, logger), config, logger, metrics, accept)
  }

  /** A connection on the port for TLS (TLS-10). */
  start(socket: Socket): void {
    void this.handshakes.start(socket)
  }

  /** A connection on a port for both (TLS-12). */
  async startEither(socket: Socket, acceptPlain: (socket: Socket) => void): Promise<void> {
    this.silent.add(socket)
    socket.on('error', () => {}) // 'close' follows
    const found = await firstByte(socket, this.config.sessionlessCnxnTimeout)
    this.silent.delete(socket)
    if (found === 'tls') return void this.handshakes.start(socket)
    if (found === undefined) return void socket.destroy() // TLS-13
    acceptPlain(socket)
    socket.resume()
  }

  /** Drops the connections that aren't accepted yet. */
  stop(): void {
    this.unwatch?.()
    clearInterval(this.timer)
    this.handshakes.stop()
    for (const socket of this.silent) socket.destroy()
  }
}
