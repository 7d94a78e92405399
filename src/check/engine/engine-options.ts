/** How the engine runs one request: by a search or by random walks, on how many threads, and up to which limits. */
import type { Shard } from '../../base/shards/shard.js'
import type { WalkedSteps } from '../../base/shards/walked-steps.js'

export interface EngineOptions {
  /** Seeded random walks instead of every state. */
  readonly walk: boolean
  /** One guided walk in their place. */
  readonly guided?: boolean
  readonly seed: number
  /** Takes only a part of the walks. */
  readonly shard?: Shard
  /** The step counts of earlier walks, by model. Later walks prefer rare steps. */
  readonly earlier?: Readonly<Record<string, WalkedSteps>>
  /** Called with the steps that the walks of a model took. */
  readonly onWalked?: (model: string, steps: WalkedSteps) => void
  /** Worker threads. */
  readonly workers: number
  /** Where to keep a checkpoint. */
  readonly checkpoint?: string | undefined
  /** Whether to go on from the checkpoint. */
  readonly resume: boolean
  /** How many different violations to collect before stopping. */
  readonly maxViolations: number
  /** The longest path; absent: no limit. */
  readonly depth?: number | undefined
  /** The most distinct states, or in walks the most steps; absent: no limit. */
  readonly states?: number | undefined
  /** The most bytes that the process may take; absent: most of the machine's. */
  readonly memoryLimit?: number | undefined
}

/** With several workers, the states explored before a limit would vary from run to run. */
export const oneThread = { workers: 1, seed: 1, walk: false, resume: false, maxViolations: 1 }
