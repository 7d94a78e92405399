/**
 * WIRE-85: decides ACL-22 and ACL-23 for long ACLs and many identities, without comparing each entry with each identity. Each list
 * is indexed once. Its index lives as long as the list, which never changes.
 */
import type { Acl, Id } from '../../../spec/vocabulary/index.js'
import { TextMap } from '../../base/collections/text-map.js'
import type { Scheme } from './schemes.js'

/** Bits of permissions by key. An identity has all bits, so that both kinds of index intersect alike. */
type Keys = TextMap<number>

interface IdentityIndex {
  readonly keys: Keys
  /** An ACL remembers this number, since the index itself would outlive its connection there. */
  readonly number: number
}

interface AclIndex {
  readonly keys: Keys
  /** The last decision, for the other parts of a multi and the next requests of a pipeline. */
  client: number
  granted: number
}

const everything = -1
const anyone = 'world'
const superUser = 'super'

export class Grants {
  private readonly acls = new WeakMap<readonly Acl[], AclIndex>()
  private readonly clients = new WeakMap<readonly Id[], IdentityIndex>()
  private lastNumber = 0

  constructor(private readonly schemes: ReadonlyMap<string, Scheme>) {}

  /** The bits of all permissions that an ACL grants to these identities. */
  find(acl: readonly Acl[], identities: readonly Id[]): number {
    const client = this.clients.get(identities) ?? this.indexIdentities(identities)
    const entries = this.acls.get(acl) ?? this.indexAcl(acl)
    if (entries.client !== client.number) {
      entries.client = client.number
      entries.granted = intersect(entries.keys, client.keys)
    }
    return entries.granted
  }

  private indexAcl(acl: readonly Acl[]): AclIndex {
    const keys: Keys = new TextMap()
    const grant = (key: string, perms: number): void => keys.set(key, (keys.get(key) ?? 0) | perms)
    grant(superUser, everything)
    for (const { perms, id } of acl) {
      if (id.scheme === 'world' && id.id === 'anyone') grant(anyone, perms)
      for (const key of this.schemes.get(id.scheme)?.entryKeys(id.id) ?? [])
        grant(`${id.scheme}:${key}`, perms)
    }
    const index = { keys, client: 0, granted: 0 }
    this.acls.set(acl, index)
    return index
  }

  private indexIdentities(identities: readonly Id[]): IdentityIndex {
    const keys: Keys = new TextMap()
    keys.set(anyone, everything)
    for (const { scheme, id } of identities) {
      if (scheme === 'super') keys.set(superUser, everything)
      for (const key of this.schemes.get(scheme)?.clientKeys(id) ?? [])
        keys.set(`${scheme}:${key}`, everything)
    }
    const index = { keys, number: ++this.lastNumber }
    this.clients.set(identities, index)
    return index
  }
}

function intersect(few: Keys, many: Keys): number {
  if (few.size > many.size) return intersect(many, few)
  let granted = 0
  for (const [key, perms] of few) granted |= perms & (many.get(key) ?? 0)
  return granted
}
