/** Recipes whose invariants count results, with a client whose process starts anew while its session lives. */
// runner: computes
import test from 'ava'
import { explore } from './explore-model.js'
import { modelOf } from './recipe-models.js'

const cases = [
  ['counter', 'COUNTER-20', { clients: 1, calls: 2 }],
  ['queue', 'QUEUE-31', { clients: 1, calls: 2 }],
  ['barrier', 'BARRIER-31', { clients: 2, calls: 1, lag: 0 }],
] as const

for (const [name, rule, bounds] of cases)
  test(`${rule}: holds for clients whose process starts anew`, async (t) => {
    const result = await explore(modelOf(name, { ends: 1, losses: 1, abandoned: 1, ...bounds }))
    t.deepEqual(result.violations, [])
    t.true(result.exhausted)
    t.log(`${result.distinct} states`)
  })
