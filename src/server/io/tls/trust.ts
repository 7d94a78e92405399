/** Builds and validates the path from a peer's certificate to a trust anchor, as Java does (TLS-21, TLS-23 to TLS-25). */
import type { X509Certificate } from 'node:crypto'
import { equalBytes } from '../../../base/collections/copy-bytes.js'
import { reasonOf } from '../../storage/errors.js'
import { certificateFields } from '../../../base/tls/certificate-fields.js'
import { distinguishedName, subjectName } from '../../../base/tls/subject-name.js'
import { type CertifiedUse, chainProblem, datesProblem } from './chain-problem.js'
import type { Revocations } from './revocations.js'

interface PresentedChain {
  /** Its own certificate first. */
  readonly certificates: readonly X509Certificate[]
  readonly use: CertifiedUse
  /** Whether OpenSSL has verified the chain too. It supports every kind of revocation list. */
  readonly isVerified: boolean
}

/** Java's limit. Each certificate costs a signature check, and an unauthenticated peer chooses them. */
const maxChainLength = 10

export class Trust {
  constructor(
    private readonly anchors: readonly X509Certificate[],
    /** Undefined: revocation doesn't matter. */
    private readonly revocations?: Revocations,
  ) {}

  /** Why the certificate isn't accepted; undefined if it is. */
  refusalOf(chain: PresentedChain): string | undefined {
    try {
      return this.problemOf(chain)
    } catch (error) {
      return `it can't be read (${reasonOf(error)})`
    }
  }

  /**
   * The trust in other anchors, and in those of this one that they have signed: a peer may leave these out of its chain.
   * It ignores revocations, because a revoked client is still no server.
   */
  forAnchors(others: readonly X509Certificate[]): Trust {
    const anchors = [...others]
    for (const issuer of anchors)
      anchors.push(...this.anchors.filter((each) => !anchors.includes(each) && isSignedBy(each, issuer)))
    return new Trust(anchors)
  }

  private problemOf(presentedChain: PresentedChain): string | undefined {
    const [own, ...rest] = presentedChain.certificates.slice(0, maxChainLength)
    if (own === undefined) return 'there is none'
    // TLS-23: a certificate that is itself in the trust store needs no chain.
    if (this.anchors.some(({ raw }) => equalBytes(raw, own.raw)))
      return this.revocations?.problemOfPinned(own)
    // The search visits each certificate once, so valid ones come first: a renewed authority must win over its expired copy.
    const isValid = (each: X509Certificate): boolean => datesProblem(each) === undefined
    const others = [...rest.filter(isValid), ...rest.filter((each) => !isValid(each))]
    let problem: string | undefined
    const chains = [[own]]
    // Breadth-first search: `chains` is the queue, and grows during the loop.
    for (const chain of chains) {
      const last = chain.at(-1)!
      for (const anchor of this.anchors)
        if (isSignedBy(last, anchor)) {
          const found =
            chainProblem(chain, anchor, presentedChain.use) ??
            this.revoked([...chain, anchor], presentedChain)
          if (found === undefined) return undefined
          problem ??= found
        }
      for (const other of others)
        if (!chains.some((each) => each.includes(other)) && isSignedBy(last, other))
          chains.push([...chain, other])
    }
    const top = chains.at(-1)!.at(-1)!
    const issuer = distinguishedName(certificateFields(top.raw).issuer)
    return problem ?? `${subjectName(top.raw)} is signed by ${issuer}, which isn't in the trust store`
  }

  private revoked(chain: readonly X509Certificate[], { isVerified }: PresentedChain): string | undefined {
    return isVerified ? undefined : this.revocations?.problemOf(chain)
  }
}

/** TLS-25: of several authorities with one subject, the signature tells which one it was. */
export const isSignedBy = (certificate: X509Certificate, issuer: X509Certificate): boolean =>
  certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey)
