/** Loads the user's file of `--model FILE`: a module that exports a `model` or a client `recipe`, or an operator's procedure as text. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import type { AnyStateMachine } from 'xstate'
import type { ModelRequest } from '../model/counterexample.js'
import { InputError, rejectMisspelt } from '../model/input-error.js'
import type { Model } from '../model/model.js'
import { type OwnRecipe, ownRecipeModel } from '../systems/recipes/own-recipe.js'
import type { Space } from '../model/space.js'
import { procedureSpace } from '../systems/lists/procedure-space.js'
import { decodeText } from '../../base/text/decode-text.js'
import { isModelFile, isProcedureFile } from './counterexample-files.js'
import { importFile } from './source-file.js'

const parts = ['name', 'processes', 'initial', 'actions', 'next', 'invariants', 'tell', 'show'] as const

/** Throws an {@link InputError} for an invalid file. */
export async function loadModel({ model: path, bounds }: ModelRequest): Promise<Model<unknown, unknown>> {
  const exported = await importFile(path, 'model')
  const { model: value, recipe } = exported as { readonly model?: unknown; readonly recipe?: unknown }
  if (recipe !== undefined && value !== undefined)
    throw new InputError(`${path}: expected export const model, or recipe; found both`)
  if (recipe !== undefined) return ownRecipeModel(path, recipe, bounds)
  if (value === undefined) {
    const names = Object.keys(exported)
    const found = names.length === 0 ? '' : `; found exports ${names.join(', ')}`
    throw new InputError(`${path}: expected export const model, or recipe${found}`)
  }
  const unread = new Set(Object.keys(bounds))
  const watched = new Proxy(bounds, {
    get(target, name: string) {
      unread.delete(name)
      return target[name]
    },
  })
  const made: unknown =
    typeof value === 'function' ? (value as (of: typeof bounds) => unknown)(watched) : value
  for (const part of parts)
    if (typeof made !== 'object' || made === null || !(part in made))
      throw new InputError(`${path}: the model has no ${part}; it needs ${parts.join(', ')}`)
  rejectMisspelt(made as object, ['goal', 'mayEnd'], `${path}: the model`)
  // A model may also read a bound later, in a step.
  const words = decodeText(readFileSync(path), path).split(/[^\w$]+/)
  const unused = [...unread].find((name) => typeof value !== 'function' || !words.includes(name))
  if (unused !== undefined) throw new InputError(`${path}: the model reads no bound ${unused}`)
  return made as Model<unknown, unknown>
}

/** Undefined unless the request is for a recipe of one's own. Throws an {@link InputError} for an invalid file. */
export async function loadRecipeMachine({
  model: path,
  bounds,
}: ModelRequest): Promise<AnyStateMachine | undefined> {
  if (!isModelFile(path) || isProcedureFile(path)) return undefined
  const { recipe } = await importFile(path, 'model')
  if (recipe === undefined) return undefined
  ownRecipeModel(path, recipe, bounds) // Only validates the recipe.
  return (recipe as OwnRecipe).machine
}

/** Loads an operator's procedure. Throws an {@link InputError} for an invalid file or bound. */
export function loadProcedure({ model: file, bounds }: ModelRequest): Space {
  if (!existsSync(file)) throw new InputError(`${file}: no such file`)
  if (!statSync(file).isFile()) throw new InputError(`${file}: expected a file, found a folder`)
  return procedureSpace(file, decodeText(readFileSync(file), file), bounds)
}
