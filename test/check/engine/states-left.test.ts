/** The estimate of the states left. */
// runner: computes
import test from 'ava'
import { statesLeft } from '../../../src/check/engine/check-result.js'

test('nothing is said while the levels grow', (t) => {
  t.is(statesLeft([1, 3, 9, 27]), null)
})

test('levels are expected to fall as they rose', (t) => {
  t.is(statesLeft([1, 3, 9, 27, 10]), 1 + 3 + 9)
  t.is(statesLeft([1, 3, 9, 27, 10, 2]), 1)
  t.is(statesLeft([1, 3, 9, 27, 10, 1]), 0)
})
