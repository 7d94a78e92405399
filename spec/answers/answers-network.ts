/** Extends `ensemble-network.ts` with clients and the replies to their writes, reads and syncs, for `zoospec check --model answers`. */
import { ensembleNetwork, type EnsembleSetup, type Seen } from '../ensemble/ensemble-network.js'
import type { Server } from '../ensemble/ensemble-server.js'
import { type PossibleSteps, type View, viewOf, type World } from '../ensemble/ensemble-world.js'
import { ofTheirServers } from '../ensemble/server-invariants.js'
import { addedFields, showFields } from '../notation/added-fields.js'
import { serverName } from '../quorum/server-name.js'
import {
  type AnsweringEvent,
  type AnsweringMachines,
  type AnsweringServer,
  isOfClients,
  type Parts,
  stepAnswering,
  type ToClients,
  withClients,
} from './answering-server.js'
import { newAnswers } from './answers-machine.js'
import {
  type AnswersStep,
  type AnswersWorld,
  areAnswered,
  learnOfClients,
  nameOf,
  newClients,
  ofAnswers,
  requests,
  showClients,
} from './answers-world.js'

export interface AnswersSetup extends Pick<EnsembleSetup, 'servers' | 'observers' | 'quorums' | 'without'> {
  readonly clients: number
  /** See {@link AnswersWorld.recordsMissed}. */
  readonly recordsMissed?: boolean
}

/** An ensemble in which one server leads and all others follow it. */
interface AtRest {
  readonly locals: readonly Server[]
  readonly world: World
}

/** @param start computes the initial state, in which all servers are synchronized */
export function answersNetwork(
  machines: AnsweringMachines,
  { clients, recordsMissed = false, ...setup }: AnswersSetup,
  start: (network: ReturnType<typeof ensembleNetwork>) => AtRest,
) {
  const network = ensembleNetwork(machines, { ...setup, history: 0, snap: false, anyTie: true })
  const { ensemble } = network
  const all = [...ensemble.participants, ...ensemble.observers]
  const parts = all.map((_, process): Parts => ({
    machines,
    stepServer: (server, event) => network.step(process, server, event),
    connections: (server) => network.connections(process, server),
  }))
  const others = network.worldSteps as unknown as readonly PossibleSteps<AnswersWorld, View, AnswersStep>[]

  const possibleSteps: readonly PossibleSteps<AnswersWorld, View, AnswersStep>[] = [
    ...others,
    ...all.map(
      (sid) => (world: AnswersWorld, views: readonly View[]) =>
        requests(world, viewOf(views, sid), ensemble, sid),
    ),
  ]

  return {
    ...network,
    name: 'answers',

    initial() {
      const { locals, world } = start(network)
      const known: AnswersWorld = {
        ...world,
        clients: newClients(clients),
        ...(recordsMissed ? { recordsMissed } : {}),
      }
      return { locals: locals.map((server, process) => withClients(parts[process]!, server)), world: known }
    },

    // A server's spontaneous events: the ensemble's, and an ANSWER for each client that it can answer now.
    events: (process: number, local: AnsweringServer): readonly AnsweringEvent[] => [
      ...network.events(process, local.server),
      ...[...new Set(local.clients.waiting.map(({ client }) => client))]
        .map((client) => ({ type: 'ANSWER' as const, client }))
        .filter((event) => stepAnswering(parts[process]!, local, event) !== null),
    ],
    step: (process: number, local: AnsweringServer, event: AnsweringEvent) =>
      stepAnswering(parts[process]!, local, event),

    isBusy: (process: number, { server }: AnsweringServer): boolean => network.isBusy(process, server),
    connections: (process: number, { server }: AnsweringServer) => network.connections(process, server),
    view: (process: number, { server }: AnsweringServer): View => network.view(process, server),

    worldSteps: possibleSteps,

    recordNote: (world: AnswersWorld, process: number, said: Seen | ToClients): AnswersWorld =>
      said.type === 'answered' || said.type === 'gone'
        ? learnOfClients(world, process + 1, said)
        : { ...network.recordNote(world, process, said), clients: world.clients },

    invariants: invariantsOf(network.invariants),

    goal: {
      rule: 'SERVICE-12',
      name: 'each client gets its answers, or loses its connection',
      holds: (world: AnswersWorld): boolean => areAnswered(world),
      // The goal must always be reachable without restarting a server or healing a link. `lacks` explains a failure.
      endures: (): boolean => true,
      lacks: ({ clients: known }: AnswersWorld): string => {
        const at = known.findIndex(({ waiting }) => waiting.length > 0)
        const { server, waiting } = known[at]!
        return `client ${at + 1} waits for ever for the answer to ${nameOf(waiting[0]!)}, and its connection to ${serverName(server, ensemble)} works`
      },
    },

    tell(
      process: number,
      before: AnsweringServer,
      event: AnsweringEvent,
      { local, rules }: { readonly local: AnsweringServer; readonly rules: readonly string[] },
    ) {
      if (!isOfClients(event))
        return network.tell(process, before.server, event, { local: local.server, rules })
      const who = serverName(process + 1, ensemble)
      const next = before.clients.waiting.find(({ client }) => client === event.client)
      const text =
        event.type === 'ASK'
          ? `${who} gets ${nameOf(event)} of client ${event.client}`
          : `${who} answers ${next === undefined ? 'nothing' : nameOf(next)} of client ${event.client}`
      return { text, rules, process }
    },
    show: (process: number, { server, clients: known }: AnsweringServer) => ({
      ...network.show(process, server),
      ...(known.waiting.length === 0
        ? {}
        : {
            clients: known.waiting.map(
              (each) => `${nameOf(each)} of client ${each.client}${each.isReady ? ', ready' : ''}`,
            ),
          }),
      ...(known.syncs.length === 0
        ? {}
        : { 'syncs that wait': known.syncs.map(({ from }) => serverName(from, ensemble)) }),
      ...showFields(addedFields(known, Object.keys(newAnswers(known.sid)))),
    }),
    showWorld: (world: AnswersWorld) => ({ ...network.showWorld(world), ...showClients(world) }),
  }
}

/** Adapts the ensemble's invariants to servers with clients. Those about replies replace the ensemble's of the same rule. */
function invariantsOf(of: ReturnType<typeof ensembleNetwork>['invariants']) {
  const ownRules = ofAnswers.map(({ rule }) => rule)
  return {
    ...of,
    ...ofTheirServers<AnsweringServer>(of),
    world: [...of.world.filter(({ rule }) => !ownRules.includes(rule)), ...ofAnswers],
  }
}
