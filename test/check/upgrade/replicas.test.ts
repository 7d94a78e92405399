/** The model `replicas` on single prepared trees: each invariant, each reaction and each rollout. */
// runner: computes, large
import test from 'ava'
import { recoveryMachine } from '../../../spec/files/recovery-machine.js'
import { findDifference } from '../../../spec/files/recovery-invariants.js'
import { replicasInvariants } from '../../../spec/files/replicas/replicas-invariants.js'
import { nextPlace, purge } from '../../../spec/files/replicas/replicas-world.js'
import { authenticate, serve } from '../../../spec/files/replicas/serve-replicated.js'
import { named } from '../../../spec/notation/named.js'
import { provide, type Variant } from '../../../spec/variants/index.js'
import { openAcl } from '../../../spec/vocabulary/index.js'
import { Coverage } from '../../../src/check/coverage/coverage.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { loadVariant } from '../../../src/check/io/variant-file.js'
import { modelSpace } from '../../../src/check/spaces/model-space.js'
import { buildReleases } from '../../../src/check/models/replicas/releases.js'
import { replicas } from '../../../src/check/models/replicas/replicas-model.js'
import { Workload } from '../../../src/check/models/replicas/workload.js'
import { findShortRun, planReplicas } from '../../../src/check/upgrade/replicated-parts.js'
import type { Rollout } from '../../../src/check/upgrade/rollout.js'
import { temporaryFile } from '../../support/folders.js'
import { changes } from './tree-changes.js'

const [usual, empty] = ['/a/b/c has digest:alice', 'an empty tree']

/** The first violation on the first tree whose name begins with `scene`, or `holds`. */
async function explore(variant: Variant, upgrade: Rollout, scene = usual, more = {}): Promise<string> {
  const bounds = { requests: 1, upgrade, ...more }
  const model = replicas(bounds, variant)
  const [first] = model.initial()
  const offered = model.actions(first!).filter((each) => 'scene' in each)
  const name = offered.find((each) => each.scene.startsWith(scene))!.scene
  const setUps = offered.filter((each) => each.scene === name)
  const space = modelSpace({ ...model, initial: () => setUps.map((each) => model.next(first!, each)) })
  const { violations } = await exploreSpace(space, { request: { model: 'replicas', bounds } })
  return violations[0] ? `${violations[0].violation.rule} ${violations[0].violation.found}` : 'holds'
}

const holds = /^holds$/
const cases: readonly (readonly [keyof typeof changes, Rollout, RegExp, string?, object?])[] = [
  ['spec', true, holds, empty, { requests: 2, fuzzy: true }],
  ['newType', 'forward', /^SERVICE-27 old server 2 can't apply the transaction setData2/],
  ['newType', 'leader-first', /^SERVICE-27/],
  ['newType', 'leader-last', holds],
  ['newType', 'offline', holds],
  ['secondRelease', true, holds],
  ['skippedType', true, /^SERVICE-25 data of \/a is \S+ on new server 1, but \[65\] on old server 2/],
  ['typeInMulti', true, /^SERVICE-27 .* check2/, 'multis on an existing'],
  ['newWrite', 'gated', /^BROADCAST-80 old server 2 can't start: it fails at clear/],
  ['newWrite', 'gated-forward', holds],
  ['plainWrite', true, /^SERVICE-12 old server 2 doesn't know clear/],
  ['plainWrite', 'gated', holds],
  ['refusedWrite', true, holds],
  ['ignoredWrite', 'old', /^SERVICE-12/],
  ['removedWrite', 'offline', /^BROADCAST-80 new server 1/],
  ['removedWrite', 'offline-purged', holds],
  ['plainOwner', 'new', /no existing transaction changes ephemeralOwner of \/a\/d/],
  ['plainReset', 'new', /no existing transaction changes the ACL of \/a and more/],
  ['failsHalfway', 'new', /^SERVICE-21 clear fails with BadVersion/],
  ['aclSetsMzxid', 'new', holds],
  ['aclSetsMzxid', 'offline', /^SERVICE-25 mzxid of \/a/],
  ['quotasLackAcl', 'offline', /^SERVICE-25 .* of \/zookeeper\/quota/, '/a has a soft quota'],
  ['quotasLackAcl', 'offline-purged', holds, '/a has a soft quota'],
  ['countsVersions', true, holds, empty, { requests: 2 }],
  ['countsVersions', 'new', /^SERVICE-25 version of \/a/, empty, { requests: 2, fuzzy: true }],
  ['notesSize', true, holds],
  ['repairsPzxid', 'old', /^SERVICE-25 pzxid/, empty, { requests: 2, fuzzy: true }],
  ['repairsPzxid', true, holds, empty, { requests: 2, fuzzy: true, repaired: true }],
  [
    'repairsAndRefuses',
    true,
    /^BROADCAST-80 new server/,
    empty,
    { requests: 2, fuzzy: true, repaired: true },
  ],
  ['keptField', true, holds],
  ['droppedField', true, /^SERVICE-25 version of \/a is 1 on new server 1, but 0/],
  ['undeclaredField', true, /^SERVICE-25 version of \/a is 1 on new server 1, but 0/],
  ['emptyAclLocks', 'offline', holds, usual, { requests: 2 }],
  [
    'emptyAclLocks',
    true,
    /^ACL-23 .* old servers alone answer NoNode, and new ones NoAuth/,
    usual,
    { requests: 2 },
  ],
  [
    'markedUsers',
    true,
    /^ACL-23 .* old servers alone answer NoAuth, and new ones NoAuth/,
    '/a has world:anyone:READ|CREATE',
  ],
]

for (const [name, rollout, expected, scene, more] of cases)
  test(`replicas: ${name}, with the rollout ${rollout}`, async (t) => {
    t.regex(await explore(changes[name], rollout, scene, more), expected)
  })

const applying = Object.keys(recoveryMachine.implementations.actions).filter((name) =>
  /^(replay|count)/.test(name),
)
for (const action of applying)
  test(`SERVICE-25: a version without ${action} gets another tree`, async (t) => {
    const recovery = provide({ actions: { [action]: named().does(() => ({})) } })
    t.regex(await explore({ ...changes.spec, machines: { recovery } }, true), /^SERVICE-25/)
  })

test("FILES-21: each write's transaction gives a follower the tree that the leader has evaluated", (t) => {
  const releases = buildReleases(changes.newOwner, new Coverage())
  const workload = new Workload(releases, changes.newOwner)
  const types = new Set<string>()
  for (const scene of workload.scenes.keys()) {
    const world = purge(workload.setUp(scene, 'new'))
    const { memory } = world.servers[0]!
    for (const [text, call] of workload.callsIn(scene, world)) {
      const { request, session: sessionId } = call
      const served = serve(releases, world, call, { server: 1, leader: 0 })
      if (!served.entry || request.op === 'createSession' || request.op === 'closeSession') continue
      const by = { sessionId, identities: authenticate(releases.new, world, call) }
      const { tree } = releases.new.evaluate(memory.tree, request, by, nextPlace(world), world.settings)
      t.is(findDifference(served.world.servers[1]!.memory, { ...memory, tree }), null, `${scene}: ${text}`)
      for (const { type } of served.entry.effects) types.add(type)
    }
  }
  t.deepEqual([...types].sort(), ['CREATE', 'DELETE', 'SET_ACL', 'SET_DATA', 'UPDATE'])
})

test('SERVICE-25: a mix must not refuse a write that either version alone would grant', (t) => {
  const releases = buildReleases(changes.spec, new Coverage())
  const first = purge(new Workload(releases, changes.spec).setUp(empty, 'old'))
  const request = { op: 'create', path: '/x', data: null, acl: openAcl, flags: 0 } as const
  const create = (world: typeof first) =>
    serve(releases, world, { session: 1n, request }, { server: 0, leader: 0 })
  const findBroken = (world: typeof first) =>
    replicasInvariants.flatMap(({ broken }) => broken({ ...create(world), op: 'create' }, world) ?? [])
  const { world: created } = create(first)
  t.deepEqual(findBroken(created), [])
  // As if the unmixed ensembles had given their znode another name.
  t.regex(
    findBroken({ ...created, unmixed: first.unmixed }).join(),
    /^create fails with NodeExists, but succeeds/,
  )
})

test('a difference in the preparation of a scene does not count as mixed', (t) => {
  const model = replicas({ upgrade: 'new' }, changes.typedQuotas)
  const [first] = model.initial()
  for (const setUp of model.actions(first!)) model.next(first!, setUp)
  t.false(model.coverage!.mixed.get('a transaction quota'))
})

test('one request is too few for a change of decisions', (t) => {
  const isShort = (variant: Variant, requests: number) =>
    findShortRun(variant, planReplicas(variant, 'change.ts', requests)) !== undefined
  t.true(isShort(changes.emptyAclLocks, 1))
  t.false(isShort(changes.emptyAclLocks, 2))
  t.false(isShort(changes.newWrite, 1))
})

test('WIRE-41: an old follower refuses a new write, unless it forwards unknown requests', (t) => {
  const errs = (['refuse', 'forward'] as const).map((request) => {
    const variant = { ...changes.plainWrite, from: { ...changes.spec, unknown: { request } } }
    const releases = buildReleases(variant, new Coverage())
    const world = new Workload(releases, variant).setUp('no watches', 'old')
    const servers = world.servers.with(0, { ...world.servers[0]!, version: 'new' })
    const call = { session: 1n, request: { op: 'clear', path: '/a' } as never }
    return serve(releases, { ...world, servers }, call, { server: 1, leader: 0 }).err
  })
  t.deepEqual(errs, [-6, 0])
})

for (const [field, message] of [
  ['transactions: { setData2: true }', /transactions.setData2 must be false, or a function/],
  ['transactions: { setData: false }', /a name that the spec doesn't have/],
  ["unknown: { forwarded: 'skip' }", /unknown.forwarded must be one of ignore, refuse/],
  ["unknown: { packet: 'ignore' }", /unknown has no field packet/],
  [
    "requests: { peek: { kind: 'read', samples: [{}], evaluate() {}, transaction: 'new' } }",
    /absent for a read/,
  ],
] as const)
  test(`a variant with ${field} is refused`, async (t) => {
    const source = `export const variant = { id: 'a', title: 'a', forbidden: [], bounds: {}, machines: {}, ${field} }`
    await t.throwsAsync(loadVariant(temporaryFile(t, 'change.mjs', source)), { message })
  })
