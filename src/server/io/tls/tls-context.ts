/** Keys, certificates and rules for TLS connections, as `node:tls` takes them. */
import { unwatchFile, watchFile } from 'node:fs'
import { constants, type X509Certificate } from 'node:crypto'
import type { ConnectionOptions, TlsOptions, TLSSocket } from 'node:tls'
import type { Logger } from '../../../base/platform/logger.js'
import { reasonOf } from '../../storage/errors.js'
import type { TlsSettings } from '../../../base/tls/tls-settings.js'
import { type Material, readMaterial } from './key-material.js'
import { misnamed, systemNames } from './named-host.js'

/** Milliseconds between two polls of the key store and the trust store. */
const watchInterval = 500

export class TlsContext {
  private readonly reloaded: (() => void)[] = []

  private constructor(
    private readonly settings: TlsSettings,
    private readonly logger: Logger,
    private material: Material,
  ) {}

  /** Throws {@link TlsError} if a file is missing or wrong. */
  static async load(settings: TlsSettings, logger: Logger): Promise<TlsContext> {
    return new TlsContext(settings, logger, await readMaterial(settings, logger))
  }

  /** Reads the files again, for connections from now on. Wrong files are reported, and the earlier ones stay in use. */
  async reload(): Promise<void> {
    const { settings, logger } = this
    try {
      this.material = await readMaterial(settings, logger)
    } catch (error) {
      logger.error({}, `${reasonOf(error)}; the earlier certificates stay in use`)
      return
    }
    logger.info({}, `${settings.prefix}keyStore and ${settings.prefix}trustStore were read again`)
    for (const listener of this.reloaded) listener()
  }

  onReload(listener: () => void): void {
    this.reloaded.push(listener)
  }

  /** Calls {@link reload} when a file changes. @returns a function that stops watching */
  watch(): () => void {
    const { keyStore, trustStore, clientKeyStore, serverTrustStore } = this.settings
    const files = [keyStore, trustStore, clientKeyStore, serverTrustStore].flatMap(
      ({ location }) => location ?? [],
    )
    const changed = (): void => void this.reload()
    for (const file of files) watchFile(file, { interval: watchInterval, persistent: false }, changed)
    return () => {
      for (const file of files) unwatchFile(file, changed)
    }
  }

  /**
   * For `tls.createServer`, which then accepts every certificate: ask {@link refusalOf} about each connection when its handshake is
   * done.
   */
  serverOptions(): TlsOptions {
    const { clientAuth, handshakeTimeoutMs } = this.settings
    return {
      ...this.material.server.options,
      requestCert: clientAuth !== 'none',
      rejectUnauthorized: false,
      handshakeTimeout: handshakeTimeoutMs,
      // No session tickets: a resumed session would reuse an earlier verification of the certificate.
      secureOptions: constants.SSL_OP_NO_TICKET,
    }
  }

  /** For `tls.connect`, which then accepts every certificate: ask {@link refusalOf}. @param host its name or address */
  clientOptions(host: string): ConnectionOptions {
    return {
      ...this.material.client.options,
      host,
      rejectUnauthorized: false,
      checkServerIdentity: () => undefined,
    }
  }

  /**
   * TLS-20: verifies the peer's certificate and host name. Returns the reason to close the connection, or undefined.
   * @param host the name by which this server has connected to the peer; undefined for an inbound connection
   * @param others further names that the certificate may have, if they resolve to the peer's address
   */
  async refusalOf(
    socket: TLSSocket,
    host?: string,
    others: readonly string[] = [],
    { resolve, reverse } = systemNames,
  ): Promise<string | undefined> {
    const { hostnameVerification, clientHostnameVerification, allowReverseDnsLookup } = this.settings
    const isInbound = host === undefined
    const { certificate, refusal } = this.validate(socket, isInbound)
    if (refusal !== undefined || certificate === undefined) return refusal
    if (!hostnameVerification || (isInbound && !clientHostnameVerification)) return undefined
    const from = { address: socket.remoteAddress ?? '', name: host, others }
    return misnamed(certificate, from, allowReverseDnsLookup ? reverse : undefined, resolve) // TLS-21
  }

  /** Verifies only the certificate, so it needs no DNS. With `clientAuth=want`, an inbound peer may omit its certificate. */
  validate(
    socket: TLSSocket,
    isInbound = true,
  ): { readonly certificate?: X509Certificate; readonly refusal?: string | undefined } {
    const { clientAuth } = this.settings
    if (isInbound && clientAuth === 'none') return {}
    const certificates = readPeerChain(socket)
    const [certificate] = certificates
    if (certificate === undefined)
      return isInbound && clientAuth === 'want' ? {} : { refusal: 'it shows no certificate' }
    const use = isInbound ? 'client' : 'server'
    const { trust } = this.material[isInbound ? 'server' : 'client']
    const problem = trust.refusalOf({ certificates, use, isVerified: socket.authorized })
    return { certificate, refusal: problem && `its certificate is not accepted: ${problem}` }
  }
}

/** The other side's certificates, its own first. */
function readPeerChain(socket: TLSSocket): readonly X509Certificate[] {
  const certificates: X509Certificate[] = []
  for (let each = socket.getPeerX509Certificate(); each !== undefined; each = each.issuerCertificate)
    certificates.push(each)
  return certificates
}
