/**
 * The order of a request's checks (`check-order.ts`) as states: the first check that fails refuses the request. Carries TREE-30
 * to TREE-88. `tree-model.ts` has the effects.
 */
import { assign, setup } from 'xstate'
import { ErrorCode, type OperationWith, type TreeRead } from '../vocabulary/index.js'
import { type Checked, type CheckName, checkOrder, type ErrorName, type Must } from './check-order.js'
import * as checks from './checks.js'
import type { Case } from './checks.js'
import * as multiChecks from './multi-checks.js'

export interface TreeContext {
  /** The request, with the tree that it is checked against. Null until REQUEST arrives; one run decides one request. */
  readonly asked: Case | null
  /**
   * The request's result: its error, 0 for success, and the rule that decided. To refuse a request, a transition has
   * `target: '#refused'` and `actions: { type: 'refuse', params: { err: 'NoAuth', rule: 'MINE-1' } }`.
   */
  readonly outcome: { readonly err: number; readonly rule: string } | null
}

export type TreeEvent = { readonly type: 'REQUEST'; readonly asked: Case }

/** Wraps a check as a guard. The guards of REQUEST run before the request is in the context, so they read it from the event. */
const asGuard =
  (check: (asked: Case) => boolean) =>
  ({ context, event }: { context: TreeContext; event: TreeEvent }): boolean =>
    check(context.asked ?? event.asked)
const allChecks = { ...checks, ...multiChecks }
const guards = Object.fromEntries(
  Object.entries(allChecks).map(([name, check]) => [name, asGuard(check)]),
) as Record<keyof typeof allChecks, ReturnType<typeof asGuard>>

/** A transition that refuses the request; with `guard`, only if that holds. `meta.way` selects the arrow's style in diagrams. */
const refuse = (err: ErrorName, rule: string, guard?: CheckName) => ({
  ...(guard && { guard }),
  target: '#refused' as const,
  actions: { type: 'refuse' as const, params: { err, rule } },
  description: err,
  meta: { rule, way: 'error' },
})

/** A state that grants the request. `rule` is the rule of the README that defines its effect or reply. */
const grant = (rule: string, description = 'all checks pass') => ({
  always: [
    {
      target: '#granted' as const,
      actions: { type: 'grant' as const, params: { rule } },
      description,
      meta: { rule, way: 'normal' },
    },
  ],
})

/**
 * A chain with one state for each check, which ends in the state `end`. A request that fails a check gets its `err`, unless the
 * more specific reason `first` applies. For example, an invalid ACL gives InvalidACL, but MarshallingError if it lacks an id.
 */
function checkStates(kind: Checked, end: string) {
  const order = Object.entries<Must>(checkOrder[kind])
  return Object.fromEntries(
    order.map(([state, { check, err, rule, first }], at) => [
      state,
      {
        always: [
          { guard: check, target: order[at + 1]?.[0] ?? end, meta: { rule } },
          ...(first ? [refuse(first.err, first.rule, first.check)] : []),
          refuse(err, rule),
        ],
      },
    ]),
  )
}

/** All checks of a request, then its effect. */
const requestState = (kind: Checked, effect: string, description: string) => ({
  description,
  initial: Object.keys(checkOrder[kind])[0]!,
  states: { ...checkStates(kind, 'effect'), effect: grant(effect) },
})

/** A transition to the state that checks one kind of request. */
const dispatch = <Guard extends string>(guard: Guard, target: string, description: string) =>
  ({ guard, target, actions: 'keepRequest', description }) as const

/** The reads that share the checks `read`. `getChildren` stands for `getChildren2` too. */
type PlainRead = Exclude<TreeRead & OperationWith<{ request: { path: 'path' } }>, Checked | 'getChildren2'>

/** The transitions to their answers, in order. Only the last has no guard. */
const answers = {
  getData: { guard: 'isGetData', target: 'data' },
  getChildren: { guard: 'isGetChildren', target: 'children' },
  getACL: { guard: 'isGetAcl', target: 'acl' },
  getAllChildrenNumber: { target: 'number' },
} as const satisfies Record<PlainRead, { guard?: CheckName; target: string }>

const keepRequest = assign<TreeContext, TreeEvent, undefined, TreeEvent, never>({
  asked: ({ event }) => event.asked,
})

export const treeMachine = setup({
  types: { context: {} as TreeContext, events: {} as TreeEvent },
  guards,
  actions: {
    keepRequest,
    refuse: assign({
      outcome: (_, { err, rule }: { err: ErrorName; rule: string }) => ({ err: ErrorCode[err], rule }),
    }),
    grant: assign({ outcome: (_, { rule }: { rule: string }) => ({ err: ErrorCode.Ok, rule }) }),
  },
}).createMachine({
  id: 'tree',
  description: 'A request to the tree is granted or refused',
  context: { asked: null, outcome: null },
  initial: 'asked',
  states: {
    asked: {
      on: {
        REQUEST: [
          dispatch('isCreate', 'create', 'create'),
          dispatch('isDelete', 'delete', 'delete'),
          dispatch('isReaping', 'reap', 'the service cleans up'),
          dispatch('isDeleteContainer', 'deleteContainer', 'only servers may send it'),
          dispatch('isSetData', 'setData', 'setData'),
          dispatch('isSetAcl', 'setACL', 'setACL'),
          dispatch('isCheck', 'check', 'check'),
          dispatch('isExists', 'exists', 'exists'),
          dispatch('isGetEphemerals', 'getEphemerals', 'getEphemerals'),
          dispatch('isMultiRead', 'multiRead', 'several reads'),
          dispatch('isMulti', 'multi', 'several writes'),
          { target: 'read', actions: 'keepRequest', description: 'another read' },
        ],
      },
    },
    create: requestState('create', 'TREE-41', 'valid path and ACL, CREATE on the parent, a new name, quota'),
    delete: requestState('delete', 'TREE-50', 'DELETE on the parent, znode, version, no children'),
    reap: requestState('reap', 'TREE-50', 'a container or TTL node without children'),
    setData: requestState('setData', 'TREE-59', 'znode, WRITE on it, quota, version'),
    setACL: requestState('setACL', 'TREE-65', 'valid ACL, znode, ADMIN on it, version'),
    check: requestState('check', 'TREE-69', 'znode, READ on it, version'),
    exists: {
      description: 'path, znode; READ on it (not before 3.8.4 and 3.9.2)',
      initial: 'path',
      states: { ...checkStates('exists', 'answer'), answer: grant('TREE-70') },
    },
    read: {
      description: 'znode, READ on it; for getACL, READ or ADMIN',
      initial: 'znode',
      states: {
        ...checkStates('read', 'answer'),
        answer: { always: Object.values(answers) },
        data: grant('TREE-73'),
        children: grant('TREE-74'),
        acl: grant('TREE-75'),
        number: grant('TREE-76'),
      },
    },
    getEphemerals: grant('TREE-77', 'always'),
    multiRead: grant('TREE-78', 'always'),
    multi: {
      description: 'all parts take effect, or none',
      initial: 'parts',
      states: {
        // A multi succeeds even if a part fails: its record contains the error.
        parts: {
          always: [
            { guard: 'everyPartSucceeds', target: 'all' },
            { guard: 'somePartFails', target: 'none' },
            { target: 'unreadable' },
          ],
        },
        all: grant('TREE-80', 'a result for each part'),
        none: grant('TREE-81', 'a result for each part'),
        unreadable: { always: [refuse('MarshallingError', 'TREE-83')] },
      },
    },
    deleteContainer: { always: [refuse('BadArguments', 'TREE-88')] },
    granted: { id: 'granted', type: 'final' },
    refused: { id: 'refused', type: 'final' },
  },
})
