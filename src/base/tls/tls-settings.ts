/** The settings of TLS: of clients' connections (`ssl.X` in `zoo.cfg`), or of those between servers (`ssl.quorum.X`). */

export type StoreType = 'PEM' | 'PKCS12' | 'JKS'

/** A file with certificates, and in a key store with a private key. */
export interface StoreSettings {
  readonly location: string | null
  readonly password: string | null
  /** A file with the password, which replaces `password`. */
  readonly passwordPath: string | null
  /** Null: the file's content decides. */
  readonly type: StoreType | null
}

export type TlsVersion = 'TLSv1.2' | 'TLSv1.3'

export interface TlsSettings {
  /** How the names of its keys begin, for messages. */
  readonly prefix: 'ssl.' | 'ssl.quorum.'
  /** The certificate that this server shows, and its key. */
  readonly keyStore: StoreSettings
  /** The authorities whose certificates it accepts. */
  readonly trustStore: StoreSettings
  /** If it has a location, it replaces `keyStore` when this server connects to another one. */
  readonly clientKeyStore: StoreSettings
  /** If it has a location, it replaces `trustStore` for the connections that this server accepts. */
  readonly serverTrustStore: StoreSettings
  /** Whether the other side of an accepted connection must have a certificate, may have one, or isn't asked. */
  readonly clientAuth: 'need' | 'want' | 'none'
  /** The newest version; the older one is offered too, unless `enabledProtocols` says otherwise. */
  readonly protocol: TlsVersion
  readonly enabledProtocols: readonly TlsVersion[] | null
  /** By their names in OpenSSL, the best first; null for Node's. */
  readonly ciphers: readonly string[] | null
  /** Whether a certificate must name the host that it comes from. `false` is for both directions. */
  readonly hostnameVerification: boolean
  /** Whether that holds for accepted connections too. */
  readonly clientHostnameVerification: boolean
  /** Whether a host may be named by the name that its address leads back to. */
  readonly allowReverseDnsLookup: boolean
  /** Whether revoked certificates are refused, by the lists in the trust store. */
  readonly crl: boolean
  /** Milliseconds that a handshake may take. */
  readonly handshakeTimeoutMs: number
}

const noStore: StoreSettings = { location: null, password: null, passwordPath: null, type: null }

/** The settings without any key in `zoo.cfg`: the defaults of Apache 3.9. */
export function defaultTls(prefix: TlsSettings['prefix']): TlsSettings {
  return {
    prefix,
    keyStore: noStore,
    trustStore: noStore,
    clientKeyStore: noStore,
    serverTrustStore: noStore,
    clientAuth: 'need',
    protocol: 'TLSv1.3',
    enabledProtocols: null,
    ciphers: null,
    hostnameVerification: true,
    clientHostnameVerification: prefix === 'ssl.quorum.',
    allowReverseDnsLookup: prefix === 'ssl.quorum.',
    crl: false,
    handshakeTimeoutMs: 5000,
  }
}

/**
 * Translates the names of cipher suites: Java uses those of the standard, OpenSSL mostly its own.
 * `TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256` is `ECDHE-RSA-AES128-GCM-SHA256`. Names of TLS 1.3, and OpenSSL's, stay.
 */
export function openSslCipher(name: string): string {
  const [, exchange, cipher] = /^(?:TLS|SSL)_(\w+)_WITH_(\w+)$/.exec(name) ?? []
  if (exchange === undefined || cipher === undefined) return name
  const short = cipher
    .replace(/^(AES|CAMELLIA|ARIA)_(\d+)_/, '$1$2-')
    .replace(/^(AES\d+)-CBC_/, '$1-')
    .replace(/^3DES_EDE_CBC_/, 'DES-CBC3-')
    .replace(/^(CHACHA20_POLY1305)_SHA256$/, '$1')
    .replaceAll('_', '-')
  // RSA is the exchange that OpenSSL leaves out.
  return exchange === 'RSA' ? short : `${exchange.replaceAll('_', '-')}-${short}`
}

/** An error in a key store, a trust store or a certificate. The message has the file, the alias, the reason and what to do. */
export class TlsError extends Error {
  override readonly name = 'TlsError'
}
