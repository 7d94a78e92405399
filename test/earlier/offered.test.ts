/** Programs for earlier commits: their imports exist and accept the same arguments. */
// runner: computes
import test from 'ava'
import type { AnyStateMachine } from 'xstate'
import type { RecipeClient } from 'zoospec/client'
import { abstractService, standardParts } from 'zoospec/spec/service/standard'
import { ensembleNetwork } from 'zoospec/spec/ensemble/ensemble-network'
import * as ensemble from 'zoospec/spec/ensemble/network'
import { electionNetwork } from 'zoospec/spec/election/network'
import { isBetter } from 'zoospec/spec/ensemble/elections'
import { changingNetwork } from 'zoospec/spec/reconfiguration/changing-network'
import { byFields, electionsByOwnLists } from 'zoospec/spec/reconfiguration/own-elections'
import { fixup } from 'zoospec/spec/acl/model'
import { treeInvariants } from 'zoospec/spec/tree/invariants'
import { emptyTree } from 'zoospec/spec/tree/model'
import { defaultSettings } from '../../spec/tree/default-settings.js'
import { machinesOf } from '../../src/check/systems/ensemble-system.js'
import { Held } from '../../src/client/recipes/held.js'
import { exportsOf, releases } from './releases.js'

for (const release of releases)
  test(`every value that ${release} exported is there`, async (t) => {
    const missing: string[] = []
    for (const { module, values } of exportsOf(release)) {
      const found = (await import(module)) as Record<string, unknown>
      missing.push(...values.filter((name) => !(name in found)).map((name) => `${module} ${name}`))
    }
    t.deepEqual(missing, [])
    t.true(exportsOf(release).length > 30)
  })

test('an ACL comes to a list, or to undefined where it is refused', (t) => {
  const anyone = { perms: 31, id: { scheme: 'world', id: 'anyone' } }
  t.deepEqual(fixup([anyone], []), [anyone])
  t.is(fixup([], []), undefined)
})

test('a double of a client needs no onDeleted', (t) => {
  const { signal } = new AbortController()
  const double = { session: { signal, lease: { signal, isValid: true } } } as Omit<RecipeClient, 'onDeleted'>
  t.true(new Held(double, '/lock', async () => {}).isHeld)
})

test('invariants say what they hold', (t) => {
  const tree = emptyTree()
  for (const { says, holds } of treeInvariants) t.true(holds(tree, defaultSettings), says)
  const [first] = treeInvariants
  t.false(first!.holds(new Map([['no path', tree.get('/')!]]), defaultSettings))
})

test('a service takes a variant, and parts that know nothing of who may hear', (t) => {
  const parts: Partial<typeof standardParts> = { ...standardParts }
  delete (parts as { mayHear?: unknown }).mayHear
  const calls: string[] = []
  const variant = {
    id: 'own',
    title: 'one that is looked at',
    forbidden: [],
    bounds: {},
    machines: { service: (machine: AnyStateMachine) => (calls.push(machine.id), machine) },
  }
  const { initial, step } = abstractService(parts as Parameters<typeof abstractService>[0], variant)
  t.deepEqual(calls, ['service'])
  t.true(step(initial(defaultSettings), { type: 'tick', now: 1 }).ok)
})

test('an ensemble counts what may happen, and its steps are asked for with a world', (t) => {
  const bounds = { ...ensemble.defaultBounds, crashes: 0 }
  const network = ensemble.ensembleNetwork(machinesOf(), bounds)
  const { locals, world } = network.initial()
  t.is(world.left.elections, bounds.epochs)
  const views = locals.map((local, process) => network.view(process, local))
  const rules = { ensemble: network.ensemble, anyTie: true }
  const steps = ensemble.electionSteps(world, views, rules)
  t.true(steps.length > 0)
  const spent = ensemble.spend(ensemble.spend(world, 'elections'), 'elections')
  t.deepEqual(ensemble.electionSteps(spent, views, rules), [])
  t.is(ensemble.electionSteps(rules).length, 2)
  t.regex(ensemble.showServer(locals[0]!), /looking/)
})

test('the steps of an ensemble without bounds are one function', (t) => {
  const network = ensembleNetwork(machinesOf(), { ...ensemble.defaultBounds, anyTie: true })
  const { locals, world } = network.initial()
  const views = locals.map((local, process) => network.view(process, local))
  t.true(network.worldSteps(world, views).some(({ action }) => action.do === 'elect'))
})

test('the steps of changing members are one function, made of parts', (t) => {
  const members = [{ participants: [1, 2, 3], observers: [] }] as const
  const network = changingNetwork(machinesOf(), { ...ensemble.defaultBounds, anyTie: true, members })
  const { locals, world } = network.initial()
  const views = locals.map((local, process) => network.view(process, local))
  const [elections] = electionsByOwnLists([1, 2, 3], true)
  const own = byFields(['life'], () => elections!.steps(world, views)).steps(world, views)
  t.true(own.length > 0)
  t.deepEqual(network.worldSteps(world, views).slice(0, own.length), own)
  t.true(isBetter({ epoch: 2, zxid: 0 }, 1, { epoch: 1, zxid: 5 }, 2, false))
})

test('an election counts rounds, and says when they are used up', (t) => {
  const setup = { quorums: [{ kind: 'majority', voters: [1] }] as const, observers: [] }
  const history = { zxid: 0, peerEpoch: 0 }
  const bounds = { ensemble: setup, histories: [history], capacity: 1, repeats: false }
  const counts = { rounds: 1, crashes: 0, lapses: 0, epochs: 1 }
  const network = electionNetwork({ ...bounds, ...counts })
  const { locals, world } = network.initial()
  const views = locals.map((local, process) => network.view(process, local))
  t.deepEqual(
    network.worldSteps(world, views).map(({ action }) => action.type),
    ['start'],
  )
  t.false(network.isCutOff(views))
})
