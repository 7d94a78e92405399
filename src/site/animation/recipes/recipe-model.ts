/** Builds a recipe's model, such as the lock's, for the site's animations. Unlike the checker's, it never renames or renumbers anything. */
import type { Variant } from '../../../../spec/variants/variant.js'
import type { ModelRequest } from '../../../check/model/counterexample.js'
import type { AnyModel } from '../../../check/model/space.js'
import { findModel } from '../../../check/models/built-in-models.js'

/** Null for a model that is no recipe's. */
export function modelForReaders(
  { model: name, bounds }: Pick<ModelRequest, 'model' | 'bounds'>,
  variant?: Variant,
): AnyModel | null {
  const builtIn = findModel(name)
  if (builtIn === undefined) return null
  const usual = Object.entries(builtIn.bounds).map(([bound, { default: value }]) => [bound, value])
  return builtIn.make({ ...Object.fromEntries(usual), ...bounds }, variant).plain.forReaders?.() ?? null
}
