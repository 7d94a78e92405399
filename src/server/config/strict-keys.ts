/** Classifies the keys of `zoo.cfg` for `read-config.ts`. An invalid value of a strict key stops the start; others get a warning and their default. */
import { refusedKeys } from './refused-keys.js'

/** Keys that keep clients or servers out, or limit what they may do. */
const restricting = [
  /^(enforce\.auth\.|quorum\.auth\.|sslQuorum$|portUnification$|secureClientPort|java\.security\.)/,
  /^(sessionRequireClientSASLAuth|requireClientAuthScheme|sasl\.serverconfig|security\.auth_to_local|enforceQuota|release)$/,
  /^ssl\.(?!.*(handshakeDetectionTimeoutMillis|sslProvider)$)/,
  /^(clientPortAddress|metricsProvider\.httpHost|admin\.(enableServer|forceHttps|needClientAuth|serverAddress))$/,
]

/** Keys that let somebody do more than others. */
const granting = [
  /^(skipACL|superUser(\..*)?|letAnySaslUserDoX|allowSaslFailedClients)$/,
  /^(X509AuthenticationProvider\.superUser|DigestAuthenticationProvider\.superDigest|SASLAuthenticationProvider\.superPassword)$/,
  /^kerberos\.remove(Host|Realm)FromPrincipal$/,
]

/** Other keys whose invalid values Apache refuses, too. */
const parsed = new Set([
  ...['dataDir', 'dataLogDir', 'clientPort', 'clientPortListenBacklog', 'maxClientCnxns', 'tickTime'],
  ...['minSessionTimeout', 'maxSessionTimeout', 'initLimit', 'syncLimit', 'connectToLearnerMasterLimit'],
  ...['autopurge.snapRetainCount', 'autopurge.purgeInterval', 'quorumListenOnAllIPs', 'syncEnabled'],
  ...['reconfigEnabled', 'localSessionsEnabled', 'localSessionsUpgradingEnabled'],
  ...['DigestAuthenticationProvider.digestAlg'],
])

export function restrictsAccess(key: string): boolean {
  return restricting.some((name) => name.test(key)) || refusedKeys.some((refused) => refused.key === key)
}

/** Whether a key gives rights, so that its line must not count where Apache ignores it. */
export function grantsAccess(key: string): boolean {
  return granting.some((name) => name.test(key))
}

/** Whether Apache accepts a value's letter case: the `kerberos.remove…` keys take `true`, but not `TRUE`. */
export function isExact(key: string, value: string): boolean {
  return !key.startsWith('kerberos.remove') || value === value.toLowerCase()
}

/** Whether the server doesn't start with an invalid value of a key. */
export function mustBeValid(key: string): boolean {
  return restrictsAccess(key) || parsed.has(key)
}
