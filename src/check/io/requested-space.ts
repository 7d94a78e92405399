/** Builds the state space for a `ModelRequest`: looks up the model, validates the bounds, and loads the user's variant, if any. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { ModelRequest } from '../model/counterexample.js'
import { isModelFile, isProcedureFile, type ModelOption } from '../model/model-options.js'
import { didYouMean, InputError } from '../model/input-error.js'
import { loadModel, loadProcedure } from './model-file.js'
import { spaceOfModel } from '../models/recipes/recipe-space.js'
import type { Space, SpaceSource } from '../model/space.js'
import { keyOfBounds, withoutBudgets } from '../larger-bounds/raise-bounds.js'
import { NetworkSpace } from '../spaces/network-space.js'
import { recordBuilding, restartRecording } from './recorded-blocks.js'
import { loadVariant } from './variant-file.js'
import { forGoal } from '../models/variant-checks.js'
import { findModel } from '../models/built-in-models.js'
import { spaceOrFailedStart } from '../models/failed-start.js'

/** Throws an {@link InputError} for an unknown model or bound, or an invalid file. */
export async function spaceOf(argument: unknown): Promise<Space> {
  const request = argument as ModelRequest
  if (isModelFile(request.model)) {
    if (request.variant !== undefined)
      throw new InputError('a model from a file takes no variant: it has no machine')
    if (isProcedureFile(request.model)) return loadProcedure(request)
    return spaceOfModel(await loadModel(request))
  }
  const model = findModel(request.model)
  if (model === undefined) throw new InputError(`there is no model ${request.model}`)
  const known = [
    ...Object.keys(model.bounds),
    ...(model.mixes ? ['upgrade', 'partial'] : []),
    ...(model.undoesRepairs ? ['without'] : []),
  ]
  const { goal, ...bounds } = request.bounds
  const odd = Object.keys(bounds).find((name) => !known.includes(name))
  if (odd !== undefined)
    throw new InputError(
      `the model ${model.name} has no bound ${odd}${didYouMean(odd, known)} (it has ${known.join(', ')})`,
    )
  if (bounds['upgrade']) recordBuilding()
  const variant = await loadRequestedVariant(request)
  if (variant?.quorums !== undefined && model.onlyMajorities)
    throw new InputError(
      `in the model ${model.name} majorities decide, since its members change; it can't check the quorums of ${variant.id}`,
    )
  const space = spaceOrFailedStart(model.name, () => model.make(bounds, forGoal(variant, goal)))
  if (space instanceof NetworkSpace) space.family = findFamily(model, request)
  if (bounds['upgrade'] && space.plain.coverage) space.plain.coverage.blocks = restartRecording()
  return space
}

async function loadRequestedVariant({
  variant: file,
  bounds,
  replaces,
}: ModelRequest): Promise<Variant | undefined> {
  if (file === undefined) return undefined
  const variant = await loadVariant(file, undefined, { recordsBlocks: Boolean(bounds['upgrade']) })
  return replaces ? { ...variant, replaces: [...(variant.replaces ?? []), ...replaces] } : variant
}

/** The request without its budget. Mixed versions, prompt steps and lagging learners cache further results, which can't be reused. */
function findFamily({ name, bounds: options }: ModelOption, request: ModelRequest): string | undefined {
  const { upgrade, messages, lagging } = request.bounds
  if (upgrade || lagging || messages === false || request.replaces) return undefined
  if (!Object.values(options).some(({ isBudget }) => isBudget)) return undefined
  return `${name} ${request.variant} ${keyOfBounds(withoutBudgets(request.bounds, { bounds: options }))}`
}

/** The source from which other threads make the space. */
export function sourceOf(request: ModelRequest): SpaceSource {
  return { module: import.meta.url, export: 'spaceOf', argument: request }
}
