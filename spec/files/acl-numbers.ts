/** FILES-43: a snapshot lists each ACL under a number, and a znode's record has only that number. */
import type { Tree } from '../tree/tree-types.js'
import type { Acl } from '../vocabulary/index.js'
import { formatAcl } from './replay-model.js'

/** An ACL's number is its index. A dropped ACL leaves null, so its number isn't used again. */
export type AclTable = readonly (readonly Acl[] | null)[]

export function findAclNumber(table: AclTable, acl: readonly Acl[]): number | undefined {
  const number = table.findIndex((each) => each !== null && formatAcl(each) === formatAcl(acl))
  return number < 0 ? undefined : number
}

/** A new ACL gets the next number. */
export const addAcl = (table: AclTable, acl: readonly Acl[]): AclTable =>
  findAclNumber(table, acl) === undefined ? [...table, acl] : table

/** The running server's table after a write: it drops the unused ACLs, and adds the new ones. */
export function numberAcls(tree: Tree, before: AclTable = []): AclTable {
  const used = [...tree.values()].map(({ acl }) => acl)
  const kept = before.map((acl) => (acl !== null && findAclNumber(used, acl) !== undefined ? acl : null))
  return used.reduce(addAcl, kept)
}

/** A snapshot has the entries of a table, but not its next number. */
export const trimTable = (table: AclTable): AclTable =>
  table.slice(0, table.findLastIndex((acl) => acl !== null) + 1)
