/** The model of `zoospec check --model reconfiguration`: a synchronized or empty ensemble changes its members while servers crash. */
import type { Members, Packet } from '../../../../spec/broadcast/broadcast-types.js'
import type { Sid } from '../../../../spec/broadcast/zxid.js'
import { quorumsOf } from '../../../../spec/broadcast/ensemble-quorums.js'
import { activeOf } from '../../../../spec/broadcast/members.js'
import type { Seen } from '../../../../spec/ensemble/ensemble-network.js'
import type { Event, Server } from '../../../../spec/ensemble/ensemble-server.js'
import type { World } from '../../../../spec/ensemble/ensemble-world.js'
import { changingNetwork } from '../../../../spec/reconfiguration/changing-network.js'
import type { ChangingStep, OwnView } from '../../../../spec/reconfiguration/own-elections.js'
import { restartingNetwork } from '../../../../spec/reconfiguration/restarting-network.js'
import type { RestartingStep, RestartingWorld } from '../../../../spec/reconfiguration/restart-steps.js'
import { decide } from '../../../../spec/reconfiguration/starting-lists.js'
import { weightOf } from '../../../../spec/quorum/quorum.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { Coverage } from '../../coverage/coverage.js'
import { InputError } from '../../model/input-error.js'
import type { Network } from '../../model/network.js'
import { canonical } from '../../values/canonical.js'
import { type BudgetedState, withinBudget } from '../budget.js'
import { type Cost, costOf, excuseWithoutElections, budgetOf, withAllWrites } from '../ensemble-bounds.js'
import { describeOpening, ensembleStages } from '../ensemble-stages.js'
import { renamingBy } from '../ensemble-symmetry.js'
import { machinesOf } from '../ensemble-model.js'
import { atRest, type BeginEvent, fromRest } from './at-rest.js'

/** The model's size limits, which `ensemble-options.ts` describes. Sids run through voters, joiners, `promoted` and `observers`. */
export const defaultReconfigurationBounds = {
  /** Voters at first. */
  servers: 2,
  joining: 1,
  leaving: 1,
  observers: 0,
  promoted: 0,
  demoted: false,
  late: false,
  apart: false,
  undone: false,
  weighted: false,
  empty: false,
  /** Elections after the start. Empty servers get one more, for their first leader. */
  epochs: 1,
  transactions: 0,
  forwarded: 0,
  crashes: 1,
  partitions: 0,
  silences: 0,
  snap: false,
  /** Without it, servers take most packets at once, as in `procedure-network-space.ts`. */
  messages: true,
  /** Only servers that are members at the same times exchange their names. */
  symmetry: true,
}
export type ReconfigurationBounds = Readonly<typeof defaultReconfigurationBounds>

/** The operator's bounds. With any of them, each start decides its lists by RECONFIGURATION-52. */
export const noOperator = { edits: 0, overrides: 0, static: false, careless: false }
export type OperatorBounds = Readonly<typeof noOperator>

/** The network of some bounds. @param decideLists the decision at each start */
export function networkFor(given: Partial<OperatorBounds>, decideLists = decide): typeof changingNetwork {
  const { edits, overrides, static: toStatic, careless } = { ...noOperator, ...given }
  if (careless && edits + overrides === 0)
    throw new InputError('--careless changes what edits and overrides may do; add --edits 1 or --overrides 1')
  if (edits + overrides === 0 && !toStatic) return changingNetwork
  const operator = {
    decide: decideLists,
    isCareless: careless,
    edits: edits > 0,
    overrides: overrides > 0,
    toStatic,
  }
  // The cast is safe: the environment copies the world's unknown fields, and hands each event to `step`.
  return (machines, setup) =>
    restartingNetwork(machines, { ...setup, ...operator }) as unknown as ReturnType<typeof changingNetwork>
}

export type ChangeCost = Cost | 'reconfigurations' | 'competing'
type WorldWithBudget = BudgetedState<World, ChangeCost>
type OperatorCost = 'edits' | 'overrides'
type ReconfigurationNetwork = Network<Server, Event | BeginEvent, Packet, WorldWithBudget, Seen, OwnView>

export function reconfiguration(
  given: Partial<ReconfigurationBounds & OperatorBounds> & { readonly without?: string } = {},
  variant?: Variant,
  buildNetwork = networkFor(given),
): ReconfigurationNetwork {
  const bounds = { ...defaultReconfigurationBounds, ...noOperator, ...given }
  const hasOperator = networkFor(given) !== changingNetwork
  const coverage = new Coverage()
  const { servers, joining, promoted, observers, late, empty, snap } = bounds
  const members = membersOf(bounds)
  const setup = {
    servers: servers + joining + promoted + observers,
    members,
    snap,
    anyTie: true,
    ownLists: late,
    without: given.without,
  }
  const network = buildNetwork(machinesOf(variant, coverage), setup)
  const voters = members[0].participants
  const absent = late ? range(servers + 1, servers + joining) : []
  const starts = () => voters.map((leader) => atRest(network, leader, voters, absent))
  const elections = bounds.epochs + (empty ? 1 : 0)
  const reconfigurations = members.length - 1
  // The spec's leader refuses a competing request, so it adds no states.
  const budget = {
    ...budgetOf(bounds, elections),
    reconfigurations,
    competing: 1,
    ...(hasOperator ? { edits: bounds.edits, overrides: bounds.overrides } : {}),
  }
  const bounded = withinBudget<Server, World, OwnView, Seen, ChangingStep, ChangeCost>(
    network,
    budget,
    costWithOperator as typeof costOfChange,
  )

  return {
    ...network,
    ...bounded,
    ...(empty ? {} : fromRest({ ...network, ...bounded }, starts())),
    coverage,
    // The operator's lists name single servers.
    ...(bounds.symmetry && !hasOperator
      ? { symmetry: renamingBy<WorldWithBudget>(renamingsOf(members, setup.servers, absent)) }
      : {}),
    goal: { ...network.goal, holds: withAllWrites(network.goal.holds), excuse },
    stages: {
      ...ensembleStages,
      begin: 'opening',
      reconfigure: 'story',
      compete: 'story',
      'take over': 'story',
      ...(hasOperator ? operatorStages : {}),
    },
    describeOpening,
  }
}

/** Why the goal may be unreachable within the bounds. */
function excuse(world: WorldWithBudget & RestartingWorld, views: readonly OwnView[]) {
  const { plan, retired = [], left } = world
  // RECONFIGURATION-84 makes an override safe, but the servers may need further ones to agree on a leader.
  if (plan === 'override' && new Set(views.map(listsOf)).size > 1)
    return views.some(({ life }) => life === 'leading') ? 'last try' : 'no override'
  // Each remaining restart may cause an election, and so may the last one.
  const restarts = views.filter(({ knows }, at) => knows.version !== 0 && !retired.includes(at + 1)).length
  const mayRunOut = plan === 'static' && restarts > 0 && left.elections <= restarts
  return excuseWithoutElections(world, views) ?? (mayRunOut ? 'last try' : null)
}

const listsOf = ({ knows }: OwnView): string => canonical([activeOf(knows), knows.pending ?? null])

const operatorStages = {
  edit: 'story',
  override: 'story',
  'go on alone': 'story',
  'make static': 'story',
} as const

const range = (from: Sid, to: Sid): readonly Sid[] =>
  Array.from({ length: to - from + 1 }, (_, at) => from + at)

/** The lists of members one after the other: the first servers lose their votes, and later ones get one. */
export function membersOf(bounds: ReconfigurationBounds): [Members, ...Members[]] {
  const { servers, joining, leaving, promoted, demoted, apart, undone, weighted } = bounds
  const lastVoter = servers + joining + promoted
  const observers = range(lastVoter + 1, lastVoter + bounds.observers)
  const first = {
    participants: range(1, servers),
    observers: [...range(servers + joining + 1, lastVoter), ...observers],
  }
  const between = apart ? [{ participants: range(1, lastVoter), observers }] : []
  const last = {
    participants: range(1 + leaving, lastVoter),
    observers: [...range(1, demoted ? leaving : 0), ...observers],
  }
  return [first, ...between, weighted ? withHeaviest(last) : last, ...(undone ? [first] : [])]
}

function withHeaviest(members: Members): Members {
  const { participants } = members
  const heaviest = participants.at(-1)
  return {
    ...members,
    groups: [participants.map((sid) => ({ sid, weight: sid === heaviest ? participants.length : 1 }))],
  }
}

/** All renamings under which each list of members stays the same. @param withOwnList servers whose first list names them */
function renamingsOf(
  lists: readonly Members[],
  servers: number,
  withOwnList: readonly Sid[],
): readonly (readonly number[])[] {
  const roleIn = (members: Members, sid: Sid) =>
    members.observers.includes(sid) ? 'observer' : weightOf(quorumsOf(members, 'write'), sid)
  const kindOf = (process: number): string =>
    [withOwnList.indexOf(process + 1), ...lists.map((members) => roleIn(members, process + 1))].join()
  const kinds = Array.from({ length: servers }, (_, process) => kindOf(process))
  return kinds.reduce<readonly (readonly number[])[]>(
    (begun, kind) =>
      begun.flatMap((to) =>
        kinds.flatMap((other, after) => (other === kind && !to.includes(after) ? [[...to, after]] : [])),
      ),
    [[]],
  )
}

function costWithOperator(step: RestartingStep, views: readonly OwnView[]): ChangeCost | OperatorCost | null {
  const { action } = step
  if (action.do === 'edit') return 'edits'
  if (action.do === 'override' || action.do === 'go on alone') return 'overrides'
  return action.do === 'make static' ? null : costOfChange(step as ChangingStep, views)
}

export function costOfChange(step: ChangingStep, views: readonly OwnView[]): ChangeCost | null {
  const { action } = step
  if (action.do === 'reconfigure') return 'reconfigurations'
  if (action.do === 'compete') return 'competing'
  return action.do === 'take over' ? null : costOf({ action }, views)
}
