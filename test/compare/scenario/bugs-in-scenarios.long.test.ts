/** Each known bug of servers changes the output of some scenario of the ensemble. */
// runner: computes
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { recipeNames } from '../../../spec/recipes/recipe.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { InputError } from '../../../src/check/model/input-error.js'
import { runEnsembleScenario } from '../../support/scenario/played.js'
import { findRoot } from '../../../src/base/io/read-rules.js'
import { loadVariant } from '../../../src/check/io/variant-file.js'
import { firstDifference } from '../../support/scenario/run-scenario.js'
import { parseScenario } from '../../../src/compare/scenario/scenario-file.js'
import { variantFile } from '../../../tools/checkout.js'
import { knownBugs } from '../../../tools/check/known-bugs.js'

/** In scenarios an election is one step, the members stay, no time passes, there are no znodes, and nobody restores a backup. */
const ownModels = ['election', 'reconfiguration', 'restoration', 'lease', 'resignation', 'recovery']
const ofClients: readonly string[] = ['client', ...recipeNames]
const folder = join(findRoot(), 'spec', 'ensemble', 'scenarios')
const files = readdirSync(folder).filter((name) => name.endsWith('.txt'))

/** A scenario's output with a variant; null if the variant makes no difference. */
function shown(file: string, variant: Variant): string | null {
  const scenario = parseScenario(readFileSync(join(folder, file), 'utf8'))
  try {
    return firstDifference(scenario, runEnsembleScenario(scenario, file, variant)) ?? null
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    return error.message
  }
}

test('each known bug of servers changes some scenario', async (t) => {
  for (const id of knownBugs()) {
    const variant = await loadVariant(join(findRoot(), variantFile(id)))
    if (Object.keys(variant.machines).some((machine) => ofClients.includes(machine))) continue // A client's.
    if (ownModels.includes(String(variant.bounds['model']))) continue
    t.true(
      files.some((file) => shown(file, variant) !== null),
      id,
    )
  }
})
