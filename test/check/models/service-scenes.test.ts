/** The scenes of the model `service`: what each check finds, and what `replaces` excuses. */
// runner: computes, large
import test from 'ava'
import { named } from '../../../spec/notation/named.js'
import { serveRead, serveWrite } from '../../../spec/service/serve-requests.js'
import { endSession, lose } from '../../../spec/service/serve-sessions.js'
import type { ServiceEvent } from '../../../spec/service/service-events.js'
import type { Service } from '../../../spec/service/service-state.js'
import { standardSubmodels } from '../../../spec/service/standard-service.js'
import type { Submodels } from '../../../spec/service/submodels.js'
import { childrenOf } from '../../../spec/tree/stat.js'
import { evaluate as bySpec } from '../../../spec/tree/tree-model.js'
import type { Znode } from '../../../spec/tree/tree-types.js'
import { deleted } from '../../../spec/tree/writes.js'
import { changed } from '../../../spec/tree/znode-map.js'
import { type NewRequest, provide, type Variant } from '../../../spec/variants/index.js'
import { ErrorCode, openAcl, Perms, type Request } from '../../../spec/vocabulary/index.js'
import { findUntested } from '../../../src/check/coverage/untested-parts.js'
import { checkVariant } from '../../../src/check/io/variant-shape.js'
import { isComparison } from '../../../src/check/model/model.js'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import {
  alice,
  create,
  forAnyone,
  setAcl,
  setData,
} from '../../../src/check/models/service/scenes/catalogue.js'
import { subsystems } from '../../../src/check/models/subsystems.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { modelRequests } from '../../../src/check/plan/model-requests.js'
import { atNight, inGate } from '../../support/skips.js'
import { explore, firstBroken } from './explore-model.js'

type Parts = Partial<Variant>
type Evaluate = NonNullable<NewRequest<{ path: string }>['evaluate']>

const submodels = standardSubmodels as Submodels<unknown>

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

for (const [rule, field, path, request] of [
  ['TREE-59', 'version', '/a/b', setData('/a/b')],
  ['TREE-65', 'aversion', '/a/b', setAcl('/a/b', forAnyone(Perms.READ))],
  ['TREE-20', 'pzxid', '/a/b', create('/a/b/y')],
  [
    'TREE-22',
    'cversion',
    '/a/b',
    { op: 'multi', ops: [{ op: 'delete', path: '/a/b/c', version: -1 }, create('/a/b/y')] },
  ],
  ['TREE-93', 'data', '/zookeeper/quota/a/zookeeper_stats', create('/a/b/y')],
] satisfies [string, keyof Znode, string, Request][])
  test(`${rule}: a new write must update the ${field} of ${path}`, (t) => {
    const right = adding((tree, _, { run }) => run(tree, request))
    const wrong = adding((tree, _, { run }) => {
      const done = run(tree, request)
      const stale = { ...done.tree.get(path)!, [field]: tree.get(path)![field] }
      return { ...done, tree: changed(done.tree, [path, stale]) }
    })
    t.deepEqual(rulesAfter(right, '/a has a soft quota', 'mine /a'), [])
    t.deepEqual(rulesAfter(wrong, '/a has a soft quota', 'mine /a'), [rule])
  })

test('TREE-20: a changed write keeps the books too, whatever rule it replaces', (t) => {
  const forgetful = named<Service, ServiceEvent>().does<'serve'>((service, event) => {
    const after = serveWrite(service, event, submodels)
    if (after.tree.size >= service.tree.size) return after
    return { ...after, tree: changed(after.tree, ['/a/b', service.tree.get('/a/b')!]) }
  })
  const machines = { service: provide({ actions: { serveWrite: forgetful } }) }
  t.deepEqual(rulesAfter({ machines, replaces: ['TREE-50'] }, 'no watches', 'delete /a/b/c version -1'), [
    'TREE-20',
  ])
})

test('TREE-40: a new write adds nothing to a used-up quota', (t) => {
  const unlimited = adding((tree, { path }, { by, at, settings }) =>
    bySpec(tree, create(`${path}/y`), by, at, { ...settings, enforceQuota: false }),
  )
  t.deepEqual(rulesAfter(unlimited, '/a has used up its hard quota', 'mine /a'), ['TREE-40'])
  t.deepEqual(rulesAfter(unlimited, '/a has used up its hard quota', 'mine /zookeeper'), [])
})

test('TREE-72: a copy of unreadable data must stay unreadable', (t) => {
  const copying = (perms: number) =>
    adding((tree, _, { run }) =>
      run(tree, { ...create('/a/x'), data: tree.get('/a/b')!.data, acl: forAnyone(perms) }),
    )
  t.deepEqual(rulesAfter(copying(Perms.READ), lacking('READ'), 'mine /a'), ['TREE-72'])
  t.deepEqual(rulesAfter(copying(Perms.WRITE), lacking('READ'), 'mine /a'), [])
})

test('TREE-47: a session takes over only a znode that it may delete', (t) => {
  const adopting = adding((tree, { path }, { by }) => ({
    tree: changed(tree, [path, { ...tree.get(path)!, ephemeralOwner: by.sessionId }]),
  }))
  t.deepEqual(rulesAfter(adopting, lacking('DELETE'), 'mine /a/b/c'), ['TREE-47'])
  t.deepEqual(rulesAfter(adopting, lacking('WRITE'), 'mine /a/b/c'), [])
})

test('ACL-51: a new read shows digests only with ADMIN', (t) => {
  const showing = adding((tree) => ({ result: { acl: tree.get('/a/b')!.acl } }), 'read')
  const scene = `/a/b has digest:${alice.id}:ALL`
  t.deepEqual(rulesAfter(showing, scene, 'mine /a'), ['ACL-51'])
  t.deepEqual(rulesAfter(showing, `${scene}, and client 1 is super:`, 'mine /a'), [])
})

test("WATCHER-36: a new request removes only its own client's watches", (t) => {
  const leaving = (left: typeof submodels.forget): Parts => {
    const evaluate = (tree: Service['tree']) => ({ tree, err: ErrorCode.Ok, changes: [], rule: 'mine' })
    const unwatch = named<Service, ServiceEvent>().does<'serve'>((service, event) => ({
      ...serveRead(service, event, { ...submodels, evaluate }),
      watches: left(service.watches, event.connection),
    }))
    return {
      ...adding(() => ({}), 'read'),
      machines: { service: provide({ actions: { serveRead: unwatch } }) },
    }
  }
  const removingAll = leaving(() => submodels.noWatches)
  t.deepEqual(rulesAfter(removingAll, 'persistent watches', 'mine /a'), ['WATCHER-36'])
  t.deepEqual(rulesAfter(leaving(submodels.forget), 'persistent watches', 'mine /a'), [])
})

test('a lost connection is owed no notification of what its loss deletes', (t) => {
  const ending = named<Service, ServiceEvent>().does<'disconnect'>((service, event) => {
    const { session } = service.connections.get(event.connection)!
    return endSession(lose(service, event, submodels), session, event.now, submodels)
  })
  const machines = { service: provide({ actions: { lose: ending } }) }
  const replaces = ['SERVICE-55', 'SERVICE-56']
  t.deepEqual(rulesAfter({ machines, replaces }, 'data watches of a disconnected client'), [])
})

test('the hint for a changed permission names the rule of its operation', (t) => {
  const machines = { permission: provide({ actions: { needWrite: () => {} } }) }
  const broken = walk({ machines }, lacking('WRITE'), 'setData /a/b version -1 data "new"').broken()
  t.regex(broken[0]!.found, /^TREE-57 is changed/)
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
    const after = serveWrite(service, event, submodels)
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
    const broken = walk({ machines: { [machine]: provide({ guards }) } }, 'data watches').broken()
    t.regex(broken.find(isComparison)!.found, new RegExp(`^${rule} is changed`))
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
  for (const [fields, message] of [
    [{ requests: { delete: mine } }, /requests.delete must be a name that the spec doesn't have/],
    [{ requests: { mine: { ...mine, samples: [] } } }, /requests.mine.samples must be/],
    [{ requests: { mine: { ...mine, evaluate: undefined } } }, /requests.mine.evaluate must be/],
    [{ samples: { acls: openAcl } }, /samples.acls\[0\] must be a list/],
    [{ samples: { path: ['/z'] } }, /samples has no field path;/],
  ] as const)
    t.throws(() => checkVariant({ ...variantWith({}), ...fields }, 'own.ts'), { message })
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
      modelRequests({ model, variant: 'file' }, builtInModels, variant).map((each) => each.model)
    t.deepEqual([chosen(), chosen(small)], [[small, 'service'], [small]])
  }
})

inGate(test)('the spec violates nothing with any request in any scene', async (t) => {
  const { violations, exhausted, covered } = await explore(modelOf({ machines: { tree: provide({}) } }, 1))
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
