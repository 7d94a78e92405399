/** The model of `zoospec check --model reconfiguration`: a synchronized ensemble changes its members while servers crash. */
import type { Members, Packet } from '../../../../spec/broadcast/broadcast-types.js'
import { quorumsOf } from '../../../../spec/broadcast/ensemble-quorums.js'
import type { Seen } from '../../../../spec/ensemble/ensemble-network.js'
import type { Event, Server } from '../../../../spec/ensemble/ensemble-server.js'
import type { World } from '../../../../spec/ensemble/ensemble-world.js'
import { changingNetwork } from '../../../../spec/reconfiguration/changing-network.js'
import type { ChangingStep, OwnView } from '../../../../spec/reconfiguration/own-elections.js'
import { weightOf } from '../../../../spec/quorum/quorum.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { Coverage } from '../../coverage/coverage.js'
import type { Network } from '../../model/network.js'
import { type Budgeted, withinBudget } from '../budget.js'
import { type Cost, costOf, excuseWithoutElections, budgetOf } from '../ensemble-bounds.js'
import { cameTo, ensembleStages } from '../ensemble-stages.js'
import { permutationsOf, renamingBy } from '../ensemble-symmetry.js'
import { machinesOf } from '../ensemble-system.js'
import { atRest, type BeginEvent, fromRest } from './at-rest.js'

/** The model's size limits. `apart` joins and leaves in two changes; `weighted` lets the last server outweigh the rest. */
export const defaultReconfigurationBounds = {
  /** Members at first, all of them voters. */
  servers: 2,
  joining: 1,
  leaving: 1,
  apart: false,
  weighted: false,
  /** Elections after the start. */
  epochs: 1,
  transactions: 0,
  forwarded: 0,
  crashes: 1,
  partitions: 0,
  silences: 0,
  /** Without it, servers take most packets at once, as in `procedure-network-space.ts`. */
  messages: true,
  /** Only servers that are members at the same times exchange their names. */
  symmetry: true,
}
export type ReconfigurationBounds = Readonly<typeof defaultReconfigurationBounds>

type ChangeCost = Cost | 'reconfigurations' | 'competing'
/** The environment's state, with counters of the faults and requests that are still allowed. */
type Known = Budgeted<World, ChangeCost>
type ReconfigurationNetwork = Network<Server, Event | BeginEvent, Packet, Known, Seen, OwnView>

export function reconfiguration(
  given: Partial<ReconfigurationBounds> = {},
  variant?: Variant,
): ReconfigurationNetwork {
  const bounds = { ...defaultReconfigurationBounds, ...given }
  const coverage = new Coverage()
  const { servers, joining } = bounds
  const members = membersOf(bounds)
  const setup = { servers: servers + joining, members, snap: false, anyTie: true }
  const network = changingNetwork(machinesOf(variant, coverage), setup)
  const voters = members[0].participants
  const starts = voters.map((leader) => atRest(network, leader, voters))
  const reconfigurations = members.length - 1
  // The spec's leader refuses a competing request, so it adds no states.
  const budget = { ...budgetOf(bounds, bounds.epochs), reconfigurations, competing: 1 }
  const bounded = withinBudget<Server, World, OwnView, Seen, ChangingStep, ChangeCost>(
    network,
    budget,
    costOfChange,
  )

  return {
    ...network,
    ...bounded,
    ...fromRest({ ...network, ...bounded }, starts),
    coverage,
    ...(bounds.symmetry ? { symmetry: renamingBy<Known>(renamingsOf(members, setup.servers)) } : {}),
    goal: { ...network.goal, excuse: excuseWithoutElections },
    stages: {
      ...ensembleStages,
      begin: 'opening',
      reconfigure: 'story',
      compete: 'story',
      'take over': 'story',
    },
    cameTo,
  }
}

/** The lists of members one after the other: the first servers leave, the last ones join. */
function membersOf({
  servers,
  joining,
  leaving,
  apart,
  weighted = false,
}: Pick<ReconfigurationBounds, 'servers' | 'joining' | 'leaving' | 'apart'> &
  Partial<Pick<ReconfigurationBounds, 'weighted'>>): [Members, ...Members[]] {
  const range = (from: number, to: number): Members => ({
    participants: Array.from({ length: to - from + 1 }, (_, at) => from + at),
    observers: [],
  })
  const between = apart ? [range(1, servers + joining)] : []
  const last = range(1 + leaving, servers + joining)
  return [range(1, servers), ...between, weighted ? withHeaviest(last) : last]
}

function withHeaviest(members: Members): Members {
  const { participants } = members
  const heaviest = participants.at(-1)
  return {
    ...members,
    groups: [participants.map((sid) => ({ sid, weight: sid === heaviest ? participants.length : 1 }))],
  }
}

/** All renamings under which each list of members stays the same. */
function renamingsOf(lists: readonly Members[], servers: number): readonly (readonly number[])[] {
  const kindOf = (process: number): string =>
    lists.map((members) => weightOf(quorumsOf(members, 'write'), process + 1)).join()
  return permutationsOf(servers, servers).filter((to) =>
    to.every((after, at) => kindOf(after) === kindOf(at)),
  )
}

function costOfChange(step: ChangingStep, views: readonly OwnView[]): ChangeCost | null {
  const { action } = step
  if (action.do === 'reconfigure') return 'reconfigurations'
  if (action.do === 'compete') return 'competing'
  return action.do === 'take over' ? null : costOf({ action }, views)
}
