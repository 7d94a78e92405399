/**
 * No slip of a simulated operator makes a server give up a write, and the oracle notices if either rule of the history is
 * switched off. `OPERATOR_SEEDS=n` takes n seeds.
 */
// runner: computes, large
import test from 'ava'
import { importMutated } from '../../tools/mutants/import-mutated.js'
import { historyMutants } from '../../tools/mutants/list/history.js'
import { firstSeed, isNight } from '../support/runs.js'
import { runSlips } from '../support/simulation/slips/slipping-operator.js'

const seeds = Number(process.env['OPERATOR_SEEDS'] ?? (isNight ? 200 : 4))

test.serial(
  'HISTORY-80, HISTORY-81: no slip of an operator makes a server give up a write, or mix two trees',
  async (t) => {
    t.timeout(30_000 * (seeds + 1))
    const first = firstSeed(seeds)
    for (let seed = first; seed < first + seeds; seed++) {
      const { violation, story } = await runSlips(seed)
      t.is(violation, undefined, [`seed ${seed}`, ...story].join('\n'))
    }
  },
)

for (const [when, seed] of [
  ['whatever it had voted for', 18025328],
  ['if it had no vote under its last leader, but has an override', 18021742],
] as const)
  test.serial(`the servers that are emptied in the end follow the kept one, ${when}`, async (t) => {
    t.is((await runSlips(seed)).violation, undefined)
  })

for (const [id, seed, rule] of [
  ['start-without-the-marked-change', 2, 'HISTORY-80'],
  ['leader-without-the-marked-change', 2, 'HISTORY-80'],
  ['diverged-learner-gets-a-diff', 54, 'HISTORY-81'],
  ['remembered-lists-ignored', 61, 'HISTORY-31'],
] as const)
  test.serial(`the operator's slips expose the mutant ${id}`, async (t) => {
    const mutant = historyMutants.find((each) => each.id === id)!
    const broken = await importMutated('dist/test/support/simulation/slips/slipping-operator.js', mutant)
    const { violation } = await (broken as { runSlips: typeof runSlips }).runSlips(seed)
    t.is(violation?.split(':')[0], rule)
    t.is((await runSlips(seed)).violation, undefined)
  })
