/** The scenes of the model `service`: what each check finds, and what `replaces` excuses. */
// runner: computes
import test from 'ava'
import { named } from '../../../spec/notation/named.js'
import { serveWrite } from '../../../spec/service/serve-requests.js'
import type { ServiceEvent } from '../../../spec/service/service-events.js'
import type { Service } from '../../../spec/service/service-state.js'
import { standardSubmodels } from '../../../spec/service/standard-service.js'
import type { Submodels } from '../../../spec/service/submodels.js'
import { childrenOf } from '../../../spec/tree/stat.js'
import { evaluate as bySpec } from '../../../spec/tree/tree-model.js'
import { deleted } from '../../../spec/tree/writes.js'
import { type NewRequest, provide, type Variant } from '../../../spec/variants/index.js'
import { ErrorCode, openAcl, type Request } from '../../../spec/vocabulary/index.js'
import { findUntested } from '../../../src/check/coverage/untested-parts.js'
import { checkAdditions } from '../../../src/check/io/variant-additions.js'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { subsystems } from '../../../src/check/systems/subsystems.js'
import { systems } from '../../../src/check/systems/systems-table.js'
import { modelRequests } from '../../../src/cli/check/model-requests.js'
import { atNight, inGate } from '../../support/skips.js'
import { explore, firstBroken } from './explore-system.js'

type Parts = Partial<Variant>
type Evaluate = NonNullable<NewRequest<{ path: string }>['evaluate']>

const variantWith = (parts: Parts): Variant => ({
  id: 'test',
  title: 'a change',
  forbidden: [],
  bounds: {},
  machines: {},
  ...parts,
})
const modelOf = (parts: Parts, requests = 2) =>
  subsystems.find(({ name }) => name === 'service')!.make({ requests }, variantWith(parts))
const adding = (evaluate: Evaluate, kind: NewRequest['kind'] = 'write'): Parts => ({
  requests: { mine: { kind, samples: [{ path: '/a/b/c' }], evaluate } },
})

/** Client 1 sends requests in a scene. */
function walk(parts: Parts, scene: string, ...requests: readonly string[]): ModelWalk {
  const walked = new ModelWalk(modelOf(parts))
  const moves = requests.map((request) => ({ kind: 'move', move: `client 1 asks: ${request}` }))
  const { refusal } = walked.take([{ kind: 'setUp', scene }, ...moves])
  if (refusal !== null) throw new Error(`the model has no ${JSON.stringify(refusal.action)}`)
  return walked
}
const rulesAfter = (...run: Parameters<typeof walk>) =>
  walk(...run)
    .broken()
    .map(({ rule }) => rule)

const lacking = (permission: string): string =>
  `/a/b has world:anyone:${['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'].filter((each) => each !== permission).join('|')}`

const remove: Evaluate = (tree, { path }, { run }) => run(tree, { op: 'delete', path, version: -1 })
const removeWith = (mistake: (right: Required<ReturnType<Evaluate>>) => ReturnType<Evaluate>): Parts =>
  adding((...asked) => ({ ...remove(...asked), ...mistake(remove(...asked) as never) }))

for (const [kind, rules] of [
  ['data', ['WATCHER-32', 'WATCHER-36']],
  ['child', ['WATCHER-32', 'WATCHER-33', 'WATCHER-36']],
  ['persistent', ['WATCHER-32', 'WATCHER-33']],
  ['recursive', ['WATCHER-32']],
] as const)
  test(`WATCHER-32: ${kind} watches miss a deletion that a new request doesn't list`, (t) => {
    t.deepEqual(rulesAfter(adding(remove), `${kind} watches`, 'mine /a/b/c'), [])
    t.deepEqual(
      rulesAfter(
        removeWith(() => ({ changes: [] })),
        `${kind} watches`,
        'mine /a/b/c',
      ),
      rules,
    )
  })

for (const [rule, what, scene, parts] of [
  [
    'WATCHER-34',
    'lists a change that it does not make',
    'recursive watches',
    removeWith(({ changes }) => ({
      changes: [...changes, { type: 'dataChanged', path: '/a', acl: openAcl }],
    })),
  ],
  [
    'WATCHER-35',
    'lists a change twice',
    'recursive watches',
    removeWith(({ changes }) => ({ changes: [...changes, ...changes] })),
  ],
  [
    'WATCHER-39',
    'lists a wrong ACL',
    lacking('READ'),
    removeWith(({ changes }) => ({ changes: changes.map((each) => ({ ...each, acl: openAcl })) })),
  ],
  ['SERVICE-21', 'fails halfway', 'no watches', removeWith(() => ({ err: ErrorCode.NotEmpty }))],
  ['TREE-12', 'leaves orphans', 'no watches', adding((tree, _, { at }) => deleted(tree, '/a/b', at))],
  [
    'TREE-72',
    'returns unreadable data',
    lacking('READ'),
    adding((tree) => ({ result: { data: tree.get('/a/b')!.data } })),
  ],
] as const)
  test(`${rule}: a new request ${what}`, (t) => {
    t.true(rulesAfter(parts, scene, 'mine /a/b/c').includes(rule))
  })

test('TREE-72: a new read lists the children of an unreadable znode', (t) => {
  const listing = adding((tree) => ({ result: { names: childrenOf(tree, '/a/b') } }), 'read')
  t.deepEqual(rulesAfter(listing, lacking('READ'), 'mine /a'), ['TREE-72'])
  t.deepEqual(rulesAfter(listing, lacking('WRITE'), 'mine /a'), [])
})

for (const [rule, permission, request] of [
  ['TREE-36', 'CREATE', { op: 'create', path: '/a/b/y', data: null, acl: openAcl, flags: 0 }],
  ['TREE-47', 'DELETE', { op: 'delete', path: '/a/b/c', version: -1 }],
  ['TREE-57', 'WRITE', { op: 'setData', path: '/a/b', data: null, version: -1 }],
  ['TREE-63', 'ADMIN', { op: 'setACL', path: '/a/b', acl: openAcl, version: -1 }],
] satisfies [string, string, Request][])
  test(`${rule}: a new request needs ${permission}`, (t) => {
    const unchecked = adding((tree, _, { by, at, settings }) =>
      bySpec(tree, request, by, at, { ...settings, skipAcl: true }),
    )
    t.deepEqual(rulesAfter(unchecked, lacking(permission), 'mine /a'), [rule])
    t.deepEqual(rulesAfter(unchecked, lacking('READ'), 'mine /a'), [])
  })

test('TREE-81: a multi that fails undoes its new part', (t) => {
  const nodesAfter = (...requests: string[]) => {
    const { plain, state } = walk(adding(remove), 'no watches', ...requests)
    return plain.show(state)['nodes']
  }
  t.deepEqual(nodesAfter('multi (mine /a/b/c, check / version 9)'), nodesAfter())
  t.notDeepEqual(nodesAfter('mine /a/b/c'), nodesAfter())
})

test('a new read sets the watch that it names', (t) => {
  const requests = {
    mine: {
      kind: 'read',
      samples: [{ path: '/a', watch: true }],
      watchesLike: 'getChildren',
      evaluate: () => ({}),
    },
  } as const
  const { plain, state } = walk({ requests }, 'no watches', 'mine /a watch')
  t.regex(JSON.stringify(plain.show(state)['client 1']), /child watch \/a/)
})

test('a step invariant sees the whole step, even under the id of a replaced rule', (t) => {
  const stepInvariants: Parts['stepInvariants'] = [
    {
      model: 'tree',
      rule: 'TREE-47',
      name: 'nothing is deleted',
      broken: ({ before, request, reply, notifications, after }) =>
        after.size < before.size
          ? `${request?.op} ${reply?.err} ${notifications.map(({ session }) => session).join()}`
          : null,
    },
  ]
  const walked = walk(
    { ...adding(remove), stepInvariants, replaces: ['TREE-47'] },
    'recursive watches',
    'mine /a/b/c',
  )
  t.is(walked.broken()[0]?.found, 'mine 0 1,2')
})

test('a difference of the machine service is excused only by its own rule', (t) => {
  const reordering = named<Service, ServiceEvent>().does<'serve'>((service, event) => {
    const after = serveWrite(service, event, standardSubmodels as Submodels<unknown>)
    return { ...after, outputs: [...after.outputs.slice(0, -1).toReversed(), ...after.outputs.slice(-1)] }
  })
  const machines = { service: provide({ actions: { serveWrite: reordering } }) }
  const brokenWith = (...replaces: string[]) =>
    walk({ machines, replaces }, 'persistent watches', 'delete /a/b/c version -1').broken()
  t.regex(brokenWith('SERVICE-20', 'TREE-50', 'WATCHER-32')[0]!.found, /^WATCHER-42 is changed/)
  t.deepEqual(brokenWith('WATCHER-42'), [])
})

for (const [machine, guards, rule] of [
  ['acl', { someEntryPermits: () => false }, 'ACL-23'],
  ['watches', { succeedsOrNoNode: () => false }, 'WATCHER-21'],
  ['watcher', { succeedsOrNoNode: () => false }, 'WATCHER-21'],
] as const)
  test(`a difference of the machine ${machine} shows in the service`, (t) => {
    const [first] = walk({ machines: { [machine]: provide({ guards }) } }, 'data watches').broken()
    t.regex(first!.found, new RegExp(`^${rule} is changed`))
  })

test('a new request is untested until it succeeds', (t) => {
  const untestedAfter = (request: string) =>
    findUntested(walk(adding(remove), 'no watches', request).plain.coverage!.covered())
  t.deepEqual(untestedAfter('mine /a'), ['mine: none of its samples ever succeeds'])
  t.deepEqual(untestedAfter('mine /a/b/c'), [])
})

test('an evaluation that breaks its contract fails', (t) => {
  let calls = 0
  for (const [parts, message] of [
    [adding(remove, 'read'), /is a read, and changes the tree/],
    [adding(() => ({ children: [] }) as object), /returns children/],
    [
      adding((tree) => ({ result: { gone: (tree as Map<string, unknown>).delete('/q') } })),
      /must not change its arguments/,
    ],
    [adding(() => ({ result: { calls: calls++ } })), /two different outcomes/],
  ] as const)
    t.throws(() => walk(parts, 'no watches', 'mine /a/b/c'), { message })
})

test('wrong requests and samples are refused by their field', (t) => {
  const mine = adding(remove).requests!['mine']
  const refuse = (field: string): never => {
    throw new Error(field)
  }
  for (const [fields, message] of [
    [{ requests: { delete: mine } }, 'each key of requests'],
    [{ requests: { mine: { ...mine, samples: [] } } }, 'requests.mine.samples'],
    [{ requests: { mine: { ...mine, evaluate: undefined } } }, 'requests.mine.evaluate'],
    [{ samples: { acls: openAcl } }, 'samples.acls'],
    [{ samples: { path: ['/z'] } }, 'each field of samples'],
  ] as const)
    t.throws(() => checkAdditions(fields, refuse), { message })
})

test('the service checks a change of each subsystem, unless --model names another model', (t) => {
  for (const [machine, small] of Object.entries({
    tree: 'tree',
    acl: 'acl',
    session: 'session',
    watches: 'watcher',
  })) {
    const variant = variantWith({ bounds: { model: small }, machines: { [machine]: provide({}) } })
    const chosen = (model?: string) =>
      modelRequests({ model, variant: 'file', given: new Map() }, systems, variant).map((each) => each.model)
    t.deepEqual([chosen(), chosen(small)], [[small, 'service'], [small]])
  }
})

inGate(test)('the spec violates nothing with any request in any scene', async (t) => {
  const { violations, exhausted, covered } = await explore(modelOf({}, 1))
  t.deepEqual([violations, exhausted], [[], true])
  t.regex(covered.sent!.join(), /scenes.*addWatch/)
})

atNight(test)('the chosen requests find a mistake that needs three', async (t) => {
  t.timeout(600_000)
  const forgetful = adding((tree, { path }, { run }) => {
    const written = run(tree, { op: 'setData', path, data: null, version: -1 })
    const { version, cversion } = tree.get('/a/b/c') ?? {}
    return version === 1 && cversion === 1 ? { ...written, changes: [] } : written
  })
  t.is(await firstBroken(modelOf(forgetful, 2)), 'holds')
  t.is((await firstBroken(modelOf(forgetful, 3)))[0], 'WATCHER-31')
})
