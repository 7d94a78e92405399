/** The exploration in one thread, as the browser uses it. */
// runner: computes
import test from 'ava'
import { patch, provide } from 'zoospec/variant'
import { type AloneResult, exploreAlone } from '../../../src/check/engine/explore-alone.js'
import type { Space } from '../../../src/check/model/space.js'
import { modelSpace } from '../../../src/check/spaces/model-space.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { alternatingBit } from '../models/alternating-bit.js'
import { twoPhase } from '../models/two-phase.js'

const request = requestOf('test')

const alone = (space: Space, maxStates = Infinity): Promise<AloneResult> =>
  exploreAlone(space, { request, maxStates, now: () => performance.now(), onProgress: () => {} })

test('a page finds what the command finds: nothing, a broken invariant, a goal out of reach', async (t) => {
  const spaces = [
    () => modelSpace(twoPhase(4)),
    () => modelSpace(twoPhase(4, 'hasty')),
    () => modelSpace(twoPhase(4, 'patient')),
    () => networkSpace(alternatingBit(3, 2, 'mute')),
  ]
  const kinds = []
  for (const space of spaces) {
    const [here, there] = [await alone(space()), await exploreSpace(space(), { request })]
    t.is(here.verdict, there.verdict)
    const [found] = there.violations
    t.is(here.found?.steps.length, found?.steps.length)
    t.is(here.found?.violation.name, found?.violation.name)
    kinds.push(here.found?.violation.kind)
  }
  t.deepEqual(kinds, [undefined, 'invariant', 'goal', 'goal'])
})

test('a page says of a change that does nothing, and of one that fails, what the command says', async (t) => {
  const { make } = builtInModels.find(({ name }) => name === 'wire')!
  const changes = {
    'not exercised': patch({}),
    failed: provide({ guards: { hasOutstanding: (() => 1) as never } }),
  }
  for (const [verdict, wire] of Object.entries(changes)) {
    const variant = { id: 'change', title: verdict, forbidden: [], bounds: {}, machines: { wire } }
    t.is((await alone(make({}, variant))).verdict as string, verdict)
    t.is((await exploreSpace(make({}, variant), { request })).verdict as string, verdict)
  }
})

test('a run that sees too few states is unfinished', async (t) => {
  t.is((await alone(modelSpace(twoPhase(4)), 100)).verdict, 'unfinished')
})
