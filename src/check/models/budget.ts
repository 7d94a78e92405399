/**
 * Bounds a model for the checker: adds counters, such as crashes left, to the state of its environment (the world). Each step of
 * the environment decrements the counter of its kind, and is disabled at 0.
 */

import { inParts, type Steps } from '../model/in-parts.js'
import type { Expense } from '../model/network.js'

/** How often each kind of step may happen. */
export type Budget<Kind extends string> = Readonly<Record<Kind, number>>

/** A budget of this size is never spent. Its steps name their expense instead, and the search counts them. */
export const uncounted = 1_000_000

const expenseOf: Readonly<Record<string, Expense>> = {
  elections: 'election',
  transactions: 'write',
  requests: 'write',
  crashes: 'crash',
}

/** A world with its remaining budget. */
export type BudgetedState<World, Kind extends string> = World & { readonly left: Budget<Kind> }

/** The functions of a network that read the world. */
interface WorldFunctions<Local, World, View, Note, Step extends { readonly world: World }> {
  initial(): { readonly locals: readonly Local[]; readonly world: World }
  readonly worldSteps: readonly Steps<World, View, Step>[]
  recordNote(world: World, process: number, note: Note): World
}

/** These functions within a budget. @param costOf the cost of a step; null if it is free */
export function withinBudget<
  Local,
  World extends object,
  View,
  Note,
  Step extends { readonly world: World },
  Kind extends string,
>(
  network: WorldFunctions<Local, World, View, Note, Step>,
  budget: Budget<Kind>,
  costOf: (step: Step, views: readonly View[], world: BudgetedState<World, Kind>) => Kind | null,
) {
  type Known = BudgetedState<World, Kind>
  type KnownStep = Step & { readonly world: Known }

  const spentBudgets = Object.fromEntries(
    Object.entries<number>(budget).flatMap(([kind, size]) => (size >= uncounted ? [[kind, 0]] : [])),
  )

  function affordable(step: Step, world: Known, views: readonly View[]): KnownStep | null {
    const { left } = world
    const cost = costOf(step, views, world)
    if (cost === null) return { ...step, world: withLeft(step.world, world) }
    if (left[cost] === 0) return null
    if (left[cost] >= uncounted)
      return { ...step, world: withLeft(step.world, world), expense: expenseOf[cost] }
    return { ...step, world: { ...step.world, left: { ...left, [cost]: left[cost] - 1 } } }
  }

  return {
    initial() {
      const { locals, world } = network.initial()
      return { locals, world: { ...world, left: budget } }
    },
    worldSteps: inParts(
      network.worldSteps.map(
        (steps): Steps<Known, View, KnownStep> =>
          (world, views) =>
            steps(world, views).flatMap((step) => affordable(step, world, views) ?? []),
      ),
    ),
    expenses: {
      extraElections: Math.max(0, ((budget as Budget<string>)['elections'] ?? 0) - uncounted),
      spent: <Of extends object>(world: Of): Of => ({
        ...world,
        left: { ...(world as unknown as Known).left, ...spentBudgets },
      }),
    },
    recordNote: (world: Known, process: number, note: Note): Known =>
      withLeft(network.recordNote(world, process, note), world),
  }
}

/** A world with the budget of an earlier one. The same object if nothing changed, which is interned faster. */
function withLeft<World extends object, Kind extends string>(
  world: World,
  before: BudgetedState<World, Kind>,
): BudgetedState<World, Kind> {
  return world === before ? before : { ...world, left: before.left }
}
