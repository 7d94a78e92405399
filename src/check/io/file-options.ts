/** The bounds of a model that is named by a file. */
import type { ModelOption } from '../model/model-options.js'
import { procedures } from '../systems/lists/procedure-space.js'
import { ownBoundOptions } from '../systems/recipes/own-recipe.js'
import { isModelFile, isProcedureFile } from './counterexample-files.js'
import { importFile } from './source-file.js'

/** Undefined if only the file itself knows its bounds. Throws an {@link InputError} for an invalid file. */
export async function optionsOfFile(model: string): Promise<ModelOption | undefined> {
  if (!isModelFile(model)) return undefined
  if (isProcedureFile(model)) return { ...procedures, name: model }
  const { recipe } = await importFile(model, 'model')
  return recipe === undefined
    ? undefined
    : { name: model, about: 'a recipe of your own', machines: [], bounds: ownBoundOptions }
}
