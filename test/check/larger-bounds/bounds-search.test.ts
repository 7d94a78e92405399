/** The choice of the next larger bounds. */
// runner: computes
import test from 'ava'
import { BoundsSearch } from '../../../src/check/larger-bounds/bounds-search.js'
import { smallestFirst } from '../../../src/check/larger-bounds/state-growth.js'
import { flagsBeyond, leftOut, boundsAbove } from '../../../src/check/larger-bounds/raise-bounds.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { systems } from '../../../src/check/systems/systems-table.js'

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
  const lock = systems.find(({ name }) => name === 'lock')!
  const usual = defaultsOf(lock)
  t.is(usual['alone'], false)
  t.false(leftOut(usual, lock).includes('alone'))
  t.false(boundsAbove(usual, lock).some(({ raised }) => raised === 'alone'))
})

test('the next bounds are those with the least estimated time', (t) => {
  const search = new BoundsSearch(model)
  search.reached({ bounds: min, states: 1000, seconds: 1 })
  const lamps = search.next()!
  t.deepEqual(lamps.bounds, { ...min, lamps: 2 })
  // A lamp more makes 50 times as many states: whatever else there is comes first.
  search.reached({ bounds: lamps.bounds, states: 50_000, seconds: 2 })
  t.deepEqual(search.next()!.bounds, { ...min, pushes: 1 })
  t.deepEqual(search.next()!.bounds, { ...min, storm: true })
  const third = search.next()!
  t.deepEqual(third.bounds, { ...min, lamps: 2, pushes: 1 })
})

test('a bound’s observed growth predicts its next increase', (t) => {
  const search = new BoundsSearch(model)
  search.reached({ bounds: min, states: 1000, seconds: 1 })
  search.reached({ bounds: { ...min, lamps: 2 }, states: 50_000, seconds: 2 })
  const given = Array.from({ length: 12 }, () => search.next())
  const three = given.find((larger) => larger?.bounds['lamps'] === 3 && larger.bounds['pushes'] === 0)
  t.is(three?.states, 2_500_000)
})

test('bounds are raised in turn: none twice before all were raised once, however cheap it is', (t) => {
  const search = new BoundsSearch(model)
  search.reached({ bounds: min, states: 1000, seconds: 1 })
  const raises: number[] = []
  for (let larger = search.next(); larger !== null && raises.length < 9; larger = search.next()) {
    const { lamps, pushes, storm } = larger.bounds
    raises.push(Math.max(Number(lamps) - 1, Number(pushes), Number(storm)))
    // A push more costs next to nothing.
    const states = 1000 * 50 ** (Number(larger.bounds['lamps']) - 1) + Number(larger.bounds['pushes'])
    search.reached({ bounds: larger.bounds, states, seconds: states / 1000 })
  }
  t.deepEqual(raises, raises.toSorted())
  t.is(raises.at(-1), 2)
})

test('a bound that added no states is not raised again, and a run that would not end in time is not begun', (t) => {
  const search = new BoundsSearch(model)
  search.reached({ bounds: min, states: 100_000, seconds: 1 })
  search.reached({ bounds: { ...min, pushes: 1 }, states: 100_000, seconds: 1 })
  search.reached({ bounds: { ...min, lamps: 2 }, states: 5_000_000, seconds: 50 })
  t.deepEqual(search.next(11)!.bounds, { ...min, storm: true })
  t.is(search.next(9), null)
})

test('the largest bounds are those that lie within no others', (t) => {
  const search = new BoundsSearch(model)
  search.reached({ bounds: min, states: 10, seconds: 1 })
  search.reached({ bounds: { ...min, lamps: 2 }, states: 20, seconds: 1 })
  search.reached({ bounds: { ...min, lamps: 2, storm: true }, states: 30, seconds: 1 })
  search.reached({ bounds: { ...min, lamps: 3 }, states: 40, seconds: 1 })
  t.deepEqual(
    search.largest().map(({ bounds }) => bounds),
    [
      { ...min, lamps: 2, storm: true },
      { ...min, lamps: 3 },
    ],
  )
})
