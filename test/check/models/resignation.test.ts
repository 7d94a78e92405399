/** The model `resignation`: which rules for slow disks leave a quorum without a leader. */
// runner: computes, large
import test from 'ava'
import { provide, type Variant } from '../../../spec/variants/index.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { neededLeaderResigns, timedAbstention } from '../../../src/check/variants/known-bugs.js'
import { boundsOf, spaceOf } from '../verdicts/compared-models.js'

async function explore(servers: number, variant?: Variant) {
  const request = { model: 'resignation', bounds: boundsOf('resignation', { servers }) }
  const { verdict, violations, distinct } = await exploreSpace(
    spaceOf('resignation', request.bounds, variant),
    {
      request,
    },
  )
  return { verdict: violations[0]?.violation.rule ?? verdict, distinct }
}

for (const [servers, distinct] of [
  [1, 12],
  [2, 54],
  [3, 264],
  [5, 2412],
] as const)
  test.serial(
    `BROADCAST-87: in an ensemble of ${servers}, a quorum with working disks can always get a leader`,
    async (t) => {
      t.deepEqual(await explore(servers), { verdict: 'holds', distinct })
    },
  )

for (const variant of [timedAbstention, neededLeaderResigns])
  test.serial(`BROADCAST-87 is violated if ${variant.title}`, async (t) => {
    for (const servers of [1, 2, 3]) t.like(await explore(servers, variant), { verdict: 'BROADCAST-87' })
  })

test.serial('BROADCAST-87 is violated if a leader with a stalled disk never resigns', async (t) => {
  const machines = { resignation: provide({ guards: { isReplaceable: () => false } }) }
  t.like(await explore(3, { ...neededLeaderResigns, machines }), { verdict: 'BROADCAST-87' })
})
