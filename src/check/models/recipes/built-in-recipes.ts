/** The table of the spec's recipes (locks, queues, barriers, …) as models of `zoospec check`, with their default bounds. */
import type { Recipe, RecipeInvariant, RecipeName } from '../../../../spec/recipes/recipe.js'
import { barrierRecipe } from '../../../../spec/recipes/barrier/barrier-recipe.js'
import { valueRecipe } from '../../../../spec/recipes/value/value-recipe.js'
import { counterRecipe } from '../../../../spec/recipes/counter/counter-recipe.js'
import { queueRecipe } from '../../../../spec/recipes/queue/queue-recipe.js'
import { topicRecipe } from '../../../../spec/recipes/topic/topic-recipe.js'
import { semaphoreRecipe } from '../../../../spec/recipes/semaphore/semaphore-recipe.js'
import { lockRecipe, onlyOneHolder, sharedLockRecipe } from '../../../../spec/recipes/lock/lock-recipe.js'
import { membershipRecipe } from '../../../../spec/recipes/membership/membership-recipe.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import {
  type BoundOption,
  type BoundOptions,
  type BoundValues,
  clientSymmetry,
  withDefaults,
} from '../../model/model-options.js'
import type { Model } from '../../model/model.js'
import type { RecipeStep } from '../../../../spec/recipes/recipe-world.js'
import { modelWithChecks } from '../variant-checks.js'
import { type RecipeBounds, recipeModel, type RecipeState } from './recipe-model.js'

export interface BuiltInRecipe {
  readonly name: RecipeName
  readonly about: string
  /** The id of its machine. */
  readonly machine: string
  readonly bounds: BoundOptions
  make(bounds: BoundValues, variant?: Variant): Model<RecipeState, RecipeStep>
}

/** The bounds of every recipe. */
export function recipeBoundOptions(own: Partial<RecipeBounds> = {}) {
  const { clients = 2, lag = 1, calls = 0, ends = 0, losses = 0, abandoned = 0 } = own
  return {
    clients: { default: clients, min: 1, about: 'clients of the recipe' },
    lag: { default: lag, about: 'writes that a server may be behind' },
    calls: { default: calls, about: 'calls of each client; 0 for any number', zeroIsAny: true },
    ends: {
      default: ends,
      about: 'sessions that end; 0 for any number',
      zeroIsAny: true,
      brings: ['ENDED'],
    },
    losses: {
      default: losses,
      about: 'lost answers and connections; 0 for any number',
      zeroIsAny: true,
      brings: ['LOST', 'RECONNECTED'],
    },
    abandoned: {
      default: abandoned,
      about: 'abandoned sessions that stay alive',
      fault: true,
      brings: ['ENDED'],
    },
    symmetry: clientSymmetry,
  } satisfies BoundOptions
}

/** An optional invariant or call, which its own flag turns on. */
interface Extra<Context> {
  readonly bound: string
  readonly about: string
  /** A property that users often expect, but that the recipe doesn't have. */
  readonly invariant?: RecipeInvariant<Context>
  /** A call that multiplies the states. */
  readonly call?: string
}

const optionOf = <Context>({ about, invariant }: Extra<Context>): BoundOption => ({
  default: false,
  about,
  ...(invariant === undefined ? {} : { demands: true }),
})

const deletions = {
  default: false,
  about: 'an operator deletes the znodes of holders and members',
  // The invariants of a variant may assume that only clients delete their znodes.
  demands: true,
} satisfies BoundOption

const exhaustion = {
  default: false,
  about: "the folder's sequence numbers run out (TREE-44)",
  // A variant may assume that no two znodes have the same number.
  demands: true,
  onlyIfGiven: true,
} satisfies BoundOption

function builtIn<Context>(
  recipe: Recipe<Context>,
  about: string,
  own: Partial<RecipeBounds> = {},
  extra?: Extra<Context>,
): BuiltInRecipe {
  const name = recipe.name as RecipeName
  const common = recipeBoundOptions(own)
  const deleting = recipe.watchesOwnIn === undefined ? common : { ...common, deletions }
  const options = recipe.atLastNumber === undefined ? deleting : { ...deleting, exhaustion }
  return {
    name,
    about,
    machine: recipe.machine.id,
    bounds: extra === undefined ? options : { ...options, [extra.bound]: optionOf(extra) },
    make(bounds, variant) {
      const hasExtra = extra !== undefined && bounds[extra.bound] === true
      const also = hasExtra && extra.invariant !== undefined ? [extra.invariant] : []
      const calls = Object.entries(recipe.calls).filter(([call]) => hasExtra || call !== extra?.call)
      const made = { ...recipe, calls: Object.fromEntries(calls) }
      const model = recipeModel(made, withDefaults(options, bounds), variant, also)
      return modelWithChecks(model, variant, name, (state) => [state as never])
    },
  }
}

export const builtInRecipes: readonly BuiltInRecipe[] = [
  builtIn(
    lockRecipe,
    'clients of a lock',
    {},
    {
      bound: 'alone',
      about: 'require that at most one client believes it holds the lock, which is impossible (LOCK-22)',
      invariant: onlyOneHolder,
    },
  ),
  builtIn(sharedLockRecipe, 'readers and writers of a lock', { calls: 1 }),
  builtIn(semaphoreRecipe, 'clients of a semaphore with 2 leases', {
    clients: 3,
    calls: 1,
    ends: 1,
    losses: 1,
  }),
  builtIn(
    membershipRecipe,
    'members of a group that want the same name',
    { abandoned: 1 },
    { bound: 'sets', about: 'members change their data, too', call: 'SET' },
  ),
  builtIn(
    counterRecipe,
    'clients that add to a counter',
    { calls: 2 },
    { bound: 'sets', about: 'clients set the number, too', call: 'SET' },
  ),
  builtIn(barrierRecipe, 'clients that pass a double barrier in pairs', { calls: 2, ends: 1, losses: 1 }),
  builtIn(queueRecipe, 'clients that put items into a queue and take them out', {
    calls: 2,
    ends: 1,
    losses: 1,
  }),
  builtIn(topicRecipe, 'clients that publish events, and readers', { calls: 2, ends: 1, losses: 1 }),
  builtIn(valueRecipe, 'clients that set a value, and others that watch it', { calls: 2 }),
]
