/**
 * This file defines the authentication schemes (ACL-11). Each scheme says which ids are valid, and when a client's id
 * matches the id of an ACL entry.
 */
import type { Id } from '../../../spec/vocabulary/index.js'
import { isBlock, isInBlock, listAddressKeys, listBlockKeys } from './address-blocks.js'
import { isDistinguishedName } from './distinguished-name.js'

/** A scheme that an ACL entry may use. `world` and `auth` don't implement this interface, because no client has such an id. */
export interface Scheme {
  /** Whether an id is valid in an ACL. */
  isValid(id: string): boolean
  /** Whether a client's id matches the id of an ACL entry. */
  matches(clientId: string, aclId: string): boolean
  /**
   * `clientKeys` and `entryKeys` return the keys under which `grants.ts` indexes an id. A client's id and an entry's id must
   * share a key if and only if they match.
   */
  clientKeys(clientId: string): readonly string[]
  entryKeys(aclId: string): readonly string[]
  /**
   * Whether an id of this scheme counts as an authenticated user. An ACL entry with the scheme `auth` expands to the
   * client's ids of such schemes.
   */
  readonly authenticated: boolean
  /** The part of an id that names a user. */
  userOf(id: string): string
}

const byEquality: Pick<Scheme, 'matches' | 'clientKeys' | 'entryKeys'> = {
  matches: (clientId, aclId) => clientId === aclId,
  clientKeys: (id) => [id],
  entryKeys: (id) => [id],
}

/** The scheme for users with a password. Its ids have the form `user:base64(sha1(user:password))`. */
const digest: Scheme = {
  // ACL-42: an id must have the form `user:hash`, but extra colons at its end are allowed.
  isValid: (id) => /^[^:]*:[^:]+:*$/.test(id),
  ...byEquality,
  authenticated: true,
  userOf: (id) => id.split(':')[0] ?? id,
}

/** The scheme for client addresses. An ACL entry's id is an IP address, or a CIDR block such as `10.0.0.0/8` or `fd00::/8`. */
const ip: Scheme = {
  isValid: isBlock,
  matches: isInBlock,
  clientKeys: listAddressKeys,
  entryKeys: listBlockKeys,
  authenticated: false,
  userOf: (id) => id,
}

/**
 * The id is a SASL user name or a Kerberos principal. An ACL entry whose id is `anyUser` matches every SASL user, and the
 * user `super` matches every SASL entry. The index expresses this with three kinds of key: `=name` for an exact match, `any`,
 * which every client has, and `super`, which every entry has.
 */
const sasl = (anyUser: string | null): Scheme => ({
  isValid: (id) => !id.includes('@') || /^[^/@]*(\/[^/@]*)?@[^/@]*$/.test(id), // ACL-46
  matches: (clientId, aclId) => clientId === aclId || clientId === 'super' || aclId === anyUser, // ACL-24
  clientKeys: (id) => [id === 'super' ? 'super' : `=${id}`, 'any'],
  entryKeys: (id) => [id === anyUser ? 'any' : `=${id}`, 'super'],
  authenticated: true,
  userOf: (id) => id,
})

/** The scheme for TLS clients. Its ids are the subject names of their certificates (TLS-30). */
const x509: Scheme = {
  isValid: isDistinguishedName, // ACL-47
  ...byEquality,
  authenticated: true,
  userOf: (id) => id,
}

/** The schemes that a server offers besides `ip`. */
export interface SchemeOptions {
  readonly x509: boolean
  /** Whether `digest` is disabled. */
  readonly lacksDigest?: boolean
  /**
   * If this is set, the server offers `sasl`. `anyUser` is the setting `letAnySaslUserDoX`, an id that matches every SASL
   * user.
   */
  readonly sasl?: { readonly anyUser: string | null } | undefined
}

/** The schemes of a server, by name. */
export function buildSchemes(options: SchemeOptions): ReadonlyMap<string, Scheme> {
  const schemes = new Map<string, Scheme>([['ip', ip]])
  if (options.lacksDigest !== true) schemes.set('digest', digest)
  if (options.sasl !== undefined) schemes.set('sasl', sasl(options.sasl.anyUser))
  if (options.x509) schemes.set('x509', x509)
  return schemes
}

/** SERVICE-38: builds the response to `whoAmI`, which lists the scheme and the user name of each of the client's identities. */
export function describeIdentities(identities: readonly Id[], schemes: ReadonlyMap<string, Scheme>) {
  return identities.map(({ scheme, id }) => ({
    authScheme: scheme,
    user: schemes.get(scheme)?.userOf(id) ?? id,
  }))
}
