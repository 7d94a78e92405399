/** The identities that an `auth` request proves. */
import type { ServerConfig } from '../config/config.js'
import type { Authenticator } from '../database.js'

/** The base64 of a text's hash; the names of the algorithms are Node's. */
export type Hash = (algorithm: string, text: string) => string

/**
 * Makes the function that handles `auth` for the schemes `digest`, `ip`, `x509` and `ensemble`. It gets the connection's
 * `known` identities, and returns the proved ones, or undefined for a failure. `ensemble` only checks that the client has
 * reached the right ensemble, so its success is an empty list.
 */
export function authenticator(
  hash: Hash,
  {
    superDigest,
    digestAlgorithm,
    lacksDigest,
    hasEnsembleScheme,
    ensembleNames,
  }: Pick<
    ServerConfig,
    'superDigest' | 'digestAlgorithm' | 'lacksDigest' | 'hasEnsembleScheme' | 'ensembleNames'
  >,
): Authenticator {
  return (scheme, auth, known) => {
    // ACL-32, TLS-33: these identities come from the address and the certificate. The request only confirms that they exist.
    if (scheme === 'ip' || scheme === 'x509') {
      const own = known.filter((identity) => identity.scheme === scheme)
      return own.length === 0 ? undefined : own
    }
    if (scheme === 'ensemble' && hasEnsembleScheme)
      return checkEnsembleName(auth, ensembleNames) === 'failed' ? undefined : []
    if (scheme !== 'digest' || lacksDigest || auth === null) return undefined // ACL-30, ACL-33
    const text = Buffer.from(auth).toString('utf8')
    const user = text.split(':', 1)[0]!
    const id = `${user}:${hash(digestAlgorithm, text)}` // ACL-30
    const proved = [{ scheme: 'digest', id }]
    // ACL-31
    return id === superDigest ? [{ scheme: 'super', id: '' }, ...proved] : proved
  }
}

/** ACL-34: compares the ensemble that a client expects with the names of this one. */
export function checkEnsembleName(
  auth: Uint8Array | null,
  names: readonly string[],
): 'passed' | 'failed' | 'skipped' {
  const name = Buffer.from(auth ?? []).toString('utf8')
  if (name === '' || names.length === 0) return 'skipped'
  return names.includes(name) ? 'passed' : 'failed'
}
