/** Decides whether a client may access a znode, and validates the ACLs that clients set. */
import {
  type Acl,
  type AskedAcl,
  ErrorCode,
  type Id,
  openAcl,
  Perms,
} from '../../../spec/vocabulary/index.js'
import { TextSet } from '../../base/collections/text-map.js'
import { Grants } from './grants.js'
import { buildSchemes, type Scheme, type SchemeOptions } from './schemes.js'

/** The settings for access control. */
interface AccessOptions extends SchemeOptions {
  /** `skipACL`: all clients may do everything. */
  readonly skipAcl: boolean
  /** TREE-72 */
  readonly existsNeedsRead?: boolean
}

/** Up to so many entries and identities, and characters of an id, comparing them all is cheaper than an index. */
const few = 16
const shortId = 1024

/** The decisions about access of one server. */
export class Access {
  readonly schemes: ReadonlyMap<string, Scheme>
  private readonly grants: Grants

  constructor(readonly options: AccessOptions = { skipAcl: false, x509: false }) {
    this.schemes = buildSchemes(options)
    this.grants = new Grants(this.schemes)
  }

  /** Whether one of the identities has one of the permissions (bits of `Perms`, ACL-10). */
  permits(acl: readonly Acl[], perms: number, identities: readonly Id[]): boolean {
    if (this.options.skipAcl || acl.length === 0) return true // ACL-20, ACL-21
    if (acl.length > few) return this.permitsByIndex(acl, perms, identities)
    // The most frequent ACL, which allows every client.
    for (const { perms: granted, id } of acl) {
      if ((granted & perms) !== 0 && id.scheme === 'world' && id.id === 'anyone') return true
    }
    if (identities.length > few || acl.some(({ id }) => id.id.length > shortId))
      return this.permitsByIndex(acl, perms, identities)
    if (identities.some(({ scheme }) => scheme === 'super')) return true // ACL-22
    for (const { perms: granted, id } of acl) {
      if ((granted & perms) === 0) continue
      const scheme = this.schemes.get(id.scheme)
      if (scheme === undefined) continue
      for (const own of identities) {
        if (own.scheme === id.scheme && scheme.matches(own.id, id.id)) return true // ACL-23
      }
    }
    return false
  }

  private permitsByIndex(acl: readonly Acl[], perms: number, identities: readonly Id[]): boolean {
    return (this.grants.find(acl, identities) & perms) !== 0
  }

  /** TREE-72: whether `exists` shows a znode with this ACL. */
  showsStat(acl: readonly Acl[], identities: readonly Id[]): boolean {
    return this.options.existsNeedsRead !== true || this.permits(acl, Perms.READ, identities)
  }

  /**
   * The ACL that a znode gets for a requested one: without duplicates, with `auth` replaced by the identities that the
   * client has proved. An error's code when it is invalid: empty, an unknown scheme, a malformed id, or `auth` without
   * an identity.
   */
  fixup(acl: readonly AskedAcl[] | null, identities: readonly Id[]): readonly Acl[] | ErrorCode {
    if (acl === openAcl) return openAcl
    if (acl === null || acl.length === 0) return ErrorCode.InvalidACL // ACL-40, TREE-34, TREE-61
    const fixed: Acl[] = []
    let proved: readonly Id[] | undefined
    for (const entry of dropDuplicates(acl)) {
      const { perms } = entry
      const { scheme, id } = entry.id
      if (scheme === 'auth') {
        // ACL-44
        proved ??= identities.filter((own) => this.schemes.get(own.scheme)?.authenticated)
        if (proved.length === 0) return ErrorCode.InvalidACL
        for (const own of proved) fixed.push({ perms, id: own })
      } else if (id === null) {
        // ACL-45
        const isKnown = scheme === 'world' || this.schemes.has(scheme)
        return isKnown ? ErrorCode.MarshallingError : ErrorCode.InvalidACL
      } else if (scheme === 'world' ? id === 'anyone' : this.schemes.get(scheme)?.isValid(id) === true) {
        fixed.push({ perms, id: { scheme, id } }) // ACL-41, ACL-42, ACL-43
      } else {
        return ErrorCode.InvalidACL
      }
    }
    return fixed
  }

  /** ACL-51: the ACL without digests, for clients that may not change it. */
  masked(acl: readonly Acl[]): readonly Acl[] {
    return acl.map((entry) =>
      entry.id.scheme === 'digest'
        ? { perms: entry.perms, id: { scheme: 'digest', id: entry.id.id.replace(/:.*/g, ':x') } }
        : entry,
    )
  }
}

/** ACL-40: keeps the first of equal entries. */
function dropDuplicates(acl: readonly AskedAcl[]): readonly AskedAcl[] {
  if (acl.length === 1) return acl
  const seen = new TextSet()
  return acl.filter(({ perms, id: { scheme, id } }) => {
    const before = seen.size
    seen.add(`${perms}:${id?.length}:${id}${scheme}`)
    return seen.size > before
  })
}
