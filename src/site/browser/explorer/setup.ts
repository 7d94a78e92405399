/** The state explorer's selection (a model, its bounds and a protocol variant), and the functions that build the model from it. */
import type { ModelRequest } from '../../../check/model/counterexample.js'
import { changedMachines } from '../../../check/model/model-options.js'
import type { AnyModel, Space } from '../../../check/model/space.js'
import { type BuiltInModel, findModel, builtInModels } from '../../../check/models/built-in-models.js'
import { fileOf, variants } from './shipped-variants.js'

export interface Setup {
  readonly model: string
  readonly bounds: Readonly<Record<string, number | boolean>>
  /** The id of a shipped variant, or the file of a user's own; null for the unchanged spec. */
  readonly variant: string | null
}

/** The registry entry that builds a model from its bounds (limits such as the number of crashes). Throws an Error for an unknown name. */
export function builtInModelOf(model: string): BuiltInModel {
  const builtIn = findModel(model)
  if (builtIn !== undefined) return builtIn
  throw new Error(
    `there is no model "${model}"; expected one of ${builtInModels.map(({ name }) => name).join(', ')}`,
  )
}

export function usualSetup(model: string): Setup {
  const { name, bounds } = builtInModelOf(model)
  const usual = Object.fromEntries(
    Object.entries(bounds).map(([bound, { default: value }]) => [bound, value]),
  )
  return { model: name, bounds: usual, variant: null }
}

export function spaceOf({ model, bounds, variant }: Setup): Space {
  const given = variant === null ? undefined : variants.get(variant)
  return builtInModelOf(model).make(bounds, given)
}

/** The model to display. `plain` is the checker's; `forReaders` is a version that doesn't rename or renumber anything. */
export function modelOf(setup: Setup): AnyModel {
  const { plain } = spaceOf(setup)
  return plain.forReaders?.() ?? plain
}

/** The setup in the format of counterexample files, which name a variant by its path. */
export const requestOf = ({ model, bounds, variant }: Setup): ModelRequest => ({
  model,
  bounds,
  ...(variant === null ? {} : { variant: fileOf(variant) }),
})

/** Variants that change a machine of a model. */
export function variantsOf(model: string): readonly string[] {
  const { machines } = builtInModelOf(model)
  return [...variants]
    .filter(([, variant]) => changedMachines(variant).some((machine) => machines.includes(machine)))
    .map(([name]) => name)
}
