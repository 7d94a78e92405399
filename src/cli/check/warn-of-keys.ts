/** Warns of keys without an effect in a variant's machines, or in a recipe of one's own. */
import type { AnyStateMachine } from 'xstate'
import { varied } from '../../../spec/variants/variant.js'
import type { Engine } from '../../check/io/engine.js'
import { loadRecipeMachine } from '../../check/io/model-file.js'
import { findIgnoredKeys, formatIgnoredKey } from '../../check/variants/ignored-keys.js'
import { specMachines } from '../../check/variants/spec-machines.js'
import type { Output } from '../terminal/output.js'
import type { CheckPlan } from './check-plan.js'

const warningsOf = ({ root }: AnyStateMachine): readonly string[] =>
  findIgnoredKeys(root).map(formatIgnoredKey)

export async function warnOfKeys(
  on: Engine,
  { requests, variant }: CheckPlan,
  { aside }: Output,
): Promise<void> {
  const request = requests[0]!
  const recipe = (await on.optionsOfFile(request.model)) && (await loadRecipeMachine(request))
  const warnings = recipe
    ? warningsOf(recipe)
    : specMachines
        .filter(({ id }) => variant?.machines[id] !== undefined)
        .flatMap((machine) => warningsOf(varied(machine, variant)))
  for (const warning of warnings) aside.write(`warning: ${request.variant ?? request.model}: ${warning}\n`)
}
