/**
 * This file provides access control as pure functions (ACL-10 to ACL-61). They pass each decision to `decide` in
 * `acl-machine.ts`, where `JUDGE` checks a permission, `GIVE` validates a new ACL, and `PROVE` authenticates.
 */
import { ErrorCode, type Acl, type AskedAcl, type Bytes, type Id } from '../vocabulary/index.js'
import { decide, usersOf } from './acl-machine.js'
import { type AclSettings, digestOf, userSchemesOf } from './identities.js'

export * from './identities.js'

/** Whether the ACL grants any of the permissions to any of the identities. `perms` is a mask of `Perms` bits. */
export function permits(
  acl: readonly Acl[],
  perms: number,
  identities: readonly Id[],
  settings: Pick<AclSettings, 'skipAcl' | 'anySaslUser'>,
): boolean {
  return decide({ identities, settings }, { type: 'JUDGE', acl, perms }) === 'permitted'
}

/**
 * Validates a requested ACL, drops duplicates, and expands `auth` entries to the client's users, like Apache's `fixupACL`.
 * Returns the ACL to store, or the error of the first invalid entry (ACL-40 to ACL-45).
 */
export function fixup(
  asked: readonly AskedAcl[] | null,
  identities: readonly Id[],
  settings: Pick<AclSettings, 'takesIpv6' | 'userSchemes'> = {},
): { readonly acl: readonly Acl[] } | { readonly err: ErrorCode } {
  const client = { identities, settings }
  const isInvalid = (acl: typeof asked) => decide(client, { type: 'GIVE', acl }) === 'invalid'
  if (isInvalid(asked)) {
    const first = asked?.find((entry) => isInvalid([entry]))?.id
    // As in Apache, a null id of a known scheme is a MarshallingError. Every other invalid entry is InvalidACL.
    const hasNoId = first?.id === null && ['world', 'ip', ...userSchemesOf(settings)].includes(first.scheme)
    return { err: hasNoId ? ErrorCode.MarshallingError : ErrorCode.InvalidACL } // ACL-45
  }
  const unique = (asked ?? []).filter(
    (entry, at, all) => all.findIndex((other) => isSame(other, entry)) === at,
  )
  return {
    acl: unique.flatMap(({ perms, id }) =>
      (id.scheme === 'auth' ? usersOf(client) : [id as Id]).map((each) => ({ perms, id: each })),
    ),
  }
}

/** Returns the identities of a connection after an auth request, or undefined if the request fails (ACL-30 to ACL-35). */
export function authenticate(
  scheme: string,
  auth: Bytes | null,
  known: readonly Id[],
  settings: Pick<AclSettings, 'superDigest' | 'userSchemes' | 'ensembleNames'>,
): readonly Id[] | undefined {
  const answer = decide({ identities: known, settings }, { type: 'PROVE', scheme, auth })
  if (answer === 'refused') return undefined
  const proved = answer === 'provedSuper' ? adding(known, { scheme: 'super', id: '' }) : known
  // Only `digest` adds an identity. The other schemes confirm what the connection already has.
  return scheme === 'digest' ? adding(proved, { scheme, id: digestOf(auth!) }) : proved
}

/**
 * Returns an ACL as clients without ADMIN see it (ACL-51). Digests are masked, because otherwise a reader could use them to
 * guess passwords offline.
 */
export function masked(acl: readonly Acl[]): readonly Acl[] {
  return acl.map(({ perms, id }) =>
    id.scheme === 'digest'
      ? { perms, id: { scheme: id.scheme, id: id.id.replace(/:.*/g, ':x') } }
      : { perms, id },
  )
}

const isSame = (a: AskedAcl, b: AskedAcl): boolean =>
  a.perms === b.perms && a.id.scheme === b.id.scheme && a.id.id === b.id.id

/** Returns the identities in `known` with `identity` appended, unless it is already among them. */
export function adding(known: readonly Id[], identity: Id): readonly Id[] {
  return known.some(({ scheme, id }) => scheme === identity.scheme && id === identity.id)
    ? known
    : [...known, identity]
}
