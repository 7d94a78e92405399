/**
 * The step function of one server in `answers-network.ts`: the replication machines of `spec/ensemble` handle an event, and
 * `answers-machine.ts` then updates the clients' pending requests. The step is atomic, because nothing can observe its middle.
 */
import type { Sid, Zxid } from '../broadcast/zxid.js'
import { isServing } from '../ensemble/ensemble-invariants.js'
import { isBehind, type Seen } from '../ensemble/ensemble-network.js'
import type { Event, Machines, Server, Stepper } from '../ensemble/ensemble-server.js'
import type { Packet, Send, Txn } from '../broadcast/broadcast-types.js'
import { isOfSpec } from '../ensemble/added-to-servers.js'
import { type AddedEvents, type ClientSync, type Role, sentBy } from './added-events.js'
import {
  type Answer,
  type AnswersContext,
  type AnswersEvent,
  type Asked,
  newAnswers,
  type WriteProgress,
} from './answers-machine.js'

export interface AnsweringServer {
  readonly server: Server
  /** The state of its machine `answers`. */
  readonly answering: string
  readonly clients: AnswersContext
}

export type AnsweringEvent =
  | Event
  | ({ readonly type: 'ASK' } & Asked)
  | { readonly type: 'ANSWER'; readonly client: number }

/** What the world learns: a client gets an answer, or all clients of a server lose their connections. */
export type ToClients = ({ readonly type: 'answered' } & Answer) | { readonly type: 'gone' }

export type AnsweringMachines = Machines & {
  readonly answers: Stepper<AnswersContext, AnswersEvent>
  readonly added?: AddedEvents
}

/** A server's step in the ensemble's network. */
interface ServerStep {
  readonly local: Server
  readonly sends: readonly {
    readonly to: number
    readonly lane: number
    readonly message: Packet
    readonly isLast?: boolean
  }[]
  readonly closes: readonly number[]
  readonly notes: readonly Seen[]
  readonly rules: readonly string[]
}

export interface AnsweringStep extends Omit<ServerStep, 'local' | 'notes'> {
  readonly local: AnsweringServer
  readonly notes: readonly (Seen | ToClients)[]
}

export interface Parts {
  readonly machines: AnsweringMachines
  stepServer(server: Server, event: Event): ServerStep | null
  /** The processes to which a server is connected. */
  connections(server: Server): readonly number[]
}

export const isOfClients = (
  event: AnsweringEvent,
): event is Extract<AnsweringEvent, { readonly type: 'ASK' | 'ANSWER' }> =>
  event.type === 'ASK' || event.type === 'ANSWER'

function withoutClients({ machines }: Parts, server: Server): AnsweringServer {
  const clients = newAnswers(server.peer.sid)
  const { value, context } = machines.answers.initial?.(clients) ?? { value: 'away', context: clients }
  return { server, answering: value, clients: context }
}

/** A server that may serve already. */
export const withClients = (parts: Parts, server: Server): AnsweringServer =>
  isServing(server)
    ? tell(parts, withoutClients(parts, server), [begins(server)]).local
    : withoutClients(parts, server)

/** The server after an event, or null if no rule allows it. */
export function stepAnswering(
  parts: Parts,
  local: AnsweringServer,
  event: AnsweringEvent,
): AnsweringStep | null {
  if (event.type === 'ANSWER') return answered(parts, local, event.client)
  if (event.type === 'ASK') return asked(parts, local, event)
  const taken = parts.stepServer(local.server, event) ?? passedByRole(parts, local, event)
  if (taken === null) return null
  // ENSEMBLE-55: a process that ends closes all connections.
  if (taken.local.life === 'down')
    return { ...taken, local: withoutClients(parts, taken.local), notes: [...taken.notes, { type: 'gone' }] }
  return followedBy(parts, local, taken, [
    ...consequences(local.server, event, taken.local),
    ...(isForAnswers(parts, event) ? [event as AnswersEvent] : []),
  ])
}

/** Whether an event is the arrival of a packet for which a variant has given `answers` a transition. */
const isForAnswers = ({ machines }: Parts, event: { readonly type: string }): boolean =>
  'from' in event && machines.added?.answers.includes(event.type) === true

/** A new packet needs no transition in the role's machine if `answers` takes it. */
function passedByRole(parts: Parts, local: AnsweringServer, event: Event): ServerStep | null {
  const { server, answering, clients } = local
  if (!isForAnswers(parts, event) || isOfSpec(event as Packet)) return null
  const taken = parts.machines.answers.step(answering, clients, withRole(server, event as AnswersEvent))
  return taken === null ? null : unchanged(server)
}

function answered(parts: Parts, local: AnsweringServer, client: number): AnsweringStep | null {
  const event = withRole(local.server, { type: 'ANSWER', client, tree: treeOf(local.server) })
  if (!parts.machines.answers.can(local.answering, local.clients, event)) return null
  return followedBy(parts, local, unchanged(local.server), [event])
}

/**
 * ANSWERS-11: a write also goes to the role's machine, which proposes or forwards it. A busy server may read a request later; if an
 * idle one does nothing with it, nobody ever will.
 */
function asked(
  parts: Parts,
  local: AnsweringServer,
  request: { readonly type: 'ASK' } & Asked,
): AnsweringStep | null {
  const { server, answering, clients } = local
  const event = { ...request, leader: leaderOf(server), proposed: lastProposed(server), tree: treeOf(server) }
  const canTake = parts.machines.answers.can(answering, clients, withRole(server, event))
  // A machine that has ignored LEFT keeps its clients waiting, which the goal reports (ANSWERS-14).
  const isInRole = answering === 'leading' || answering === 'following'
  if (!isServing(server))
    return canTake && !isInRole ? followedBy(parts, local, takenOutOfService(server), [event]) : null
  if (!canTake && answering === 'away') return null
  const taken = askRole(parts, server, request)
  if (canTake && taken !== null)
    return followedBy(parts, local, taken, [
      event,
      ...written(server, taken.local),
      ...left(server, taken.local),
    ])
  const isBusy = clients.waiting.length > 0 || isBehind(server)
  return isBusy ? null : followedBy(parts, local, unchanged(server), canTake ? [event] : [])
}

function askRole(parts: Parts, server: Server, { kind, request }: Asked): ServerStep | null {
  if (kind === 'write') return parts.stepServer(server, { type: 'CLIENT', request })
  const sync: ClientSync = { type: 'CLIENT_SYNC', request }
  const added = parts.machines.added?.[server.life === 'leading' ? 'leader' : 'follower'] ?? []
  if (kind === 'read' || !added.includes(sync.type)) return unchanged(server)
  // Machines accept any event; only the types list them all.
  return parts.stepServer(server, sync as unknown as Event) ?? unchanged(server)
}

const unchanged = (server: Server): ServerStep => ({
  local: server,
  sends: [],
  closes: [],
  notes: [],
  rules: [],
})

const takenOutOfService = (server: Server): ServerStep => ({
  ...unchanged(server),
  notes: [
    {
      type: 'broken',
      rule: 'ANSWERS-10',
      found: `server ${server.peer.sid} takes a request, and doesn't serve`,
    },
  ],
})

/** What a step of the server's other machines means for its clients. */
function consequences(before: Server, event: Event, after: Server): readonly AnswersEvent[] {
  if (!isServing(after)) return left(before, after)
  if (!isServing(before)) return [begins(after)]
  return [
    ...written(before, after),
    ...(event.type === 'SYNC' ? [{ ...event, proposed: lastProposed(after) }] : []),
    ...(event.type === 'CLOSED' ? [event] : []),
  ]
}

const left = (before: Server, after: Server): readonly AnswersEvent[] =>
  isServing(before) && !isServing(after) ? [{ type: 'LEFT' }] : []

/** The writes that have reached a stage in a step. */
function written(before: Server, after: Server): readonly AnswersEvent[] {
  return stages.flatMap(([stage, of]) => {
    const known = new Set(of(before).map(({ request }) => request))
    return of(after)
      .filter(({ request }) => !known.has(request))
      .map(({ zxid, request }) => ({ type: 'WRITTEN' as const, stage, zxid, request }))
  })
}

const loggedOf = ({ peer }: Server): readonly Txn[] => [...peer.disk.snapshot.txns, ...peer.disk.log]

const stages: readonly (readonly [WriteProgress, (server: Server) => readonly Txn[]])[] = [
  ['proposed', (server) => [...loggedOf(server), ...server.peer.toLog]],
  ['logged', loggedOf],
  ['applied', ({ peer }) => peer.database.txns],
]

const begins = ({ life }: Server): AnswersEvent => ({ type: life === 'leading' ? 'LEAD' : 'FOLLOW' })

/** Both steps as one. Packets of the role's machine go first: a COMMIT comes before the SYNC that waits for it. */
function followedBy(
  parts: Parts,
  before: AnsweringServer,
  taken: ServerStep,
  events: readonly AnswersEvent[],
): AnsweringStep {
  const from = taken.local.peer.sid
  // A role reports to `answers` by a packet to its own server.
  const own = taken.sends.filter(
    ({ to, message }) => to === from - 1 && parts.machines.added?.answers.includes(message.type) === true,
  )
  const reports = own.map(({ message }) => ({ ...message, from }) as AnswersEvent)
  const told = tell(parts, { ...before, server: taken.local }, [...events, ...reports])
  const connected = parts.connections(taken.local)
  const sent = told.sends.filter(({ to }) => connected.includes(to - 1))
  return {
    ...taken,
    local: told.local,
    sends: [
      ...taken.sends.filter((each) => !own.includes(each)),
      ...sent.map(({ to, packet }) => ({ to: to - 1, lane: 0, message: packet })),
    ],
    notes: [
      ...taken.notes,
      ...told.answers.map((answer) => ({ type: 'answered' as const, ...answer })),
      ...(before.answering !== 'away' && told.local.answering === 'away' ? [{ type: 'gone' as const }] : []),
    ],
    rules: [...taken.rules, ...told.rules],
  }
}

interface ServerReaction {
  readonly local: AnsweringServer
  readonly answers: readonly Answer[]
  readonly sends: readonly Send[]
  readonly rules: readonly string[]
}

/** The machine `answers` after some events. It ignores those that none of its transitions takes. */
function tell({ machines }: Parts, local: AnsweringServer, events: readonly AnswersEvent[]): ServerReaction {
  return events.reduce<ServerReaction>(
    (told, event) => {
      const { answering, clients } = told.local
      const taken = machines.answers.step(answering, clients, withRole(local.server, event))
      if (taken === null) return told
      const { sends = [], ...context } = taken.context
      for (const sent of sends) refuseUnconnected(local.server, sent)
      return {
        local: {
          ...told.local,
          answering: taken.value,
          clients: { ...context, answers: [], syncsTo: [] },
        },
        answers: [...told.answers, ...context.answers],
        sends: [...told.sends, ...sentBy(taken.context)],
        rules: [...told.rules, ...taken.transition.rules],
      }
    },
    { local, answers: [], sends: [], rules: [] },
  )
}

/** A packet for which there can be no connection would be lost silently. */
function refuseUnconnected(server: Server, { to, packet }: Send): void {
  const { sid } = server.peer
  if (to === sid || (server.life === 'following' && to !== server.peer.leader))
    throw new Error(
      `machine answers: server ${sid} can't send ${packet.type} to server ${to}; its packets travel only between a leader and a learner. Send others from the machine follower or leader`,
    )
}

function withRole(server: Server, event: AnswersEvent): AnswersEvent & { readonly role: Role } {
  const all = server.life === 'leading' ? server.peer.learners : []
  const learners = all.filter(({ stage }) => stage === 'uptodate').map(({ sid }) => sid)
  const { ensemble } = server.peer
  return { ...event, role: { ensemble, leader: leaderOf(server), learners, proposed: lastProposed(server) } }
}

/** The last transaction that a server has applied. */
const treeOf = ({ peer }: Server): Zxid => peer.database.txns.at(-1)?.zxid ?? 0

const leaderOf = (server: Server): Sid => (server.life === 'following' ? server.peer.leader : server.peer.sid)

const lastProposed = (server: Server): Zxid =>
  server.life === 'leading' ? (server.peer.outstanding.at(-1)?.txn.zxid ?? 0) : 0
