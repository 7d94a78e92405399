/** Dynamically imports the user's recipe or procedure in the browser. The local web server of `zoospec explore` serves it as a module. */
import { spaceOfModel } from '../../../check/models/recipes/recipe-space.js'
import { procedures, procedureSpace } from '../../../check/models/lists/procedure-space.js'
import { ownBoundOptions, ownRecipeModel } from '../../../check/models/recipes/own-recipe.js'
import { addModel, findModel } from '../../../check/models/built-in-models.js'
import { importOwn } from './own-variant.js'
import { isFile } from './shipped-variants.js'

/** Registers the user's file as a model. Does nothing for a built-in model, or if the web server has no such module. */
export async function loadRecipe(name: string | null): Promise<void> {
  if (name === null || !isFile(name) || findModel(name) !== undefined) return
  const { file, recipe, procedure } = await importOwn<{ recipe: unknown; procedure: string }>()
  if (procedure !== undefined)
    addModel({
      name: file,
      about: 'a procedure of your own',
      machines: [],
      bounds: procedures.bounds,
      make: (bounds) => procedureSpace(file, procedure, bounds),
    })
  if (recipe === undefined) return
  addModel({
    name: file,
    about: 'a recipe of your own',
    machines: [],
    bounds: ownBoundOptions,
    make: (bounds) => spaceOfModel(ownRecipeModel(file, recipe, bounds)),
  })
}
