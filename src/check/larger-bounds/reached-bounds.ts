/**
 * The result types of the model checker's search beyond the requested bounds (`run/search/search-models.ts`). `--json` prints these
 * fields. Bounds are size limits, such as 3 servers and 1 crash. A variant is a user's change of the spec.
 */
import type { Counterexample } from '../model/counterexample.js'
import type { Exemption } from '../coverage/exemptions.js'
import type { Bounds, RaisedBounds } from './raise-bounds.js'

export interface EstimatedBounds extends RaisedBounds {
  readonly states: number
  readonly seconds: number
}

/** Advice after an exhaustive run: the behaviour that its bounds excluded, and the bounds to try next. */
export interface BoundsAdvice {
  /** Bounds that are 0 or off: what they allow was not explored. */
  readonly leftOut: readonly string[]
  /** Larger bounds to explore: those that test a variant most, or else the cheapest. */
  readonly next: EstimatedBounds | null
}

/** The result in a corner: bounds that are large in one dimension and tiny in the others, so that they are cheap. */
export interface ExploredCorner {
  readonly bounds: Bounds
  /** Whether every state was explored. */
  readonly complete: boolean
  /** Distinct states, and random walks. */
  readonly states: number
  readonly walks: number
  /** The step limit of the longest guided walk, a search that prefers rarely seen states. */
  readonly guidedSteps: number
  /** Whether the variant differed from the spec there. */
  readonly differs: boolean
  /** The rule that is violated there. */
  readonly violates: string | null
}

/** The result of searching larger bounds for a violation (`broken`), after the variant has passed at its own. */
export interface LargerBoundsResult {
  /** The bounds that were sampled by random walks. */
  readonly tried: readonly Bounds[]
  /** The candidates, each with one limit raised. Those that test the variant most come first. */
  readonly ranked: readonly Bounds[]
  /** Completely explored bounds. */
  readonly explored: readonly Bounds[]
  /** Bounds of which only the first states were explored. */
  readonly begun: readonly Bounds[]
  readonly corners: readonly ExploredCorner[]
  /** The largest small corners. All their states were explored. */
  readonly small: readonly Bounds[]
  /** Why some states at larger bounds didn't have to reach the goal. */
  readonly waived?: readonly Exemption[]
  /** The bounds at which the search's step budget cut the exploration (`states`) or the random walks short. */
  readonly overBudget?: { readonly states: readonly Bounds[]; readonly walks: readonly Bounds[] }
  readonly broken: Counterexample | null
  /** The flags that repeat the violation, when they are added to the command. */
  readonly repeat?: string
}

/** If a variant behaved exactly like the spec, it is untested. This is the search for bounds at which the two differ. */
export interface DifferenceSearch {
  /** Bounds that exercise the variant's change; null if none were found. */
  readonly exercise: {
    readonly bounds: Bounds
    /** The rule that a walk there violated. */ readonly breaks?: string
  } | null
  /** Bounds where no walk showed a difference. */
  readonly tried: readonly Bounds[]
}

/** All of the results above, as a run's summary includes them. */
export interface LargerBounds extends Partial<DifferenceSearch> {
  readonly beyond?: BoundsAdvice
  readonly ahead?: LargerBoundsResult
  /** Bounds that the search didn't change, and why. */
  readonly fixed?: string
  /** The time of the walks and searches at larger bounds. */
  readonly secondsBeyond?: number
}
