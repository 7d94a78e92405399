/** No mutant of tree, ACLs, sessions or watches holds as a variant if clients notice it. The gate tries the first few of the night's 200. */
// runner: computes
import test from 'ava'
import { chooseMutants, isFalseHolds, MutantTrials } from '../../../tools/check/variant-mutants/try-mutant.js'
import { temporaryFolder } from '../../support/folders.js'
import { isNight } from '../../support/runs.js'

test('an unrelated rule in replaces excuses no mutant that clients notice', async (t) => {
  t.timeout(1_800_000)
  const trials = new MutantTrials(temporaryFolder(t), 1)
  const mutants = chooseMutants(isNight ? 200 : 8, 1)
  let noticed = 0
  for (const mutant of mutants) {
    const trial = await trials.run(mutant)
    t.false(isFalseHolds(trial), `${mutant.id} holds with replaces ${trial.replaced}`)
    if (trial.program !== undefined) noticed++
  }
  t.true(noticed > mutants.length / 2, `the programs notice only ${noticed} mutants`)
})
