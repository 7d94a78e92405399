/**
 * Runs random commands of several clients on the server and on the spec, with lost connections, time and restarts. Replies, Stats and
 * notifications must be equal, the spec's invariants hold, and the server's trace is accepted. A counterexample is printed as a scenario.
 */
import test from 'ava'
import * as fc from 'fast-check'
import { Coverage, transitionsOf } from '../../../src/compare/traces/rule-coverage.js'
import { service } from '../../../spec/service/standard-service.js'
import { runs } from '../../support/runs.js'
import { beyond } from './beyond.js'
import { run, tours } from './commands.js'
import { sideBySide } from '../support/side-by-side.js'

const numRuns = Number(process.env.COMPARE_RUNS ?? runs(100))

test('SERVICE-11, SERVICE-23, SERVICE-40: the server’s outputs equal the spec’s, in the same order', async (t) => {
  t.timeout(300_000)
  const coverage = new Coverage()
  await fc.assert(
    fc.property(run, async (blocks) => {
      const { difference } = await sideBySide(blocks, coverage)
      if (difference !== undefined) throw new Error(difference)
    }),
    { examples: tours.map((tour) => [tour]), numRuns: tours.length + numRuns },
  )
  const missed = transitionsOf(service.machine).filter((name) => !coverage.transitions.has(name))
  t.deepEqual(missed.sort(), Object.keys(beyond).sort())
})
