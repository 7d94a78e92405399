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
  meta: { rule },
})

/** The end of the checks: the request has the effect or the answer of its rule. */
const grant = (rule: string) => ({
  always: [
    { target: '#granted' as const, actions: { type: 'grant' as const, params: { rule } }, meta: { rule } },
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
const ofKind = (kind: Checked, effect: string) => ({
  initial: Object.keys(checkOrder[kind])[0]!,
  states: { ...checked(kind, 'effect'), effect: grant(effect) },
})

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
  context: { asked: null, outcome: null },
  initial: 'asked',
  states: {
    asked: {
      on: {
        REQUEST: [
          { guard: 'isCreate', target: 'create', actions: 'keepRequest' },
          { guard: 'isDelete', target: 'delete', actions: 'keepRequest' },
          { guard: 'isReaping', target: 'reap', actions: 'keepRequest' },
          { guard: 'isDeleteContainer', target: 'deleteContainer', actions: 'keepRequest' },
          { guard: 'isSetData', target: 'setData', actions: 'keepRequest' },
          { guard: 'isSetAcl', target: 'setACL', actions: 'keepRequest' },
          { guard: 'isCheck', target: 'check', actions: 'keepRequest' },
          { guard: 'isExists', target: 'exists', actions: 'keepRequest' },
          { guard: 'isGetEphemerals', target: 'getEphemerals', actions: 'keepRequest' },
          { guard: 'isMultiRead', target: 'multiRead', actions: 'keepRequest' },
          { guard: 'isMulti', target: 'multi', actions: 'keepRequest' },
          { target: 'read', actions: 'keepRequest' },
        ],
      },
    },
    create: ofKind('create', 'TREE-41'),
    delete: ofKind('delete', 'TREE-50'),
    reap: ofKind('reap', 'TREE-50'),
    setData: ofKind('setData', 'TREE-59'),
    setACL: ofKind('setACL', 'TREE-65'),
    check: ofKind('check', 'TREE-69'),
    exists: {
      initial: 'path',
      states: { ...checked('exists', 'answer'), answer: grant('TREE-70') },
    },
    read: {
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
    getEphemerals: grant('TREE-77'),
    multiRead: grant('TREE-78'),
    multi: {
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
        all: grant('TREE-80'),
        none: grant('TREE-81'),
        unreadable: { always: [refuse('MarshallingError', 'TREE-83')] },
      },
    },
    deleteContainer: { always: [refuse('BadArguments', 'TREE-88')] },
    granted: { id: 'granted', type: 'final' },
    refused: { id: 'refused', type: 'final' },
  },
})
