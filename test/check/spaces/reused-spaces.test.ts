/** A run that reuses the memo tables of earlier ones has exactly the result of a fresh one. */
// runner: computes, large
import test from 'ava'
import type { CoverageSummary } from '../../../src/check/coverage/coverage.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { ReusedSpaces } from '../../../src/check/io/reused-spaces.js'
import type { Bounds } from '../../../src/check/larger-bounds/raise-bounds.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { findModel } from '../../../src/check/models/built-in-models.js'
import { exampleFile } from '../../support/example-variant.js'
import { temporaryFile } from '../../support/folders.js'

/** Each list ends with smaller budgets, which must not inherit the differences of the larger ones. */
const runs: readonly (readonly [model: string, variant: string, budgets: readonly Bounds[]])[] = [
  ['ensemble', 'batched-acks', [{ transactions: 2 }, { transactions: 2, crashes: 1 }, { transactions: 0 }]],
  ['ensemble', 'log-then-leave', [{ crashes: 1 }, { crashes: 1, epochs: 2 }, {}]],
  ['broadcast', 'batched-acks', [{ transactions: 0 }, { transactions: 1 }, { transactions: 0 }]],
  ['composed', 'batched-acks', [{ transactions: 2 }, { transactions: 0 }]],
  ['reconfiguration', 'batched-acks', [{ transactions: 1, epochs: 0 }, { transactions: 0 }]],
  ['restoration', 'batched-acks', [{ transactions: 2 }, { transactions: 0 }]],
  ['answers', 'batched-acks', [{ requests: 2 }, { requests: 0 }]],
]

/** The machine `restoration` is counted only when its step is computed. */
const ofServers = (covered: CoverageSummary) => ({
  ...covered,
  transitions: covered.transitions.filter(({ machine }) => machine !== 'restoration'),
})

for (const [model, variant, budgets] of runs)
  test(`${model} with ${variant} has the same states and coverage with reused tables`, async (t) => {
    const spaces = new ReusedSpaces()
    const used = new Set<unknown>()
    for (const budget of budgets) {
      const bounds = { ...defaultsOf(findModel(model)!), servers: 2, crashes: 0, ...budget }
      const request = { model, bounds, variant: exampleFile(variant) }
      const reused = spaces.reuse(await spaceOf(request))
      const { verdict, levels, generated, covered } = await exploreSpace(await spaceOf(request), { request })
      const result = await exploreSpace(reused, { request })
      t.deepEqual([result.verdict, result.levels, result.generated], [verdict, levels, generated])
      t.deepEqual(ofServers(result.covered), ofServers(covered))
      used.add(reused)
    }
    t.is(used.size, 1)
  })

test('a difference in a machine of the environment shows in every run', async (t) => {
  const spaces = new ReusedSpaces()
  const bounds = { servers: 2, transactions: 0, crashes: 0, later: true }
  const source = `import { provide } from 'zoospec/variant'
export const variant = { id: 'early', title: 'early', forbidden: [], bounds: {},
  machines: { restoration: provide({ guards: { isOfLaterEpoch: () => false } }) } }`
  const request = { model: 'restoration', bounds, variant: temporaryFile(t, 'early.mjs', source) }
  for (const run of [1, 2]) {
    const { covered } = await exploreSpace(spaces.reuse(await spaceOf(request)), { request })
    t.true(covered.exercised, `run ${run}`)
  }
})

test('other servers, another variant and a lagging learner get tables of their own', async (t) => {
  const spaces = new ReusedSpaces()
  const reuse = async (model: string, bounds: Bounds, variant?: string) =>
    spaces.reuse(await spaceOf({ model, bounds, ...(variant && { variant: exampleFile(variant) }) }))
  const all = [
    await reuse('ensemble', { servers: 2 }),
    await reuse('ensemble', { servers: 3 }),
    await reuse('ensemble', { servers: 2 }, 'batched-acks'),
    await reuse('answers', { lagging: true, requests: 1 }),
    await reuse('answers', { lagging: true, requests: 2 }),
  ]
  t.is(new Set(all).size, all.length)
})
