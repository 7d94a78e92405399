/** The state explorer's selection (a model, its bounds and a protocol variant), and the functions that build the model from it. */
import type { ModelRequest } from '../../check/model/counterexample.js'
import { changedMachines, defaultsOf, modelsFor, runs } from '../../check/model/model-options.js'
import type { AnyModel, Space } from '../../check/model/space.js'
import { buildSpace, findRequestedModel } from '../../check/models/build-space.js'
import { builtInModels } from '../../check/models/built-in-models.js'
import { unflaggedBounds } from '../../check/variants/unflagged-bounds.js'
import { findVariant } from './shipped-variants.js'

/** A request of the checker. Its variant is a name in the page's registry, or the path by which a file refers to one. */
export type Setup = ModelRequest

/** Throws an InputError for an unknown name. */
export const builtInModelOf = (model: string) => findRequestedModel({ model, bounds: {} })

export const usualSetup = (model: string): Setup => ({ model, bounds: defaultsOf(builtInModelOf(model)) })

/** The model and the bounds with which `zoospec check` begins for a variant. */
export function setupOfVariant(name: string): Setup {
  const variant = findVariant(name)!
  const { model: named, ...given } = variant.bounds
  const [first] = modelsFor(builtInModels, changedMachines(variant), Object.keys(given))
  const model = builtInModelOf(String(named ?? first?.name ?? 'ensemble'))
  const upgrade = model.mixes && given['upgrade'] === true && { upgrade: true }
  return { model: model.name, bounds: { ...unflaggedBounds(model, variant), ...upgrade }, variant: name }
}

export function withoutVariant({ model, bounds: { goal, ...bounds } }: Setup): Setup {
  void goal
  return { model, bounds }
}

/** Throws an Error if the page lacks the variant, or if the model runs none of its changes. */
export function spaceOf(setup: Setup): Space {
  const [model, variant] = [findRequestedModel(setup), findVariant(setup.variant)]
  const changed = variant === undefined ? [] : changedMachines(variant)
  if (changed.length > 0 && !changed.some((machine) => runs(model, machine)))
    throw new Error(`the variant ${setup.variant} changes no machine of the model ${model.name}`)
  return buildSpace(model, { ...defaultsOf(model), ...setup.bounds }, variant)
}

/** The model to display. `plain` is the checker's; `forReaders` is a version that doesn't rename or renumber anything. */
export function modelOf(setup: Setup): AnyModel {
  const { plain } = spaceOf(setup)
  return plain.forReaders?.() ?? plain
}
