/**
 * Leader election and broadcast composed into one message-passing system, for `zoospec check --model composed`. It extends
 * `ensemble-network.ts`, in which an election is one atomic step, with the election's real messages.
 */
import type { Packet } from '../broadcast/broadcast-types.js'
import { firstLocal, queued, timeoutsOf } from '../election/process-state.js'
import type { StepElection } from '../election/step-election.js'
import type { Notification } from '../election/election-types.js'
import { formatNotification, showElection, tellNotified } from '../election/format-election.js'
import { composedInvariants } from './composed-invariants.js'
import {
  type ComposedEvent,
  type ComposedLocal,
  isCutOff,
  isNotified,
  type Message,
  notifications,
  type Parts,
  stepComposed,
  voterOf,
} from './composed-server.js'
import { type EnsembleSetup, ensembleNetwork } from './ensemble-network.js'
import { ofViews } from './ensemble-invariants.js'
import { type Machines, stepServer } from './ensemble-server.js'
import { formatPacket } from './format-ensemble.js'
import type { PossibleSteps, View, World } from './ensemble-world.js'
import { livenessOf } from './liveness.js'
import { serverName } from '../quorum/server-name.js'
import { showWorld } from './show-ensemble.js'
import { worldSteps } from './world-steps.js'

/** The members: as for the ensemble, with bounds for elections. */
export interface ComposedSetup extends Omit<EnsembleSetup, 'anyTie'> {
  /** The last round that a server can begin. */
  readonly rounds: number
  /** The number of notifications that a channel holds. */
  readonly capacity: number
}

export interface ComposedView extends View {
  /** Whether it is in its last possible round, or past it. */
  readonly isOutOfRounds: boolean
  /** Present if it would look again, but has no round left. */
  readonly isCutOff?: true
}

/** The servers without their elections. Their steps of the world, their invariants and their goal aren't used. */
type Broadcast = Omit<ReturnType<typeof ensembleNetwork>, 'worldSteps' | 'invariants' | 'goal'>

export function composedNetwork(
  machines: Machines,
  stepElection: StepElection,
  setup: ComposedSetup,
  broadcast: Broadcast = ensembleNetwork(machines, { ...setup, anyTie: false }),
) {
  const { ensemble } = broadcast
  const voters = broadcast.initial().locals.map(voterOf)
  const parts = voters.map((voter, process): Parts => ({
    voter,
    stepElection,
    stepServer: (server, event) => broadcast.step(process, server, event),
    rounds: setup.rounds,
  }))

  return {
    name: 'composed',
    processes: broadcast.processes,
    lanes: 2,
    // ELECTION-75, ENSEMBLE-45: notifications wait for connections, and use other ones than packets.
    mail: {
      lane: notifications,
      queue: (waiting: readonly Message[], newest: Message): readonly Message[] =>
        queued(waiting as readonly Notification[], newest as Notification, setup.capacity),
    },
    refusalRule: broadcast.refusalRule,
    lossRule: broadcast.lossRule,

    /** ENSEMBLE-40: every server is down. */
    initial() {
      const { locals, world } = broadcast.initial()
      const down = locals.map((server) => stepServer(machines, server, { type: 'CRASH' })!.server)
      const elections = voters.map((voter) => firstLocal(stepElection, voter))
      return {
        locals: down.map((server, at): ComposedLocal => ({ election: elections[at]!, server })),
        world,
      }
    },

    events: (process: number, { election, server }: ComposedLocal): readonly ComposedEvent[] => [
      ...(timeoutsOf(stepElection, voters[process]!, election) as readonly ComposedEvent[]),
      ...broadcast.events(process, server),
    ],
    isTimer: broadcast.isTimer,
    arrival(from: number, lane: number, message: Message): ComposedEvent {
      if (lane !== notifications) return broadcast.arrival(from, lane, message as Packet)
      return { type: 'NOTIFICATION', from: from + 1, ...(message as Notification) }
    },
    closed: broadcast.closed,
    step: (process: number, local: ComposedLocal, event: ComposedEvent) =>
      stepComposed(parts[process]!, local, event),

    isBusy: (process: number, { election, server }: ComposedLocal, lane: number): boolean =>
      lane === notifications ? election.value === 'stopped' : broadcast.isBusy(process, server),
    connections: (process: number, { server }: ComposedLocal) => broadcast.connections(process, server),
    view: (process: number, local: ComposedLocal): ComposedView => ({
      ...broadcast.view(process, local.server),
      isOutOfRounds: local.election.round >= setup.rounds || isCutOff(local),
      ...(isCutOff(local) && { isCutOff: true }),
    }),
    reaches: broadcast.reaches,
    isSilent: broadcast.isSilent,
    worldSteps: worldSteps(ensemble) as readonly PossibleSteps<World, ComposedView>[],
    recordNote: broadcast.recordNote,
    invariants: { ...composedInvariants(voters, stepElection.order), views: ofViews(ensemble) },

    goal: {
      ...livenessOf(ensemble, true),
      // A server that is refused in its last round can't look again. Until then, that round must not hang.
      excuse(_: World, views: readonly ComposedView[]): 'no round' | 'last try' | null {
        if (views.some((view) => view.isCutOff)) return 'no round'
        return views.some((view) => view.isOutOfRounds) ? 'last try' : null
      },
    },
    mayEnd: broadcast.mayEnd,

    tell(
      process: number,
      before: ComposedLocal,
      event: ComposedEvent,
      step: { readonly local: ComposedLocal; readonly rules: readonly string[] },
    ) {
      const { local, rules } = step
      if (!isNotified(event))
        return broadcast.tell(process, before.server, event, { local: local.server, rules })
      const named = (sid: number): string => serverName(sid, ensemble)
      return { text: `${named(process + 1)} ${tellNotified(event, named)}`, rules, process }
    },
    tellMessage: (message: Message): string =>
      'round' in message ? formatNotification(message) : formatPacket(message),
    show: (process: number, { election, server }: ComposedLocal) => ({
      ...broadcast.show(process, server),
      ...showElection(election),
    }),
    showWorld,
  }
}
