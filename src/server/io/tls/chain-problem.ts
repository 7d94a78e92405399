/** X.509 path validation after the signatures are verified: checks each certificate's permitted uses and validity period (TLS-24). */
import type { X509Certificate, KeyObject } from 'node:crypto'
import { equalBytes } from '../../../base/collections/copy-bytes.js'
import { type CertificateFields, certificateFields, isTrue } from '../../../base/tls/certificate-fields.js'
import { contentOf, derValues, oidOf } from '../../../base/tls/der.js'
import { permitsNames } from '../../../base/tls/name-constraints.js'
import { hasDemandedPolicy, policyIds } from '../../../base/tls/policies.js'
import { subjectName } from '../../../base/tls/subject-name.js'
import { timeOfDay } from '../../../base/io/real-time.js'

/** The side that shows the certificate. */
export type CertifiedUse = 'client' | 'server'

const ids = {
  basicConstraints: '2.5.29.19',
  keyUsage: '2.5.29.15',
  extendedKeyUsage: '2.5.29.37',
  alternativeNames: '2.5.29.17',
  nameConstraints: '2.5.29.30',
}
/** The extensions that may be marked critical. As in Java, Netscape's certificate type isn't among them. */
const known = new Set([...Object.values(ids), ...Object.values(policyIds)])
const netscapeType = '2.16.840.1.113730.1.1'

const anyUse = '2.5.29.37.0'
/** For each side, the OID of its extended key usage, and its bit in Netscape's certificate type. */
const uses = {
  client: { id: '1.3.6.1.5.5.7.3.2', netscape: 0x80 },
  server: { id: '1.3.6.1.5.5.7.3.1', netscape: 0x40 },
} as const

/** The keyUsage bits digitalSignature, keyCertSign and cRLSign. */
const [signatures, certificates, revocationLists] = [0x80, 0x04, 0x02]

/**
 * The first problem of a chain; undefined if it has none.
 * @param chain the peer's own certificate first
 * @param anchor the certificate in the trust store that has signed it
 */
export function chainProblem(
  chain: readonly X509Certificate[],
  anchor: X509Certificate,
  use: CertifiedUse,
): string | undefined {
  const anchorProblem = keyProblem(anchor.publicKey) ?? anchorUseProblem(certificateFields(anchor.raw))
  if (anchorProblem !== undefined) return `${subjectName(anchor.raw)} in the trust store ${anchorProblem}`
  const read = chain.map(({ raw }) => certificateFields(raw))
  let below = 0
  for (const [at, certificate] of chain.entries()) {
    const fields = read[at]!
    const problem =
      datesProblem(certificate) ??
      keyProblem(certificate.publicKey) ??
      demandProblem(fields) ??
      (at === 0 ? useProblem(fields, use) : authorityProblem(fields, below, read.slice(0, at)))
    if (problem !== undefined) return `${subjectName(certificate.raw)} ${problem}`
    if (at > 0 && !isRenewal(fields)) below++
  }
  return hasDemandedPolicy(read.toReversed()) ? undefined : 'its chain lacks the policy that it demands'
}

/** Before version 3, certificates have no extensions, and so can't be marked as a CA's. */
const anchorUseProblem = (fields: CertificateFields): string | undefined =>
  fields.version >= 3 && !mayIssue(fields) ? "is no authority's certificate" : undefined

/** A self-issued certificate, which doesn't count towards the path length. */
const isRenewal = ({ issuer, subject }: CertificateFields): boolean => equalBytes(issuer.bytes, subject.bytes)

/** Whether a certificate is valid now. */
export function datesProblem({ validFrom, validTo }: X509Certificate): string | undefined {
  const now = timeOfDay()
  // With a date that can't be read, both comparisons are false.
  if (!(Date.parse(validTo) >= now)) return `expired on ${validTo}`
  return Date.parse(validFrom) <= now ? undefined : `is valid only from ${validFrom}`
}

/** Rejects a weak signature algorithm (no `signedBy`), and unknown critical extensions. */
function demandProblem({ extensions, signedBy }: CertificateFields): string | undefined {
  if (signedBy === undefined) return 'has a signature that can be forged'
  for (const [id, { isCritical }] of extensions)
    if (isCritical && !known.has(id)) return `has a demand that this server can't check (extension ${id})`
  return undefined
}

/** Whether the side that shows a certificate may use it so. */
export function useProblem({ extensions }: CertificateFields, use: CertifiedUse): string | undefined {
  const purposes = extensions.get(ids.extendedKeyUsage)
  const netscape = extensions.get(netscapeType)
  const isFor =
    purposes === undefined ||
    derValues(contentOf(purposes.value)).some(({ content }) =>
      [uses[use].id, anyUse].includes(oidOf(content)),
    )
  if (!isFor || (netscape !== undefined && (firstBits(netscape.value) & uses[use].netscape) === 0))
    return `is not for a ${use}`
  return allows(extensions, signatures) ? undefined : 'has a key that is not for signatures'
}

/**
 * Checks a CA's basic constraints, path length and name constraints.
 * @param below the number of intermediate CAs in `chain`
 * @param chain the certificates below this CA, the peer's first
 */
function authorityProblem(
  fields: CertificateFields,
  below: number,
  chain: readonly CertificateFields[],
): string | undefined {
  if (!mayIssue(fields)) return "is no authority's certificate"
  const max = derValues(basicConstraints(fields)).at(1)?.content
  if (max !== undefined && !(below <= Number(`0x${Buffer.from(max).toString('hex')}`)))
    return 'allows fewer authorities below it'
  const names = fields.extensions.get(ids.nameConstraints)
  const isNamedSo = (each: CertificateFields, at: number): boolean =>
    names === undefined || (at > 0 && isRenewal(each)) || permitsNames(names.value, each)
  return chain.every(isNamedSo) ? undefined : 'may not sign certificates with such names'
}

const mayIssue = (fields: CertificateFields): boolean =>
  isTrue(derValues(basicConstraints(fields))[0]) && allows(fields.extensions, certificates)

/** Whether an authority may sign revocation lists. */
export const mayRevoke = ({ extensions }: CertificateFields): boolean => allows(extensions, revocationLists)

function basicConstraints({ extensions }: CertificateFields): Uint8Array {
  const found = extensions.get(ids.basicConstraints)
  return found === undefined ? new Uint8Array() : contentOf(found.value)
}

/** Without the extension a key is for everything. */
function allows(extensions: CertificateFields['extensions'], bit: number): boolean {
  const usage = extensions.get(ids.keyUsage)
  return usage === undefined || (firstBits(usage.value) & bit) !== 0
}

/** Skips the first byte of a bit string, which counts unused bits. */
const firstBits = (value: Uint8Array): number => contentOf(value)[1] ?? 0

const [minBits, minCurve] = [1024, 224]

/**
 * Which keys are too weak for certificates: those that `jdk.tls.disabledAlgorithms` excludes.
 * Undefined if the key is strong enough.
 */
function keyProblem({ asymmetricKeyType, asymmetricKeyDetails = {} }: KeyObject): string | undefined {
  const { modulusLength, namedCurve } = asymmetricKeyDetails
  if (asymmetricKeyType === 'dsa') return 'has a key for DSA, which TLS no longer uses'
  // The names of curves contain their sizes, as prime192v1 does. All without a number are small.
  const isCurve = asymmetricKeyType === 'ec'
  const bits = isCurve ? Number(/\d{3}/.exec(namedCurve ?? '') ?? 0) : modulusLength
  const min = isCurve ? minCurve : minBits
  return bits !== undefined && bits < min
    ? `has a key of only ${bits} bits; expected ${min} or more`
    : undefined
}
