/**
 * Matches a client's identities with the entries of an ACL (ACL-22, ACL-23).
 *
 * Short lists are compared pair by pair. That is quadratic, so long lists are indexed (WIRE-85). Each scheme maps its ids to
 * keys, and an identity matches an entry if they share a key. The lists are immutable, so each index is cached as long as its
 * list lives.
 */
import type { Acl, Id } from '../../../spec/vocabulary/index.js'
import { TextMap } from '../../base/collections/text-map.js'
import type { Scheme } from './schemes.js'

/**
 * An index of an ACL or of a client's identities. It maps keys, which are derived from the ids, to bit masks of `Perms`. In
 * the index of a client's identities every bit is set, so that `intersect` can take its two maps in either order.
 */
type PermsByKey = TextMap<number>

interface IdentityIndex {
  readonly keys: PermsByKey
  readonly hasSuper: boolean
  /**
   * A number that identifies this index, so that an `AclIndex` can remember the last client that it checked. If the
   * `AclIndex` held a reference instead, this index would stay in memory after its connection has closed.
   */
  readonly serial: number
}

interface AclIndex {
  readonly keys: PermsByKey
  /**
   * These fields remember the last client that was checked, and its permissions. That speeds up the remaining parts of a
   * multi, and pipelined requests.
   */
  lastClientSerial: number
  granted: number
}

/**
 * Up to these two limits, comparing each ACL entry with each identity is cheaper than building an index. The first limit
 * applies separately to the number of entries and to the number of identities. The second limits the length of each entry's
 * id.
 */
const maxUnindexedEntries = 16
const maxUnindexedIdLength = 1024

const allPerms = -1
/**
 * The index key for `world:anyone`. The index of every client's identities contains it, so that such an entry matches
 * everyone.
 */
const anyone = 'world'

export const isSuper = ({ scheme }: Id): boolean => scheme === 'super'
const isAnyone = ({ scheme, id }: Id): boolean => scheme === 'world' && id === 'anyone'

export class Grants {
  private readonly acls = new WeakMap<readonly Acl[], AclIndex>()
  private readonly clients = new WeakMap<readonly Id[], IdentityIndex>()
  private lastSerial = 0

  constructor(private readonly schemes: ReadonlyMap<string, Scheme>) {}

  hasSuper(identities: readonly Id[]): boolean {
    if (identities.length <= maxUnindexedEntries) return identities.some(isSuper)
    return (this.clients.get(identities) ?? this.indexIdentities(identities)).hasSuper
  }

  /**
   * Whether some entry of the ACL grants at least one of the permissions in `perms`, either to `world:anyone` or to one of
   * the identities.
   */
  hasEntry(acl: readonly Acl[], perms: number, identities: readonly Id[]): boolean {
    if (
      acl.length > maxUnindexedEntries ||
      identities.length > maxUnindexedEntries ||
      acl.some(({ id }) => id.id.length > maxUnindexedIdLength)
    )
      return (this.find(acl, identities) & perms) !== 0
    for (const { perms: granted, id } of acl) {
      if ((granted & perms) === 0) continue
      if (isAnyone(id)) return true
      const scheme = this.schemes.get(id.scheme)
      if (scheme === undefined) continue
      for (const own of identities) {
        if (own.scheme === id.scheme && scheme.matches(own.id, id.id)) return true
      }
    }
    return false
  }

  /** The bits of all permissions that an ACL grants to these identities. */
  private find(acl: readonly Acl[], identities: readonly Id[]): number {
    const client = this.clients.get(identities) ?? this.indexIdentities(identities)
    const entries = this.acls.get(acl) ?? this.indexAcl(acl)
    if (entries.lastClientSerial !== client.serial) {
      entries.lastClientSerial = client.serial
      entries.granted = intersect(entries.keys, client.keys)
    }
    return entries.granted
  }

  private indexAcl(acl: readonly Acl[]): AclIndex {
    const keys: PermsByKey = new TextMap()
    const grant = (key: string, perms: number): void => keys.set(key, (keys.get(key) ?? 0) | perms)
    for (const { perms, id } of acl) {
      if (isAnyone(id)) grant(anyone, perms)
      for (const key of this.schemes.get(id.scheme)?.entryKeys(id.id) ?? [])
        grant(`${id.scheme}:${key}`, perms)
    }
    const index = { keys, lastClientSerial: 0, granted: 0 }
    this.acls.set(acl, index)
    return index
  }

  private indexIdentities(identities: readonly Id[]): IdentityIndex {
    const keys: PermsByKey = new TextMap()
    keys.set(anyone, allPerms)
    for (const { scheme, id } of identities) {
      for (const key of this.schemes.get(scheme)?.clientKeys(id) ?? []) keys.set(`${scheme}:${key}`, allPerms)
    }
    const index = { keys, hasSuper: identities.some(isSuper), serial: ++this.lastSerial }
    this.clients.set(identities, index)
    return index
  }
}

/** Returns the union of the permissions of the keys that are in both maps. For speed, it iterates over the smaller map. */
function intersect(few: PermsByKey, many: PermsByKey): number {
  if (few.size > many.size) return intersect(many, few)
  let granted = 0
  for (const [key, perms] of few) granted |= perms & (many.get(key) ?? 0)
  return granted
}
