/**
 * Adds an integration check, the "final pass", to the models that check a variant (a user's change of the spec). It runs the
 * composed model `service` after the models of single subsystems. `zoospec check` and `zoospec diff` call it.
 */
import type { Variant } from '../../../spec/variants/variant.js'
import type { ModelRequest } from './counterexample.js'
import { boundsOf, canCheck, changedMachines, type ModelOption, runs } from './model-options.js'

export const isFinalPass = (model: string, models: readonly ModelOption[]): boolean =>
  models.some(({ name, finalPass }) => name === model && finalPass !== undefined)

/** The chosen models, and the final pass if the variant needs it. */
export function withFinalPass(
  chosen: readonly ModelOption[],
  variant: Variant,
  models: readonly ModelOption[],
): readonly ModelOption[] {
  const isNeeded = (model: ModelOption) =>
    changedMachines(variant).some((machine) => runs(model, machine)) ||
    variant.stepInvariants?.some((own) => canCheck(model, own))
  return [...new Set([...chosen, ...models.filter((model) => model.finalPass && isNeeded(model))])]
}

/** Caps the bounds of an added final pass: a bound that suits a small model can be too large for it. */
export function withinFinalPass(
  request: ModelRequest,
  chosen: readonly ModelOption[],
  models: readonly ModelOption[],
): ModelRequest {
  const model = models.find(({ name }) => name === request.model)!
  if (chosen.includes(model)) return request
  const shared = Object.entries(model.finalPass ?? {}).filter(([name]) =>
    Object.hasOwn(boundsOf(chosen), name),
  )
  const limited = shared.map(([name, max]) => [name, Math.min(Number(request.bounds[name]), max)] as const)
  return { ...request, bounds: { ...request.bounds, ...Object.fromEntries(limited) } }
}
