/** Loads the user's file of `--model FILE`: a module that exports a `model` or a client `recipe`, or an operator's procedure as text. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import type { AnyStateMachine } from 'xstate'
import { checkedModel } from '../model/checked-model.js'
import type { ModelRequest } from '../model/counterexample.js'
import { InputError, rejectMisspelt } from '../model/input-error.js'
import type { Model } from '../model/model.js'
import { callUser } from '../model/user-calls.js'
import { type OwnRecipe, ownRecipeModel } from '../models/recipes/own-recipe.js'
import type { Space } from '../model/space.js'
import { procedureSpace } from '../models/lists/procedure-space.js'
import { decodeText } from '../../base/text/decode-text.js'
import { isModelFile, isProcedureFile } from '../model/model-options.js'
import { readSources } from './source-digest.js'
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
  const made: unknown = typeof value === 'function' ? callUser('model', () => value(bounds)) : value
  for (const part of parts)
    if (typeof made !== 'object' || made === null || !(part in made))
      throw new InputError(`${path}: the model has no ${part}; it needs ${parts.join(', ')}`)
  rejectMisspelt(made as object, ['goal', 'mayEnd'], `${path}: the model`)
  return checkedModel(path, made as Model<unknown, unknown>)
}

/** Refuses a bound that a model of one's own ignores. Only a new check does: a stored counterexample may have such a bound. */
export async function rejectUnreadBounds({ model: path, bounds }: ModelRequest): Promise<void> {
  // The run itself reports a missing file.
  if (!isModelFile(path) || isProcedureFile(path) || !existsSync(path)) return
  const { model } = await importFile(path, 'model')
  if (model === undefined) return
  const read = new Set<string | symbol>()
  if (typeof model === 'function') {
    const watched = new Proxy(bounds, { get: (all, name) => read.add(name) && Reflect.get(all, name) })
    callUser('model', () => model(watched))
    // A model may also read a bound later, in a step.
    for (const text of readSources([path]).values())
      for (const word of text?.split(/[^\w$]+/) ?? []) read.add(word)
  }
  const unread = Object.keys(bounds).find((name) => !read.has(name))
  if (unread !== undefined) throw new InputError(`${path}: the model reads no bound ${unread}`)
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
  return procedureSpace(file, decodeText(readFileSync(file)), bounds)
}
