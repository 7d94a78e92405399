/**
 * The order of a request's checks (`check-order.ts`) as states: the first check that fails refuses the request. Carries TREE-30
 * to TREE-88. `tree-model.ts` has the effects.
 */
import { assign, setup } from 'xstate'
import { ErrorCode } from '../vocabulary/index.js'
import { type Checked, type CheckName, checkOrder, type ErrorName, type Must } from './check-order.js'
import * as checks from './checks.js'
import type { Case } from './checks.js'
import * as multiChecks from './multi-checks.js'

export interface TreeContext {
  readonly asked: Case | null
  /** The request's result: its error, 0 for success, and the rule that decided. */
  readonly outcome: { readonly err: number; readonly rule: string } | null
}

export type TreeEvent = { readonly type: 'REQUEST'; readonly asked: Case }

/** A check of the current request. */
const ask =
  (check: (asked: Case) => boolean) =>
  ({ context, event }: { context: TreeContext; event: TreeEvent }): boolean =>
    check(context.asked ?? event.asked)
const allChecks = { ...checks, ...multiChecks }
const guards = Object.fromEntries(
  Object.entries(allChecks).map(([name, check]) => [name, ask(check)]),
) as Record<keyof typeof allChecks, ReturnType<typeof ask>>

/** Refuses a request, for a check if there is one. */
const refuse = (err: ErrorName, rule: string, guard?: CheckName) => ({
  ...(guard && { guard }),
  target: '#refused' as const,
  actions: { type: 'refuse' as const, params: { err, rule } },
  description: err,
  meta: { rule, way: 'error' },
})

/** The end of the checks: the request has the effect or the answer of its rule. */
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

/** A state for each check: requests that pass it continue with the next one, and at last with `end`. */
function checked(kind: Checked, end: string) {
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
const ofKind = (kind: Checked, effect: string, description: string) => ({
  description,
  initial: Object.keys(checkOrder[kind])[0]!,
  states: { ...checked(kind, 'effect'), effect: grant(effect) },
})

/** Each kind of request has a state with its checks. */
const takes = <Guard extends string>(guard: Guard, target: string, description: string) =>
  ({ guard, target, actions: 'keepRequest', description }) as const

const keepRequest = assign<TreeContext, TreeEvent, undefined, TreeEvent, never>({
  asked: ({ event }) => event.asked,
})

export const treeMachine = setup({
  types: { context: {} as TreeContext, events: {} as TreeEvent },
  guards,
  actions: {
    keepRequest,
    /** Its earlier name, for variants (see `varied`). */
    look: keepRequest,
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
          takes('isCreate', 'create', 'create'),
          takes('isDelete', 'delete', 'delete'),
          takes('isReaping', 'reap', 'the service cleans up'),
          takes('isDeleteContainer', 'deleteContainer', 'only servers may send it'),
          takes('isSetData', 'setData', 'setData'),
          takes('isSetAcl', 'setACL', 'setACL'),
          takes('isCheck', 'check', 'check'),
          takes('isExists', 'exists', 'exists'),
          takes('isGetEphemerals', 'getEphemerals', 'getEphemerals'),
          takes('isMultiRead', 'multiRead', 'several reads'),
          takes('isMulti', 'multi', 'several writes'),
          { target: 'read', actions: 'keepRequest', description: 'another read' },
        ],
      },
    },
    create: ofKind('create', 'TREE-41', 'valid path and ACL, CREATE on the parent, a new name, quota'),
    delete: ofKind('delete', 'TREE-50', 'DELETE on the parent, znode, version, no children'),
    reap: ofKind('reap', 'TREE-50', 'a container or TTL node without children'),
    setData: ofKind('setData', 'TREE-59', 'znode, WRITE on it, quota, version'),
    setACL: ofKind('setACL', 'TREE-65', 'valid ACL, znode, ADMIN on it, version'),
    check: ofKind('check', 'TREE-69', 'znode, READ on it, version'),
    exists: {
      description: 'path, znode; READ on it (not before 3.8.4 and 3.9.2)',
      initial: 'path',
      states: { ...checked('exists', 'answer'), answer: grant('TREE-70') },
    },
    read: {
      description: 'znode, READ on it; for getACL, READ or ADMIN',
      initial: 'znode',
      states: {
        ...checked('read', 'answer'),
        answer: {
          always: [
            { guard: 'isGetData', target: 'data' },
            { guard: 'isGetChildren', target: 'children' },
            { guard: 'isGetAcl', target: 'acl' },
            { target: 'number' },
          ],
        },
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
