/** Every state of two worlds that the model's defaults lack: empty servers, and a client's write between disjoint quorums. */
// runner: computes, large
import test from 'ava'
import type { Variant } from '../../../spec/variants/variant.js'
import type { ReconfigurationBounds } from '../../../src/check/models/reconfiguration/reconfiguration-model.js'
import { variant as firstVersionEarly } from '../../check/changes/first-version-early.js'
import { variant as oneJoinerSuffices } from '../../check/changes/one-joiner-suffices.js'
import { exploreReconfiguration } from '../../check/models/explore-reconfiguration.js'

/** The first rule that fails, or `none` after all states. */
async function findBroken(bounds: Partial<ReconfigurationBounds>, variant: Variant): Promise<string> {
  const { violations, exhausted } = await exploreReconfiguration(bounds, variant)
  return violations[0]?.violation.rule ?? (exhausted ? 'none' : 'unknown')
}

const empty = { servers: 3, joining: 0, empty: true }
const growing = { servers: 1, joining: 3, leaving: 0, transactions: 1, crashes: 0 }

for (const [name, bounds, distinct] of [
  ['three servers start empty, one leaves, and one crashes', empty, 594_001],
  ['a client writes while {1} becomes {1 2 3 4}', growing, 4_814],
  [
    'a client writes while {1} becomes {2 3}, and a server crashes',
    { servers: 1, joining: 2, transactions: 1 },
    211_491,
  ],
] as const)
  test.serial(`RECONFIGURATION-80 to RECONFIGURATION-85: hold in every state when ${name}`, async (t) => {
    t.timeout(600_000)
    t.like(await exploreReconfiguration(bounds), { verdict: 'holds', exhausted: true, distinct })
  })

test.serial('BROADCAST-101: only empty servers show a version that is stored too early', async (t) => {
  t.timeout(600_000)
  t.is(await findBroken(empty, firstVersionEarly), 'BROADCAST-101')
  t.is(await findBroken({ ...empty, empty: false }, firstVersionEarly), 'none')
})

test.serial(
  'RECONFIGURATION-21: only disjoint quorums and a write show that one joiner is too few',
  async (t) => {
    t.timeout(600_000)
    t.is(await findBroken(growing, oneJoinerSuffices), 'BROADCAST-77')
    t.is(await findBroken({ ...growing, transactions: 0 }, oneJoinerSuffices), 'none')
    // The same four voters in the end, but {1 2} meets each of their quorums.
    t.is(await findBroken({ ...growing, servers: 2, joining: 2 }, oneJoinerSuffices), 'none')
  },
)
