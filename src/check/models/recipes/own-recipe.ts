/** Validates a user's recipe (a client algorithm such as a lock) for `zoospec check --model FILE`, and builds its model. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { statement } from '../../../../spec/notation/invariant.js'
import type { Recipe } from '../../../../spec/recipes/recipe.js'
import type { RecipeWorld } from '../../../../spec/recipes/recipe-world.js'
import type { Data } from '../../../../spec/recipes/request.js'
import { givenBounds, type BoundOptions, type ModelOption } from '../../model/model-options.js'
import { didYouMean, InputError } from '../../model/input-error.js'
import type { Model } from '../../model/model.js'
import { askUser } from '../../model/user-calls.js'
import { frozen } from '../../values/frozen.js'
import { recipeBoundOptions } from './built-in-recipes.js'
import { misplacedRequest } from './misplaced-requests.js'
import { mistakeIn } from './request-mistakes.js'
import { recipeModel } from './recipe-model.js'

/** What `export const recipe` has. */
export interface OwnRecipe {
  readonly name?: string
  /** One client: an xstate machine whose states have `meta: { asks: … }`. */
  readonly machine: AnyStateMachine
  /** The events that applications send, each in words. */
  readonly calls: Readonly<Record<string, string>>
  /** Znodes that exist at first, with their data. */
  readonly znodes?: Readonly<Record<string, Data>>
  /** What holds in every state, by name. */
  readonly always?: Readonly<Record<string, (world: RecipeWorld) => boolean>>
  /** What clients can always reach when no more faults happen, by name. */
  readonly reachable?: Readonly<Record<string, (world: RecipeWorld) => boolean>>
}

/** The bounds of every recipe of one's own. */
export const ownBoundOptions = {
  ...recipeBoundOptions({ calls: 2, ends: 1, losses: 1 }),
  faults: { default: true, about: 'sessions end and answers get lost', fault: true },
} satisfies BoundOptions

export const ownRecipes: ModelOption = {
  name: 'own recipe',
  about: 'a recipe of your own',
  machines: [],
  bounds: ownBoundOptions,
}

const fields = ['name', 'machine', 'calls', 'znodes', 'always', 'reachable']

/** Throws an {@link InputError} that names what is wrong with the file. */
export function ownRecipeModel(
  path: string,
  exported: unknown,
  given: Readonly<Record<string, unknown>>,
): Model<unknown, unknown> {
  const refuse = (what: string): never => {
    throw new InputError(`${path}: ${what}`)
  }
  const own = (typeof exported === 'object' && exported !== null ? exported : {}) as OwnRecipe
  for (const field of Object.keys(own))
    if (!fields.includes(field)) refuse(`a recipe has no ${field}${didYouMean(field, fields)}`)
  const { machine, calls, znodes, always = {}, reachable = {} } = own
  if (typeof machine !== 'object' || !('root' in machine))
    refuse('the recipe has no machine; export const recipe = { machine, calls }')
  if (typeof calls !== 'object') refuse('the recipe has no calls, such as { LOCK: "wants the lock" }')
  for (const call of Object.keys(calls))
    if (!machine.events.includes(call))
      refuse(`no state takes the call ${call}${didYouMean(call, machine.events as string[])}`)
  checkRequests(machine.root, refuse)
  const misplaced = misplacedRequest(machine.root)
  if (misplaced !== null) refuse(misplaced)
  for (const [field, conditions] of Object.entries({ always, reachable }))
    if (typeof conditions !== 'object')
      refuse(`${field} must name its conditions, as in { 'one holder at most': (world) => … }`)
  const goals = Object.entries(reachable)
  if (goals.length > 1) refuse('a recipe has one goal at most; join them in one function')
  const bounds = givenBounds(ownBoundOptions, given, 'a recipe', refuse)
  const name = own.name ?? machine.id
  const recipe: Recipe = {
    name,
    machine,
    calls,
    ...(znodes === undefined ? {} : { znodes }),
    invariants: Object.entries(always).map(([what, holds]) => statement(name, what, checked(what, holds))),
    ...goals.map(([what, holds]) => ({ goal: { rule: name, name: what, holds: checked(what, holds) } }))[0],
  }
  return recipeModel(recipe, bounds)
}

const checked =
  (name: string, holds: (world: RecipeWorld) => boolean) =>
  (world: RecipeWorld): boolean =>
    askUser(`the condition "${name}"`, () => holds(frozen(world)))

/** A request that depends on the context is checked when it is asked. */
function checkRequests(node: AnyStateNode, refuse: (what: string) => never): void {
  const { asks } = (node.meta ?? {}) as { readonly asks?: unknown }
  const mistake = asks === undefined || typeof asks === 'function' ? null : mistakeIn(asks)
  if (mistake !== null) refuse(`${node.path.join('.')} has an invalid request in meta.asks: ${mistake}`)
  for (const inner of Object.values<AnyStateNode>(node.states)) checkRequests(inner, refuse)
}
