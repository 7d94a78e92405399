/** Several workers find the same as one. */
// runner: computes, alone
import test from 'ava'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { walk } from '../../../src/check/io/walk-space.js'
import { modelSpace } from '../../../src/check/spaces/model-space.js'
import { sourceOf, type TestModel } from '../models/spaces.js'
import { twoPhase } from '../models/two-phase.js'

const request = requestOf('test')
const bounds = { processes: 3, messages: 1, crashes: 1, cuts: 1, opens: 2 }
const models: readonly TestModel[] = [
  { model: 'commit', managers: 5 },
  { model: 'bits' },
  { model: 'links', bounds: { ...bounds, messages: 0, opens: 1 } },
  { model: 'links', bounds: { ...bounds, messages: 0, opens: 1 }, symmetry: true },
]

test.serial('short runs use one thread after each other, and count what a new thread does', async (t) => {
  let started = 0
  const count = () => started++
  process.on('worker', count)
  t.teardown(() => process.off('worker', count))
  const counted = async (model: TestModel) => {
    const { distinct, generated, covered } = await exploreSpace(sourceOf(model), { request })
    return { distinct, generated, covered }
  }
  const first = await counted(models[0]!)
  t.notDeepEqual(await counted(models[1]!), first)
  t.deepEqual(await counted(models[0]!), first)
  t.is(started, 1)
})

test('two threads find the states that one finds', async (t) => {
  for (const model of models) {
    const options = { request, maxDepth: 10 }
    const alone = await exploreSpace(sourceOf(model), options)
    const together = await exploreSpace(sourceOf(model), { ...options, workers: 2 })
    t.deepEqual(together.levels, alone.levels)
    t.is(together.distinct, alone.distinct)
    t.is(together.verdict, alone.verdict)
    if (model.model !== 'links' || !model.symmetry) t.is(together.generated, alone.generated)
    t.log(`${model.model}: ${alone.distinct}`)
  }
})

test('two threads find violations as near as one does', async (t) => {
  const broken: readonly TestModel[] = [
    { model: 'commit', managers: 3, mutant: 'hasty' },
    { model: 'commit', managers: 3, mutant: 'patient' },
    { model: 'philosophers', count: 4 },
    { model: 'bits', mutant: 'deaf' },
    { model: 'bits', mutant: 'mute' },
    { model: 'links', bounds: { ...bounds, forbidden: 4 } },
  ]
  for (const model of broken) {
    const [alone] = (await exploreSpace(sourceOf(model), { request })).violations
    const [together] = (await exploreSpace(sourceOf(model), { request, workers: 2 })).violations
    t.is(together?.violation.name, alone!.violation.name)
    t.is(together?.steps.length, alone!.steps.length)
  }
})

test('threads share the walks', async (t) => {
  const options = { request, seed: 3, walks: 100, depth: 100, workers: 2 }
  const none = await walk(sourceOf({ model: 'links', bounds }), options)
  t.is(none.walks, 100)
  const met = await walk(sourceOf({ model: 'philosophers', count: 4 }), options)
  t.is(met.violations[0]?.counterexample.steps.length, 4)
})

test('several threads need to be told where the space comes from', async (t) => {
  await t.throwsAsync(exploreSpace(modelSpace(twoPhase(3)), { request, workers: 2 }), { message: /source/ })
})

test('a source that does not exist is an error, in a thread too', async (t) => {
  const source = { ...sourceOf({ model: 'bits' }), export: 'nothing' }
  await t.throwsAsync(exploreSpace(source, { request }), { message: /exports no nothing/ })
})
