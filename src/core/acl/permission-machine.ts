/**
 * Decides whether a client may access a znode. It has the states and transitions of the spec's permission machine, in their order.
 *
 * REQUEST selects the required permission. `Access.permits` then sends NEXT until a final state is reached, where the spec
 * uses eventless (`always`) transitions. The first transition whose guard holds is taken.
 */
import { setup } from 'xstate'
import { methodsOf } from '../machine/methods-of.js'
import type { PermissionCheck, PermissionEvent } from './permission-check.js'

const rule = 'ACL-50'

export const permissionMachine = setup({
  types: { context: {} as PermissionCheck, events: {} as PermissionEvent },
  // Each guard or action calls the context's method of the same name.
  ...methodsOf<PermissionCheck, PermissionEvent>(),
}).createMachine({
  id: 'permission',
  initial: 'request',
  context: {} as PermissionCheck,
  states: {
    request: {
      on: {
        REQUEST: [
          { guard: 'isCreate', target: 'onTheParent', actions: 'needCreate', meta: { rule } },
          { guard: 'isDelete', target: 'onTheParent', actions: 'needDelete', meta: { rule } },
          { guard: 'isSetData', target: 'onTheZnode', actions: 'needWrite', meta: { rule } },
          { guard: 'isRead', target: 'onTheZnode', actions: 'needRead', meta: { rule } },
          { guard: 'isExists', target: 'onTheZnode', actions: 'needRead', meta: { rule: [rule, 'TREE-72'] } },
          { guard: 'isGetAcl', target: 'onTheZnode', actions: 'needReadOrAdmin', meta: { rule } },
          { guard: 'isSetAcl', target: 'onTheZnode', actions: 'needAdmin', meta: { rule } },
          // `exists`, in the releases where it needs no permission. `isExists` holds only in the others.
          { guard: 'needsNone', target: 'permitted', meta: { rule } },
        ],
      },
    },
    onTheParent: {
      on: { NEXT: { target: 'checkingEnforcement', actions: 'useParentAcl', meta: { rule: 'ACL-10' } } },
    },
    onTheZnode: {
      on: { NEXT: { target: 'checkingEnforcement', actions: 'useZnodeAcl', meta: { rule: 'ACL-10' } } },
    },
    checkingEnforcement: {
      on: {
        NEXT: [
          { guard: 'aclIsSkipped', target: 'permitted', meta: { rule: 'ACL-20' } },
          { guard: 'listIsEmpty', target: 'permitted', meta: { rule: 'ACL-21' } },
          { target: 'checkingSuperUser', meta: { rule: 'ACL-21' } },
        ],
      },
    },
    checkingSuperUser: {
      on: {
        NEXT: [
          { guard: 'clientIsSuper', target: 'permitted', meta: { rule: 'ACL-22' } },
          { target: 'checkingEntries', meta: { rule: 'ACL-22' } },
        ],
      },
    },
    checkingEntries: {
      on: {
        NEXT: [
          { guard: 'someEntryPermits', target: 'permitted', meta: { rule: ['ACL-23', 'ACL-24'] } },
          { target: 'NoAuth', meta: { rule: 'ACL-23' } },
        ],
      },
    },
    permitted: { type: 'final' },
    NoAuth: { type: 'final' },
  },
})
