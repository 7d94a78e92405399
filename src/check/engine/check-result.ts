/**
 * The options, progress and result of a run of the model checker. The search is breadth-first, and a level is the set of states
 * at one depth. A variant is a user's change of the spec.
 *
 * A fingerprint is a state's 64-bit hash, which is all that the search remembers of it. A cluster is a run that is
 * distributed over several processes.
 */
import type { CoverageSummary } from '../coverage/coverage.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import type { SpaceSource } from '../model/space.js'
import type { Verdict } from './verdict.js'

/** The options of a run. Defaults are in parentheses. */
export interface ExploreOptions {
  /** The model, its bounds and its variant, as counterexamples and checkpoints record them. */
  readonly request: ModelRequest
  /** Threads (1). */
  readonly workers?: number
  /** The module from which worker threads build the same state space. */
  readonly source?: SpaceSource | undefined
  /** Whether the calling thread only coordinates, although it has the space (false). This needs a `source`. */
  readonly onlyCoordinates?: boolean
  /** Distinct states that one worker finds before the others start (0). */
  readonly aloneUntil?: number
  /** The depth limit: states at this depth are found, but not expanded. */
  readonly maxDepth?: number | undefined
  /** The run stops at about this many distinct states (no limit). */
  readonly maxStates?: number | undefined
  /** Different violations (rule and name) after which the run stops (1). */
  readonly maxViolations?: number
  /** Aborting it stops the run, which then returns its results so far. */
  readonly signal?: AbortSignal
  readonly progress?: (progress: Progress) => void
  /** Seconds between two calls of `progress` (1). */
  readonly progressEvery?: number
  /** Checkpoints are written after 5 seconds, then at growing intervals of up to `every` seconds (60), and at the run's end. */
  readonly checkpoint?: { readonly directory: string; readonly every?: number }
  /** The directory of a checkpoint to continue from. */
  readonly resume?: string | undefined
  /** The initial capacity of the table of visited states (1,000,000). It doubles when needed. */
  readonly capacity?: number
  /** Milliseconds after which a function of the model is taken to be endless (5,000). */
  readonly callTimeout?: number
  /** Bytes that the process may take; by default most of the machine's. */
  readonly memoryLimit?: number | undefined
  /** The bits used of each half of a state's 64-bit hash (32). Tests lower it to provoke collisions. */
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
  /** An estimate of the distinct states still to come; null while the levels grow. */
  readonly left: number | null
  /** Reported once, if the run may never end. */
  readonly warning?: string
  /** In a cluster: the fraction of time that the processes are idle, and the number of the busiest one. */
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
  /** The limits that cut the search short: `depth 20`, `1000000 states`. */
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
  /** The coverage of the machines' transitions. */
  readonly covered: CoverageSummary
  readonly cluster?: ClusterEffort
}

/** The overhead of distributing a run over processes. */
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

/** TLC's estimate of the probability of a fingerprint collision: distinct * (generated - distinct) / 2^bits. */
export function collisionProbability(distinct: number, generated: number, bits: number): number {
  return Math.min(1, (distinct * Math.max(0, generated - distinct)) / 2 ** bits)
}

/**
 * Estimates the states left; null while the levels still grow. It assumes that they shrink as they grew, so it adds up the
 * levels before the peak that are smaller than the current one. After 1, 5, 20, 50, 10 it expects 5 + 1 more states.
 */
export function statesLeft(levels: readonly number[]): number | null {
  const largest = levels.reduce((max, size) => Math.max(max, size), 0)
  const now = levels.at(-1) ?? 0
  if (now >= largest) return null
  return levels
    .slice(0, levels.indexOf(largest))
    .filter((size) => size < now)
    .reduce((sum, size) => sum + size, 0)
}

/** Placeholders for the statistics that need a set of visited states, which random walks lack. */
export const unknownCounts = { distinct: 0, queue: 0, depth: 0, left: null, levels: [] }
