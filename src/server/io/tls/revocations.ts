/** Checks certificates against a trust store's revocation lists (CRLs), and that those lists are current. */
import { constants, verify, type X509Certificate } from 'node:crypto'
import { certificateFields } from '../../../base/tls/certificate-fields.js'
import { type RevocationList, revocationList } from '../../../base/tls/revocation-list.js'
import { distinguishedName, subjectName } from '../../../base/tls/subject-name.js'
import { mayRevoke } from './chain-problem.js'
import { timeOfDay } from '../../../base/io/real-time.js'

export class Revocations {
  private readonly lists: readonly RevocationList[]

  /** @param texts lists in PEM */
  constructor(texts: readonly string[]) {
    this.lists = texts.map((text) =>
      revocationList(Buffer.from(text.replaceAll(/-----.*-----/g, ''), 'base64')),
    )
  }

  /** Why the certificates of an authority can't be checked; undefined if they can. */
  lackOf(authority: X509Certificate, lists = this.listsOf(authority)): string | undefined {
    const name = subjectName(authority.raw)
    const now = timeOfDay()
    if (lists.some(({ from, until }) => from <= now && until >= now)) return undefined
    const [latest] = lists.toSorted((one, other) => other.until - one.until)
    if (latest === undefined) return `there is no revocation list of ${name}`
    const [is, time] = latest.until < now ? ['expired on', latest.until] : ['is valid only from', latest.from]
    return `the revocation list of ${name} ${is} ${new Date(time).toUTCString()}`
  }

  /** Why a certificate of the chain is, or may be, revoked; undefined if none is. @param chain ends with the trust anchor */
  problemOf(chain: readonly X509Certificate[]): string | undefined {
    for (const [at, certificate] of chain.slice(0, -1).entries()) {
      const subject = subjectName(certificate.raw)
      const authority = chain[at + 1]!
      const lists = this.listsOf(authority)
      const { serial } = certificateFields(certificate.raw)
      if (lists.some(({ revoked }) => revoked.has(serial))) return `${subject} is revoked`
      // An intermediate CA needs the key usage for signing CRLs. The trust anchor doesn't.
      const isAllowed = at + 2 === chain.length || mayRevoke(certificateFields(authority.raw))
      const complete = lists.filter(({ isPartial }) => isAllowed && !isPartial)
      const lack = this.lackOf(authority, complete)
      if (lack !== undefined) return `${subject} may be revoked: ${lack}`
    }
    return undefined
  }

  /**
   * Checks a certificate that is itself in the trust store. Its CA may be absent, so lists are matched by the issuer's name
   * alone.
   */
  problemOfPinned(certificate: X509Certificate): string | undefined {
    const { serial, issuer } = certificateFields(certificate.raw)
    const name = distinguishedName(issuer)
    const isRevoked = this.lists.some((list) => list.issuer === name && list.revoked.has(serial))
    return isRevoked ? `${subjectName(certificate.raw)} is revoked` : undefined
  }

  private listsOf(authority: X509Certificate): readonly RevocationList[] {
    const name = subjectName(authority.raw)
    return this.lists.filter((list) => list.issuer === name && isSigned(list, authority))
  }
}

function isSigned({ body, signedBy, signature }: RevocationList, { publicKey }: X509Certificate): boolean {
  if (signedBy === undefined) return false
  const { hash, saltLength } = signedBy
  const padding = saltLength === undefined ? {} : { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength }
  return verify(hash, body, { key: publicKey, ...padding }, signature)
}
