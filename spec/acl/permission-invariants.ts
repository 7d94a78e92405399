/**
 * This invariant states the result that the machine `permission` must reach for each request, however its states and guards
 * are written.
 */
import type { Invariant } from '../notation/invariant.js'
import { type Covers, Perms, type Request } from '../vocabulary/index.js'
import type { AclContext } from './acl-machine.js'
import { permits } from './acl-model.js'
import type { DecidedOperation, PermissionEvent } from './permission-machine.js'

const needs = [
  [['create', 'create2', 'createContainer', 'createTTL'], Perms.CREATE, 'parent'],
  [['delete'], Perms.DELETE, 'parent'],
  [['setData'], Perms.WRITE, 'znode'],
  [['setACL'], Perms.ADMIN, 'znode'],
  [
    ['check', 'exists', 'getData', 'getChildren', 'getChildren2', 'getAllChildrenNumber'],
    Perms.READ,
    'znode',
  ],
  [['getACL'], Perms.READ | Perms.ADMIN, 'znode'],
  [
    ['getEphemerals', 'sync', 'addWatch', 'checkWatches', 'removeWatches', 'setWatches', 'setWatches2'],
    0,
    'znode',
  ],
] as const
true satisfies Covers<(typeof needs)[number][0][number], DecidedOperation>

/** ACL-50: each row lists some requests, the permissions of which they need at least one, and the ACL that must grant it. */
export const neededPermissions: readonly (readonly [readonly Request['op'][], number, 'znode' | 'parent'])[] =
  needs

export const permissionInvariant: Invariant<
  [client: AclContext, request: PermissionEvent, isPermitted: boolean]
> = {
  rule: 'ACL-50',
  name: 'a request is permitted exactly if its client has the permission that it needs',
  broken({ identities, settings }, request, isPermitted) {
    const [, perms, on] = neededPermissions.find(([ops]) => ops.includes(request.op))!
    const needsNone = perms === 0 || (request.op === 'exists' && settings.existsNeedsRead !== true)
    if (isPermitted === (needsNone || permits(request[on], perms, identities, settings))) return null
    return `${request.op} is ${isPermitted ? 'permitted' : 'refused'}`
  },
}
