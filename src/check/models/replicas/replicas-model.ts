/**
 * The model `replicas`, which `zoospec check --upgrade` runs for a change of the tree, its ACLs or its transactions. Two servers
 * are enough: a request depends only on the versions of its client's server and of the leader, and trees are compared in pairs.
 */
import { knowsRequest, type Version } from '../../../../spec/files/replicas/release.js'
import { replicasInvariants, type ReplicasStep } from '../../../../spec/files/replicas/replicas-invariants.js'
import {
  purge,
  type ReplicasWorld,
  type Restart,
  restart,
} from '../../../../spec/files/replicas/replicas-world.js'
import { type Call, isRead, type Route, serve } from '../../../../spec/files/replicas/serve-replicated.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { isSameValue } from '../../../core/machine/same-value.js'
import { Coverage } from '../../coverage/coverage.js'
import type { ModelRequest } from '../../model/counterexample.js'
import { withDefaults } from '../../model/model-options.js'
import type { Model } from '../../model/model.js'
import { replicasOption } from '../../upgrade/replicated-parts.js'
import { parseRollout, type Rollout } from '../../upgrade/rollout.js'
import { type Converted, pack, unpack } from '../../values/packed.js'
import { brokenOf, type StepViolation } from '../statements.js'
import { describeRestart, describeServed, describeSetUp, showServers } from './format-replicas.js'
import { buildReleases } from './releases.js'
import { type Calls, Workload } from './workload.js'

/** `scene` and the packed `world` are null before the first step. */
interface State {
  readonly scene: string | null
  readonly world: unknown
  /** Whether the rollout allows no rollback any more. */
  readonly isFinal: boolean
  /** The entries of the logs that the operator has removed after a snapshot. */
  readonly purged: number
  readonly broken: readonly StepViolation[]
}

type Action =
  | { readonly kind: 'setUp'; readonly scene: string; readonly isReplayed?: true }
  | ({ readonly kind: 'request'; readonly call: string } & Route)
  | ({ readonly kind: 'restart' } & Restart)

/** Each znode multiplies the fuzzy snapshots, so their runs have only this scene. */
const smallScene = 'an empty tree'

/** A scene has writes that no later request makes, such as those of a quota. So the new version replays them once. */
const firstUpgrade: Restart = { server: 0, version: 'new', saved: 0 }

export function replicas(
  { upgrade = true, ...given }: ModelRequest['bounds'],
  variant?: Variant,
): Model<State, Action> {
  const { requests, fuzzy, repaired } = withDefaults(replicasOption.bounds, given)
  const rollout = parseRollout(upgrade)
  const firstVersion = rollout === 'new' ? 'new' : 'old'
  const coverage = new Coverage()
  const releases = buildReleases(variant, coverage)
  // One version alone prepares a scene, so a difference there has not been mixed, and must not count.
  const uncounted = buildReleases(variant, new Coverage())
  const workload = new Workload(uncounted, variant)
  const onlyOld = { old: uncounted.old, new: uncounted.old }
  const replaysScenes = !['old', 'new', 'offline-purged'].includes(String(rollout))
  const isNew = ({ request }: Call) => !knowsRequest(releases.old, request)

  /** The engine takes all steps of a state in a row. */
  let last: { readonly state: State; readonly converted: Converted; calls?: Calls } | undefined
  const cacheOf = (state: State): NonNullable<typeof last> =>
    last?.state === state ? last : (last = { state, converted: new Map() })
  const worldOf = (state: State) => unpack(state.world, cacheOf(state).converted) as ReplicasWorld
  const callsIn = (state: State) => (cacheOf(state).calls ??= workload.callsIn(state.scene!, worldOf(state)))

  function purgedAt(state: State, { server, version }: Restart): number {
    const { servers, past } = worldOf(state)
    return rollout === 'offline-purged' && version !== servers[server]!.version ? past.length : state.purged
  }

  function offer(state: State, isSelective: boolean): readonly Action[] {
    if (state.broken.length > 0) return []
    if (state.scene === null)
      return (fuzzy ? [smallScene] : [...workload.scenes.keys()]).flatMap((scene): Action[] => [
        { kind: 'setUp', scene },
        ...(replaysScenes ? [{ kind: 'setUp', scene, isReplayed: true } as const] : []),
      ])
    const world = worldOf(state)
    const restarts = listRestarts(rollout, world, state.isFinal, fuzzy)
      .filter((each) => each.saved >= purgedAt(state, each))
      .map((each): Action => ({ kind: 'restart', ...each }))
    if (world.past.length >= requests) return restarts
    const selects = isSelective ? workload.selects(state.scene, world) : () => true
    const holdsBack =
      String(rollout).startsWith('gated') && world.servers.some(({ version }) => version === 'old')
    const routes = listRoutes(rollout, world)
    const local = routes.filter(({ server }, at) => routes.findIndex((each) => each.server === server) === at)
    const sent = [...callsIn(state)].filter(([, call]) => selects(call) && !(holdsBack && isNew(call)))
    return [
      ...sent.flatMap(([call, { request }]) =>
        (isRead(releases, request) ? local : routes).map((route): Action => ({
          kind: 'request',
          call,
          ...route,
        })),
      ),
      ...restarts,
    ]
  }

  function setUp(state: State, scene: string, isReplayed = false): State {
    const prepared = workload.setUp(scene, firstVersion)
    const step = isReplayed ? restart(releases, prepared, firstUpgrade) : { world: prepared }
    const after = advance({ ...state, scene }, step, prepared)
    return after.broken.length > 0 ? after : { ...after, world: pack(purge(step.world), new Map()) }
  }

  function restarted(state: State, action: Restart): State {
    const after = advance(state, restart(releases, worldOf(state), action))
    // The change repairs this failure, so only a different one tells something about the mix.
    const isKnown =
      repaired &&
      after.broken.length > 0 &&
      isSameValue(after.broken, advance(state, restart(onlyOld, worldOf(state), action)).broken)
    return isKnown ? state : { ...after, purged: purgedAt(state, action) }
  }

  function advance(state: State, step: ReplicasStep, before = worldOf(state)): State {
    const broken = replicasInvariants.flatMap(({ rule, name, broken }) => {
      const found = broken(step, before)
      return found === null ? [] : { rule, name, found }
    })
    return { ...state, world: pack(step.world, cacheOf(state).converted), broken }
  }

  return {
    name: replicasOption.name,
    coverage,
    processes: [],
    initial: () => [
      {
        scene: null,
        world: null,
        isFinal: rollout !== true && !rollout.startsWith('gated'),
        purged: 0,
        broken: [],
      },
    ],
    actions: (state) => offer(state, true),
    allActions: (state) => offer(state, false),
    next(state, action) {
      if (action.kind === 'setUp') return setUp(state, action.scene, action.isReplayed)
      if (action.kind === 'restart') return restarted(state, action)
      const call = callsIn(state).get(action.call)!
      const served = serve(releases, worldOf(state), call, action)
      const isFinal =
        state.isFinal || (rollout === 'gated-forward' && served.entry !== undefined && isNew(call))
      return { ...advance(state, { ...served, op: call.request.op }), isFinal }
    },
    invariants: replicasInvariants.map(brokenOf),
    mayEnd: () => true,
    tell(state, action, after) {
      if (action.kind === 'setUp') return describeSetUp(action.scene, worldOf(after), action.isReplayed)
      if (action.kind === 'restart') return describeRestart(worldOf(state), action)
      const call = callsIn(state).get(action.call)!
      const isLocal = isRead(releases, call.request) || call.request.op === 'auth'
      return describeServed(action.call, action, isLocal, serve(releases, worldOf(state), call, action))
    },
    show: (state) => (state.scene === null ? {} : showServers(worldOf(state))),
  }
}

/** The servers are alike, so server 1 is upgraded first, and rolled back last. */
function listRestarts(
  rollout: Rollout,
  { servers, past }: ReplicasWorld,
  isFinal: boolean,
  fuzzy: boolean,
): readonly Restart[] {
  const upgraded = servers.filter(({ version }) => version === 'new').length
  return servers.flatMap(({ version: own }, server) => {
    const others: readonly Version[] =
      server === upgraded && rollout !== 'old' ? ['new'] : server === upgraded - 1 && !isFinal ? ['old'] : []
    const restarts = [own, ...others].flatMap((version) =>
      range(past.length + 1).map((saved) => ({ server, version, saved })),
    )
    // A snapshot has a step for the sessions, for the ACLs, and for each znode.
    const cut = (each: Restart) =>
      range(past[each.saved] ? past[each.saved]!.tree.size + 2 : 0).map((early) => ({ ...each, early }))
    return fuzzy ? [...restarts, ...restarts.flatMap(cut)] : restarts
  })
}

const range = (length: number): number[] => Array.from({ length }, (_, at) => at)

function listRoutes(rollout: Rollout, { servers }: ReplicasWorld): readonly Route[] {
  if (servers[0]!.version === servers[1]!.version) return [{ server: 0, leader: 0 }]
  if (String(rollout).startsWith('offline')) return []
  const leaders = rollout === 'leader-first' ? [0] : rollout === 'leader-last' ? [1] : [0, 1]
  return leaders.flatMap((leader) => [leader, 1 - leader].map((server) => ({ server, leader })))
}
