/** Random walks: seeds, limits and shortened violations. */
// runner: computes
import test from 'ava'
import { links } from '../../../tools/bench/links.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { modelSpace } from '../../../src/check/spaces/model-space.js'
import { networkModel } from '../../../src/check/spaces/network-model.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { walk } from '../../../src/check/io/walk-space.js'
import { alternatingBit } from '../models/alternating-bit.js'
import { dieHard } from '../models/die-hard.js'
import { philosophers } from '../models/philosophers.js'
import { ensemble } from '../../../src/check/models/ensemble-model.js'
import { variantOf } from '../verdicts/corpus/case.js'
import { largerWorlds } from '../verdicts/corpus/larger-worlds.js'
import { inGate } from '../../support/skips.js'

const options = { request: requestOf('test'), seed: 7, walks: 200, depth: 200 }

test('a walk’s counterexample is shortened to the length that the exhaustive run finds', async (t) => {
  // The jugs have a second solution of 8 other steps, which can't be shortened. This seed meets the first.
  const jugs = await walk(modelSpace(dieHard('solvable')), { ...options, seed: 1 })
  t.is(jugs.violations[0]?.counterexample.steps.length, 6)
  const starving = await walk(modelSpace(philosophers(4, false)), options)
  t.is(starving.violations[0]?.counterexample.violation.kind, 'deadlock')
  t.is(starving.violations[0]?.counterexample.steps.length, 4)
  const bits = await walk(networkSpace(alternatingBit(3, 3, 'deaf')), options)
  t.is(bits.violations[0]?.counterexample.steps.length, 4)
})

inGate(test)('a long walk through a network is made short', async (t) => {
  const bounds = { processes: 3, messages: 4, crashes: 2, cuts: 2, opens: 3, forbidden: 6 }
  const met = (await walk(networkSpace(links(bounds)), options)).violations[0]!
  const shortest = (await exploreSpace(networkSpace(links(bounds)), { request: options.request }))
    .violations[0]!
  t.is(met.counterexample.violation.rule, 'LINKS-2')
  t.true(met.walked > met.counterexample.steps.length, `${met.walked} steps`)
  t.true(met.counterexample.steps.length <= shortest.steps.length + 2)
  const actions = met.counterexample.steps.map(({ action }) => action)
  const again = new ModelWalk(networkModel(links(bounds)))
  t.is(again.take(actions).refusal, null)
  t.true(again.broken().some(({ rule }) => rule === 'LINKS-2'))
})

test('a walk depends on its seed and number alone', async (t) => {
  const bounds = { processes: 3, messages: 4, crashes: 2, cuts: 2, opens: 3, forbidden: 6 }
  const first = (await walk(networkSpace(links(bounds)), options)).violations[0]!
  const again = await walk(networkSpace(links(bounds)), { ...options, first: first.walk, walks: 1 })
  t.deepEqual(again.violations[0], first)
  const other = (await walk(networkSpace(links(bounds)), { ...options, seed: 8 })).violations[0]!
  t.notDeepEqual(other.counterexample.steps, first.counterexample.steps)
})

test('walks that meet nothing say so, and a signal ends them', async (t) => {
  const none = await walk(modelSpace(philosophers(4, true)), { ...options, walks: 20 })
  t.is(none.verdict, 'found nothing')
  t.is(none.walks, 20)
  const signal = AbortSignal.timeout(50)
  const ended = await walk(modelSpace(philosophers(4, true)), { ...options, walks: 1e9, signal })
  t.is(ended.verdict, 'unfinished')
})

test('walks prefer and avoid each kind of fault by itself', async (t) => {
  const space = await spaceOf({ model: 'ensemble', bounds: { crashes: 1, partitions: 1 } })
  space.initial(() => {})
  space.expand(() => {})
  t.true(space.kinds.includes('crash') && space.kinds.includes('cut'), space.kinds.join())
})

test('a guided walk finds violations and deadlocks, and its seed repeats it', async (t) => {
  const guided = { ...options, guided: true }
  const bounds = { processes: 3, messages: 4, crashes: 2, cuts: 2, opens: 3, forbidden: 6 }
  const { violations } = await walk(networkSpace(links(bounds)), guided)
  t.is(violations[0]?.counterexample.violation.rule, 'LINKS-2')
  t.deepEqual((await walk(networkSpace(links(bounds)), guided)).violations, violations)
  const starving = await walk(modelSpace(philosophers(4, false)), guided)
  t.is(starving.violations[0]?.counterexample.violation.kind, 'deadlock')
})

test('a guided walk expands no state twice', async (t) => {
  const walked = await walk(modelSpace(philosophers(4, true)), { ...options, guided: true })
  const explored = await exploreSpace(modelSpace(philosophers(4, true)), { request: options.request })
  t.like(walked, { verdict: 'found nothing', generated: explored.generated })
})

inGate(test)('a guided walk reaches a mistake that as many random steps miss', async (t) => {
  const deep = largerWorlds.find(({ change }) => change.includes('keeps two log files'))!
  const space = () => networkSpace(ensemble({ ...deep.bounds, symmetry: false }, variantOf(deep)))
  const steps = { ...options, seed: 1, walks: 100 }
  t.is((await walk(space(), steps)).verdict, 'found nothing')
  t.is((await walk(space(), { ...steps, guided: true })).verdict, 'violated')
})
