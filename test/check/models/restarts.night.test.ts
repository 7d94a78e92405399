/** The model `reconfiguration` with an operator, at larger bounds than those of restarts.test.ts. */
// runner: computes
import test from 'ava'
import { exploreReconfiguration } from './explore-reconfiguration.js'

const growing = { servers: 1, joining: 2, leaving: 0 }
const shrinking = { servers: 3, joining: 0, leaving: 1 }
const twoEdits = { edits: 2, crashes: 2 }

const cases = [
  { ...growing, ...twoEdits, undone: true },
  { ...growing, ...twoEdits, late: true },
  { ...growing, ...twoEdits, weighted: true },
  { ...growing, edits: 1, undone: true, snap: true, partitions: 1 },
  { ...growing, edits: 1, epochs: 1, messages: true },
  { ...shrinking, edits: 1, demoted: true, transactions: 1 },
  { ...shrinking, edits: 1, leaving: 2, undone: true },
  { ...growing, overrides: 2, crashes: 2 },
  { ...shrinking, overrides: 1, transactions: 1 },
  { ...shrinking, static: true, epochs: 4 },
  { static: true, epochs: 3, crashes: 0, transactions: 1 },
]

for (const bounds of cases)
  test.serial(`an operator keeps one ensemble and its writes: ${JSON.stringify(bounds)}`, async (t) => {
    t.timeout(1_800_000)
    const { verdict, violations } = await exploreReconfiguration({ epochs: 2, messages: false, ...bounds })
    t.is(verdict, 'holds', JSON.stringify(violations[0]?.violation))
  })
