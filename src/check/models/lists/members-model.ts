/** The checker's model of an operator's procedure, such as a rolling restart with new member lists, while clients write. */
import type { Packet } from '../../../../spec/broadcast/broadcast-types.js'
import { mayLead } from '../../../../spec/broadcast/ensemble-quorums.js'
import type { Seen } from '../../../../spec/ensemble/ensemble-network.js'
import type { Server } from '../../../../spec/ensemble/ensemble-server.js'
import { type HistoryMachine, historyMachine } from '../../../../spec/history/history-machine.js'
import type { OwnView } from '../../../../spec/reconfiguration/own-elections.js'
import { operatedNetwork } from '../../../../spec/reconfiguration/operated-network.js'
import type {
  OperatedEvent,
  OperatedStep,
  OperatedWorld,
} from '../../../../spec/reconfiguration/operator-steps.js'
import { allOf, type Procedure } from '../../../../spec/reconfiguration/procedure.js'
import { type BoundOptions, type BoundValues, withDefaults } from '../../model/model-options.js'
import type { Network, Step } from '../../model/network.js'
import { type BudgetedState, withinBudget } from '../budget.js'
import { costOf, excuseWithoutElections } from '../ensemble-bounds.js'
import { describeOpening, ensembleStages } from '../ensemble-stages.js'
import { machinesOf } from '../ensemble-model.js'
import { atRest, type BeginEvent, fromRest } from '../reconfiguration/at-rest.js'

export const membersBounds = {
  writes: { default: 1, about: 'writes of clients' },
  crashes: { default: 1, about: 'crashes; a crashed server may restart', fault: true },
  zoospec: {
    default: false,
    about: "the servers are zoospec's, which remember their history; otherwise they behave as Apache's",
  },
  messages: { default: false, about: 'explore message by message: the same verdicts with many more states' },
} satisfies BoundOptions

/** Message by message, elections can fail and begin again for ever. Otherwise they have no limit. */
const maxElections = 4

/** The counters that limit the environment's steps. `others` is always 0, which disables all other faults and requests. */
type Cost = 'transactions' | 'crashes' | 'elections' | 'others'
type WorldWithBudget = BudgetedState<OperatedWorld, Cost>
type MembersNetwork = Network<Server, OperatedEvent | BeginEvent, Packet, WorldWithBudget, Seen, OwnView>

export function members(
  procedure: Procedure,
  given: Partial<BoundValues<typeof membersBounds>> = {},
  history: HistoryMachine = historyMachine,
): MembersNetwork {
  const { writes, crashes, zoospec, messages } = withDefaults(membersBounds, given)
  const network = operatedNetwork(machinesOf(), procedure, zoospec ? history : undefined)
  const all = network.initial()
  const first = procedure.members
  const running = all.locals.slice(0, allOf(first).length)
  const eligible = first.participants.filter((sid) => mayLead(running[sid - 1]!.peer.ensemble, sid))
  const starts = eligible.map((leader) => {
    const { locals, world } = atRest(
      { ...network, initial: () => ({ ...all, locals: running }) },
      leader,
      first.participants,
    )
    // The identity of the first leader doesn't affect the verdict.
    return { leader, locals, world: { ...all.world, ...world, established: [{ epoch: 1, leader: 0 }] } }
  })
  const budget = { transactions: writes, crashes, elections: messages ? maxElections : 0, others: 0 }
  const bounded = withinBudget<Server, OperatedWorld, OwnView, Seen, OperatedStep, Cost>(
    network,
    budget,
    (step, views) => {
      const cost = costIn(step, views)
      return cost === 'elections' && !messages ? null : cost
    },
  )

  /** Describes a step. `network.tell` doesn't know the operator's restarts, so they are described as a plain `START`. */
  const tell = (process: number, before: Server, event: OperatedEvent, step: Step<Server, Packet, Seen>) =>
    network.tell(
      process,
      before,
      event.type === 'START_WITH' || event.type === 'OPERATE' ? { type: 'START' } : event,
      step,
    )

  return {
    ...network,
    ...bounded,
    ...fromRest({ ...network, ...bounded, tell }, starts),
    goal: {
      ...network.goal,
      excuse: (world, views) => (messages ? excuseWithoutElections(world, views) : null),
    },
    stages: { ...ensembleStages, begin: 'opening', operate: 'story' },
    describeOpening,
  }
}

function costIn({ action }: OperatedStep, views: readonly OwnView[]): Cost | null {
  const cost = action.do === 'operate' ? null : costOf({ action }, views)
  return cost === null || cost === 'transactions' || cost === 'crashes' || cost === 'elections'
    ? cost
    : 'others'
}
