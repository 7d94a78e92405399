/** A backup that is restored by three servers: every state within larger bounds. */
// runner: computes
import test from 'ava'
import { provide } from '../../../spec/variants/provide.js'
import { variant as byLeader } from '../../../spec/variants/result-by-leader.js'
import { variant as oldLog } from '../../../spec/variants/old-log-beside-restored.js'
import type { RestorationBounds } from '../../../src/check/models/restoration/restoration-model.js'
import { exploreRestorations, when } from '../../support/restorations.js'

const larger: readonly Partial<RestorationBounds>[] = [
  { transactions: 0 },
  { transactions: 1 },
  { transactions: 0, epochs: 3, later: true },
  { transactions: 0, crashes: 0, partitions: 1 },
]
for (const bounds of larger)
  test.serial(`RESTORATION-80: holds with ${JSON.stringify(bounds)}`, async (t) => {
    t.timeout(600_000)
    const result = await exploreRestorations(bounds)
    t.deepEqual(
      result.violations.map(({ violation }) => violation),
      [],
    )
    t.true(result.exhausted)
  })

test.serial('RESTORATION-80: fails if a server keeps its earlier log', async (t) => {
  t.timeout(600_000)
  const { violations } = await exploreRestorations({ transactions: 1 }, oldLog)
  t.is(violations[0]?.violation.rule, 'RESTORATION-80')
})

/** One guard of the restoration's machine is that of `result-by-leader`. */
const wrongGuards = {
  'RESTORATION-30': { hasRestored: when<'SERVES'>((_, { isLeader }) => isLeader) },
  'RESTORATION-31': { isLeader: when<'SERVES'>(() => true) },
}

for (const [rule, guards] of Object.entries(wrongGuards))
  test.serial(`${rule}: fails if the leader alone decides the result`, async (t) => {
    t.timeout(600_000)
    const variant = { ...byLeader, machines: { restoration: provide({ guards } as never) } }
    const { violations } = await exploreRestorations({ transactions: 0 }, variant)
    t.is(violations[0]?.violation.rule, rule)
  })
