/** Dynamically imports the user's variant, recipe or procedure. The local web server of `zoospec explore` serves it as a module. */
import type { Variant } from '../../../../spec/variants/variant.js'
import { isModelFile } from '../../../check/model/model-options.js'
import { addModel, findModel } from '../../../check/models/built-in-models.js'
import { procedures, procedureSpace } from '../../../check/models/lists/procedure-space.js'
import { ownBoundOptions, ownRecipeModel } from '../../../check/models/recipes/own-recipe.js'
import { spaceOfModel } from '../../../check/models/recipes/recipe-space.js'
import { type JudgedPath, openRecorded, readCounterexample } from '../../explorer/judged-path.js'
import { nameOf, variants } from '../../explorer/shipped-variants.js'

type OwnModule = { file: string; variant?: Variant; recipe?: unknown; procedure?: string }

/** Registers the user's file, if the model or the variant is a file that the page lacks, and if the web server has one. */
export async function loadOwnFiles(model?: string | null, name?: string | null): Promise<void> {
  const lacksModel = model && isModelFile(model) && findModel(model) === undefined
  if (!lacksModel && !(name && isModelFile(name) && !variants.has(name))) return
  const module = new URL('modules/own.js', location.href).href
  if (!(await fetch(module)).ok) return
  const { file, variant, recipe, procedure } = (await import(module)) as OwnModule
  if (variant !== undefined) variants.set(file, variant)
  else if (findModel(file) === undefined)
    addModel({
      name: file,
      about: `a ${procedure === undefined ? 'recipe' : 'procedure'} of your own`,
      machines: [],
      bounds: procedure === undefined ? ownBoundOptions : procedures.bounds,
      make: (bounds) =>
        procedure === undefined
          ? spaceOfModel(ownRecipeModel(file, recipe, bounds))
          : procedureSpace(file, procedure, bounds),
    })
}

/** Replays a counterexample's file with the model and the variant that it specifies. */
export async function openFile(text: string, name: string): Promise<JudgedPath> {
  const recorded = readCounterexample(text, name)
  const { model, variant } = recorded.request
  await loadOwnFiles(model, variant && nameOf(variant))
  return openRecorded(recorded)
}
