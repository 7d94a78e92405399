/** No mutant of tree, ACLs, sessions or watches holds as a variant if clients notice it. The gate tries the first few of the night's 200. */
// runner: computes
import test from 'ava'
import { MutantTrials, shuffleMutants } from '../../../tools/check/variant-mutants/try-mutant.js'
import { temporaryFolder } from '../../support/folders.js'
import { isNight } from '../../support/runs.js'

test('an unrelated rule in replaces excuses no mutant that clients notice', async (t) => {
  t.timeout(1_800_000)
  const trials = await MutantTrials.create(temporaryFolder(t), 1)
  let left = isNight ? 200 : 4
  for (const mutant of shuffleMutants(1)) {
    const trial = await trials.run(mutant)
    if (trial === null) continue
    t.not(trial.outcome, 'holds', `${mutant.id}, replaces ${trial.replaced}`)
    if (--left === 0) break
  }
  t.is(left, 0, 'the programs notice too few mutants')
})
