/** Models of recipes in tests. */
import type { RecipeName } from '../../../spec/recipes/recipe.js'
import type { Change } from '../../../spec/variants/variant.js'
import { builtInRecipes } from '../../../src/check/models/recipes/built-in-recipes.js'
import { firstBroken, variantOf } from './explore-model.js'

type Bounds = Readonly<Record<string, number | boolean>>

export const builtInRecipeOf = (name: RecipeName) => builtInRecipes.find((model) => model.name === name)!

export const modelOf = (name: RecipeName, bounds: Bounds = {}) => builtInRecipeOf(name).make(bounds)

/** The rule that a mistake breaks, when only this one is checked: most mistakes break several. */
export async function brokenBy(
  name: RecipeName,
  rule: string,
  mistake: Change,
  bounds: Bounds = {},
): Promise<string> {
  const others = modelOf(name).invariants.map((invariant) => invariant.rule)
  const replaces = others.filter((other) => other !== rule)
  const found = await firstBroken(
    builtInRecipeOf(name).make(bounds, { ...variantOf(name, mistake), replaces }),
  )
  return typeof found === 'string' ? found : found[0]
}
