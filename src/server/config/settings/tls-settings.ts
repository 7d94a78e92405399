/** The settings for TLS: the same table for clients (`ssl.X`) and between servers (`ssl.quorum.X`). */
import {
  openSslCipher,
  defaultTls,
  type StoreSettings,
  type StoreType,
  type TlsSettings,
  type TlsVersion,
} from '../../../base/tls/tls-settings.js'
import {
  address,
  combined,
  decodedInt,
  flag,
  int,
  listOf,
  optional,
  parsed,
  type Setting,
} from './setting.js'

const versions: Readonly<Record<string, TlsVersion>> = {
  'tlsv1.2': 'TLSv1.2',
  'tlsv1.3': 'TLSv1.3',
  tls: 'TLSv1.3',
}
const storeTypes = ['PEM', 'PKCS12', 'JKS'] as const
const clientAuths = ['need', 'want', 'none'] as const

/** A file with certificates, by its keys. */
function store(key: string, { keyStore: initial }: TlsSettings, content: string): Setting<StoreSettings> {
  const part = (name: string, expects: string, about: string) =>
    parsed<string | null>(`${key}.${name}`, null, { expects, about, read: (value) => value || null })
  return combined(initial, {
    location: part('location', 'the path of a file', content),
    password: part('password', 'a password', 'The password of that store.'),
    passwordPath: part('passwordPath', 'the path of a file', 'A file whose content overrides that password.'),
    type: parsed<StoreType | null>(`${key}.type`, null, {
      expects: 'PEM, PKCS12 or JKS',
      default: 'by the content',
      about: 'The format of the file.',
      read: (value) => (value === '' ? null : storeTypes.find((type) => type === value.toUpperCase())),
    }),
  })
}

/** The settings of one kind of connections. @param others what is at their other ends */
export function ssl(prefix: TlsSettings['prefix'], others: string): Setting<TlsSettings> {
  const initial = defaultTls(prefix)
  const flagOf = (
    name: 'hostnameVerification' | 'clientHostnameVerification' | 'allowReverseDnsLookup' | 'crl',
    about: string,
  ) => flag(`${prefix}${name}`, initial[name], { about })
  return combined(initial, {
    keyStore: store(
      `${prefix}keyStore`,
      initial,
      'The certificate of this server with its chain, and its private key. The file can contain one certificate for each kind of key.',
    ),
    trustStore: store(`${prefix}trustStore`, initial, `The certificates of ${others}, or of their CAs.`),
    clientKeyStore: store(
      `${prefix}client.keyStore`,
      initial,
      `Replaces \`${prefix}keyStore\` for outgoing connections, such as those of \`zoospec status\`.`,
    ),
    serverTrustStore: store(
      `${prefix}server.trustStore`,
      initial,
      `Replaces \`${prefix}trustStore\` for incoming connections.`,
    ),
    clientAuth: parsed(`${prefix}clientAuth`, initial.clientAuth, {
      expects: 'need, want or none',
      about: `Whether ${others} must have a certificate, may have one, or aren’t asked for it.`,
      read: (value) => clientAuths.find((each) => each === (value.toLowerCase() || 'need')),
    }),
    protocol: parsed(`${prefix}protocol`, initial.protocol, {
      expects: 'TLSv1.3 or TLSv1.2',
      about: 'The newest version of TLS. With `TLSv1.3`, 1.2 is offered too.',
      read: (value) => versions[value.toLowerCase()],
    }),
    enabledProtocols: parsed(`${prefix}enabledProtocols`, initial.enabledProtocols, {
      expects: 'TLSv1.3, TLSv1.2 or both, separated by a comma',
      default: `by \`${prefix}protocol\``,
      about: 'The versions of TLS that are offered.',
      read: (value) => {
        const named = listOf(value).map((each) => versions[each.toLowerCase()])
        return named.length > 0 && named.every((each) => each !== undefined) ? named : undefined
      },
    }),
    ciphers: parsed(`${prefix}ciphersuites`, initial.ciphers, {
      expects: 'cipher suites by their names in Java or OpenSSL, separated by commas',
      default: 'those of Node.js',
      about: 'The cipher suites that are offered, the best first.',
      read: (value) => {
        const ciphers = listOf(value).map(openSslCipher)
        return ciphers.length > 0 ? ciphers : undefined
      },
    }),
    hostnameVerification: flagOf('hostnameVerification', 'Whether a certificate must name its host.'),
    clientHostnameVerification: flagOf(
      'clientHostnameVerification',
      `Whether the host names of ${others} that connect are verified, too.`,
    ),
    allowReverseDnsLookup: flagOf(
      'allowReverseDnsLookup',
      'Whether that verification accepts a name from a reverse DNS lookup.',
    ),
    crl: flagOf(
      'crl',
      'Whether revoked certificates are rejected. The trust store must be a PEM file that has the revocation list of each authority, too.',
    ),
    handshakeTimeoutMs: parsed(`${prefix}handshakeDetectionTimeoutMillis`, initial.handshakeTimeoutMs, {
      expects: 'a whole number',
      about: 'Milliseconds that a TLS handshake may take; less than 1 for the default.',
      read: (value) => {
        if (!/^[+-]?\d+$/.test(value)) return undefined
        return Number(value) < 1 ? initial.handshakeTimeoutMs : Number(value)
      },
    }),
  })
}

/** In the order of the documentation. */
export const tlsSettings = {
  secureClientPort: int<number | null>('secureClientPort', null, {
    max: 65_535,
    default: 'none',
    about:
      'The port for clients that use TLS; 0 picks a free one. If `clientPort` is not set, this is the only port for clients.',
  }),
  secureClientPortAddress: address('secureClientPortAddress', '127.0.0.1', {
    about: 'The address to listen on for TLS, written as `clientPortAddress`.',
  }),
  clientPortUnification: flag('client.portUnification', false, {
    about:
      'Whether `clientPort` accepts both TLS and plain text, so that you can move clients to TLS one at a time.',
  }),
  tls: ssl('ssl.', 'clients'),
  clientCertReload: flag('client.certReload', false, {
    about: 'Whether the key store and the trust store are read again when they change.',
  }),
  outstandingHandshakeLimit: decodedInt('netty.server.outstandingHandshake.limit', -1, {
    min: -1,
    about: 'The limit of TLS handshakes in progress. Further connections are closed; 0 or less for no limit.',
  }),
  x509SuperUser: optional('X509AuthenticationProvider.superUser', {
    expects: 'the subject of a certificate, such as CN=admin,O=Example',
    about: 'The super user by certificate, who may do everything.',
  }),
}
