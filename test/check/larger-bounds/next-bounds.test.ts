/** The choice of the next larger bounds. */
// runner: computes
import test from 'ava'
import type { Engine } from '../../../src/check/run/context.js'
import { probeAll } from '../../../src/check/run/search/run-probes.js'
import { findLargest } from '../../../src/check/larger-bounds/probe.js'
import { adviseOnBounds } from '../../../src/check/larger-bounds/summarize-search.js'
import { growthOf, smallestFirst } from '../../../src/check/larger-bounds/state-growth.js'
import {
  type Bounds,
  flagsBeyond,
  leftOut,
  boundsAbove,
} from '../../../src/check/larger-bounds/raise-bounds.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { smallEngine } from '../../support/small-engine.js'
import { modelNamed, quietResult, signal } from './search-beyond.js'

test('models with few states are checked first', (t) => {
  const requests = ['restoration', 'wire', 'ensemble', 'own'].map((model) => ({ model }))
  t.deepEqual(
    smallestFirst(requests).map(({ model }) => model),
    ['own', 'wire', 'ensemble', 'restoration'],
  )
})

const model = {
  name: 'lamp',
  bounds: {
    lamps: { default: 1, max: 3, about: '' },
    pushes: { default: 0, about: '' },
    storm: { default: false, about: '' },
    symmetry: { default: false, about: '', reduces: true },
  },
} as const
const min = { lamps: 1, pushes: 0, storm: false, symmetry: false }

test('above some bounds are those with one of them raised by one; not a reduction, nor a value beyond the maximum', (t) => {
  const above = (bounds: typeof min) =>
    boundsAbove(bounds, model).map((larger) => flagsBeyond(larger.bounds, bounds))
  t.deepEqual(above(min), ['--lamps 2', '--pushes 1', '--storm'])
  t.deepEqual(above({ ...min, lamps: 3, storm: true }), ['--pushes 1'])
})

test('left out is what is 0 or off', (t) => {
  t.deepEqual(leftOut(min, model), ['pushes', 'storm'])
})

test('no search turns on what the spec does not promise', (t) => {
  const lock = builtInModels.find(({ name }) => name === 'lock')!
  const usual = defaultsOf(lock)
  t.is(usual['alone'], false)
  t.false(leftOut(usual, lock).includes('alone'))
  t.false(boundsAbove(usual, lock).some(({ raised }) => raised === 'alone'))
})

/** The flags of the runs of a climb, on an engine that only counts states. */
async function climb(statesAt: (bounds: Bounds) => number, states: number) {
  const asked: string[] = []
  const on: Engine = {
    ...smallEngine(),
    async runCheck({ bounds }, { states: limit }) {
      asked.push(flagsBeyond(bounds, min))
      const all = statesAt(bounds)
      return { ...(await quietResult()), distinct: Math.min(all, limit!), exhausted: all <= limit! }
    },
  }
  const next = boundsAbove(min, model).map(({ bounds }) => bounds)
  const probe = { method: 'climb', bounds: min, next, states, goesOn: true } as const
  const subject = { request: { model: 'lamp', bounds: min }, model }
  return { asked, outcomes: await probeAll(subject, [probe], { on, workers: 1, signal }) }
}

test('a climb raises each bound once before any twice, and none above bounds that did not fit', async (t) => {
  const { asked } = await climb(
    ({ lamps, pushes, storm }) => 100 ** Number(lamps) * 10 ** Number(pushes) * (storm ? 1e6 : 1),
    1e6,
  )
  t.deepEqual(asked.slice(0, 5), ['--lamps 2', '--pushes 1', '--storm', '--lamps 3', '--lamps 2 --pushes 1'])
  t.is(asked.filter((flags) => flags.includes('--storm')).length, 1)
})

test('a bound that added no states is not raised again', async (t) => {
  const { asked, outcomes } = await climb(({ lamps }) => Number(lamps), 1e6)
  t.false(asked.some((flags) => flags.includes('--pushes 3')))
  t.false(findLargest(outcomes).some((bounds) => flagsBeyond(bounds, min) === '--lamps 2'))
})

test('the advice is the cheapest next bound, with an estimate', async (t) => {
  const ensemble = modelNamed('ensemble')
  const result = { ...(await quietResult()), distinct: 1000 }
  const { next } = adviseOnBounds({
    request: { model: 'ensemble', bounds: defaultsOf(ensemble) },
    model: ensemble,
    result,
  })
  t.like(next, { raised: 'history', states: 1000 * growthOf('ensemble', 'history') })
})
