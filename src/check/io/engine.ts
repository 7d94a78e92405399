/** The model checker's facade for the command line: check, walk, replay, mutate. Tests substitute another `Engine`. */
import { type CheckResult, type Progress, unknownCounts } from '../engine/check-result.js'
import type { EngineOptions } from '../engine/engine-options.js'
import { usualDepth } from '../engine/walker.js'
import type { ModelRequest } from '../model/counterexample.js'
import { type ModelOption, isModelFile, isProcedureFile } from '../model/model-options.js'
import type { Space } from '../model/space.js'
import { builtInModels } from '../models/built-in-models.js'
import { procedures } from '../models/lists/procedure-space.js'
import { ownRecipes } from '../models/recipes/own-recipe.js'
import { ModelWalk } from '../replay/model-walk.js'
import type { Engine } from '../run/context.js'
import { sparingElections } from '../run/spare-election.js'
import { checkMutant } from './check-mutant.js'
import { exploreSpace } from './explore-space.js'
import { memoryTaken } from './memory.js'
import { sourceOf, spaceOf } from './requested-space.js'
import { importFile } from './source-file.js'
import { walk } from './walk-space.js'
import { runJob } from './worker-pool.js'

/** Other threads join after this many distinct states. Most runs end before they would be ready. */
const aloneUntil = 300_000
/** The default number of steps in all walks. */
const usualSteps = 2_000_000
/** A guided walk keeps its states, so it is shorter. */
const usualGuidedSteps = 400_000

/** The bounds of the two kinds of files that zoospec turns into models. */
export const fileModels = { procedures, ownRecipes }

/** The engine of this package. */
export const engine: Engine = sparingElections({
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
  async findBoundsOfRelatedBugs(covered) {
    // Loaded on demand, because it imports every known bug.
    return (await import('../variants/related-bugs.js')).findBoundsOfRelatedBugs(covered)
  },
  mutated: ['election', 'leader', 'follower', 'server'],
  checkMutant,
})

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

/** Throws an `InputError` for an invalid file. */
async function optionsOfFile(model: string): Promise<ModelOption | undefined> {
  if (!isModelFile(model)) return undefined
  if (isProcedureFile(model)) return { ...procedures, name: model }
  const { recipe } = await importFile(model, 'model')
  return recipe === undefined ? undefined : { ...ownRecipes, name: model }
}
