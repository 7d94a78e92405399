/** The result types of the model checker's search beyond the requested bounds (`io/variant-search.ts`). `--json` prints these fields. */
import type { Counterexample } from '../model/counterexample.js'
import type { Estimated } from './bounds-search.js'
import type { Bounds } from './raise-bounds.js'

/** What a complete run didn't cover. */
export interface Beyond {
  /** Bounds that are 0 or off: what they allow was not explored. */
  readonly leftOut: readonly string[]
  /** Larger bounds to explore: those that test a variant most, or else the cheapest. */
  readonly next: Estimated | null
}

/** How far a corner was explored. */
export interface ExploredCorner {
  readonly bounds: Bounds
  /** Whether every state was explored. */
  readonly complete: boolean
  /** Distinct states, and random walks. */
  readonly states: number
  readonly walks: number
  /** The limit of its longest guided walk. */
  readonly guidedSteps: number
  /** Whether the variant differed from the spec there. */
  readonly differs: boolean
  /** The rule that is violated there. */
  readonly violates: string | null
}

/** For a variant without a violation at its own bounds: where else it has none, or what it violates. */
export interface Ahead {
  /** Bounds with random walks. */
  readonly tried: readonly Bounds[]
  /** Bounds with one raised bound, in the order in which they test the variant. */
  readonly ranked: readonly Bounds[]
  /** Completely explored bounds. */
  readonly explored: readonly Bounds[]
  /** Bounds of which only the first states were explored. */
  readonly begun: readonly Bounds[]
  readonly corners: readonly ExploredCorner[]
  /** For a search with a budget: the bounds at which it has left out states, and those with fewer walks than usual. */
  readonly overBudget?: { readonly states: readonly Bounds[]; readonly walks: readonly Bounds[] }
  readonly broken: Counterexample | null
  /** The flags that repeat the violation, when they are added to the command. */
  readonly repeat?: string
}

/** For a variant that changed nothing: where it makes a difference. */
export interface Difference {
  /** Null when no such bounds were found. */
  readonly exercise: {
    readonly bounds: Bounds
    /** The rule that a walk there violated. */ readonly breaks?: string
  } | null
  /** Bounds where no walk showed a difference. */
  readonly tried: readonly Bounds[]
}

/** What a summary says of larger bounds. */
export interface LargerBounds extends Partial<Difference> {
  readonly beyond?: Beyond
  readonly ahead?: Ahead
  /** Bounds that the search didn't change, and why. */
  readonly fixed?: string
  /** The time of the walks and searches at larger bounds. */
  readonly secondsBeyond?: number
}
