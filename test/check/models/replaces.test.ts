/** The small models step by a variant, and `replaces` excuses only differences in its rules. */
// runner: computes, large
import test from 'ava'
import * as checks from '../../../spec/tree/checks.js'
import type { treeMachine } from '../../../spec/tree/tree-machine.js'
import { evaluate } from '../../../spec/tree/tree-model.js'
import { deleted } from '../../../spec/tree/writes.js'
import { add, chain, newRequest, patch, provide } from '../../../spec/variants/index.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { CreateMode, ErrorCode, Perms } from '../../../spec/vocabulary/index.js'
import { coveredByAll } from '../../../src/check/coverage/coverage.js'
import type { BoundValues } from '../../../src/check/model/model-options.js'
import { summaryRows } from '../../../src/check/report/format-result.js'
import { subsystems } from '../../../src/check/models/subsystems.js'
import { tracePath } from '../../../src/check/traces/spec-trace.js'
import { explore } from './explore-model.js'

const small = {
  tree: { requests: 2, 'further-samples': false },
  acl: { connections: 1 },
  session: { sessions: 1, failovers: false },
  watcher: { connections: 1, paths: 1, watches: 1 },
}

function modelOf(name: keyof typeof small, fields: Partial<Variant>, bounds: BoundValues = {}) {
  const variant = { id: 'test', title: 'a change', forbidden: [], bounds: {}, machines: {}, ...fields }
  return subsystems.find((each) => each.name === name)!.make({ ...small[name], ...bounds }, variant)
}

/** The rule that the hint names, the violated rule, or the verdict. */
async function validate(...asked: Parameters<typeof modelOf>): Promise<string> {
  const { verdict, violations } = await explore(modelOf(...asked))
  if (violations[0] === undefined) return verdict
  const { rule, found } = violations[0].violation
  return /replaces: \['.*'\]/.exec(found)?.[0] ?? (rule || found)
}

const hint = (rule: string) => `replaces: ['${rule}']`

const treeWith = (guard: string, check: checks.Check) => ({
  tree: provide<typeof treeMachine>({
    guards: { [guard as 'isNew']: ({ context }) => check(context.asked!) },
  }),
})

const noDeletion = treeWith('mayDelete', () => false)

test('a check that passes more is excused by its own rule only', async (t) => {
  const machines = treeWith('mayWrite', () => true)
  t.is(await validate('tree', { machines, replaces: ['TREE-30', 'TREE-58', 'TREE-59'] }), hint('TREE-57'))
  t.is(await validate('tree', { machines, replaces: ['TREE-57'] }), 'holds')
})

test('a check that refuses more is excused by its rule or that of the effect, also in a multi', async (t) => {
  t.is(await validate('tree', { machines: noDeletion, replaces: ['TREE-48', 'TREE-81'] }), hint('TREE-47'))
  for (const rule of ['TREE-47', 'TREE-50'])
    t.is(await validate('tree', { machines: noDeletion, replaces: [rule] }), 'holds')
})

test('the report has each kind of excused difference once, with an example', async (t) => {
  const result = await explore(modelOf('tree', { machines: noDeletion, replaces: ['TREE-47'] }))
  const rows = summaryRows({ model: 'tree', bounds: {} }, result).filter(([name]) => name === 'excused')
  t.deepEqual(
    result.covered.excused?.map(({ spec }) => spec.outcome),
    ['BadVersion', 'NoNode', 'NotEmpty', 'Ok'],
  )
  t.is(
    rows.at(-1)?.[1],
    'TREE-47: NoAuth (TREE-47) in the variant, Ok (TREE-50) in the spec. Example: delete /a version 1, on /a version 1, world:anyone:ALL',
  )
  t.deepEqual(coveredByAll([result.covered, result.covered]).excused, result.covered.excused)
})

test('a trace has the answers and the tree of the variant', (t) => {
  const model = modelOf('tree', { machines: treeWith('mayCreate', () => false), replaces: ['TREE-36'] })
  const [first] = model.initial()
  const [, step] = tracePath(model, first, model.actions(first).slice(0, 1))
  t.deepEqual([step?.event?.name, step?.outputs, step?.state], ['create', [ErrorCode.NoAuth], { nodes: [] }])
})

test('TREE-12, SERVICE-12: the consequences of an excused decision are checked', async (t) => {
  t.is(
    await validate('tree', { machines: treeWith('hasNoChildren', () => true), replaces: ['TREE-51'] }),
    'TREE-12',
  )
  t.is(
    await validate('tree', { machines: treeWith('parentExists', () => true), replaces: ['TREE-35'] }),
    hint('TREE-46'),
  )
  t.is(
    await validate('tree', { machines: treeWith('nodeExists', () => true), replaces: ['TREE-48'] }),
    'SERVICE-12',
  )
})

test('TREE-85: nested ephemerals of one session end together', async (t) => {
  const isEphemeral = ({ request }: checks.Asked) =>
    'flags' in request && request.flags === CreateMode.ephemeral
  const machines = treeWith(
    'parentIsNoEphemeral',
    (asked) => checks.parentIsNoEphemeral(asked) || isEphemeral(asked),
  )
  t.is(await validate('tree', { machines, replaces: ['TREE-39'] }, { 'further-samples': true }), 'holds')
})

test('the further samples find a check of the wrong permission', async (t) => {
  const machines = treeWith('mayAdmin', checks.mayRead)
  t.is(await validate('tree', { machines }), 'not exercised')
  t.is(await validate('tree', { machines }, { 'further-samples': true }), hint('TREE-63'))
})

test('TREE-12: a new request is checked against the invariants of the tree', async (t) => {
  const samples = [{ path: '/a' }]
  const careful = newRequest({
    kind: 'write',
    samples,
    evaluate: (tree, { path }, { run }) => run(tree, { op: 'delete', path, version: -1 }),
  })
  const careless = newRequest({
    kind: 'write',
    samples,
    evaluate: (tree, { path }, { at }) => (tree.has(path) ? deleted(tree, path, at) : {}),
  })
  t.is(await validate('tree', { requests: { drop: careful } }), 'holds')
  t.is(await validate('tree', { requests: { drop: careless } }), 'TREE-12')
})

test('TREE-57, WATCHER-31: a new write needs its permission, and fires watches', async (t) => {
  const write = { op: 'setData', path: '/a', data: null, version: -1 } as const
  const unchecked = newRequest({
    kind: 'write',
    samples: [{}],
    evaluate: (tree, _, { by, at, settings }) =>
      evaluate(tree, write, by, at, { ...settings, skipAcl: true }),
  })
  const silent = newRequest({
    kind: 'write',
    samples: [{}],
    evaluate: (tree, _, { run }) => ({ ...run(tree, write), changes: [] }),
  })
  t.is(await validate('tree', { requests: { clear: unchecked } }), 'TREE-57')
  t.is(await validate('tree', { requests: { clear: silent } }), 'WATCHER-31')
})

test('an invariant over a step sees the samples of the variant', async (t) => {
  const id = { scheme: 'digest', id: 'ann:x' }
  const stepInvariants: Variant['stepInvariants'] = [
    {
      model: 'tree',
      rule: 'OWN-1',
      name: 'private znodes are not read',
      broken: ({ before, request, reply }) =>
        request?.op === 'getData' &&
        reply?.err === ErrorCode.Ok &&
        request.path === '/p' &&
        before.get('/p')!.acl[0]!.id.id === id.id
          ? '/p is read'
          : null,
    },
  ]
  const samples = { paths: ['/p'], acls: [[{ perms: Perms.READ, id }]] }
  t.is(await validate('tree', { stepInvariants, samples }), 'holds')
  t.is(await validate('tree', { stepInvariants, samples: { ...samples, identities: [id] } }), 'OWN-1')
})

test('an access decision is excused by the rule of the guard that changed', async (t) => {
  const acl = provide({ guards: { someAddressIsMalformed: () => true } })
  t.is(await validate('acl', { machines: { acl }, replaces: ['ACL-20', 'ACL-40'] }), hint('ACL-43'))
  t.is(await validate('acl', { machines: { acl }, replaces: ['ACL-43'] }), 'holds')
})

test('ACL-31: a client has the identity that the variant grants', (t) => {
  const model = modelOf('acl', { machines: { acl: provide({ guards: { digestIsSuper: () => true } }) } })
  const [first] = model.initial()
  t.regex(JSON.stringify(model.show(model.next(first, model.actions(first)[0]))), /digest:alice:\S+ super:/)
})

const sessionWith = (state: string, on: Readonly<Record<string, object>>) => ({
  session: patch({ states: { [state]: { on } } }),
})

test('SESSION-33: a session ends only if an action has ordered it', async (t) => {
  const machines = sessionWith('attached', { CLOSE: { actions: [] } })
  t.is(await validate('session', { machines, replaces: ['SESSION-10'] }), hint('SESSION-60'))
  t.is(await validate('session', { machines, replaces: ['SESSION-60'] }), 'SESSION-33')
  t.is(await validate('session', { machines, replaces: ['SESSION-60', 'SESSION-33'] }), 'SESSION-31')
})

test('SESSION-83: only CLOSE may end a session early, or an event whose rule of survival is replaced', async (t) => {
  const machines = sessionWith('attached', {
    DISCONNECT: { target: 'closing', actions: ['detach', 'orderCloseSession'] },
  })
  t.is(await validate('session', { machines, replaces: ['SESSION-41'] }), 'SESSION-83')
  t.is(await validate('session', { machines, replaces: ['SESSION-46'] }), 'holds')
  const onTouch = sessionWith('attached', { TOUCH: { target: 'closing', actions: ['orderCloseSession'] } })
  t.is(await validate('session', { machines: onTouch, replaces: ['SESSION-25', 'SESSION-46'] }), 'SESSION-83')
})

test('the effects of a session are checked within a replaced rule', async (t) => {
  const mistakes = [
    ['SERVICE-59', 'SESSION-33', 'closing', { ENDED: { actions: ['closeConnection', 'detach'] } }],
    ['SESSION-32', 'SESSION-60', 'attached', { CLOSE: { target: null } }],
    ['SESSION-80', 'SESSION-44', 'attached', { RENEW: { '#1': { actions: ['takeOver', 'welcome'] } } }],
    ['SESSION-18', 'SESSION-43', 'detached', { RENEW: { '#1': { actions: ['takeOver'] } } }],
    ['SESSION-81', 'SESSION-42', 'ended', { RENEW: { target: 'closing' } }],
  ] as const
  for (const [rule, replaced, state, on] of mistakes)
    t.is(await validate('session', { machines: sessionWith(state, on), replaces: [replaced] }), rule)
})

test('SESSION-41: the rule of a renewal excuses no wrong password, in an added state either', async (t) => {
  const RENEW = { target: 'attached', actions: ['takeOver', 'welcome'], meta: { rule: 'SESSION-43' } }
  const session = chain(
    add({ states: { away: { on: { RENEW } } } }),
    sessionWith('attached', { DISCONNECT: { target: 'away' } }).session,
  )
  t.is(
    await validate('session', { machines: { session }, replaces: ['SESSION-43', 'SESSION-46'] }),
    hint('SESSION-41'),
  )
})

const recursive = (states: Readonly<Record<string, object>>) => ({
  states: { watching: { states: { recursive: { states } } } },
})
const pausing = (paused: object) => ({
  watches: chain(
    add(recursive({ paused })),
    patch(recursive({ persistentRecursive: { on: { CREATED: { target: 'paused' } } } })),
  ),
})

test('a new state of a watch table is compared as the watch that it stands for', async (t) => {
  const on = { CREATED: { actions: 'tellCreated' }, DATA_CHANGED: { actions: 'tellDataChanged' } }
  const nested = { on, initial: 'inner', states: { inner: { on: { DELETED: { actions: 'tellDeleted' } } } } }
  t.is(await validate('watcher', { machines: pausing(nested) }), 'holds')
  t.is(
    await validate('watcher', {
      machines: pausing({ on }),
      replaces: ['WATCHER-11', 'WATCHER-12', 'WATCHER-35'],
    }),
    hint('WATCHER-34'),
  )
})

test('a new watch table is refused', (t) => {
  const watches = add({
    states: { watching: { states: { acls: { initial: 'none', states: { none: {} } } } } },
  })
  t.throws(() => modelOf('watcher', { machines: { watches } }), { message: /can't keep the table acls/ })
})
