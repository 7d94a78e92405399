/** The model of `zoospec check --model answers`: clients send writes, reads and syncs to an ensemble that starts synchronized. */
import type { AnyStateMachine } from 'xstate'
import type { Packet } from '../../../spec/broadcast/broadcast-types.js'
import { mayLead } from '../../../spec/broadcast/ensemble-quorums.js'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { leaderMachine } from '../../../spec/broadcast/leader-machine.js'
import type { AnsweringEvent, AnsweringServer, ToClients } from '../../../spec/answers/answering-server.js'
import { answersMachine } from '../../../spec/answers/answers-machine.js'
import { answersNetwork } from '../../../spec/answers/answers-network.js'
import { type AnswersStep, type AnswersWorld, areAnswered } from '../../../spec/answers/answers-world.js'
import { isServing } from '../../../spec/ensemble/ensemble-invariants.js'
import type { Seen } from '../../../spec/ensemble/ensemble-network.js'
import type { View } from '../../../spec/ensemble/ensemble-world.js'
import { varied, type Variant } from '../../../spec/variants/variant.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import { transitionsOf } from '../coverage/transitions-of.js'
import type { Network } from '../model/network.js'
import { type BudgetedState, withinBudget } from './budget.js'
import { type Cost, costOf, excuseWithoutElections, budgetOf } from './ensemble-bounds.js'
import { ensembleStages } from './ensemble-stages.js'
import { machinesOf } from './ensemble-model.js'
import { type LagEvent, withLaggingLearner } from './lagging-learner.js'
import { atRest } from './reconfiguration/at-rest.js'
import { variedQuorums } from './varied-quorums.js'

/** The model's size limits. `ensemble-options.ts` has their help texts. */
export const defaultAnswersBounds = {
  servers: 2,
  observers: 0,
  clients: 2,
  requests: 2,
  /** Elections after the start. */
  epochs: 0,
  crashes: 1,
  partitions: 0,
  lagging: false,
}
export type AnswersBounds = Readonly<typeof defaultAnswersBounds>

type WorldWithBudget = BudgetedState<AnswersWorld, Cost | 'requests'>
type Notes = Seen | ToClients
type AnswersNetwork<Event = AnsweringEvent> = Network<
  AnsweringServer,
  Event,
  Packet,
  WorldWithBudget,
  Notes,
  View
>

/** With `empty`, the servers start before their first election, which counts towards no bound. */
export function answers(
  {
    empty = false,
    without,
    ...given
  }: Partial<AnswersBounds> & { readonly empty?: boolean; readonly without?: string } = {},
  variant?: Variant,
): AnswersNetwork<AnsweringEvent | LagEvent> {
  const bounds = { ...defaultAnswersBounds, ...given }
  const { servers, observers, clients, requests } = bounds
  const coverage = new Coverage()
  const machines = {
    ...machinesOf(variant, coverage),
    answers: coveredMachine(answersMachine, variant, coverage),
    added: {
      answers: addedEvents(answersMachine, variant),
      leader: addedEvents(leaderMachine, variant),
      follower: addedEvents(followerMachine, variant),
    },
  }
  const own = [...(variant?.invariants ?? []), ...(variant?.goals ?? [])]
  const recordsMissed = own.some(({ model }) => model === 'answers')
  const setup = {
    servers,
    observers,
    clients,
    recordsMissed,
    without,
    ...variedQuorums(variant, bounds, coverage),
  }
  const network = answersNetwork(machines, setup, (ensemble) => {
    if (empty) return ensemble.initial()
    const { participants } = ensemble.ensemble
    const leader = participants.find((sid) => mayLead(ensemble.ensemble, sid)) ?? 1
    return atRest(ensemble, leader, participants)
  })
  const budget = { ...budgetOf(bounds, bounds.epochs + Number(empty)), requests }
  const bounded: AnswersNetwork = {
    ...network,
    ...withinBudget<AnsweringServer, AnswersWorld, View, Notes, AnswersStep, Cost | 'requests'>(
      network,
      budget,
      ({ action }, views) => (action.do === 'ask' ? 'requests' : costOf({ action }, views)),
    ),
    coverage,
    goal: {
      ...network.goal,
      excuse: excuseWithoutElections,
      // Requires served requests only if the ensemble serves at the start. A variant's quorums may need more servers.
      ...(network.initial().locals.some(({ server }) => isServing(server))
        ? { isDone: isDone(requests) }
        : {}),
    },
    stages: { ...ensembleStages, ask: 'story', ANSWER: 'story' },
  }
  return bounds.lagging ? withLaggingLearner(bounded) : bounded
}

/** The events that a variant's machine names, and the spec's doesn't. */
function addedEvents(machine: AnyStateMachine, variant: Variant | undefined): readonly string[] {
  const eventsOf = (each: AnyStateMachine) => new Set(transitionsOf(each).map(({ event }) => event))
  const known = eventsOf(machine)
  return [...eventsOf(varied(machine, variant))].filter((event) => !known.has(event))
}

/** Whether all requests that the bounds allow were answered, a write among them. */
const isDone =
  (requests: number) =>
  (world: WorldWithBudget): boolean =>
    world.left.requests === 0 &&
    areAnswered(world) &&
    world.clients.every(({ server }) => server >= 0) &&
    (requests === 0 || world.committed.length > 0)
