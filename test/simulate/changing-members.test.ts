/** Members change at random while clients write, servers crash and the network fails; every step is one of the spec's. */
// runner: computes, large
import test from 'ava'
import { walk } from '../support/changing-walk.js'

test('RECONFIGURATION-80, RECONFIGURATION-81, RECONFIGURATION-82, RECONFIGURATION-83, RECONFIGURATION-84, RECONFIGURATION-85: an ensemble whose members change loses no write, and recovers', async (t) => {
  const { counts, written } = await walk(3, 40)
  t.true(counts['reconfig 0']! > 2 && counts['crash']! > 1, JSON.stringify(counts))
  t.true(written > 100, `${written} writes`)
})
