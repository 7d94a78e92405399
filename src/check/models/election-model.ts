/** The model of `zoospec check --model election`: adapts the spec's leader election to the checker's `Network` interface. */
import {
  knownInvariants,
  pairInvariants,
  serverInvariants,
  stepRules,
  wholeInvariants,
} from '../../../spec/election/election-invariants.js'
import { electionMachine } from '../../../spec/election/election-machine.js'
import type { ElectionLocal } from '../../../spec/election/process-state.js'
import type { StepElection } from '../../../spec/election/step-election.js'
import type { ElectionWorld } from '../../../spec/election/election-world.js'
import type { ElectionNote, ElectionView } from '../../../spec/election/election-network.js'
import type { ElectionEvent, Notification } from '../../../spec/election/election-types.js'
import { formatNotification, showElection, tellNotified } from '../../../spec/election/format-election.js'
import type { ElectionWorldAction } from '../../../spec/election/format-election-step.js'
import { serverName } from '../../../spec/quorum/server-name.js'
import { voteOrderOf } from '../../../spec/variants/order-votes.js'
import { varied, type Variant } from '../../../spec/variants/variant.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import { channelName } from '../model/changes.js'
import type { ActionPhase, ToldMessage } from '../model/model.js'
import type { Network, Step } from '../model/network.js'
import { votersOf } from '../../../spec/quorum/quorum.js'
import { variedQuorums } from './varied-quorums.js'
import { type BoundedElectionWorld, boundedElection, type ElectionBounds } from './bounded-election.js'
import { electionStep } from '../../compare/traces/compiled-election.js'

type ElectionModel = Network<
  ElectionLocal,
  ElectionEvent,
  Notification,
  BoundedElectionWorld,
  ElectionNote,
  ElectionView
>

/** Counterexamples show each `story` step. None of an election's steps is folded into their summarized opening. */
const worldStages: Readonly<Record<ElectionWorldAction['type'], ActionPhase>> = {
  start: 'story',
  deliver: 'story',
  crash: 'story',
  look: 'story',
  lapse: 'story',
  establish: 'story',
  synchronize: 'story',
}

/**
 * The network within bounds. Notifications are part of the world, since newer ones replace older ones there, so the
 * checker's channels are empty.
 */
export function electionModel(bounds: ElectionBounds, variant?: Variant): ElectionModel {
  const coverage = new Coverage()
  variedQuorums(variant, { servers: votersOf(bounds.ensemble.quorums[0]!).length }, coverage)
  const network = { ...electionWithin(bounds, variedElection(variant, coverage)), coverage }
  // A variant's own goal replaces ELECTION-87, whose excuses would cover nearly all its states.
  const hasOwnGoal = variant?.goals?.some(({ model }) => model === 'election')
  return hasOwnGoal ? { ...network, goal: { ...network.goal!, excuse: () => null } } : network
}

/** The step of a variant's election, with its order of votes. */
export function variedElection(variant: Variant | undefined, coverage: Coverage): StepElection {
  const step = electionStep(coveredMachine(electionMachine, variant, coverage))
  return Object.assign(step, { order: voteOrderOf(varied(electionMachine, variant)) })
}

/** The network with another step function. */
export function electionWithin(bounds: ElectionBounds, step: StepElection): ElectionModel {
  const network = boundedElection(bounds, step)
  const { servers } = network
  const named = (sid: number): string => serverName(sid, bounds.ensemble)
  const names = servers.map(({ sid }) => named(sid))
  const processOf = (sid: number): number => servers.findIndex((server) => server.sid === sid)
  return {
    name: 'election',
    processes: names,
    lanes: 1,
    initial: () => network.initial(),
    events: (process, local) => network.events(process, local),
    arrival: (from, _, notification) => ({
      type: 'NOTIFICATION',
      from: servers[from]?.sid ?? from,
      ...notification,
    }),
    closed: () => {
      throw new Error('the election model has no connections to close')
    },
    step: (process, local, event) => network.step(process, local, event),
    connections: () => [],
    view: (process, local) => network.view(process, local),
    reaches: () => true,
    worldSteps: (world, views) => network.worldSteps(world, views),
    recordNote: (world, process, note) => network.recordNote(world, process, note),
    // Grouped by what they read: the environment (`world`), one server (`each`), two (`pair`), one and the world (`known`).
    invariants: {
      world: Object.entries(stepRules).map(([rule, name]) => ({
        rule,
        name,
        broken: ({ broken }: ElectionWorld) => (broken?.rule === rule ? broken.found : null),
      })),
      each: serverInvariants.map(({ rule, name, broken }) => ({
        rule,
        name,
        broken: ({ process, local }) => broken(servers[process]!, local, step.order),
      })),
      pair: pairInvariants.map(({ rule, name, broken }) => ({
        rule,
        name,
        broken: ({ first, second }) => broken(first, second),
      })),
      known: knownInvariants.map(({ rule, name, broken }) => ({
        rule,
        name,
        broken: ({ process, local, world }) => broken(servers[process]!, local, world, processOf, step.order),
      })),
      views: [],
      all: wholeInvariants.map(({ rule, name, broken }) => ({
        rule,
        name,
        broken: ({ locals }) => broken(servers, locals),
      })),
    },
    goal: {
      rule: 'ELECTION-87',
      name: 'one server leads, and all others that are up follow or observe it',
      holds: (world, views) => network.isSettled(world, views),
      endures: (_, views) => network.endures(views),
      // The first server to settle in the last round is cut off until others follow, so nearly every state leads to an excuse.
      excuse(world, views) {
        if (network.isCutOff(views)) return 'no round'
        return network.isFresh(world, views) || network.isFailover(world, views) ? null : 'last try'
      },
      isFailover: (world, views) => network.isFailover(world, views),
    },
    mayEnd: () => true,
    tell(process, _, event, step) {
      const { rules } = step
      const isOwn = event.type === 'NOTIFICATION' || event.type === 'RESEND' || event.type === 'SETTLE'
      const action = isOwn ? tellNotified(event, named) : event.type.toLowerCase()
      return {
        text: `${names[process]} ${action}`,
        rules,
        process,
        messages: messagesOf(process, event, step, processOf),
      }
    },
    tellMessage: formatNotification,
    show: (_, local) => showElection(local),
    showWorld: ({ channels }) =>
      Object.fromEntries(
        channels.flatMap((row, from) =>
          row.flatMap((waiting, to) =>
            waiting.length === 0
              ? []
              : [[channelName(names[from]!, names[to]!), waiting.map(formatNotification)]],
          ),
        ),
      ),
    stages: { ...worldStages, SETTLE: 'story', RESEND: 'story' },
  }
}

function messagesOf(
  process: number,
  event: ElectionEvent,
  { notes }: Step<ElectionLocal, Notification, ElectionNote>,
  processOf: (sid: number) => number,
): ToldMessage[] {
  const taken: ToldMessage[] =
    event.type === 'NOTIFICATION'
      ? [{ from: processOf(event.from), to: process, text: formatNotification(event), as: 'taken' }]
      : []
  const sent = notes.flatMap((note) => (note.type === 'sends' ? note.sends : []))
  return [
    ...taken,
    ...sent.map(({ to, notification }): ToldMessage => {
      return { from: process, to: processOf(to), text: formatNotification(notification), as: 'sent' }
    }),
  ]
}
