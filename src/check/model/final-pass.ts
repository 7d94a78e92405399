/** The final pass: a model that composes subsystems checks each change of them, after their small models. */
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

/** A bound that is meant for a small model can be too large for the final pass. */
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
