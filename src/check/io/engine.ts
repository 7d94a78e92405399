/** The model checker's facade for the command line: check, walk, replay, mutate. Tests substitute another {@link Engine}. */
import type { ModelRequest } from '../model/counterexample.js'
import type { CheckMutant } from '../mutate/run-mutants.js'
import type { ModelOption } from '../model/model-options.js'
import { ModelWalk } from '../replay/model-walk.js'
import type { CheckResult, Progress } from '../engine/check-result.js'
import type { Space } from '../model/space.js'
import type { Shard } from '../../base/shards/shard.js'
import type { WalkedSteps } from '../../base/shards/walked-steps.js'
import { builtInModels } from '../models/built-in-models.js'
import { procedures } from '../models/lists/procedure-space.js'
import { ownRecipes } from '../models/recipes/own-recipe.js'
import { isModelFile, isProcedureFile } from './counterexample-files.js'
import { exploreSpace } from './explore-space.js'
import { checkMutant } from './check-mutant.js'
import { sourceOf, spaceOf } from './requested-space.js'
import { memoryTaken } from './memory.js'
import { walk } from './walk-space.js'
import { usualDepth } from '../engine/walker.js'
import { runJob } from './worker-pool.js'
import { importFile } from './source-file.js'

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

export interface Engine {
  readonly models: readonly ModelOption[]
  /** The bounds of a model that is named by a file; undefined if only the file knows them. */
  optionsOfFile(model: string): Promise<ModelOption | undefined>
  /** Explores a model. Aborting the signal ends it with `unfinished`. Throws an {@link InputError} for an invalid request. */
  runCheck(
    request: ModelRequest,
    options: EngineOptions,
    onProgress: (progress: Progress) => void,
    signal: AbortSignal,
  ): Promise<CheckResult>
  /** Takes walks, or a sweep, on one thread. */
  readonly runJob: typeof runJob
  /** The model of a request, to be replayed. */
  replayable(request: ModelRequest): Promise<ModelWalk>
  /** The machines that `mutate` uses by default. */
  readonly mutated: readonly string[]
  /** Checks the spec with a mutant in place, at the bounds for mutants. */
  readonly checkMutant: CheckMutant
}

/** Other threads join after this many distinct states. Most runs end before they would be ready. */
const aloneUntil = 300_000
/** The default number of steps in all walks. */
const usualSteps = 2_000_000
/** A guided walk keeps its states, so it is shorter. */
const usualGuidedSteps = 400_000

/** The engine of this package. */
export const engine: Engine = {
  models: builtInModels,
  async runCheck(request, options, onProgress, signal) {
    // Builds the model before any thread starts, so that an invalid request fails as an input error.
    const space = await spaceOf(request)
    const run = options.walk ? walks : explore
    const result = await run(space, request, options, onProgress, signal)
    return { ...result, replaced: space.plain.replaced ?? [] }
  },
  optionsOfFile,
  runJob,
  async replayable(request) {
    return new ModelWalk((await spaceOf(request)).plain)
  },
  mutated: ['election', 'leader', 'follower', 'server'],
  checkMutant,
}

async function explore(
  space: Space,
  request: ModelRequest,
  { workers, checkpoint, resume, maxViolations, depth, states, memoryLimit }: EngineOptions,
  progress: (progress: Progress) => void,
  signal: AbortSignal,
): Promise<CheckResult> {
  // A user's code may loop forever. In a worker thread, a second Ctrl-C still ends it.
  const runsUserCode = request.variant !== undefined || isModelFile(request.model)
  return exploreSpace(space, {
    request,
    workers,
    aloneUntil,
    onlyCoordinates: runsUserCode,
    source: runsUserCode || workers > 1 ? sourceOf(request) : undefined,
    maxViolations,
    signal,
    progress,
    maxDepth: depth,
    maxStates: states,
    memoryLimit,
    ...(checkpoint === undefined ? {} : { checkpoint: { directory: checkpoint } }),
    resume: resume ? checkpoint : undefined,
  })
}

async function walks(
  space: Space,
  request: ModelRequest,
  options: EngineOptions,
  onProgress: (progress: Progress) => void,
  signal: AbortSignal,
): Promise<CheckResult> {
  const { guided = false, seed, shard, earlier, onWalked, maxViolations } = options
  const { depth = usualDepth, states = guided ? usualGuidedSteps : usualSteps } = options
  const workers = guided ? 1 : options.workers
  const isCounted = earlier !== undefined || onWalked !== undefined
  const result = await walk(workers > 1 ? sourceOf(request) : space, {
    request,
    seed,
    guided,
    shard,
    ...(isCounted ? { earlier: earlier?.[request.model] ?? {} } : {}),
    walks: Math.ceil(states / depth),
    depth,
    workers,
    maxViolations,
    signal,
    progress: ({ generated, ratePerSecond }) =>
      onProgress({ ...unknownCounts, memoryBytes: memoryTaken(), generated, ratePerSecond }),
  })
  onWalked?.(request.model, result.walked)
  return {
    ...unknownCounts,
    memoryBytes: memoryTaken(),
    verdict: result.verdict,
    generated: result.generated,
    depth,
    seconds: result.seconds,
    exhausted: false,
    bounds: [
      guided
        ? `a guided walk of up to ${result.walks * depth} steps, seed ${seed}`
        : `${result.walks} random walks of ${depth} steps, seed ${seed}`,
    ],
    stopped: result.verdict === 'unfinished' ? 'interrupted' : null,
    reductions: [],
    collision: 0,
    violations: result.violations.map(({ counterexample }) => counterexample),
    covered: result.covered,
  }
}

/** Placeholders for the statistics that need a set of visited states, which random walks lack. */
export const unknownCounts = { distinct: 0, queue: 0, depth: 0, left: null, levels: [] }

/** Implements {@link Engine.optionsOfFile}. Throws an {@link InputError} for an invalid file. */
async function optionsOfFile(model: string): Promise<ModelOption | undefined> {
  if (!isModelFile(model)) return undefined
  if (isProcedureFile(model)) return { ...procedures, name: model }
  const { recipe } = await importFile(model, 'model')
  return recipe === undefined ? undefined : { ...ownRecipes, name: model }
}
