/** Asks a server's access control for bits of `Perms`, as the spec's model is asked. */
import { type Acl, type Id, Perms } from '../../spec/vocabulary/index.js'
import type { Access } from '../../src/core/acl/access.js'
import type { AccessRequest } from '../../src/core/acl/permission-check.js'

const operations = new Map<number, AccessRequest['op']>([
  [Perms.READ, 'read'],
  [Perms.WRITE, 'setData'],
  [Perms.CREATE, 'create'],
  [Perms.DELETE, 'delete'],
  [Perms.ADMIN, 'setACL'],
  [Perms.READ | Perms.ADMIN, 'getACL'],
])

export const grants = (
  access: Access,
  acl: readonly Acl[],
  perms: number,
  identities: readonly Id[],
): boolean => access.permits({ op: operations.get(perms)!, znode: acl, parent: acl }, identities)
