/** Figures as people read them. */
// runner: computes
import test from 'ava'
import { duration } from '../../../src/base/text/format-numbers.js'

test('seconds that round up to a minute become that minute', (t) => {
  t.deepEqual([659.4, 659.7, 7199.9].map(duration), ['10 min 59 s', '11 min 0 s', '2 h 0 min'])
})
