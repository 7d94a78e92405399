/** The options, progress and result of a run. */
import type { Covered } from '../coverage/coverage.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import type { SpaceSource } from '../model/space.js'
import type { Verdict } from './verdict.js'

/** What a run is asked for. */
export interface ExploreOptions {
  /** Named in counterexamples and checkpoints. */
  readonly request: ModelRequest
  /** Threads (1). */
  readonly workers?: number
  /** Where other threads find the space that is explored in this one. */
  readonly source?: SpaceSource | undefined
  /** Distinct states that one worker finds before the others join; 0 unless it is said. */
  readonly aloneUntil?: number
  /** The depth limit: states at this depth are found, but not expanded. */
  readonly maxDepth?: number | undefined
  /** Distinct states after which the run stops, about; none by default. */
  readonly maxStates?: number | undefined
  /** Different violations (rule and name) after which the run stops (1). */
  readonly maxViolations?: number
  /** Aborting it stops the run, which then returns its results so far. */
  readonly signal?: AbortSignal
  readonly progress?: (progress: Progress) => void
  /** Seconds between two calls of `progress` (1). */
  readonly progressEvery?: number
  /** A directory that is written after 5 seconds, then ever more seldom, every so many seconds (60) at last, and at the run's end. */
  readonly checkpoint?: { readonly directory: string; readonly every?: number }
  /** The directory of a checkpoint to continue from. */
  readonly resume?: string | undefined
  /** States that the table takes at first (1,000,000); it doubles by itself. */
  readonly capacity?: number
  /** Milliseconds after which a function of the model is taken to be endless (5,000). */
  readonly callTimeout?: number
  /** Bytes that the process may take; by default most of the machine's. */
  readonly memoryLimit?: number | undefined
  /** Bits of each half of a fingerprint that count (32). For tests of collisions. */
  readonly fingerprintBits?: number
}

/** How far a run is. */
export interface Progress {
  /** States generated, repeated ones too. */
  readonly generated: number
  readonly distinct: number
  /** States found and not yet expanded. */
  readonly queue: number
  /** Steps from an initial state to the states that are expanded. */
  readonly depth: number
  /** States generated a second, since the last call. */
  readonly ratePerSecond: number
  readonly memoryBytes: number
  /** Distinct states still to come, guessed from how the levels grow; null while they don't grow slower. */
  readonly left: number | null
  /** In a cluster: the part of their time that its processes wait, and the number of the one that waits least. */
  readonly cluster?: { readonly waiting: number; readonly slowest: number }
}

/** The part of a run's progress that its levels show. @param levels new states at each depth */
export function progressOf(levels: readonly number[], distinct: number) {
  const expanded = levels.slice(0, -1).reduce((sum, size) => sum + size, 0)
  const depth = Math.max(0, levels.length - 1)
  return { distinct, queue: Math.max(0, distinct - expanded), depth, left: statesLeft(levels) }
}

/** The outcome of a run. */
export interface CheckResult {
  readonly verdict: Verdict
  readonly generated: number
  readonly distinct: number
  /** Steps to the farthest state that was found. */
  readonly depth: number
  readonly seconds: number
  /** Whether every reachable state was expanded. */
  readonly exhausted: boolean
  /** The bounds that kept it from that: `depth 20`, `1000000 states`. */
  readonly bounds: readonly string[]
  /** Why the run stopped early, in words; null when it didn't. */
  readonly stopped: string | null
  /** State-space reductions applied: `symmetry`. */
  readonly reductions: readonly string[]
  /** Rules that the variant replaces: their invariants were skipped. */
  readonly replaced?: readonly string[]
  /** The probability that a state was missed because its fingerprint was another's, if fingerprints are random. */
  readonly collision: number
  readonly memoryBytes: number
  /** New states at each depth. */
  readonly levels: readonly number[]
  readonly violations: readonly Counterexample[]
  /** Violations that the unchanged spec has too, by the same steps: a variant isn't blamed for them. */
  readonly inSpec?: readonly Counterexample[]
  /** What was taken of the model's machines. */
  readonly covered: Covered
  readonly cluster?: ClusterEffort
}

/** What it took to share the states of a run among processes. */
export interface ClusterEffort {
  readonly processes: number
  /** States that were sent to the process that keeps them, and the bytes that all have sent. */
  readonly travelled: number
  readonly bytes: number
  /** The part of their time that the processes waited for others. */
  readonly waiting: number
}

/** All violations, the spec's own too. */
export const violationsIn = ({ violations, inSpec = [] }: CheckResult): readonly Counterexample[] => [
  ...violations,
  ...inSpec,
]

/** What to expect of collisions, as TLC reckons it: distinct * (generated - distinct) / 2^bits. */
export function collisionProbability(distinct: number, generated: number, bits: number): number {
  return Math.min(1, (distinct * Math.max(0, generated - distinct)) / 2 ** bits)
}

/**
 * Estimates how many states are left, from the sizes of the levels: they fall about as they rose.
 * The estimated number of states left; null while the levels grow. @param levels new states at each depth
 */
export function statesLeft(levels: readonly number[]): number | null {
  const largest = Math.max(...levels)
  const now = levels.at(-1) ?? 0
  if (now >= largest) return null
  return levels
    .slice(0, levels.indexOf(largest))
    .filter((size) => size < now)
    .reduce((sum, size) => sum + size, 0)
}
