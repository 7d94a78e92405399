/** Builds the state space for a `ModelRequest`: looks up the model, validates the bounds, and loads the user's variant, if any. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { ModelRequest } from '../model/counterexample.js'
import { isModelFile, isProcedureFile, type ModelOption } from '../model/model-options.js'
import { InputError } from '../model/input-error.js'
import { loadModel, loadProcedure } from './model-file.js'
import { spaceOfModel } from '../models/recipes/recipe-space.js'
import type { Space, SpaceSource } from '../model/space.js'
import { keyOfBounds, withoutBudgets } from '../larger-bounds/raise-bounds.js'
import { NetworkSpace } from '../spaces/network-space.js'
import { recordBuilding, restartRecording } from './recorded-blocks.js'
import { loadVariant } from './variant-file.js'
import { buildSpace, findRequestedModel } from '../models/build-space.js'

/** Throws an {@link InputError} for an unknown model or bound, or an invalid file. */
export async function spaceOf(argument: unknown): Promise<Space> {
  const request = argument as ModelRequest
  if (isModelFile(request.model)) {
    if (request.variant !== undefined)
      throw new InputError('a model from a file takes no variant: it has no machine')
    if (isProcedureFile(request.model)) return loadProcedure(request)
    return spaceOfModel(await loadModel(request))
  }
  const model = findRequestedModel(request)
  const { bounds } = request
  if (bounds['upgrade']) recordBuilding()
  const space = buildSpace(model, bounds, await loadRequestedVariant(request))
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
