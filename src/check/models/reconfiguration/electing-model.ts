/** The model of `zoospec check --model composed` if members change: elections message by message, and one `reconfig`. */
import type { ComposedEvent, ComposedLocal, Message } from '../../../../spec/ensemble/composed-server.js'
import type { Seen } from '../../../../spec/ensemble/ensemble-network.js'
import type { World } from '../../../../spec/ensemble/ensemble-world.js'
import { electingNetwork, type ElectingView } from '../../../../spec/reconfiguration/electing-network.js'
import type { ChangingStep } from '../../../../spec/reconfiguration/own-elections.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { Coverage } from '../../coverage/coverage.js'
import { InputError } from '../../model/input-error.js'
import type { Network } from '../../model/network.js'
import { type BudgetedState, withinBudget } from '../budget.js'
import { variedElection } from '../election-model.js'
import { budgetOf, type ComposedBounds, defaultComposedBounds, withAllWrites } from '../ensemble-bounds.js'
import { describeOpening, composedStages } from '../ensemble-stages.js'
import { machinesOf } from '../ensemble-model.js'
import {
  type ChangeCost,
  costOfChange,
  defaultReconfigurationBounds,
  membersOf,
} from './reconfiguration-model.js'

/** Named unlike `joining` and `leaving`, which would make `composed` huge in a run of all models. */
export const noChange = { added: 0, removed: 0, promoted: 0 }
type ElectingBounds = Partial<ComposedBounds & typeof noChange>

export const changesMembers = ({ added = 0, removed = 0, promoted = 0 }: ElectingBounds): boolean =>
  added + removed + promoted > 0

export function electing(
  given: ElectingBounds,
  variant?: Variant,
): Network<ComposedLocal, ComposedEvent, Message, BudgetedState<World, ChangeCost>, Seen, ElectingView> {
  const bounds = { ...defaultComposedBounds, ...noChange, ...given }
  if (variant?.quorums !== undefined)
    throw new InputError(
      "members can change only with majorities: leave out --added, --removed and --promoted, or the variant's quorums",
    )
  const coverage = new Coverage()
  const { rounds, capacity, snap, history } = bounds
  const servers = bounds.servers + bounds.added + bounds.promoted + bounds.observers
  const members = membersOf({
    ...defaultReconfigurationBounds,
    ...bounds,
    joining: bounds.added,
    leaving: bounds.removed,
  })
  const setup = { servers, members, ownLists: true, rounds, capacity, snap, history }
  const network = electingNetwork(machinesOf(variant, coverage), variedElection(variant, coverage), setup)
  const budget = { ...budgetOf(bounds, 0), reconfigurations: 1, competing: 1 }
  return {
    ...network,
    ...withinBudget<ComposedLocal, World, ElectingView, Seen, ChangingStep, ChangeCost>(
      network,
      budget,
      costOfChange,
    ),
    coverage,
    goal: { ...network.goal, holds: withAllWrites(network.goal.holds) },
    stages: { ...composedStages, reconfigure: 'story', compete: 'story' },
    describeOpening,
  }
}
