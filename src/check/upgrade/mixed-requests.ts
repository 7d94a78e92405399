/** Chooses the runs of `zoospec check --upgrade`: the variant's own, those that a restart or a third server needs, and the corners. */
import type { Variant } from '../../../spec/variants/variant.js'
import { featuresToAdd } from '../larger-bounds/demanded-bounds.js'
import { cornersAround, searchRanges, rangesAround } from '../larger-bounds/search-ranges.js'
import { type Bounds, keyOfBounds } from '../larger-bounds/raise-bounds.js'
import type { ModelRequest } from '../model/counterexample.js'
import type { ModelOption } from '../model/model-options.js'
import { replicasOption } from './replicated-parts.js'
import { fixesLeader, type Rollout } from './rollout.js'

/** A run without its bound `upgrade`. */
export interface MixedRequest {
  readonly request: ModelRequest
  /** Absent if all states are explored. Otherwise the run is a probe of this kind, and the bounds of a `range` are its highest. */
  readonly method?: 'walks' | 'states' | 'range'
}

export const isOfReplicas = ({ request }: Pick<MixedRequest, 'request'>): boolean =>
  request.model === replicasOption.name

const noFaults = { crashes: 0, partitions: 0, silences: 0, errors: 0, handovers: 0 }

/** Whether a variant is written for certain servers, so that their number must stay. */
export const namesServers = ({ quorums, from, bounds }: Variant): boolean =>
  (quorums ?? from?.quorums) !== undefined || bounds['symmetry'] === false

/** Changes those bounds that the request's model has. */
export const withBounds = (request: ModelRequest, changes: Bounds): ModelRequest => ({
  ...request,
  bounds: Object.fromEntries(
    Object.entries(request.bounds).map(([name, value]) => [name, changes[name] ?? value]),
  ),
})

export function withRollout(request: ModelRequest, upgrade: Rollout): ModelRequest {
  const { bounds } = withBounds(request, { lagging: false, ...(fixesLeader(upgrade) && { symmetry: false }) })
  return { ...request, bounds: { ...bounds, upgrade } }
}

const asWalks = (request: ModelRequest): MixedRequest => ({ request, method: 'walks' })

/**
 * Two servers show most mistakes. With symmetry either of them could win a tie, which would hide that the other can't lead.
 * In the election, an observer costs as much as a third voter.
 */
const smallRequest = (request: ModelRequest, variant: Variant): ModelRequest =>
  namesServers(variant)
    ? request
    : withBounds(request, {
        servers: 2,
        symmetry: false,
        ...(request.model === 'election' && { observers: 0 }),
      })

/** The runs of a default check. One without faults comes first, so that a plain mistake gets a plain counterexample. */
export function smallMixedRequests(request: ModelRequest, variant: Variant): readonly MixedRequest[] {
  const small = { request: smallRequest(request, variant) }
  return withoutRepeats([...withoutFailover(small), small])
}

/** Another request with the bounds of `own` that the user has set by flags. */
const withFlagged = (own: ModelRequest, other: ModelRequest, flagged: readonly string[]): ModelRequest =>
  withBounds(other, Object.fromEntries(Object.entries(own.bounds).filter(([name]) => flagged.includes(name))))

const raise = (request: ModelRequest, min: Bounds): ModelRequest =>
  withBounds(
    request,
    Object.fromEntries(Object.entries(min).filter(([name, value]) => value > request.bounds[name]!)),
  )

/**
 * The cheapest come first, and the corners last.
 * @param requests the main model's, then the others' @param flagged bounds that the user has set
 */
export function planMixedRequests(
  requests: readonly ModelRequest[],
  models: readonly ModelOption[],
  variant: Variant,
  { flagged, hasWalks }: { readonly flagged: readonly string[]; readonly hasWalks: boolean },
): readonly MixedRequest[] {
  const keeping = (own: ModelRequest, other: ModelRequest) => withFlagged(own, other, flagged)
  const main = requests[0]!
  const restart = raise(smallRequest(main, variant), searchRanges[main.model]!.restart!)
  const small = smallMixedRequests(main, variant).map(({ request }) => request)
  const forwarding = raise(small[0]!, { forwarded: 1 })
  // One voter without faults leaves few enough states for an observer.
  const observed = (namesServers(variant) || flagged.includes('servers') ? [] : [forwarding])
    .flatMap((request) => withoutFailover({ request }))
    .map(({ request }) => withBounds(raise(request, { observers: 1 }), { servers: 1 }))
  const explored = [...small, forwarding, restart, ...observed].map((request) => keeping(main, request))
  const cheap = explored.filter(({ bounds }) => Number(bounds['servers']) <= 2)
  const walked = requests.map((request) => {
    const more = {
      ...searchRanges[request.model]?.restart,
      crashes: 2,
      transactions: 2,
      forwarded: 1,
      observers: 1,
      ...(namesServers(variant) ? {} : { servers: 3 }),
    }
    return withBounds(keeping(request, raise(request, more)), { symmetry: false })
  })
  return withoutRepeats([
    ...cheap.map((request) => ({ request })),
    ...(hasWalks ? walked : []).map(asWalks),
    ...[...explored, ...requests].map((request) => ({ request })),
    ...(hasWalks ? requests : []).flatMap((request, at) =>
      cornerRequests(
        request,
        walked[at]!,
        models.find(({ name }) => name === request.model)!,
        namesServers(variant) ? [...flagged, 'servers'] : flagged,
      ),
    ),
  ])
}

/** Walks in each corner and with each feature that is off, then all bounds of the ranges that fit, and the first states of some corners. @param walked the bounds that get the features */
function cornerRequests(
  own: ModelRequest,
  walked: ModelRequest,
  model: ModelOption,
  fixed: readonly string[],
): readonly MixedRequest[] {
  const at = (bounds: Bounds) => withBounds(withFlagged(own, { ...own, bounds }, fixed), { symmetry: false })
  const corners = cornersAround(own.bounds, model)
  // A user who has ruled out crashes asks about an upgrade without a failover.
  const isWanted = (bounds: Bounds) =>
    walked.bounds['crashes'] !== 0 ||
    Object.keys(noFaults).every((name) => bounds[name] === walked.bounds[name])
  const features = featuresToAdd(walked.bounds, model).filter(isWanted).map(at)
  return [
    ...[...corners.map(({ bounds }) => at(bounds)), ...features].map(asWalks),
    ...rangesAround(own.bounds, model).map(({ to }): MixedRequest => ({ request: at(to), method: 'range' })),
    ...corners
      .filter(({ also }) => also === 'first states')
      .map(({ bounds }): MixedRequest => ({ request: at(bounds), method: 'states' })),
  ]
}

/** Drops the requests that repeat an earlier one. */
export function withoutRepeats(mixedRequests: readonly MixedRequest[]): readonly MixedRequest[] {
  const keys = mixedRequests.map(
    ({ request: { model, bounds }, method = 'all' }) =>
      model + keyOfBounds({ ...bounds, method, symmetry: false }),
  )
  const firsts = new Map(keys.map((key, at) => [key, at] as const).toReversed())
  return mixedRequests.filter((_, at) => firsts.get(keys[at]!) === at)
}

/** The same run with one leader and no fault. Empty for a model that can't fix its leader. */
export function withoutFailover(mixed: MixedRequest): readonly MixedRequest[] {
  const { request } = mixed
  // The rollout alone fixes that model's leader.
  if (isOfReplicas(mixed)) return [mixed]
  if (request.model !== 'ensemble' && request.model !== 'answers') return []
  const epochs = request.model === 'ensemble' ? 1 : 0
  return [{ ...mixed, request: withBounds(request, { epochs, ...noFaults }) }]
}
