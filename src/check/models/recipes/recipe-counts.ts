/** The counters in the checker's model of a recipe, such as a lock: the calls made so far, and the remaining budget of faults. */
import { countCall, type Recipe } from '../../../../spec/recipes/recipe.js'
import type { RecipeStep, RecipeWorld } from '../../../../spec/recipes/recipe-world.js'

export interface RecipeCounts extends Pick<RecipeWorld, 'called'> {
  /** How many sessions clients may still abandon. */
  readonly abandoned: number
  /** How many sessions may still end, and how many writes, answers or connections may be lost; absent for any number. */
  readonly ends?: number
  readonly losses?: number
}

/** Whether the bounds allow a step. */
export function allows({ abandoned, ends, losses }: RecipeCounts, step: RecipeStep): boolean {
  if (step.kind === 'expire') return ends !== 0
  if (loses(step)) return losses !== 0
  return !abandons(step) || abandoned > 0
}

/** The counters after a step. */
export function counted<Counted extends RecipeCounts>(
  recipe: Pick<Recipe<never>, 'counts'>,
  before: Counted,
  step: RecipeStep,
): Counted {
  const { abandoned, ends, losses } = before
  if (step.kind === 'call') return countCall(recipe, before, step.call)
  if (abandons(step)) return { ...before, abandoned: abandoned - 1 }
  if (step.kind === 'expire' && ends !== undefined) return { ...before, ends: ends - 1 }
  return loses(step) && losses !== undefined ? { ...before, losses: losses - 1 } : before
}

const abandons = ({ kind }: RecipeStep): boolean => kind === 'abandon' || kind === 'restart'
/** Whether a step loses a connection, a write (`change`) or its reply. */
const loses = (step: RecipeStep): boolean =>
  step.kind === 'reconnect' || (step.kind === 'change' && step.fate !== 'done')
