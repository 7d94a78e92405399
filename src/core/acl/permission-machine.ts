/**
 * Decides whether a client may access a znode. This machine has the same states and transitions as the spec's permission
 * machine, in the same order.
 *
 * REQUEST selects the required permission. Eventless (`always`) transitions then lead to a final state, without a further
 * event. The first transition whose guard holds is taken.
 */
import { fromInput, setupMethods } from '../machine/methods-of.js'
import type { PermissionCheck, PermissionEvent } from './permission-check.js'

const rule = 'ACL-50'

// The machine's input is a `PermissionCheck`. Each guard or action calls that object's method of the same name.
export const permissionMachine = setupMethods<PermissionCheck, PermissionEvent>().createMachine({
  id: 'permission',
  initial: 'request',
  context: fromInput,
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
          // An `exists` gets here if the server imitates 3.8, where it needs no permission. In 3.9, `isExists` matches it
          // first.
          { guard: 'needsNone', target: 'permitted', meta: { rule } },
        ],
      },
    },
    onTheParent: {
      always: { target: 'checkingEnforcement', actions: 'useParentAcl', meta: { rule: 'ACL-10' } },
    },
    onTheZnode: {
      always: { target: 'checkingEnforcement', actions: 'useZnodeAcl', meta: { rule: 'ACL-10' } },
    },
    checkingEnforcement: {
      always: [
        { guard: 'aclIsSkipped', target: 'permitted', meta: { rule: 'ACL-20' } },
        { guard: 'listIsEmpty', target: 'permitted', meta: { rule: 'ACL-21' } },
        { target: 'checkingSuperUser', meta: { rule: 'ACL-21' } },
      ],
    },
    checkingSuperUser: {
      always: [
        { guard: 'clientIsSuper', target: 'permitted', meta: { rule: 'ACL-22' } },
        { target: 'checkingEntries', meta: { rule: 'ACL-22' } },
      ],
    },
    checkingEntries: {
      always: [
        { guard: 'someEntryPermits', target: 'permitted', meta: { rule: ['ACL-23', 'ACL-24'] } },
        { target: 'NoAuth', meta: { rule: 'ACL-23' } },
      ],
    },
    permitted: { type: 'final' },
    NoAuth: { type: 'final' },
  },
})
