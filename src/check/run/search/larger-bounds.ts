/** The stage that searches larger bounds for the models that have passed within their own, and then finishes them. */
import type { CheckResult } from '../../engine/check-result.js'
import { verdictOf } from '../../engine/verdict.js'
import { testsMoreThan } from '../../larger-bounds/demanded-bounds.js'
import { ModelSearch } from '../../larger-bounds/model-search.js'
import type { CompleteRun } from '../../larger-bounds/probe.js'
import { flagsBeyond, isIncluded } from '../../larger-bounds/raise-bounds.js'
import type { LargerBounds, LargerBoundsResult } from '../../larger-bounds/reached-bounds.js'
import { adviseOnBounds } from '../../larger-bounds/summarize-search.js'
import type { ModelRequest } from '../../model/counterexample.js'
import { runsAllOf } from '../../model/model-options.js'
import type { CheckPlan } from '../../plan/check-plan.js'
import type { ProofComparison } from '../../proof/within-proof.js'
import { unflaggedBounds } from '../../variants/unflagged-bounds.js'
import { besideSpec } from '../beside-spec.js'
import type { CheckContext } from '../context.js'
import type { ModelResult } from '../evidence.js'
import { finishModel, isComplete, type OwnRun, type SearchedModel } from '../finish-model.js'
import { isFurtherModel, withFixedServers, withinOwnFaults } from '../run-scope.js'
import { compareEarly } from './compare-with-proof.js'
import { Search, type SearchOptions } from './search-models.js'

export async function checkLargerBounds(
  waiting: readonly OwnRun[],
  plan: CheckPlan,
  context: CheckContext,
): Promise<readonly ModelResult[]> {
  // A violation in one model drops what the search has found in the others, but their comparisons with the proof stay.
  const compared = new Map<ModelRequest, ProofComparison>()
  const searched = await search(
    waiting.filter(isComplete),
    departureFinder(compared, plan, context),
    plan,
    context,
  )
  const isViolated = searched.values().some(({ found }) => found.ahead?.broken)
  const rest = { ...plan, beyond: plan.beyond && !isViolated }
  const finished: ModelResult[] = []
  for (const run of waiting) {
    const own = searched.get(run.request)
    const revised = own && { ...own, result: revise(run.result, own.found, plan, context.signal) }
    finished.push(await finishModel(run, rest, context, revised, compared.get(run.request)))
  }
  return finished
}

type FindDeparture = NonNullable<SearchOptions['findDeparture']>

async function search(
  runs: readonly CompleteRun[],
  findDeparture: FindDeparture,
  plan: CheckPlan,
  { engine, host, signal, emit }: CheckContext,
): Promise<ReadonlyMap<ModelRequest, Omit<SearchedModel, 'result'>>> {
  const began = host.now()
  const models = planSearches(runs, plan)
  const say = (name: string, progress: string) => emit({ type: 'progress', name, progress })
  const options = { on: besideSpec(engine), workers: plan.options.workers, signal, say, findDeparture }
  const search = new Search(models, options)
  await (plan.minutes === undefined ? search.run() : search.raise(plan.minutes * models.length))
  const searched = new Map<ModelRequest, Omit<SearchedModel, 'result'>>()
  for (const [{ run }, { ahead, covered, ...difference }] of await search.finish()) {
    const fixed = `${run.request.bounds['servers']} servers, since the variant's quorums are for one size; --servers checks another`
    const found = {
      beyond: adviseOnBounds(run, { ahead, ...difference }),
      ahead: withModelNamed(ahead, run, plan),
      ...difference,
      ...(isOneSize(run, plan) && { fixed }),
      secondsBeyond: (host.now() - began) / 1000,
    }
    searched.set(run.request, { found, covered })
  }
  return searched
}

/** Models in which the variant differs come first. */
function planSearches(runs: readonly CompleteRun[], plan: CheckPlan): readonly ModelSearch[] {
  const main = runs.filter((run) => !isFurtherModel(run, plan))
  const coveredBy = (some: readonly CompleteRun[]) => some.map(({ result }) => result.covered)
  const searchOf = (run: CompleteRun) =>
    new ModelSearch(withinOwnFaults(isOneSize(run, plan) ? withFixedServers(run) : run, plan), {
      isBrief: !main.includes(run) && !testsMoreThan(run.result.covered, coveredBy(main)),
      isThorough: plan.variant?.invariants !== undefined,
      elsewhere: coveredBy(runs.filter((other) => other !== run)),
    })
  const rankOf = ({ scope, run }: ModelSearch) => (scope.isBrief ? 2 : Number(run.result.verdict !== 'holds'))
  return (plan.minutes === undefined ? runs : main).map(searchOf).sort((a, b) => rankOf(a) - rankOf(b))
}

/** A variant's quorums are written for one number of servers, so the search keeps it, unless they made no difference there. */
const isOneSize = (run: CompleteRun, plan: CheckPlan): boolean =>
  plan.variant?.quorums !== undefined &&
  'servers' in run.model.bounds &&
  (run.result.verdict === 'holds' || isFurtherModel(run, plan))

/** Compares a run with the proof, which often shows a bug long before the search does. @param compared collects the comparisons */
function departureFinder(
  compared: Map<ModelRequest, ProofComparison>,
  plan: CheckPlan,
  context: CheckContext,
): FindDeparture {
  return async (run, scope) => {
    const { request } = run
    if (!compared.has(request) && !isFurtherModel(run, plan)) {
      const comparison = await compareEarly(run, scope, plan, context)
      if (comparison) compared.set(request, comparison)
      if (comparison?.verdict === 'leaves') context.emit({ type: 'departure', comparison })
    }
    const bounds = compared.get(request)?.departure?.request.bounds
    // Random walks turn symmetry off, but the explorations that follow need it.
    return bounds && { ...bounds, symmetry: request.bounds['symmetry']! }
  }
}

/** A model's result for its own bounds and the larger ones together. */
function revise(
  result: CheckResult,
  { ahead, exercise }: LargerBounds,
  { minutes }: CheckPlan,
  signal: AbortSignal,
): CheckResult {
  if (ahead?.broken)
    return { ...result, verdict: verdictOf([ahead.broken], false), violations: [ahead.broken] }
  // The larger bounds may still hide a violation, so an interrupted search leaves the verdict unfinished.
  if (signal.aborted)
    return { ...result, verdict: 'unfinished', exhausted: false, stopped: 'it was interrupted' }
  // `--raise-bounds` has tested the variant if it has explored all states at bounds where it differs.
  const complete = minutes === undefined ? [] : [...ahead!.small, ...ahead!.explored]
  return complete.some((bounds) => exercise && isIncluded(exercise.bounds, bounds))
    ? { ...result, verdict: 'holds' }
    : result
}

/** Adds `--model` to the flags that repeat a violation. Other models may lack those bounds, or never finish at them. */
function withModelNamed(result: LargerBoundsResult, run: CompleteRun, plan: CheckPlan): LargerBoundsResult {
  const { request, model } = run
  const isAlone = plan.requests.every((other) => other.model === request.model)
  if (result.broken === null || isAlone || (plan.variant && !runsAllOf(model, plan.variant))) return result
  // With `--model`, a further model would get the variant's bounds, so its small ones have to be spelled out.
  const unchanged = Object.entries(result.broken.request.bounds).filter(
    ([name, value]) => isFurtherModel(run, plan) && name in model.bounds && value === request.bounds[name],
  )
  const small = flagsBeyond(Object.fromEntries(unchanged), unflaggedBounds(model, plan.variant))
  return { ...result, repeat: [`--model ${request.model}`, small, result.repeat].filter(Boolean).join(' ') }
}
