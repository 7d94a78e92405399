/** The options of Java's own TLS and SASL. One that restricts access is obeyed or refused, since zoospec doesn't run on Java. */
import type { TlsSettings } from '../../../base/tls/tls-settings.js'
import { ConfigError } from '../config-error.js'
import type { ReadConfig } from '../read-config.js'

type Properties = Readonly<Record<string, string>>

/** Since Apache 3.10, the default of `ssl.crl` and `ssl.quorum.crl`. */
const checkRevocation = 'com.sun.net.ssl.checkRevocation'

/** Java's releases keep adding options, so an unknown one of these families counts as a restriction. */
const ofTls =
  /^(jdk\.(tls|certpath|security|disabled)|com\.sun\.(net\.ssl|security)|sun\.security\.ssl|ocsp)\./
const ofSasl = /^((javax\.security|jdk)\.sasl\.|sun\.security\.krb5\.principal$)/
/** It names a file that can disable any algorithm or mechanism. */
const ofBoth = 'java.security.properties'

/** Options of those families that restrict nothing, or only what zoospec never allows. */
const harmless = [
  /^(com\.sun\.net\.ssl\.checkRevocation|ocsp\.enable|jdk\.tls\.trustNameService)=false$/i,
  /^jdk\.tls\.(rejectClientInitiatedRenegotiation|ephemeralDHKeySize|maxHandshakeMessageSize|acknowledgeCloseNotify|allowLegacyResumption|allowUnsafeServerCertChange|trustNameService)=/,
  /^jdk\.tls\.(client|server)\.(enableSessionTicketExtension|enableStatusRequestExtension|enableCAExtension|sessionTicketTimeout|newSessionTicketCount)=/,
  /^jdk\.tls\.(client|server)\.protocols=(?=.*TLSv1\.2)(?=.*TLSv1\.3)/,
  /^jdk\.tls\.(maxCertificateChainLength|(client|server)\.maxInboundCertificateChainLength)=[1-9]\d+$/,
  /^(jdk\.tls\.allowLegacyMasterSecret|sun\.security\.ssl\.allowLegacyHelloMessages)=true$/i,
  /^(sun\.security\.ssl\.allowUnsafeRenegotiation|jdk\.security\.(allowNonCaAnchor|krb5\..*))=/,
  // They only say where Java finds certificates and revocation lists. With `crl`, a missing list keeps everybody out.
  /^com\.sun\.security\.(enableCRLDP|enableAIAcaIssuers|crl\.\w+)=/,
  /^javax\.security\.sasl\.qop=auth$/,
  /=$/,
]

/** The keys that override an option, without their prefix. */
const replacements: Readonly<Record<string, string>> = {
  [checkRevocation]: 'crl',
  'jdk.tls.server.protocols': 'enabledProtocols',
  'jdk.tls.client.protocols': 'enabledProtocols',
  'jdk.tls.server.cipherSuites': 'ciphersuites',
  'jdk.tls.client.cipherSuites': 'ciphersuites',
}

/** Changes the settings by `config.javaProperties`. Throws {@link ConfigError}. */
export function applyJavaSecurity(read: ReadConfig): void {
  const { config, places } = read
  const { [checkRevocation]: isChecked, ...others } = config.javaProperties
  if (isChecked?.toLowerCase() === 'true')
    for (const kind of ['tls', 'quorumTls'] as const)
      if (!places.has(`${config[kind].prefix}crl`)) config[kind] = { ...config[kind], crl: true }
  rejectJavaSecurity(others, read, 'Java’s options')
}

/** Throws {@link ConfigError} for an option that would restrict a server with these settings. @param source for messages */
export function rejectJavaSecurity(properties: Properties, read: ReadConfig, source: string): void {
  for (const [name, value] of Object.entries(properties)) {
    const instead = findRemedy(name, value, read)
    if (instead !== undefined)
      throw new ConfigError(
        `${source}: -D${name} may restrict access, and zoospec can't obey it; expected ${instead}`,
      )
  }
}

/** What to do about an option, to follow "expected "; undefined if it restricts nothing. */
function findRemedy(name: string, value: string, { config, places }: ReadConfig): string | undefined {
  const removed = 'no such option, if you can do without it'
  // Its policy can limit the hosts that may connect.
  if (name === 'java.security.manager') return /^(dis)?allow$/.test(value) ? undefined : removed
  if (harmless.some((option) => option.test(`${name}=${value}`))) return undefined
  if (config.jaasFile !== null && (name === ofBoth || ofSasl.test(name))) return removed
  if (name !== ofBoth && !ofTls.test(name)) return undefined
  // A server is a client of TLS only when it connects to other servers.
  const kinds: readonly TlsSettings[] = name.includes('.client.')
    ? [config.quorumTls]
    : [config.tls, config.quorumTls]
  const prefixes = kinds.flatMap(({ keyStore, prefix }) => (keyStore.location === null ? [] : prefix))
  const key = replacements[name]
  if (key === undefined) return prefixes.length > 0 ? removed : undefined
  const missing = prefixes.map((prefix) => prefix + key).filter((each) => !places.has(each))
  return missing.length > 0 ? `the same restriction in the key ${missing.join(' and in ')}` : undefined
}
