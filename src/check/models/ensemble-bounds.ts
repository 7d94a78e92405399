/** The bounds that make the checker's ensemble models finite: servers, initial state, and a budget for each kind of request and fault. */
import type { ComposedSetup } from '../../../spec/ensemble/composed-network.js'
import type { EnsembleSetup } from '../../../spec/ensemble/ensemble-network.js'
import type { View, World, WorldAction, WorldStep } from '../../../spec/ensemble/ensemble-world.js'
import { type Budget, type BudgetedState, uncounted } from './budget.js'

/** How often each event may happen. */
export interface Counts {
  /** Writes that clients send to the leader. */
  readonly transactions: number
  /** Writes that clients send to a learner. */
  readonly forwarded: number
  readonly crashes: number
  /** Leaders that hand over. */
  readonly handovers: number
  /** Cut links. */
  readonly partitions: number
  /** Servers that hang, or lose the network, while their connections stay open. */
  readonly silences: number
  /** Snapshots that servers take while they serve. */
  readonly snapshots: number
  /** Log writes that fail. */
  readonly errors: number
}

/** Nothing happens. Bounds are printed in this order. */
export const noCounts: Counts = {
  transactions: 0,
  forwarded: 0,
  crashes: 0,
  handovers: 0,
  partitions: 0,
  silences: 0,
  snapshots: 0,
  errors: 0,
}

export interface EnsembleBounds
  extends Omit<EnsembleSetup, 'anyTie' | 'counterLimit' | 'quorums' | 'holdsBack' | 'without'>, Counts {
  /** Elections, each of which begins an epoch. */
  readonly epochs: number
  /** Symmetry: states that differ only in names are one, and either of two equal votes may win. */
  readonly symmetry: boolean
  /** The writes that an epoch has zxids for (BROADCAST-51); 0 or absent for all of 32 bits. */
  readonly counters?: number
}

export const defaultBounds: EnsembleBounds = {
  servers: 3,
  observers: 0,
  epochs: 2,
  ...noCounts,
  transactions: 1,
  crashes: 1,
  history: 0,
  snap: false,
  symmetry: true,
}

export interface ComposedBounds
  extends Omit<ComposedSetup, 'counterLimit' | 'quorums' | 'holdsBack' | 'without'>, Counts {}

export const defaultComposedBounds: ComposedBounds = {
  servers: 2,
  observers: 0,
  rounds: 3,
  ...noCounts,
  transactions: 2,
  crashes: 1,
  history: 0,
  snap: false,
  capacity: 1,
}

/** The steps with a budget. */
export type Cost =
  | 'elections'
  | 'transactions'
  | 'forwarded'
  | 'crashes'
  | 'handovers'
  | 'partitions'
  | 'silences'
  | 'snapshots'
  | 'diskErrors'

export type BudgetedWorld = BudgetedState<World, Cost>
export type BudgetedStep = WorldStep & { readonly world: BudgetedWorld }

/** The budget of some bounds. Elections that go message by message are free. */
export function budgetOf(counts: Partial<Counts>, elections: number): Budget<Cost> {
  const { transactions, forwarded, crashes, handovers, partitions, silences, snapshots, errors } = {
    ...noCounts,
    ...counts,
  }
  const faults = { crashes, partitions, silences, diskErrors: errors }
  return { elections, transactions, forwarded, handovers, snapshots, ...faults }
}

/** The counter that each step decrements; null if it is unlimited. A request's counter depends on its server's role. */
const costs: Readonly<Record<Exclude<WorldAction['do'], 'request'>, Cost | null>> = {
  elect: 'elections',
  crash: 'crashes',
  'hand over': 'handovers',
  snapshot: 'snapshots',
  'disk error': 'diskErrors',
  cut: 'partitions',
  silence: 'silences',
  join: null,
  'give up': null,
  start: null,
  heal: null,
  hear: null,
}

export function costOf({ action }: { readonly action: WorldAction }, views: readonly View[]): Cost | null {
  if (action.do !== 'request') return costs[action.do]
  return views[action.server - 1]!.life === 'leading' ? 'transactions' : 'forwarded'
}

/** Why the goal may be unreachable: without elections left, a lost leader has no successor. */
export function excuseWithoutElections(
  { left }: { readonly left: Budget<'elections'> },
  views: readonly View[],
): 'no election' | 'last try' | null {
  if (left.elections > 0) return null
  return views.some(({ life }) => life === 'leading') ? 'last try' : 'no election'
}

/** Whether the goal holds and all writes that the bounds allow were committed. */
export const doneWith =
  <Seen>(
    { transactions, forwarded, history }: Counts & Pick<EnsembleBounds, 'history'>,
    holds: (world: BudgetedWorld, views: readonly Seen[]) => boolean,
  ) =>
  (world: BudgetedWorld, views: readonly Seen[]): boolean => {
    const { left, requests, committed } = world
    if (left.transactions + left.forwarded > 0) return false
    const writes = transactions < uncounted ? transactions + forwarded : requests - history
    return (
      committed.filter(({ request }) => request > requests - writes).length === writes && holds(world, views)
    )
  }

/** A goal that also requires all writes that the bounds allow, so that each of them must stay possible. */
export const withAllWrites =
  <Seen>(holds: (world: World, views: readonly Seen[]) => boolean) =>
  (world: BudgetedWorld, views: readonly Seen[]): boolean =>
    world.left.transactions === 0 && holds(world, views)
