/** Keys, certificates and rules for TLS connections, as `node:tls` takes them. */
import { unwatchFile, watchFile } from 'node:fs'
import { constants, type X509Certificate } from 'node:crypto'
import type { ConnectionOptions, TlsOptions, TLSSocket } from 'node:tls'
import { nameHost } from '../../../base/io/tls-options.js'
import type { Logger } from '../../../base/platform/logger.js'
import { reasonOf } from '../../storage/errors.js'
import type { TlsSettings } from '../../../base/tls/tls-settings.js'
import type { ClientSuspicion } from './client-certificates.js'
import { type Material, readMaterial } from './key-material.js'
import { formatNames, misnamed, type NameService, namesAnyHost, systemNames } from './named-host.js'

/** What a member knows about the servers that may connect to it. */
interface KnownEnsemble {
  /** The hosts of all `server.N` lines. */
  readonly hosts: readonly string[]
  readonly names?: NameService | undefined
  readonly suspect: ClientSuspicion
}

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
      // No session tickets: a resumed session would reuse an earlier verification of the certificate. No renegotiation, as in Apache.
      secureOptions: constants.SSL_OP_NO_TICKET | constants.SSL_OP_NO_RENEGOTIATION,
    }
  }

  /** For `tls.connect`, which then accepts every certificate: ask {@link refusalOf}. @param host its name or address */
  clientOptions(host: string): ConnectionOptions {
    return {
      ...this.material.client.options,
      ...nameHost(host),
      rejectUnauthorized: false,
      checkServerIdentity: () => undefined,
    }
  }

  /**
   * TLS-20: verifies the peer's certificate and host name. Returns the reason to close the connection, or undefined.
   * @param host the name by which this server has connected to the peer; undefined for an inbound connection
   * @param ensemble if the peer claims to be a server
   */
  async refusalOf(socket: TLSSocket, host?: string, ensemble?: KnownEnsemble): Promise<string | undefined> {
    const { hostnameVerification, clientHostnameVerification, allowReverseDnsLookup } = this.settings
    const isInbound = host === undefined
    const { certificates = [], refusal } = this.validate(socket, isInbound)
    const [certificate] = certificates
    if (refusal !== undefined || certificate === undefined) return refusal
    const { hosts = [], names = systemNames } = ensemble ?? {}
    const reverse = allowReverseDnsLookup ? names.reverse : undefined
    if (hostnameVerification && (!isInbound || clientHostnameVerification)) {
      const from = { address: socket.remoteAddress ?? '', name: host, others: hosts }
      const wrongName = await misnamed(certificate, from, reverse, names.resolve) // TLS-21
      if (wrongName !== undefined) return wrongName
    }
    // TLS-66
    const listed = isInbound ? hosts : [host, ...hosts]
    if (ensemble === undefined || (await namesAnyHost(certificate, listed, reverse, names.resolve)))
      return undefined
    const why = await ensemble.suspect(certificates, this.material[isInbound ? 'server' : 'client'].trust)
    return (
      why &&
      `its certificate is for ${formatNames(certificate)}, which is no host in the list of members, and ${why}; if it is a server, list its host first, or give clients an authority of their own in ssl.trustStore`
    )
  }

  /** Verifies only the certificate, so it needs no DNS. With `clientAuth=want`, an inbound peer may omit its certificate. */
  validate(
    socket: TLSSocket,
    isInbound = true,
  ): { readonly certificates?: readonly X509Certificate[]; readonly refusal?: string | undefined } {
    const { clientAuth } = this.settings
    if (isInbound && clientAuth === 'none') return {}
    const certificates = readPeerChain(socket)
    if (certificates.length === 0)
      return isInbound && clientAuth === 'want' ? {} : { refusal: 'it shows no certificate' }
    const use = isInbound ? 'client' : 'server'
    const { trust } = this.material[isInbound ? 'server' : 'client']
    const problem = trust.refusalOf({ certificates, use, isVerified: socket.authorized })
    return { certificates, refusal: problem && `its certificate is not accepted: ${problem}` }
  }
}

/** The other side's certificates, its own first. */
function readPeerChain(socket: TLSSocket): readonly X509Certificate[] {
  const certificates: X509Certificate[] = []
  for (let each = socket.getPeerX509Certificate(); each !== undefined; each = each.issuerCertificate)
    certificates.push(each)
  return certificates
}
