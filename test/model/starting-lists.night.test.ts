/** The server decides its lists at a start as the spec does, on all small inputs. */
// runner: computes
import test from 'ava'
import { allRows, compareStarts, inputCount } from '../support/small-starts.js'

test('RECONFIGURATION-52: the server and the spec choose the same lists on every small input', (t) => {
  t.timeout(1_800_000)
  t.deepEqual(compareStarts(Array.from({ length: inputCount }).keys()), allRows)
})
