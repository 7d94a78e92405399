/** What the stages of a check get from outside: an engine, a host for files and time, a signal, and a receiver of their events. */
import type { AnyStateMachine } from 'xstate'
import type { Protocol } from '../../../spec/proof/protocol.js'
import type { Variant } from '../../../spec/variants/variant.js'
import type { AddedVariable } from '../coverage/added-variables.js'
import type { CoverageSummary } from '../coverage/coverage.js'
import type { CheckResult, Progress } from '../engine/check-result.js'
import type { EngineOptions } from '../engine/engine-options.js'
import type { Job, JobResult } from '../engine/jobs.js'
import type { CompleteRun } from '../larger-bounds/probe.js'
import type { Bounds } from '../larger-bounds/raise-bounds.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import type { KnownModels } from '../model/model-options.js'
import type { CheckMutant } from '../mutate/run-mutants.js'
import type { PlanHost } from '../plan/check-plan.js'
import type { Proof } from '../proof/prove.js'
import type { ProofComparison } from '../proof/within-proof.js'
import type { ModelWalk } from '../replay/model-walk.js'
import type { TracedState } from '../traces/spec-trace.js'
import type { SkippedCode } from '../upgrade/untested-code.js'
import type { MixedRun } from '../upgrade/upgrade-advice.js'
import type { halfQuorums } from '../variants/half-quorums.js'
import type { CheckReport, ModelResult } from './evidence.js'

export interface CheckContext {
  readonly engine: Engine
  readonly host: CheckHost
  /** Aborting it ends the check with what it has found so far. */
  readonly signal: AbortSignal
  readonly emit: (event: CheckEvent) => void
}

export type CheckEvent =
  /** The counts of a running search, or in words what is being done. */
  | { readonly type: 'progress'; readonly name: string; readonly progress: Progress | string }
  /** A probable mistake in the user's file. */
  | { readonly type: 'warning'; readonly text: string }
  | { readonly type: 'remark'; readonly text: string }
  /** A model has no violation within its own bounds, and larger ones will follow. */
  | { readonly type: 'provisional'; readonly run: CompleteRun }
  /** The search has met a step that the proof doesn't allow, and goes on from there. */
  | { readonly type: 'departure'; readonly comparison: ProofComparison }
  | { readonly type: 'model'; readonly model: ModelResult }
  | { readonly type: 'mixed run'; readonly name: string; readonly run: MixedRun }
  /** A stage has ended, or was skipped. */
  | { readonly type: 'stage'; readonly ended: CheckStage; readonly soFar: CheckReport }

export type CheckStage = 'models' | 'replaces' | 'apache' | 'upgrade'

/** Explores models. `io/engine.ts` does so in threads, and tests substitute their own. */
export interface Engine extends KnownModels {
  /** Explores a model. Aborting the signal ends it with `unfinished`. Throws an `InputError` for an invalid request. */
  runCheck(
    request: ModelRequest,
    options: EngineOptions,
    onProgress: (progress: Progress) => void,
    signal: AbortSignal,
  ): Promise<CheckResult>
  /** Takes walks, or a sweep, on one thread. The result is undefined if its memory runs out, or if a function never returns. */
  runJob<Of extends Job>(job: Of, signal: AbortSignal): Promise<JobResult<Of> | undefined>
  /** The model of a request, to be replayed. */
  replayable(request: ModelRequest): Promise<ModelWalk>
  /** The bounds at which `ensemble` finds the known bugs that change the same transitions as a variant. */
  findBoundsOfRelatedBugs(covered: CoverageSummary): Promise<readonly Bounds[]>
  /** The machines that `mutate` uses by default. */
  readonly mutated: readonly string[]
  /** Checks the spec with a mutant in place, at the bounds for mutants. */
  readonly checkMutant: CheckMutant
}

/** The clock, the solver and the files. `io/host.ts` implements them. */
export interface CheckHost extends PlanHost {
  /** In milliseconds. */
  now(): number
  /** The directory in which one model keeps its checkpoint. */
  checkpointOf(directory: string, model: string): string
  /** Undefined unless the request is for a user's recipe. */
  loadRecipeMachine(request: ModelRequest): Promise<AnyStateMachine | undefined>
  /** Throws an `InputError` if a user's model ignores a bound of the request. */
  rejectUnreadBounds(request: ModelRequest): Promise<void>
  /** The probably misspelled names in a variant's source. */
  findSlips(file: string, variant: Variant, added: readonly AddedVariable[]): readonly string[]
  /** The code of a variant that no run has executed. */
  findSkippedCode(file: string, blocks: Readonly<Record<string, boolean>>): SkippedCode
  /** `halfQuorums` with a time limit, because it calls the variant's functions. */
  sampleQuorums(variant: Variant): ReturnType<typeof halfQuorums>
  /** Undefined if it is interrupted. */
  prove(
    protocol: Protocol,
    options: { readonly signal: AbortSignal; readonly onProgress: (doing: string) => void },
  ): Promise<{ readonly proof: Proof; readonly solver: string } | undefined>
  /** Writes a counterexample in all formats. @returns the path of its scenario */
  saveCounterexample(counterexample: Counterexample, trace: readonly TracedState[], directory: string): string
}
