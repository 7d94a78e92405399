/**
 * This file defines which identities an ACL entry matches, which ids are valid in each scheme, and how a password's digest is
 * computed.
 */
import type { AskedAcl, Bytes, Id } from '../vocabulary/index.js'
import { isBlock, isInBlock } from './addresses.js'
import { isDistinguishedName } from './distinguished-name.js'
import { base64, sha1 } from './sha1.js'

/** The configuration of access control. */
export interface AclSettings {
  readonly skipAcl: boolean
  /** `user:base64(sha1(user:password))` of the super user, if there is one. */
  readonly superDigest: string | null
  /** Whether an `ip` id can also be an IPv6 address, as in Apache 3.9.4 and later (ACL-43). */
  readonly takesIpv6?: boolean
  /** Whether `exists` needs the permission READ, as it does since Apache 3.8.4 and 3.9.2 (TREE-72). */
  readonly existsNeedsRead?: boolean
  /**
   * The schemes that this server offers for authenticating users. They are `digest` unless it is disabled, `sasl` if it is
   * configured, and `x509` if clients can connect over TLS.
   */
  readonly userSchemes?: readonly string[]
  /** The setting `letAnySaslUserDoX`. An ACL entry with this id matches every `sasl` identity (ACL-24). */
  readonly anySaslUser?: string
  /** The names in `ensembleAuthName`, if the server offers the scheme `ensemble`. An empty list accepts any name (ACL-34). */
  readonly ensembleNames?: readonly string[]
}

/** Returns the schemes with which this server authenticates users. By default that is only `digest`. */
export const userSchemesOf = ({ userSchemes }: Pick<AclSettings, 'userSchemes'>): readonly string[] =>
  userSchemes ?? ['digest']

/** Whether an entry is for everyone. */
export const isAnyone = ({ scheme, id }: Id): boolean => scheme === 'world' && id === 'anyone'

/** Whether an entry matches a client's identity. */
export function matches(
  identity: Id,
  entry: Id,
  { anySaslUser }: Pick<AclSettings, 'anySaslUser'> = {},
): boolean {
  if (identity.scheme !== entry.scheme) return false
  if (entry.scheme === 'digest' || entry.scheme === 'x509') return identity.id === entry.id
  // As in Apache, the SASL user named `super` matches every `sasl` entry.
  if (entry.scheme === 'sasl') return [identity.id, anySaslUser].includes(entry.id) || identity.id === 'super'
  if (entry.scheme !== 'ip') return false
  return isInBlock(identity.id, entry.id)
}

/** Whether an id is valid in an ACL, for all schemes except `world` and `auth` (ACL-11, ACL-42, ACL-43, ACL-46, ACL-47). */
export function isValidId(
  { scheme, id }: AskedAcl['id'],
  settings: Pick<AclSettings, 'takesIpv6' | 'userSchemes'> = {},
): boolean {
  if (id === null) return false
  if (scheme === 'ip') return isBlock(id, settings.takesIpv6 === true)
  if (!userSchemesOf(settings).includes(scheme)) return false
  // An id with `@` must be a Kerberos principal: `name@REALM` or `name/host@REALM`.
  if (scheme === 'sasl') return !id.includes('@') || /^[^/@]*(\/[^/@]*)?@[^/@]*$/.test(id)
  if (scheme === 'x509') return isDistinguishedName(id)
  // The form is `user:hash`. Trailing colons are ignored, as by Java's `split`.
  return scheme === 'digest' && /^[^:]*:[^:]+:*$/.test(id)
}

/**
 * Returns the `digest` id, `user:base64(sha1(user:password))`, that a client gets by authenticating with `user:password`
 * (ACL-30).
 */
export function digestOf(auth: Bytes): string {
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(auth)
  return `${text.split(':')[0]!}:${base64(sha1(new TextEncoder().encode(text)))}`
}

type EnsembleNames = Pick<AclSettings, 'ensembleNames'>

/** Whether an `auth` request names an ensemble instead of proving an identity (ACL-34). */
export const namesEnsemble = (scheme: string, { ensembleNames }: EnsembleNames): boolean =>
  scheme === 'ensemble' && ensembleNames !== undefined

/**
 * Whether the ensemble name in an `auth` request is one of this server's. An empty name is always accepted, and so is any
 * name if the server lists none (ACL-34).
 */
export function isOwnEnsemble(auth: Bytes | null, { ensembleNames = [] }: EnsembleNames): boolean {
  if (auth === null || auth.length === 0 || ensembleNames.length === 0) return true
  return ensembleNames.includes(new TextDecoder('utf-8', { ignoreBOM: true }).decode(auth))
}
