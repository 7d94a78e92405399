/** The server decides its lists at a start as the spec does. The night compares all small inputs, and this file a sample. */
// runner: computes
import test from 'ava'
import { firstSeed } from '../support/runs.js'
import { allRows, compareStarts, inputCount } from '../support/small-starts.js'

/** A prime, so the sample varies every input. */
const stride = 503

test('RECONFIGURATION-52: the server and the spec choose the same lists', (t) => {
  const first = firstSeed(1) % stride
  const numbers = Array.from({ length: Math.floor(inputCount / stride) }, (_, at) => first + at * stride)
  t.deepEqual(compareStarts(numbers), allRows)
})
