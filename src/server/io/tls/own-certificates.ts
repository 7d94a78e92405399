/** Chooses from a key store the certificates that a server shows, as Java does (TLS-26). */
import type { KeyObject, X509Certificate } from 'node:crypto'
import { equalBytes } from '../../../base/collections/copy-bytes.js'
import type { Logger } from '../../../base/platform/logger.js'
import { certificateFields } from '../../../base/tls/certificate-fields.js'
import { TlsError } from '../../../base/tls/tls-settings.js'
import { type CertifiedUse, datesProblem, useProblem } from './chain-problem.js'
import type { StoreContent } from './store-content.js'
import { isSignedBy } from './trust.js'

type Certificates = StoreContent['certificates']

/** A key with its certificate, and the certificates that vouch for that one. */
interface OwnCertificate {
  readonly alias: string
  readonly key: KeyObject
  readonly chain: readonly X509Certificate[]
  /** Why others may refuse it. */
  readonly problem: string | undefined
}

interface Candidate extends OwnCertificate {
  /** The smallest is the best. */
  readonly rank: number
}

/** The best certificate of each key type, since a client may support only RSA or EC. Throws {@link TlsError} without any. */
export function ownCertificates(
  content: StoreContent,
  use: CertifiedUse,
  location: string,
): readonly OwnCertificate[] {
  const found = candidates(content, use)
  if (found.length === 0) throw new TlsError(`${location}: ${missing(content)}`)
  const best = Math.min(...found.map(({ rank }) => rank))
  const kinds = new Map<string, Candidate>()
  for (const each of found) {
    const kind = each.key.asymmetricKeyType ?? ''
    // Only the best rank is offered, or a handshake could pick an expired certificate over a valid one of another key type.
    if (each.rank === best && !kinds.has(kind)) kinds.set(kind, each)
  }
  return [...kinds.values()]
}

/** Logs the locked keys, and the certificates that peers may reject. */
export function reportOwn(
  content: StoreContent,
  chosen: readonly OwnCertificate[],
  location: string,
  logger: Logger,
): void {
  const used = chosen.map(({ alias }) => alias).join(', ')
  for (const alias of content.lockedKeys)
    logger.warn({}, `${location}: ${lockedKey(alias)}; ${used} is used instead`)
  for (const { alias, problem, chain } of candidates(content, 'server'))
    if (problem === undefined) continue
    else if (chosen.some((each) => each.chain[0] === chain[0]))
      logger.error({}, `${location}: ${alias} ${problem}; expected a renewed certificate`)
    else logger.warn({}, `${location}: ${alias} ${problem}; ${used} is used instead`)
}

/** In the order in which Java looks at them. */
function candidates({ keys, certificates }: StoreContent, use: CertifiedUse): readonly Candidate[] {
  return keys.flatMap(({ alias, key }) => {
    const fitting = certificates.filter(({ certificate }) => certificate.checkPrivateKey(key))
    const named = fitting.filter((each) => each.alias === alias)
    return (named.length > 0 ? named : fitting).map(({ alias, certificate }) => {
      const dates = datesProblem(certificate)
      const wrongUse = useProblem(certificateFields(certificate.raw), use)
      return {
        alias,
        key,
        chain: chainOf(certificate, certificates),
        problem: wrongUse ?? dates,
        rank: wrongUse !== undefined ? 2 : dates !== undefined ? 1 : 0,
      }
    })
  })
}

/** Builds a certificate's chain from the store. A cross-signed authority contributes several certificates. */
function chainOf(own: X509Certificate, certificates: Certificates): readonly X509Certificate[] {
  const chain = [own]
  for (const each of chain) {
    const issuers = certificates
      .map(({ certificate }) => certificate)
      .filter((issuer) => isSignedBy(each, issuer) && !chain.some(({ raw }) => equalBytes(raw, issuer.raw)))
    const valid = issuers.filter((issuer) => datesProblem(issuer) === undefined)
    chain.push(...(valid.length > 0 ? valid : issuers.slice(0, 1)))
  }
  return chain
}

function missing({ keys, certificates, lockedKeys }: StoreContent): string {
  const found = certificates.length === 0 ? 'no certificate' : aliases(certificates)
  if (keys.length > 0)
    return `has no certificate for its private key ${aliases(keys)} (found: ${found}); expected the certificate for that key`
  const [locked] = lockedKeys
  return locked === undefined
    ? `has no private key (found: ${found}); expected a certificate and its private key in one file`
    : `${lockedKey(locked)}; expected the password of the store, as keytool -keypasswd -alias ${locked} sets it`
}

const lockedKey = (alias: string): string => `the key of ${alias} has a password of its own`

const aliases = (entries: readonly { readonly alias: string }[]): string =>
  [...new Set(entries.map(({ alias }) => alias))].join(', ')
