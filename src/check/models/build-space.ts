/** Builds the state space of a built-in model for a request. The command line and the site both do so here. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { ModelRequest } from '../model/counterexample.js'
import { didYouMean, InputError } from '../model/input-error.js'
import type { ModelOption } from '../model/model-options.js'
import type { Space } from '../model/space.js'
import { type BuiltInModel, findModel } from './built-in-models.js'
import { spaceOrFailedStart } from './failed-start.js'
import { forGoal } from './variant-checks.js'

/** The bounds that a request may give a model, apart from `goal`, which selects one of a variant's own goals. */
export const listBoundNames = (model: ModelOption): readonly string[] => [
  ...Object.keys(model.bounds),
  ...(model.mixes ? ['upgrade', 'partial'] : []),
  ...(model.undoesRepairs ? ['without'] : []),
  ...(model.countsElections ? ['spare'] : []),
]

/** Throws an {@link InputError} for an unknown model or bound. */
export function findRequestedModel({ model: name, bounds }: ModelRequest): BuiltInModel {
  const model = findModel(name)
  if (model === undefined) throw new InputError(`there is no model ${name}`)
  const known = listBoundNames(model)
  const odd = Object.keys(bounds).find((bound) => bound !== 'goal' && !known.includes(bound))
  if (odd !== undefined)
    throw new InputError(
      `the model ${model.name} has no bound ${odd}${didYouMean(odd, known)} (it has ${known.join(', ')})`,
    )
  return model
}

/** Throws an {@link InputError} if the model can't check the variant. */
export function buildSpace(
  model: BuiltInModel,
  { goal, ...bounds }: ModelRequest['bounds'],
  variant: Variant | undefined,
): Space {
  if (variant?.quorums !== undefined && model.onlyMajorities)
    throw new InputError(
      `in the model ${model.name} majorities decide, since its members change; it can't check the quorums of ${variant.id}`,
    )
  return spaceOrFailedStart(model.name, () => model.make(bounds, forGoal(variant, goal)))
}
