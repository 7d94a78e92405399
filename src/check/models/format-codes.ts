/** Formats ZooKeeper's numeric codes, permission bits and ACLs by name, for counterexamples. */
import { type AskedAcl, errorName, Perms } from '../../../spec/vocabulary/index.js'

/** A code's name in a table such as `CreateMode`; the number if it has none. */
export const formatCode = (codes: Readonly<Record<string, number>>, code: number): string =>
  Object.keys(codes).find((name) => codes[name] === code) ?? String(code)

export const formatError = (err: number): string => errorName(err) ?? String(err)

/** `READ|ADMIN`. */
export function formatPerms(perms: number): string {
  if (perms === Perms.ALL) return 'ALL'
  const held = Object.entries(Perms).filter(([, bits]) => (perms & bits) === bits)
  return held.map(([name]) => name).join('|') || 'NONE'
}

export function formatAcl(acl: readonly AskedAcl[] | null): string {
  if (acl === null) return 'a null ACL'
  const entries = acl.map(({ perms, id }) => `${id.scheme}:${id.id}:${formatPerms(perms)}`)
  return entries.join(', ') || 'an empty ACL'
}
