/** What `zoospec check` does at larger bounds after a complete run. */
import { type CheckResult, type Progress, violationsIn } from '../../check/engine/check-result.js'
import type { ModelRequest } from '../../check/model/counterexample.js'
import { formatLargest, formatRaisedBounds } from '../../check/larger-bounds/format-larger-bounds.js'
import { leftOut } from '../../check/larger-bounds/raise-bounds.js'
import type { LargerBounds } from '../../check/larger-bounds/reached-bounds.js'
import {
  type CompleteRun,
  exploreLargerBounds,
  searchAbove,
  searchBeyond,
} from '../../check/io/search-larger-bounds.js'
import type { Engine } from '../../check/io/engine.js'
import type { CheckPlan } from './check-plan.js'
import type { Output } from '../terminal/output.js'

/** The rows of the summary. With `--raise-bounds`, the search comes after it. */
export async function largerBoundsOf(
  on: Engine,
  complete: CompleteRun,
  plan: CheckPlan,
  signal: AbortSignal,
): Promise<LargerBounds> {
  const { request, model, result } = complete
  const { variant, minutes } = plan
  const run = withinOwnFaults(complete, plan)
  const beyond = { leftOut: leftOut(request.bounds, model), next: searchAbove(run).next() }
  if (variant === undefined || minutes !== undefined || !plan.beyond) return { beyond }
  const began = performance.now()
  // Quorums count servers, so they are meant for one size. If they are majorities at this size, it must be another.
  const isOneSize = variant.quorums !== undefined && 'servers' in model.bounds && result.verdict === 'holds'
  const searched = isOneSize ? withFixedServers(run) : run
  const { ahead, ...difference } = await searchBeyond(on, searched, plan.options.workers, signal)
  // Other models may lack these bounds, or never end at them.
  const isAlone = plan.requests.every((other) => other.model === request.model)
  return {
    beyond: { ...beyond, next: searchAbove(searched, ahead.ranked).next() },
    ahead:
      ahead.repeat === undefined || isAlone
        ? ahead
        : { ...ahead, repeat: `--model ${request.model} ${ahead.repeat}` },
    ...difference,
    ...(isOneSize
      ? {
          fixed: `${request.bounds['servers']} servers, since the variant's quorums are for one size; --servers checks another`,
        }
      : {}),
    secondsBeyond: (performance.now() - began) / 1000,
  }
}

export function withFixedServers(run: CompleteRun): CompleteRun {
  const { request, model } = run
  const size = Number(request.bounds['servers'])
  const servers = { ...model.bounds['servers']!, min: size, max: size }
  return { ...run, model: { ...model, bounds: { ...model.bounds, servers } } }
}

/** A goal without repairs is a claim about the faults that its file allows. One more crash or cut link can refute any such goal. */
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
