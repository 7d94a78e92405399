/** Compatibility shim for `zoospec/spec/ensemble/{composed,elections,invariants,network,show,symmetry,world,world-steps}`. */
import type { Ensemble, Txn } from '../../spec/broadcast/broadcast-types.js'
import { electionSteps as electionParts, type WorldRules } from '../../spec/ensemble/elections.js'
import { ofViews } from '../../spec/ensemble/ensemble-invariants.js'
import type { Server } from '../../spec/ensemble/ensemble-server.js'
import {
  newWorld as worldAfter,
  type PossibleSteps,
  type View,
  type World,
  type WorldStep,
} from '../../spec/ensemble/ensemble-world.js'
import { formatPacket, formatTxns } from '../../spec/ensemble/format-ensemble.js'
import * as shown from '../../spec/ensemble/show-ensemble.js'
import { worldSteps as worldParts } from '../../spec/ensemble/world-steps.js'
import { inParts, type Part } from '../check/model/in-parts.js'
import type { Invariant } from '../check/model/model.js'
import { composedWithin } from '../check/systems/composed-system.js'
import { type BudgetedState, type Budget as BudgetOf, withinBudget } from '../check/systems/budget.js'
import { type Cost, costOf } from '../check/systems/ensemble-bounds.js'
import { symmetryOf } from '../check/systems/ensemble-symmetry.js'
import { ensembleOf } from '../check/systems/ensemble-system.js'

export { isBetter, type WorldRules } from '../../spec/ensemble/elections.js'
export * from '../../spec/ensemble/composed-network.js'
export * from '../../spec/ensemble/ensemble-invariants.js'
export * from './ensemble-world.js'
export type { Seen } from '../../spec/ensemble/ensemble-network.js'
export {
  type Bounds,
  type ComposedBounds,
  defaultBounds,
  defaultComposedBounds,
} from '../check/systems/ensemble-bounds.js'
export { permutationsOf } from '../check/systems/ensemble-symmetry.js'
export type { Invariant }

/** The old names stand for the checker's finite models, which limit the numbers of requests and faults. */
export const ensembleNetwork = ensembleOf as (
  ...args: Parameters<typeof ensembleOf>
) => ReturnType<typeof ensembleOf> & { readonly ensemble: Ensemble }
export const composedNetwork = composedWithin

export interface All {
  readonly locals: readonly Server[]
  readonly world: World
}
export const ofAll: readonly Invariant<All>[] = ofViews({} as Ensemble).map(({ rule, name }, at) => ({
  rule,
  name,
  broken({ locals, world }) {
    const views = locals.map(({ peer: { disk } }) => ({
      onDisk: [...disk.snapshot.txns, ...disk.log].map(({ request }) => request),
    }))
    return ofViews(locals[0]!.peer.ensemble)[at]!.broken({ views, world })
  },
}))

// In the old API, the environment's state (the world) has the counters of the remaining requests and faults, in `left`.

export type Budget = BudgetOf<Cost>
type WorldWithBudget = BudgetedState<World, Cost>

export function newWorld(past: readonly Txn[]): World
export function newWorld(left: Budget, past: readonly Txn[]): WorldWithBudget
export function newWorld(...args: [readonly Txn[]] | [Budget, readonly Txn[]]): World {
  return args.length === 1
    ? worldAfter(args[0])
    : ({ ...worldAfter(args[1]), left: args[0] } as WorldWithBudget)
}

export const spend = <Known extends WorldWithBudget>(world: Known, what: Cost): Known => ({
  ...world,
  left: { ...world.left, [what]: world.left[what] - 1 },
})

type Parts = readonly Part<World, View, WorldStep>[]

/** The steps that some parts allow in a world; used-up events are excluded if it counts them. */
function stepsOf(list: readonly PossibleSteps[], world: World, views: readonly View[]): readonly WorldStep[] {
  const network = { initial: () => ({ locals: [], world }), worldSteps: list, learn: () => world }
  if (!('left' in world)) return inParts(list)(world, views)
  const { left } = world as WorldWithBudget
  return withinBudget(network, left, costOf).worldSteps(world as WorldWithBudget, views)
}

export function electionSteps(rules: WorldRules): Parts
export function electionSteps(world: World, views: readonly View[], rules: WorldRules): readonly WorldStep[]
export function electionSteps(
  ...args: [WorldRules] | [World, readonly View[], WorldRules]
): Parts | readonly WorldStep[] {
  return args.length === 1
    ? electionParts(args[0]).map((steps) => ({ steps }))
    : stepsOf(electionParts(args[2]), args[0], args[1])
}

export function worldSteps(ensemble: Ensemble): Parts
export function worldSteps(world: World, views: readonly View[], ensemble: Ensemble): readonly WorldStep[]
export function worldSteps(
  ...args: [Ensemble] | [World, readonly View[], Ensemble]
): Parts | readonly WorldStep[] {
  return args.length === 1
    ? worldParts(args[0]).map((steps) => ({ steps }))
    : stepsOf(worldParts(args[2]), args[0], args[1])
}

// Text

const inLine = (fields: Readonly<Record<string, string | readonly string[]>>): string =>
  Object.entries(fields)
    .map(([name, value]) => `${name} ${typeof value === 'string' ? value : `[${value.join(' ')}]`}`)
    .join('; ')

export const showServer = (server: Server): string => inLine(shown.showServer(server))
export const showWorld = (world: World): string => inLine(shown.showWorld(world))
export const showPacket = formatPacket
export const showTxns = formatTxns

// Symmetric servers

const alike = symmetryOf({ servers: 0, observers: 0 })
export const permuteServer = alike.local
export const permuteWorld = alike.world
