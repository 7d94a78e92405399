/** Builds the model of `zoospec check --model ensemble` (Zab with atomic elections) from the spec's machines, or a user's variant of them. */
import type { AnyStateMachine } from 'xstate'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { leaderMachine } from '../../../spec/broadcast/leader-machine.js'
import type { Packet } from '../../../spec/broadcast/broadcast-types.js'
import { serverMachine } from '../../../spec/ensemble/server-machine.js'
import { type EnsembleSetup, ensembleNetwork, type Seen } from '../../../spec/ensemble/ensemble-network.js'
import type { Event, Machines, Server } from '../../../spec/ensemble/ensemble-server.js'
import type { View, World } from '../../../spec/ensemble/ensemble-world.js'
import { inParts, type InParts } from '../model/in-parts.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine, uncountedMachine } from '../coverage/covered-steps.js'
import { notingProtocol } from '../coverage/protocol-steps.js'
import { changesPing } from '../coverage/changes-ping.js'
import type { Network } from '../model/network.js'
import { withSymmetryCheck } from './symmetry-check.js'
import { withinBudget } from './budget.js'
import {
  type EnsembleBounds,
  type BudgetedStep,
  type BudgetedWorld,
  budgetOf,
  costOf,
  defaultBounds,
  doneWith,
  excuseWithoutElections,
  withAllWrites,
} from './ensemble-bounds.js'
import { describeOpening, ensembleStages } from './ensemble-stages.js'
import { symmetryOf } from './ensemble-symmetry.js'
import { variedQuorums } from './varied-quorums.js'

/** Settings that are not bounds: the length of an epoch's counter, and a variant's quorums. */
type CounterLimit = Pick<EnsembleSetup, 'counterLimit' | 'quorums' | 'holdsBack'>

/** The finite model: its environment (the world) has a budget of requests and faults. */
interface EnsembleNetwork extends Network<Server, Event, Packet, BudgetedWorld, Seen, View> {
  readonly worldSteps: InParts<BudgetedWorld, View, BudgetedStep>
}
/** The model without a budget. */
export type UnboundedEnsemble = Network<Server, Event, Packet, World, Seen, View>

/** The model within bounds, with the spec's machine or a variant's. */
export function ensemble(
  bounds: Partial<EnsembleBounds & CounterLimit> = {},
  variant?: Variant,
): EnsembleNetwork {
  const coverage = new Coverage()
  const all = { ...defaultBounds, ...bounds }
  const setup = { ...all, ...variedQuorums(variant, all, coverage) }
  const network = { ...ensembleOf(machinesOf(variant, coverage), setup), coverage }
  return variant === undefined
    ? network
    : withSymmetryCheck(network, ensembleOf(uncountedMachines(variant), setup), variant.quorums !== undefined)
}

/** An ensemble with other machines. */
export function ensembleOf(
  machines: Machines,
  bounds: Partial<EnsembleBounds & CounterLimit>,
): EnsembleNetwork {
  const { counters = 0 } = bounds
  const all = { ...defaultBounds, ...(counters > 0 ? { counterLimit: counters + 1 } : {}), ...bounds }
  const network = ensembleNetwork(machines, { ...all, anyTie: all.symmetry })
  const holds = (world: World, views: readonly View[]) => network.goal.holds(world, views)
  return {
    ...network,
    ...withinBudget(network, budgetOf(all, all.epochs), costOf),
    goal: {
      ...network.goal,
      // With a limited zxid counter, an epoch may run out of zxids, so the goal can't require all writes.
      holds: all.counterLimit === undefined ? withAllWrites(holds) : holds,
      excuse: excuseWithoutElections,
      // `isDone` requires a state with all writes committed. That needs an election, enough zxids, and a learner to forward.
      ...(all.epochs > 0 &&
      all.counterLimit === undefined &&
      (all.forwarded === 0 || all.servers + all.observers > 1)
        ? { isDone: doneWith(all, holds) }
        : {}),
    },
    stages: ensembleStages,
    describeOpening,
    ...(all.symmetry ? { symmetry: symmetryOf<BudgetedWorld>(all) } : {}),
  }
}

/** The spec as it is, or a variant of it, without bounds: for scenarios, which choose the steps. */
export function unboundedEnsemble(setup: EnsembleSetup, variant?: Variant): UnboundedEnsemble {
  const network = ensembleNetwork(machinesOf(variant), setup)
  return { ...network, worldSteps: inParts(network.worldSteps) }
}

/** The machines of a server, compiled. */
export function machinesOf(variant?: Variant, coverage = new Coverage()): Machines {
  function compile<Machine extends AnyStateMachine>(machine: Machine) {
    const covered = coveredMachine(machine, variant, coverage)
    return variant === undefined ? covered : notingProtocol(covered, machine, variant, coverage)
  }
  return {
    server: compile(serverMachine),
    follower: compile(followerMachine),
    leader: compile(leaderMachine),
    sendsPings: changesPing(variant),
  }
}

/** The machines with which the check of symmetry repeats a variant's steps. */
export const uncountedMachines = (variant: Variant): Machines => ({
  server: uncountedMachine(serverMachine, variant),
  follower: uncountedMachine(followerMachine, variant),
  leader: uncountedMachine(leaderMachine, variant),
  sendsPings: changesPing(variant),
})
