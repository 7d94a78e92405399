/** What a plan means for the run of one model: whether it is a main one, and which of its bounds a search must keep. */
import type { CompleteRun } from '../larger-bounds/probe.js'
import type { ModelRequest } from '../model/counterexample.js'
import type { ModelOption } from '../model/model-options.js'
import type { CheckPlan } from '../plan/check-plan.js'

/** Whether a variant for other models is also checked by this one, within small bounds. */
export const isFurtherModel = (
  { request, model }: { readonly request: ModelRequest; readonly model: ModelOption | undefined },
  { requests, remaining, variant }: CheckPlan,
): boolean =>
  remaining.some((each) => each.model === request.model) ||
  (variant !== undefined && model?.small !== undefined && requests[0]!.model !== request.model)

/** Keeps a search from changing the number of servers, since a variant's quorums are written for one size. */
export function withFixedServers(run: CompleteRun): CompleteRun {
  const { request, model } = run
  const size = Number(request.bounds['servers'])
  const servers = { ...model.bounds['servers']!, min: size, max: size }
  return { ...run, model: { ...model, bounds: { ...model.bounds, servers } } }
}

/** Caps the fault bounds for a goal that must be reached without repairs. One more crash or cut link would refute any such goal. */
export function withinOwnFaults(run: CompleteRun, { variant }: CheckPlan): CompleteRun {
  const { request, model } = run
  const goal = variant?.goals?.find(({ rule }) => rule === request.bounds['goal'])
  if (goal?.repairs !== false) return run
  const bounds = Object.entries(model.bounds).map(([name, option]) => [
    name,
    option.fault ? { ...option, max: Number(request.bounds[name]) } : option,
  ])
  return { ...run, model: { ...model, bounds: Object.fromEntries(bounds) } }
}
