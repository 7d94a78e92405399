/** Builds the model checker's ensemble models without bounds on events, so that an animation can run for ever. */
import type { Variant } from '../../../../spec/variants/variant.js'
import type { ModelRequest } from '../../../check/model/counterexample.js'
import { withDefaults } from '../../../check/model/model-options.js'
import type { AnyModel } from '../../../check/model/space.js'
import { builtInModels } from '../../../check/models/built-in-models.js'

const many = 999
const endless = {
  rounds: many,
  epochs: many,
  transactions: many,
  forwarded: many,
  crashes: many,
  partitions: many,
  silences: many,
}

/** @param bounds of the ensemble's size; events are unlimited */
export function endlessModel(name: string, bounds: ModelRequest['bounds'], variant?: Variant): AnyModel {
  const model = builtInModels.find((each) => each.name === name)!
  const limits = Object.entries(endless).filter(([bound]) => bound in model.bounds)
  const all = { ...withDefaults(model.bounds), ...bounds, ...Object.fromEntries(limits) }
  return model.make(all, variant).plain
}
