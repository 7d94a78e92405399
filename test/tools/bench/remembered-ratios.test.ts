/** The bench remembers its ratios, and reports those that have fallen. */
import test from 'ava'
import { fallen, withRatiosOf } from '../../../tools/bench/remembered-ratios.js'
import { row } from '../../../tools/bench/report.js'

const rows = [
  row('writes', 'replies/s', [100], [450], 5),
  row('reads', 'replies/s', [100], [460], 4),
  row('start', 'ms', [100], [50], 4),
  row('alone', 'ms', undefined, [50], 4),
]

test('a ratio that has fallen by a tenth is reported, whatever its unit', (t) => {
  t.deepEqual(fallen(rows, { writes: 5, reads: 5, start: 4, alone: 4 }), [
    'FALLEN: writes: 4.50x, and was 5.00x',
    'FALLEN: start: 2.00x, and was 4.00x',
  ])
})

test('a run renews the ratios that it has measured, and keeps the others', (t) => {
  const renewed = withRatiosOf(rows, { writes: 5, alone: 4, ensemble: 6 })
  t.deepEqual(renewed, { writes: 4.5, reads: 4.6, start: 2, alone: 4, ensemble: 6 })
})
