/** The messages between `use-check.ts` and the Web Worker that runs the model checker. */
import type { Counterexample } from '../../../check/model/counterexample.js'
import type { AloneResult } from '../../../check/engine/explore-alone.js'
import type { Setup } from './setup.js'

export interface CheckRequest {
  readonly setup: Setup
  /** Distinct states after which it ends. */
  readonly maxStates: number
}

export interface CheckAnswer {
  readonly generated: number
  readonly distinct: number
  readonly depth: number
  /** Absent while it runs. */
  readonly verdict?: AloneResult['verdict']
  /** If the check failed: the error that a variant's function threw. */
  readonly why?: string
  readonly found?: Counterexample
}
