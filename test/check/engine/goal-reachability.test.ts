/** States that can't reach the goal. */
// runner: computes
import test from 'ava'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { modelSpace } from '../../../src/check/spaces/model-space.js'
import type { Model } from '../../../src/check/model/model.js'
import { networkModel } from '../../../src/check/spaces/network-model.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import { sourceOf } from '../models/spaces.js'
import { alternatingBit } from '../models/alternating-bit.js'
import { twoPhase } from '../models/two-phase.js'
import { inGate } from '../../support/skips.js'

const request = requestOf('test')

test('the goal stays possible where it does', async (t) => {
  const bits = await exploreSpace(networkSpace(alternatingBit(3, 2)), { request })
  t.is(bits.verdict, 'holds')
  t.true(bits.exhausted)
  const commit = await exploreSpace(modelSpace(twoPhase(3)), { request })
  t.is(commit.verdict, 'holds')
})

test('a receiver that acknowledges nothing leaves no way to the goal from the start', async (t) => {
  const network = alternatingBit(3, 2, 'mute')
  for (const space of [networkSpace(network), modelSpace(networkModel(network))]) {
    const { violations } = await exploreSpace(space, { request })
    t.is(violations[0]?.violation.kind, 'goal')
    t.is(violations[0]?.violation.rule, 'BIT-2')
    t.is(violations[0]?.steps.length, 0)
  }
})

test('the shallowest state without a way to the goal is shown, and faults are no way', async (t) => {
  const { violations } = await exploreSpace(modelSpace(twoPhase(3, 'patient')), { request })
  t.is(violations[0]?.violation.kind, 'goal')
  t.deepEqual(
    violations[0]?.steps.map(({ text }) => text),
    ['give up'],
  )
})

test('a run that saw only some states says nothing of the goal', async (t) => {
  const result = await exploreSpace(modelSpace(twoPhase(3, 'patient')), { request, maxDepth: 3 })
  t.is(result.verdict, 'unfinished')
  t.false(result.exhausted)
})

test('a receiver that does not look at the bit takes a message twice', async (t) => {
  const { violations } = await exploreSpace(networkSpace(alternatingBit(3, 2, 'deaf')), { request })
  t.is(violations[0]?.violation.rule, 'BIT-1')
  t.deepEqual(
    violations[0]?.steps.map(({ text }) => text),
    ['send', 'send', 'data', 'data'],
  )
  const arrival = violations[0]!.steps[2]!
  t.deepEqual(arrival.messages, [
    { from: 0, to: 1, text: 'data 0, bit 0', as: 'taken' },
    { from: 1, to: 0, text: 'ack 0, bit 0', as: 'sent' },
  ])
})

inGate(test)('logged entries follow the table when it grows', async (t) => {
  for (const options of [{ capacity: 10 }, { capacity: 10, workers: 2 }]) {
    const holds = await exploreSpace(sourceOf({ model: 'commit', managers: 5 }), {
      request,
      ...options,
    })
    t.is(holds.distinct, 8832)
    t.is(holds.generated, (await exploreSpace(modelSpace(twoPhase(5)), { request })).generated)
    t.is(holds.verdict, 'holds')
    const patient = sourceOf({ model: 'commit', managers: 4, mutant: 'patient' })
    const { violations } = await exploreSpace(patient, { request, ...options })
    t.is(violations[0]?.steps.length, 1)
    const hasty = sourceOf({ model: 'commit', managers: 4, mutant: 'hasty' })
    const far = (await exploreSpace(hasty, { request, ...options })).violations[0]
    t.is(far?.steps.length, (await exploreSpace(hasty, { request })).violations[0]!.steps.length)
  }
})

/** Tries, of which each may be lost; one that is lost without another left is over. A `doomed` one can only be lost. */
function tries(isDoomed: boolean): Model<string, string> {
  const steps: Readonly<Record<string, readonly string[]>> = {
    'two left': ['trying, one left'],
    'trying, one left': ['one left', ...(isDoomed ? [] : ['done'])],
    'one left': ['trying, none left'],
    'trying, none left': ['none left', ...(isDoomed ? [] : ['done'])],
  }
  return {
    name: 'tries',
    processes: ['it'],
    initial: () => ['two left'],
    actions: (state) => steps[state] ?? [],
    next: (_, action) => action,
    invariants: [],
    mayEnd: () => true,
    goal: {
      rule: 'TRY-1',
      name: 'it can be done',
      holds: (state): boolean => state === 'done',
      excuse: (state) => (state === 'none left' ? 'over' : state.endsWith('none left') ? 'last try' : null),
      isFault: () => false,
    },
    tell: (_, action) => ({ text: action, rules: [] }),
    show: (state) => ({ state }),
  }
}

test('a goal that the bounds cut off is excused only for the last try', async (t) => {
  const able = await exploreSpace(modelSpace(tries(false)), { request })
  t.like(able, { verdict: 'holds', covered: { waived: ['over'] } })
  const { violations } = await exploreSpace(modelSpace(tries(true)), { request })
  t.is(violations[0]?.violation.kind, 'goal')
  t.is(violations[0]?.steps.length, 0)
})
