/** What `zoospec check` does at larger bounds after a complete run. */
import { type CheckResult, type Progress, violationsIn } from '../../check/engine/check-result.js'
import type { ModelRequest } from '../../check/model/counterexample.js'
import { formatLargest, formatRaisedBounds } from '../../check/larger-bounds/format-larger-bounds.js'
import { type Bounds, leftOut } from '../../check/larger-bounds/raise-bounds.js'
import type { LargerBounds } from '../../check/larger-bounds/reached-bounds.js'
import {
  type CompleteRun,
  exploreLargerBounds,
  findDifference,
  findViolation,
  searchAbove,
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
  const beyond = (ranked?: readonly Bounds[]) => ({
    leftOut: leftOut(request.bounds, model),
    next: searchAbove(run, ranked).next(),
  })
  if (variant === undefined || minutes !== undefined || !plan.beyond) return { beyond: beyond() }
  const began = performance.now()
  const time = () => ({ secondsBeyond: (performance.now() - began) / 1000 })
  if (result.verdict === 'not exercised')
    return { beyond: beyond(), ...(await findDifference(on, run, signal)), ...time() }
  if (result.verdict !== 'holds') return { beyond: beyond() }
  const ahead = await findViolation(on, run, signal)
  return { beyond: beyond(ahead.ranked), ahead, ...time() }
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
