/** As `changing-members.test.ts`, with more seeds. */
// runner: computes
import test from 'ava'
import { walk } from '../support/changing-walk.js'

const seeds = 30

test('RECONFIGURATION-80, RECONFIGURATION-81, RECONFIGURATION-82, RECONFIGURATION-83, RECONFIGURATION-84, RECONFIGURATION-85: changing ensembles of many seeds lose no write, and recover', async (t) => {
  t.timeout(600_000)
  const changed: number[] = []
  for (let seed = 1; seed <= seeds; seed++) changed.push((await walk(seed, 60)).counts['reconfig 0'] ?? 0)
  t.true(changed.reduce((sum, each) => sum + each, 0) > 4 * seeds, changed.join())
})
