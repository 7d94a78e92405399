/** What a check is asked to do, and what that means for each of its models. The command line builds it from the flags. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { CompleteRun } from '../larger-bounds/probe.js'
import type { ModelRequest } from '../model/counterexample.js'
import type { ModelOption } from '../model/model-options.js'
import type { EngineOptions } from './engine.js'

export interface PlannedCheck {
  /** The models to check, each with its bounds: limits such as the number of servers or crashes. */
  readonly requests: readonly ModelRequest[]
  /** Further models, checked if the variant passes `requests`. They are not tried at larger bounds. */
  readonly remaining?: readonly ModelRequest[]
  readonly variant?: Variant
  readonly options: EngineOptions
  /** The time limit of `--raise-bounds`; absent without it. */
  readonly minutes?: number
  /** Whether a variant is also tried at larger bounds. */
  readonly beyond: boolean
  /** Whether a change of the broadcast is also checked on Apache's protocol. */
  readonly apache: boolean
  /** `--proof`: the check fails unless the machines refine the proved abstract protocol of `spec/proof`. */
  readonly proof: boolean
  /** Present with `--upgrade`. Its runs keep the bounds that `flagged` names. `replicas` are those of the replicated tree. */
  readonly upgrade?: {
    readonly flagged: readonly string[]
    readonly hasWalks: boolean
    readonly replicas: readonly ModelRequest[]
  }
  /** Whether other processes share the work. */
  readonly isShared: boolean
}

/** Whether a variant for other models is also checked by this one, within small bounds. */
export const isFurtherModel = (
  { request, model }: { readonly request: ModelRequest; readonly model: ModelOption | undefined },
  { requests, remaining = [], variant }: PlannedCheck,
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
export function withinOwnFaults(run: CompleteRun, { variant }: PlannedCheck): CompleteRun {
  const { request, model } = run
  const goal = variant?.goals?.find(({ rule }) => rule === request.bounds['goal'])
  if (goal?.repairs !== false) return run
  const bounds = Object.entries(model.bounds).map(([name, option]) => [
    name,
    option.fault ? { ...option, max: Number(request.bounds[name]) } : option,
  ])
  return { ...run, model: { ...model, bounds: Object.fromEntries(bounds) } }
}
