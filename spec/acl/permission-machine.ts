/**
 * This machine checks the permission of one request. It first finds the permission that the request needs, and whether to
 * look in the ACL of the znode or of its parent (ACL-50). It then makes the checks of `acl-machine.ts`, which appear here as
 * states.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path. `brief` is the transition's short label. `when` turns a function of (context, event) into a guard,
 * and `does` turns such a function into an action that updates the context with its result.
 */
import { setup } from 'xstate'
import { named } from '../notation/named.js'
import {
  type Acl,
  type Covers,
  operationsWith,
  type OperationWith,
  Perms,
  type Request,
} from '../vocabulary/index.js'
import { type AclContext, decide, guards as aclGuards } from './acl-machine.js'

export interface PermissionContext extends AclContext {
  /** The ACL to check, and a mask of `Perms` bits. The ACL must grant the client at least one of those permissions. */
  readonly acl: readonly Acl[]
  readonly perms: number
}

/**
 * A request that has passed all checks that precede the permission check (see `check-order.ts`). The event carries the ACLs
 * of the request's znode and of that znode's parent.
 */
export interface PermissionEvent {
  readonly type: 'REQUEST'
  readonly op: Request['op']
  readonly znode: readonly Acl[]
  readonly parent: readonly Acl[]
}

/**
 * The operations whose permission this machine checks. A multi is left out because each of its parts is checked separately,
 * and `deleteContainer` because it is always refused.
 */
export type DecidedOperation = Exclude<
  OperationWith<{ on: 'tree' | 'watches' }> | 'sync',
  'multi' | 'multiRead' | 'deleteContainer'
>

/** The operations, grouped by the permission that they need. */
const requests = {
  create: ['create', 'create2', 'createContainer', 'createTTL'],
  delete: ['delete'],
  setData: ['setData'],
  read: ['getData', 'getChildren', 'getChildren2', 'getAllChildrenNumber', 'check'],
  getAcl: ['getACL'],
  setAcl: ['setACL'],
  none: ['exists', 'getEphemerals', 'sync', ...operationsWith({ on: 'watches' })],
} as const
true satisfies Covers<(typeof requests)[keyof typeof requests][number], DecidedOperation>

const { when, does } = named<PermissionContext, PermissionEvent>()
const is = (ops: readonly Request['op'][]) => when((_, { op }) => ops.includes(op))

// The machine in `acl-machine.ts` decides whether an ACL permits a client. The guards here call that decision, and also find
// out which reason applied, because each reason has its own transition here.
const exemptions = ['aclIsSkipped', 'listIsEmpty', 'clientIsSuper'] as const
const question = ({ acl, perms }: PermissionContext) => ({ type: 'JUDGE', acl, perms }) as const
const holds = (reason: keyof typeof aclGuards, context: PermissionContext) =>
  aclGuards[reason]({ context, event: question(context) })
const permits = (context: PermissionContext) => decide(context, question(context)) === 'permitted'
const passes = (reason: (typeof exemptions)[number]) =>
  when((context) => holds(reason, context) && permits(context))
const entriesDecide = (context: PermissionContext) =>
  !exemptions.some((reason) => holds(reason, context)) || holds('someEntryPermits', context)

const lookUp = (perms: number, on: 'znode' | 'parent') => does((_, event) => ({ perms, acl: event[on] }))

const rule = 'ACL-50'

export const permissionMachine = setup({
  types: { context: {} as PermissionContext, events: {} as PermissionEvent, input: {} as AclContext },
  guards: {
    isCreate: is(requests.create),
    isDelete: is(requests.delete),
    isSetData: is(requests.setData),
    isRead: is(requests.read),
    isExists: when(({ settings }, { op }) => op === 'exists' && settings.existsNeedsRead === true),
    isGetAcl: is(requests.getAcl),
    isSetAcl: is(requests.setAcl),
    // `isExists` is tried first, so an `exists` reaches this guard only in releases where it doesn't need READ.
    needsNone: is(requests.none),
    aclIsSkipped: passes('aclIsSkipped'),
    listIsEmpty: passes('listIsEmpty'),
    clientIsSuper: passes('clientIsSuper'),
    someEntryPermits: when((context) => entriesDecide(context) && permits(context)),
  },
  actions: {
    needCreateOnParent: lookUp(Perms.CREATE, 'parent'),
    needDeleteOnParent: lookUp(Perms.DELETE, 'parent'),
    needWrite: lookUp(Perms.WRITE, 'znode'),
    needRead: lookUp(Perms.READ, 'znode'),
    needReadOrAdmin: lookUp(Perms.READ | Perms.ADMIN, 'znode'),
    needAdmin: lookUp(Perms.ADMIN, 'znode'),
  },
}).createMachine({
  id: 'permission',
  description: 'Which permission a request needs, and who has it',
  context: ({ input: { identities, settings } }) => ({ identities, settings, acl: [], perms: 0 }),
  initial: 'request',
  states: {
    request: {
      description: 'or one part of a multi. If the znode whose ACL decides is missing, NoNode comes first',
      on: {
        REQUEST: [
          {
            guard: 'isCreate',
            target: 'onTheParent',
            actions: 'needCreateOnParent',
            description: 'create needs CREATE',
            meta: { rule, way: 'normal', brief: 'create: CREATE' },
          },
          {
            guard: 'isDelete',
            target: 'onTheParent',
            actions: 'needDeleteOnParent',
            description: 'delete needs DELETE',
            meta: { rule, way: 'normal', brief: 'delete: DELETE' },
          },
          {
            guard: 'isSetData',
            target: 'onTheZnode',
            actions: 'needWrite',
            description: 'setData needs WRITE',
            meta: { rule, way: 'normal', brief: 'setData: WRITE' },
          },
          {
            guard: 'isRead',
            target: 'onTheZnode',
            actions: 'needRead',
            description: 'getData, getChildren, getAllChildrenNumber and check need READ',
            meta: { rule, way: 'normal', brief: 'getData: READ' },
          },
          {
            guard: 'isExists',
            target: 'onTheZnode',
            actions: 'needRead',
            description: 'exists needs READ (not before 3.8.4 and 3.9.2)',
            meta: { rule: [rule, 'TREE-72'], way: 'normal' },
          },
          {
            guard: 'isGetAcl',
            target: 'onTheZnode',
            actions: 'needReadOrAdmin',
            description: 'getACL needs READ or ADMIN',
            meta: { rule, way: 'normal' },
          },
          {
            guard: 'isSetAcl',
            target: 'onTheZnode',
            actions: 'needAdmin',
            description: 'setACL needs ADMIN',
            meta: { rule, way: 'normal', brief: 'setACL: ADMIN' },
          },
          {
            guard: 'needsNone',
            target: 'permitted',
            description: 'sync, getEphemerals and addWatch need none',
            meta: { rule },
          },
        ],
      },
    },
    onTheParent: {
      description: "only the parent's ACL counts, not that of the znode itself",
      always: {
        target: 'checkingEnforcement',
        description: "with the parent's ACL",
        meta: { rule: 'ACL-10', way: 'normal', brief: 'its ACL' },
      },
    },
    onTheZnode: {
      description: "only the znode's own ACL counts: nothing is inherited",
      always: {
        target: 'checkingEnforcement',
        description: "with the znode's ACL",
        meta: { rule: 'ACL-10', way: 'normal', brief: 'its ACL' },
      },
    },
    checkingEnforcement: {
      description: 'is the ACL enforced?',
      always: [
        {
          guard: 'aclIsSkipped',
          target: 'permitted',
          description: 'no: the server has skipACL',
          // `brief` says "yes" although the description says "no", because the overview diagram merges this state and the
          // next into one box that asks the opposite question, "exempt?".
          meta: { rule: 'ACL-20', brief: 'yes' },
        },
        {
          guard: 'listIsEmpty',
          target: 'permitted',
          description: 'no: the ACL is empty, which no request can set',
          meta: { rule: 'ACL-21' },
        },
        { target: 'checkingSuperUser', description: 'yes', meta: { rule: 'ACL-21', way: 'normal' } },
      ],
    },
    checkingSuperUser: {
      description: 'is the client a super user?',
      always: [
        {
          guard: 'clientIsSuper',
          target: 'permitted',
          description: 'yes: super may do everything',
          meta: { rule: 'ACL-22', brief: 'yes' },
        },
        {
          target: 'checkingEntries',
          description: 'no',
          meta: { rule: 'ACL-22', way: 'normal', brief: 'no' },
        },
      ],
    },
    checkingEntries: {
      description:
        "does an entry grant the permission to world:anyone, or to one of the connection's identities?",
      always: [
        {
          guard: 'someEntryPermits',
          target: 'permitted',
          description: 'yes: one entry is enough',
          meta: { rule: ['ACL-23', 'ACL-24'], way: 'normal', brief: 'yes' },
        },
        {
          target: 'NoAuth',
          description: 'no entry grants it',
          meta: { rule: 'ACL-23', way: 'error', brief: 'no' },
        },
      ],
    },
    permitted: {
      type: 'final',
      description: 'the request continues to its other checks, such as the version, and its result',
    },
    NoAuth: { type: 'final', description: 'the request fails; connection and session continue' },
  },
})
