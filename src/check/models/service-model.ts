/**
 * The model of `zoospec check --model service`: clients of one abstract, unreplicated ZooKeeper. `queue-runs.ts` interleaves a
 * few requests with lost connections and expiries. `scenes/` adds many kinds of
 * requests, each served atomically. A step that violates a rule records it in the state, which then has no successors.
 */
import type { Service } from '../../../spec/service/service-state.js'
import type { Variant } from '../../../spec/variants/variant.js'
import type { Watches } from '../../../spec/watcher/watcher-model.js'
import { Coverage } from '../coverage/coverage.js'
import { type BoundOptions, type BoundValues, clientSymmetry, withDefaults } from '../model/model-options.js'
import type { Model } from '../model/model.js'
import { canonical } from '../values/canonical.js'
import { CheckedService } from './service/checked-service.js'
import { decode } from './service/decode-service.js'
import { type ServiceState, viewOf } from './service/plain-state.js'
import { formatQueued, isWithin, queueLimits } from './service/queue-limits.js'
import { queueRuns } from './service/queue-runs.js'
import { showWorld, viewWorld } from './service/scenes/format-scene.js'
import { findRepertoire } from './service/scenes/repertoire.js'
import {
  type SceneAction,
  SceneRuns,
  type SceneState,
  type SetupAction,
} from './service/scenes/scene-runs.js'
import type { ServiceAction } from './service/service-actions.js'
import { brokenOf, rulesOf } from './statements.js'

export const serviceBounds = {
  sessions: { default: 2, min: 1, about: 'client sessions' },
  requests: { default: 2, about: 'requests from all sessions together' },
  scenes: {
    default: true,
    onlyIfGiven: true,
    about: 'clients also send many kinds of requests, from prepared states',
  },
  symmetry: clientSymmetry,
} satisfies BoundOptions

type State = ServiceState | SceneState
type Action = ServiceAction | SetupAction | SceneAction

export interface ServiceModel extends Model<State, Action> {
  /** A state as a variant's invariants and goals see it. */
  serviceIn(state: State): Service<Watches>
}

/** A scene is a prepared tree with sessions. A run enters one by the action `setUp`, and then takes only `move` actions. */
const isScene = (state: State): state is SceneState => 'scene' in state

/** The model within bounds, with the spec's machines or a variant's. */
export function service(
  given: Partial<BoundValues<typeof serviceBounds>> = {},
  variant?: Variant,
): ServiceModel {
  const bounds = withDefaults(serviceBounds, given)
  const coverage = new Coverage()
  const checked = new CheckedService(variant, coverage)
  const repertoire = findRepertoire(bounds.sessions, variant)
  const scenes = new SceneRuns(checked, repertoire, bounds.requests)
  const own = [...(variant?.invariants ?? []), ...(variant?.stepInvariants ?? [])]
  const queues = queueRuns(
    checked,
    bounds,
    own.some(({ model }) => model === 'tree' || model === 'service'),
  )
  const limits = queueLimits(bounds, bounds.scenes ? variant : undefined)
  // A scene's runs end with their requests, so a variant's goal would be unreachable there.
  const hasScenes = bounds.scenes && !variant?.goals?.some(({ model }) => model === 'service')
  coverage.describeSent = () => [...formatQueued(limits), ...(hasScenes ? repertoire.describe() : [])]
  const setUpsIn = (state: ServiceState) => (queues.isFirst(state) ? scenes.setUps() : [])
  const serviceIn = (state: State) =>
    isScene(state) ? (scenes.worldOf(state).service as Service<Watches>) : decode(viewOf(state))

  return {
    name: 'service',
    coverage,
    processes: [...Array.from({ length: bounds.sessions }, (_, at) => `client ${at + 1}`), 'service'],
    initial: () => [queues.first],
    actions(state) {
      if (isScene(state)) return scenes.actions(state)
      return [
        ...queues.actions(state, (view, action) => isWithin(limits, view, action)),
        ...(hasScenes ? setUpsIn(state) : []),
      ]
    },
    allActions: (state) =>
      isScene(state) ? scenes.allActions(state) : [...queues.actions(state, () => true), ...setUpsIn(state)],
    next(state, action) {
      if (action.kind === 'setUp') return scenes.begin(action)
      return action.kind === 'move'
        ? scenes.next(state as SceneState, action)
        : queues.next(state as ServiceState, action)
    },
    ...(bounds.symmetry && {
      unreduced: () => ({
        bounds: { symmetry: false },
        model: service({ ...bounds, symmetry: false }, variant),
        key: (state) =>
          canonical({ ...(isScene(state) ? state : queues.sorted(state)), broken: rulesOf(state.broken) }),
      }),
    }),
    invariants: checked.statements.map(brokenOf),
    mayEnd: (state) => isScene(state) || queues.mayEnd(state),
    goal: {
      rule: 'SERVICE-56',
      name: 'every session can end',
      holds: (state) => isScene(state) || queues.hasNoSession(state),
      // Against vacuous runs, some state must have served the most requests. If only a lone session may send that many, one
      // counts.
      ...(limits.sessions > 0 && {
        isDone: (state) =>
          !isScene(state) &&
          queues.isDone(state, limits.shared < limits.alone ? 1 : limits.sessions, limits.alone),
      }),
      // No path to the goal may lead through a scene, or need a connection to break.
      isFault: (action) =>
        action.kind === 'setUp' ||
        action.kind === 'disconnect' ||
        (action.kind === 'connect' && action.as === 'wrong password'),
    },
    tell(before, action) {
      if (action.kind === 'setUp') return scenes.tellSetUp(action)
      return action.kind === 'move'
        ? scenes.tell(before as SceneState, action)
        : queues.tell(before as ServiceState, action)
    },
    view: (state) => (isScene(state) ? viewWorld(scenes.worldOf(state)) : queues.view(state)),
    show: (state) =>
      isScene(state)
        ? showWorld(scenes.worldOf(state), bounds.requests - state.counted.length)
        : queues.show(state),
    serviceIn,
  }
}
