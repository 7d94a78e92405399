/** The types of the work that a thread does without a coordinator: random walks, or a sweep. */
import type { Shard } from '../../base/shards/shard.js'
import type { WalkedSteps } from '../../base/shards/walked-steps.js'
import type { CoverageSummary } from '../coverage/coverage.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import type { SweepOptions, Swept } from './sweep.js'

interface SweepJob {
  readonly request: ModelRequest
  readonly sweep: SweepOptions
}

export type Job = PlainWalkOptions | SweepJob

export type JobResult<Of extends Job> = Of extends SweepJob
  ? Swept & { readonly covered: CoverageSummary }
  : ThreadWalks

/** Defaults are in parentheses. */
export interface PlainWalkOptions {
  readonly request: ModelRequest
  /** A walk depends only on the seed, its number and the model. */
  readonly seed: number
  /** How many walks. */
  readonly walks: number
  /** No further walk begins once a thread has generated so many states (no limit). */
  readonly maxSteps?: number
  /** The maximum length of a walk. */
  readonly depth: number
  /** Whether each walk continues one coverage-guided search (`guided-walker.ts`). It runs on one thread. */
  readonly guided?: boolean
  /** Threads (1). More than one need a `SpaceSource`. */
  readonly workers?: number
  /** The number of the first walk (0), to continue an earlier run or to repeat a walk. */
  readonly first?: number
  /** Takes only a part of the walks (all). */
  readonly shard?: Shard | undefined
  /** The step counts of earlier runs; walks then prefer rare steps. `{}` only turns counting on. */
  readonly earlier?: WalkedSteps
  /** Different violations (rule and name) after which the walks stop (1). */
  readonly maxViolations?: number
}

/** One thread's results. `met` has the violations. */
export interface ThreadWalks {
  readonly met: readonly WalkFinding[]
  /** Whether the thread stopped at `maxSteps`. */
  readonly isCut?: boolean
  readonly covered: CoverageSummary
  readonly walked: WalkedSteps
}

/** A shrunk counterexample, and the number of the walk that found it. With the seed, that number reproduces it. */
export interface WalkFinding {
  readonly walk: number
  /** The walk's length before shrinking. */
  readonly walked: number
  readonly counterexample: Counterexample
}
