/** Builds a recipe's model, such as the lock's, for the site's animations. Unlike the checker's, it never renames or renumbers anything. */
import type { Variant } from '../../../../spec/variants/variant.js'
import type { ModelRequest } from '../../../check/model/counterexample.js'
import { withDefaults } from '../../../check/model/model-options.js'
import type { AnyModel } from '../../../check/model/space.js'
import { findModel } from '../../../check/models/built-in-models.js'

/** Null for a model that is no recipe's. */
export function modelForReaders(
  { model: name, bounds }: Pick<ModelRequest, 'model' | 'bounds'>,
  variant?: Variant,
): AnyModel | null {
  const builtIn = findModel(name)
  return builtIn?.make({ ...withDefaults(builtIn.bounds), ...bounds }, variant).plain.forReaders?.() ?? null
}
