/**
 * Compares a read-only server with the spec: random commands before the server loses its quorum, while it is read-only, and afterwards. A
 * counterexample is printed as a scenario.
 */
// runner: large
import test from 'ava'
import * as fc from 'fast-check'
import { runs } from '../../support/runs.js'
import { block } from './commands.js'
import { sideBySide } from '../support/side-by-side.js'

const numRuns = Number(process.env.COMPARE_RUNS ?? runs(75))

const blocks = fc.array(block, { minLength: 1, maxLength: 8 })
/** Most clients accept a read-only server; some don't. */
const readOnlyBlocks = fc
  .array(fc.tuple(block, fc.nat(9)), { minLength: 2, maxLength: 16 })
  .map((list) =>
    list
      .filter(([commands]) => commands[0] !== 'restart')
      .map(([commands, chance]) =>
        commands.map((each) => (chance === 0 ? each : each.replace(/: connect\b/, '$& read-only'))),
      ),
  )
const clients = ['a', 'b', 'c']

const run = fc
  .tuple(blocks, readOnlyBlocks, blocks)
  .map(([before, without, after]) => [
    clients.map((name) => `${name}: connect`),
    ...before,
    ['lose-quorum'],
    clients.map((name) => `${name}: connect read-only timeout=8000`),
    ...without,
    ['find-quorum'],
    clients.map((name) => `${name}: connect read-only`),
    ...after,
  ])

test('SERVICE-81, SERVICE-82, SERVICE-84, SERVICE-85: a read-only server behaves like the spec', async (t) => {
  t.timeout(300_000)
  await fc.assert(
    fc.property(run, async (of) => {
      const { difference } = await sideBySide(of)
      if (difference !== undefined) throw new Error(difference)
    }),
    { numRuns },
  )
  t.pass()
})
