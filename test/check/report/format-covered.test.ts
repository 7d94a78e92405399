/** The summary's lines about transitions. */
// runner: computes
import test from 'ava'
import type { TransitionCount } from '../../../src/check/coverage/coverage.js'
import { formatCovered } from '../../../src/check/report/format-covered.js'

const push: TransitionCount = {
  machine: 'lamp',
  source: 'off',
  event: 'PUSH',
  turn: 1,
  guard: 'hasPower',
  actions: [],
  rules: ['LAMP-1'],
  taken: 2,
}

test('a model without machines has no such row', (t) => {
  t.is(formatCovered({ transitions: [] }), undefined)
})

test('the first transitions of the spec that were never taken are named', (t) => {
  t.deepEqual(formatCovered({ transitions: [push] }), ['1 of 1 transitions taken'])
  const never = Array.from({ length: 7 }, (_, at) => ({ ...push, turn: at + 2, taken: 0 }))
  const rows = formatCovered({ transitions: [push, ...never] })!
  t.is(rows[0], '1 of 8 transitions taken; never taken:')
  t.is(rows[1], '  lamp off: PUSH #2 [hasPower] (LAMP-1)')
  t.is(rows.length, 7)
  t.is(rows.at(-1), 'and 2 more (--json lists all)')
})

test('each change of a variant is listed with how often it was taken, and whether it makes a difference', (t) => {
  const rows = formatCovered({
    exercised: true,
    transitions: [
      push,
      { ...push, turn: 2, change: 'changed', differs: true, taken: 1 },
      { ...push, turn: 3, change: 'new', taken: 0 },
      { ...push, turn: 4, change: 'gone', taken: 0 },
    ],
  })
  t.deepEqual(rows, [
    'lamp off: PUSH #2 [hasPower] (LAMP-1): taken once, differs from the spec',
    'lamp off: PUSH #3 [hasPower] (LAMP-1): new, never taken',
    'lamp off: PUSH #4 [hasPower] (LAMP-1): removed, same as the spec',
  ])
})
