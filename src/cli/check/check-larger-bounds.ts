/**
 * After an exhaustive run of `zoospec check`: searches for violations at larger model bounds, and suggests the bounds to check
 * next.
 *
 * Bounds limit a model's size, such as its servers and crashes. `ahead` is the result of the search: the bounds that it
 * `explored`, and a violation (`broken`) with the flags that `repeat` it. A variant is "exercised" where it behaves differently
 * from the spec.
 */
import type { CoverageSummary } from '../../check/coverage/coverage.js'
import { type CheckResult, type Progress, violationsIn } from '../../check/engine/check-result.js'
import type { ModelRequest } from '../../check/model/counterexample.js'
import { formatLargest, formatRaisedBounds } from '../../check/larger-bounds/format-larger-bounds.js'
import { testsMoreThan } from '../../check/larger-bounds/demanded-bounds.js'
import { type Bounds, flagsBeyond, isIncluded, leftOut } from '../../check/larger-bounds/raise-bounds.js'
import type {
  LargerBoundsResult,
  BoundsAdvice,
  LargerBounds,
} from '../../check/larger-bounds/reached-bounds.js'
import { type CompleteRun, exploreLargerBounds, searchAbove } from '../../check/io/search-larger-bounds.js'
import type { Engine } from '../../check/io/engine.js'
import { stages, VariantSearch } from '../../check/io/variant-search.js'
import { type ModelOption, runsAllOf } from '../../check/model/model-options.js'
import { unflaggedBounds } from './model-requests.js'
import type { CheckPlan } from './check-plan.js'
import type { Output } from '../terminal/output.js'

/** What a complete run didn't cover, and the next bounds that can tell more. */
export function beyondOf(
  run: CompleteRun,
  plan: CheckPlan,
  { ahead, exercise }: LargerBounds = {},
): BoundsAdvice {
  const canHelp = (bounds: Bounds): boolean =>
    run.result.verdict === 'not exercised'
      ? Boolean(exercise && isIncluded(exercise.bounds, bounds))
      : !ahead?.explored.some((explored) => isIncluded(bounds, explored))
  const search = searchAbove(withinOwnFaults(run, plan), ahead?.ranked)
  let next = search.next()
  while (next !== null && !canHelp(next.bounds)) next = search.next()
  return { leftOut: leftOut(run.request.bounds, run.model), next }
}

/** Whether a variant for other models is also checked by this one, within small bounds. */
export const isFurtherModel = (
  { request, model }: { readonly request: ModelRequest; readonly model: ModelOption | undefined },
  { requests, remaining = [], variant }: CheckPlan,
): boolean =>
  remaining.some((each) => each.model === request.model) ||
  (variant !== undefined && model?.small !== undefined && requests[0]!.model !== request.model)

export interface SearchResult extends LargerBounds {
  /** The coverage of all runs at larger bounds. */
  readonly covered: CoverageSummary
}

interface SearchContext {
  readonly plan: CheckPlan
  readonly signal: AbortSignal
  readonly say: (model: string, doing: string) => void
  /** Compares a run with the proof, unless it is known to leave it. */
  readonly compare: (run: CompleteRun) => Promise<void>
  /** The bounds at which a run is known to leave the proof. */
  readonly departureOf: (run: CompleteRun) => Bounds | undefined
}

/** Searches beyond a variant's bounds. All models finish a stage before the next one begins, and a violation ends the search. */
export async function searchModels(
  on: Engine,
  runs: readonly CompleteRun[],
  { plan, signal, say, compare, departureOf }: SearchContext,
): Promise<ReadonlyMap<ModelRequest, SearchResult>> {
  const coveredBy = (some: readonly CompleteRun[]) => some.map(({ result }) => result.covered)
  const main = runs.filter((run) => !isFurtherModel(run, plan))
  let finishedStages = 0
  const percent = (share: number) =>
    Math.floor((100 * (finishedStages + share)) / (stages.length * runs.length))
  const searches = runs.map((complete) => {
    const { request, model, result } = complete
    const isMain = main.includes(complete)
    // A variant's quorums are written for one number of servers, so the search keeps it, unless they made no difference there.
    const isOneSize =
      plan.variant?.quorums !== undefined &&
      'servers' in model.bounds &&
      (result.verdict === 'holds' || !isMain)
    const run = withinOwnFaults(isOneSize ? withFixedServers(complete) : complete, plan)
    const isBrief = !isMain && !testsMoreThan(result.covered, coveredBy(main))
    const search = new VariantSearch(on, run, {
      workers: plan.options.workers,
      signal,
      isBrief,
      isThorough: plan.variant?.invariants !== undefined,
      elsewhere: coveredBy(runs.filter((other) => other !== complete)),
      onProbe: (doing, share) =>
        say(request.model, share === undefined ? doing : `${percent(share)} % of the search, ${doing}`),
    })
    // Models in which the variant differs come first.
    return { run, search, isOneSize, rank: isBrief ? 2 : Number(result.verdict !== 'holds'), seconds: 0 }
  })
  const violated = () => searches.filter(({ search }) => search.hasViolation)
  for (const stage of stages)
    for (const each of searches.toSorted((a, b) => a.rank - b.rank)) {
      const began = performance.now()
      if (violated().length === 0 && stage === 'follow') await compare(each.run)
      each.search.departure = departureOf(each.run)
      if (violated().length === 0) await each.search.take(stage)
      finishedStages++
      each.seconds += (performance.now() - began) / 1000
    }
  const found = new Map<ModelRequest, SearchResult>()
  for (const { run, search, isOneSize, seconds } of violated().length > 0 ? violated() : searches) {
    const began = performance.now()
    const { ahead, ...difference } = await search.finish()
    const fixed = `${run.request.bounds['servers']} servers, since the variant's quorums are for one size; --servers checks another`
    found.set(run.request, {
      covered: search.covered,
      beyond: beyondOf(run, plan, { ahead, ...difference }),
      ahead: withModelNamed(ahead, run, plan),
      ...difference,
      ...(isOneSize ? { fixed } : {}),
      secondsBeyond: seconds + (performance.now() - began) / 1000,
    })
  }
  return found
}

/** Adds `--model` to the flags that repeat a violation. Other models may lack those bounds, or never finish at them. */
function withModelNamed(result: LargerBoundsResult, run: CompleteRun, plan: CheckPlan): LargerBoundsResult {
  const { request, model } = run
  const isAlone = plan.requests.every((other) => other.model === request.model)
  if (result.broken === null || isAlone || !runsAllOf(model, plan.variant!)) return result
  // With `--model`, a further model would get the variant's bounds, so its small ones have to be spelled out.
  const unchanged = Object.entries(result.broken.request.bounds).filter(
    ([name, value]) => isFurtherModel(run, plan) && name in model.bounds && value === request.bounds[name],
  )
  const small = flagsBeyond(Object.fromEntries(unchanged), unflaggedBounds(model, plan.variant))
  return { ...result, repeat: [`--model ${request.model}`, small, result.repeat].filter(Boolean).join(' ') }
}

export function withFixedServers(run: CompleteRun): CompleteRun {
  const { request, model } = run
  const size = Number(request.bounds['servers'])
  const servers = { ...model.bounds['servers']!, min: size, max: size }
  return { ...run, model: { ...model, bounds: { ...model.bounds, servers } } }
}

/**
 * Caps the fault bounds for a goal that must be reached without repairs. One more crash or cut link would refute any such goal.
 */
function withinOwnFaults(run: CompleteRun, { variant }: CheckPlan): CompleteRun {
  const { request, model } = run
  const goal = variant?.goals?.find(({ rule }) => rule === request.bounds['goal'])
  if (goal?.repairs !== false) return run
  const bounds = Object.entries(model.bounds).map(([name, option]) => [
    name,
    option.fault ? { ...option, max: Number(request.bounds[name]) } : option,
  ])
  return { ...run, model: { ...model, bounds: Object.fromEntries(bounds) } }
}

interface RaiseOptions {
  readonly plan: CheckPlan
  readonly minutes: number
  readonly signal: AbortSignal
  onProgress(progress: Progress): void
  /** Called for larger bounds without a violation. */
  onExplored(request: ModelRequest, result: CheckResult): void
  /** Called for larger bounds with a violation. */
  onBroken(request: ModelRequest, result: CheckResult): Promise<void>
}

/**
 * `--raise-bounds`: prints the results of larger bounds. If they show a difference of the variant, their result counts.
 * @returns the result that counts
 */
export async function checkLargerBounds(
  on: Engine,
  run: CompleteRun,
  { plan, minutes, signal, onProgress, onExplored, onBroken }: RaiseOptions,
  output: Output,
): Promise<CheckResult> {
  const { request } = run
  const search = searchAbove(withinOwnFaults(run, plan))
  const deadline = { seconds: minutes * 60 }
  let standing = run.result
  const explored = exploreLargerBounds(on, request, search, deadline, plan.options, signal, onProgress)
  for await (const { request: above, result } of explored) {
    const { bounds } = above
    if (violationsIn(result).length > 0) await onBroken(above, result)
    else {
      onExplored(above, result)
      if (!plan.json) output.write(formatRaisedBounds(bounds, result, request.bounds, output.look))
    }
    if (result.violations.length > 0 || (standing.verdict !== 'holds' && result.verdict === 'holds'))
      standing = result
    if (result.exhausted) search.reached({ bounds, states: result.distinct, seconds: result.seconds })
    if (result.violations.length > 0) break
  }
  if (!plan.json) output.write(`${formatLargest(search.largest(), request.bounds)}\n`)
  return standing
}
