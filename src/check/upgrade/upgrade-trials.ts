/** Chooses the runs of `zoospec check --upgrade`: the variant's own, those that a restart or a third server needs, and the corners. */
import type { Variant } from '../../../spec/variants/variant.js'
import { cornersAround } from '../larger-bounds/corners.js'
import { featuresToAdd } from '../larger-bounds/demanded-bounds.js'
import { type Bounds, keyOfBounds } from '../larger-bounds/raise-bounds.js'
import { combinationsAround } from '../larger-bounds/small-corners.js'
import type { ModelRequest } from '../model/counterexample.js'
import type { ModelOption } from '../model/model-options.js'
import { replicasOption } from './replicated-parts.js'

/** A run without its bound `upgrade`. */
export interface Trial {
  readonly request: ModelRequest
  /** Whether the bounds are so large that it takes only random walks. */
  readonly isWalk: boolean
  /** Whether only its first states are explored. */
  readonly isCorner?: boolean
  /** Whether it may be a small corner. Earlier ones can make it needless. */
  readonly isSmall?: boolean
}

export const isOfReplicas = ({ request }: Pick<Trial, 'request'>): boolean =>
  request.model === replicasOption.name

/** The least bounds in which a server that has served restarts, and a leader is elected again. */
const forRestart: Readonly<Record<string, Bounds>> = {
  ensemble: { crashes: 1, epochs: 2 },
  broadcast: { crashes: 1 },
  election: { crashes: 1, rounds: 2, epochs: 1 },
  composed: { crashes: 1, rounds: 2 },
  reconfiguration: { crashes: 1, epochs: 1 },
  answers: { crashes: 1, epochs: 1 },
}

const noFaults = { crashes: 0, partitions: 0, silences: 0, errors: 0, handovers: 0 }

/** Whether a variant is written for certain servers, so that their number must stay. */
const namesServers = ({ quorums, from, bounds }: Variant): boolean =>
  (quorums ?? from?.quorums) !== undefined || bounds['symmetry'] === false

/** Changes those bounds that the request's model has. */
export const withBounds = (request: ModelRequest, changes: Bounds): ModelRequest => ({
  ...request,
  bounds: Object.fromEntries(
    Object.entries(request.bounds).map(([name, value]) => [name, changes[name] ?? value]),
  ),
})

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
export function smallTrials(request: ModelRequest, variant: Variant): readonly Trial[] {
  const small = { request: smallRequest(request, variant), isWalk: false }
  return distinctTrials([...withoutFailover(small), small])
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
export function planTrials(
  requests: readonly ModelRequest[],
  models: readonly ModelOption[],
  variant: Variant,
  { flagged, hasWalks }: { readonly flagged: readonly string[]; readonly hasWalks: boolean },
): readonly Trial[] {
  const keeping = (own: ModelRequest, other: ModelRequest) => withFlagged(own, other, flagged)
  const main = requests[0]!
  const restart = raise(smallRequest(main, variant), forRestart[main.model]!)
  const small = smallTrials(main, variant).map(({ request }) => request)
  const forwarding = raise(small[0]!, { forwarded: 1 })
  // One voter without faults leaves few enough states for an observer.
  const observed = (namesServers(variant) || flagged.includes('servers') ? [] : [forwarding])
    .flatMap((request) => withoutFailover({ request, isWalk: false }))
    .map(({ request }) => withBounds(raise(request, { observers: 1 }), { servers: 1 }))
  const explored = [...small, forwarding, restart, ...observed].map((request) => keeping(main, request))
  const cheap = explored.filter(({ bounds }) => Number(bounds['servers']) <= 2)
  const walked = requests.map((request) => {
    const more = {
      ...forRestart[request.model],
      crashes: 2,
      transactions: 2,
      forwarded: 1,
      observers: 1,
      ...(namesServers(variant) ? {} : { servers: 3 }),
    }
    return withBounds(keeping(request, raise(request, more)), { symmetry: false })
  })
  return distinctTrials([
    ...cheap.map((request) => ({ request, isWalk: false })),
    ...(hasWalks ? walked : []).map((request) => ({ request, isWalk: true })),
    ...[...explored, ...requests].map((request) => ({ request, isWalk: false })),
    ...(hasWalks ? requests : []).flatMap((request, at) =>
      cornerTrials(
        request,
        walked[at]!,
        models.find(({ name }) => name === request.model)!,
        namesServers(variant) ? [...flagged, 'servers'] : flagged,
      ),
    ),
  ])
}

/** Walks in each corner and with each feature that is off, then the states of the shallow and the small corners. @param walked the bounds that get the features */
function cornerTrials(
  own: ModelRequest,
  walked: ModelRequest,
  model: ModelOption,
  fixed: readonly string[],
): readonly Trial[] {
  const at = (bounds: Bounds) => withBounds(withFlagged(own, { ...own, bounds }, fixed), { symmetry: false })
  const corners = cornersAround(own.bounds, model).map(({ bounds, isShallow }) => ({
    request: at(bounds),
    isShallow,
  }))
  // A user who has ruled out crashes asks about an upgrade without a failover.
  const isWanted = (bounds: Bounds) =>
    walked.bounds['crashes'] !== 0 ||
    Object.keys(noFaults).every((name) => bounds[name] === walked.bounds[name])
  const features = featuresToAdd(walked.bounds, model).filter(isWanted).map(at)
  return [
    ...[...corners.map(({ request }) => request), ...features].map((request) => ({ request, isWalk: true })),
    ...corners
      .filter(({ isShallow }) => isShallow)
      .map(({ request }) => ({ request, isWalk: false, isCorner: true })),
    ...combinationsAround(own.bounds, model).map((bounds) => ({
      request: at(bounds),
      isWalk: false,
      isCorner: true,
      isSmall: true,
    })),
  ]
}

/** Drops the trials that repeat an earlier one. */
export function distinctTrials(trials: readonly Trial[]): readonly Trial[] {
  const keys = trials.map(
    ({ request: { model, bounds }, isWalk, isSmall = false }) =>
      model + keyOfBounds({ ...bounds, isWalk, isSmall, symmetry: false }),
  )
  const firsts = new Map(keys.map((key, at) => [key, at] as const).toReversed())
  return trials.filter((_, at) => firsts.get(keys[at]!) === at)
}

/** The same run with one leader and no fault. Empty for a model that can't fix its leader. */
export function withoutFailover(trial: Trial): readonly Trial[] {
  const { request } = trial
  // The rollout alone fixes that model's leader.
  if (isOfReplicas(trial)) return [trial]
  if (request.model !== 'ensemble' && request.model !== 'answers') return []
  const epochs = request.model === 'ensemble' ? 1 : 0
  return [{ ...trial, request: withBounds(request, { epochs, ...noFaults }) }]
}
