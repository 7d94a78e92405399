/** The first and the last stage of a check: they look for what has no effect in the user's files. */
import { varied } from '../../../spec/variants/variant.js'
import { coveredByAll } from '../coverage/coverage.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { findIgnoredKeys, formatIgnoredKey } from '../variants/ignored-keys.js'
import { specMachines } from '../variants/spec-machines.js'
import type { CheckContext } from './context.js'
import { type Evidence, onAllProtocols } from './evidence.js'

/** Warns of ignored keys in a variant's machines or in a user's recipe, and throws an `InputError` for a bound that isn't read. */
export async function validateInput(
  { requests, variant }: CheckPlan,
  { engine, host, emit }: CheckContext,
): Promise<void> {
  const request = requests[0]!
  const recipe = (await engine.optionsOfFile(request.model)) && (await host.loadRecipeMachine(request))
  const machines = recipe
    ? [recipe]
    : specMachines
        .filter(({ id }) => variant?.machines[id] !== undefined)
        .map((machine) => varied(machine, variant))
  for (const key of machines.flatMap(({ root }) => findIgnoredKeys(root)))
    emit({ type: 'warning', text: `${request.variant ?? request.model}: ${formatIgnoredKey(key)}` })
  await host.rejectUnreadBounds(request)
}

/** Warns of misspelled names. It comes last, because only the runs show which variables a variant adds. */
export function warnOfSlips(
  evidence: Evidence,
  { requests, variant }: CheckPlan,
  { host, emit }: CheckContext,
): void {
  const file = requests[0]!.variant
  if (variant === undefined || file === undefined) return
  const { added = [] } = coveredByAll(onAllProtocols(evidence).map(({ result }) => result.covered))
  for (const slip of host.findSlips(file, variant, added)) emit({ type: 'warning', text: `${file}: ${slip}` })
}
