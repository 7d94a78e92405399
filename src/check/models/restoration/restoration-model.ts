/** The model of `zoospec check --model restoration`: a synchronized ensemble restores a backup while servers crash. */
import type { Packet } from '../../../../spec/broadcast/broadcast-types.js'
import { mayLead } from '../../../../spec/broadcast/ensemble-quorums.js'
import { ensembleNetwork, type Seen } from '../../../../spec/ensemble/ensemble-network.js'
import type { Server } from '../../../../spec/ensemble/ensemble-server.js'
import type { OwnView } from '../../../../spec/reconfiguration/own-elections.js'
import { restorationMachine } from '../../../../spec/restoration/restoration-machine.js'
import { restoringNetwork } from '../../../../spec/restoration/restoring-network.js'
import type {
  OfServer,
  RestoringEvent,
  RestoringStep,
  RestoringWorld,
} from '../../../../spec/restoration/restoring-world.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { Coverage } from '../../coverage/coverage.js'
import { coveredMachine } from '../../coverage/covered-steps.js'
import type { Network } from '../../model/network.js'
import { type BudgetedState, withinBudget } from '../budget.js'
import { type Cost, costOf, excuseWithoutElections, budgetOf, withAllWrites } from '../ensemble-bounds.js'
import { describeOpening, ensembleStages } from '../ensemble-stages.js'
import { renamedSid, symmetryOf } from '../ensemble-symmetry.js'
import { machinesOf } from '../ensemble-model.js'
import { atRest, type BeginEvent, fromRest } from '../reconfiguration/at-rest.js'
import { variedQuorums } from '../varied-quorums.js'

/** The model's size limits. `ensemble-options.ts` has their help texts. */
export const defaultRestorationBounds = {
  servers: 3,
  observers: 0,
  /** Elections after the start. */
  epochs: 2,
  transactions: 1,
  forwarded: 0,
  crashes: 1,
  partitions: 0,
  silences: 0,
  later: false,
  symmetry: true,
}
export type RestorationBounds = Readonly<typeof defaultRestorationBounds>

type WorldWithBudget = BudgetedState<RestoringWorld, Cost>
type Notes = Seen | OfServer
type RestorationNetwork = Network<
  Server,
  RestoringEvent | BeginEvent,
  Packet,
  WorldWithBudget,
  Notes,
  OwnView
>

/** The backup's epoch with the flag `later`: the backup is then ahead of the ensemble's first epochs. */
const laterEpoch = 3

export function restoration(given: Partial<RestorationBounds> = {}, variant?: Variant): RestorationNetwork {
  const bounds = { ...defaultRestorationBounds, ...given }
  const { servers, observers, later } = bounds
  const coverage = new Coverage()
  const machines = {
    ...machinesOf(variant, coverage),
    restoration: coveredMachine(restorationMachine, variant, coverage),
  }
  const setup = {
    servers,
    observers,
    snap: false,
    anyTie: true,
    backupEpoch: later ? laterEpoch : 0,
    ...variedQuorums(variant, bounds, coverage),
  }
  const network = restoringNetwork(machines, setup)
  const voters = Array.from({ length: servers }, (_, at) => at + 1)
  const plain = ensembleNetwork(machines, { ...setup, history: 0 })
  const starts = voters
    .filter((leader) => mayLead(plain.ensemble, leader))
    .map((leader) => atRest(plain, leader, voters))
    .map((start) => ({ ...start, world: { ...start.world, restoration: null } }))
  const bounded = withinBudget<Server, RestoringWorld, OwnView, Notes, RestoringStep, Cost>(
    network,
    budgetOf(bounds, bounds.epochs),
    ({ action }, views) => (action.do === 'restore' ? null : costOf({ action }, views)),
  )

  return {
    ...network,
    ...bounded,
    ...fromRest({ ...network, ...bounded }, starts),
    coverage,
    ...(bounds.symmetry ? { symmetry: symmetryWithRestoration(bounds) } : {}),
    goal: { ...network.goal, holds: withAllWrites(network.goal.holds), excuse: excuseWithoutElections },
    stages: { ...ensembleStages, begin: 'opening', restore: 'story' },
    describeOpening,
  }
}

function symmetryWithRestoration(bounds: RestorationBounds) {
  const renaming = symmetryOf<WorldWithBudget>(bounds)
  return {
    ...renaming,
    world(world: WorldWithBudget, to: readonly number[]): WorldWithBudget {
      const { restoration } = world
      const renamed = renaming.world(world, to)
      return restoration === null
        ? renamed
        : { ...renamed, restoration: { ...restoration, server: renamedSid(restoration.server, to) } }
    },
  }
}
