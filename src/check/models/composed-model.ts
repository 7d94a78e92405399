/** Builds the model of `zoospec check --model composed`: leader election and broadcast together, both message by message. */
import {
  composedNetwork,
  type ComposedSetup,
  type ComposedView,
} from '../../../spec/ensemble/composed-network.js'
import type { ComposedEvent, ComposedLocal, Message } from '../../../spec/ensemble/composed-server.js'
import type { Seen } from '../../../spec/ensemble/ensemble-network.js'
import type { StepElection } from '../../../spec/election/step-election.js'
import type { Machines } from '../../../spec/ensemble/ensemble-server.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { Coverage } from '../coverage/coverage.js'
import type { Network } from '../model/network.js'
import { withinBudget } from './budget.js'
import {
  type BudgetedWorld,
  budgetOf,
  type ComposedBounds,
  costOf,
  defaultComposedBounds,
  doneWith,
  withAllWrites,
} from './ensemble-bounds.js'
import { describeOpening, composedStages } from './ensemble-stages.js'
import { machinesOf } from './ensemble-model.js'
import { variedQuorums } from './varied-quorums.js'
import { variedElection } from './election-model.js'

type ComposedModel = Network<ComposedLocal, ComposedEvent, Message, BudgetedWorld, Seen, ComposedView>

/** The model within bounds, with the spec's machine or a variant's. */
export function composed(bounds: Partial<ComposedBounds> = {}, variant?: Variant): ComposedModel {
  const all = { ...defaultComposedBounds, ...bounds }
  const coverage = new Coverage()
  const election = variedElection(variant, coverage)
  const setup = { ...all, ...variedQuorums(variant, all, coverage) }
  return { ...composedWithin(machinesOf(variant, coverage), election, setup), coverage }
}

/** Builds the model from compiled machines. Its budget has 0 atomic elections, because `rounds` limits the elections. */
export function composedWithin(
  machines: Machines,
  election: StepElection,
  bounds: ComposedBounds & Pick<ComposedSetup, 'quorums'>,
): ComposedModel {
  const network = composedNetwork(machines, election, bounds)
  const { goal } = network
  // `isDone` requires a state with all writes committed. A single server has no learner, so it can't have forwarded writes.
  const canCommitAll = bounds.forwarded === 0 || bounds.servers + bounds.observers > 1
  return {
    ...network,
    ...withinBudget(network, budgetOf(bounds, 0), costOf),
    goal: {
      ...goal,
      holds: withAllWrites(goal.holds),
      ...(canCommitAll ? { isDone: doneWith(bounds, goal.holds) } : {}),
    },
    stages: composedStages,
    describeOpening,
  }
}
