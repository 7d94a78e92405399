/**
 * A member of an ensemble with its clients, as one step: the machines of `ensemble` handle an event, and `answers` learns what it
 * means for the clients. Both belong to one step, because nobody can observe anything in between.
 */
import type { Sid, Zxid } from '../broadcast/zxid.js'
import { isServing } from '../ensemble/ensemble-invariants.js'
import { isBehind, type Seen } from '../ensemble/ensemble-network.js'
import type { Event, Machines, Server, Stepper } from '../ensemble/ensemble-server.js'
import type { Packet, Txn } from '../broadcast/broadcast-types.js'
import {
  type Answer,
  type AnswersContext,
  type AnswersEvent,
  type Asked,
  newAnswers,
  type Stage,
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

export type AnsweringMachines = Machines & { readonly answers: Stepper<AnswersContext, AnswersEvent> }

/** A server's step in the ensemble's network. */
export interface ServerStep {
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
  const taken = parts.stepServer(local.server, event)
  if (taken === null) return null
  // ENSEMBLE-55: a process that ends closes all connections.
  if (taken.local.life === 'down')
    return { ...taken, local: withoutClients(parts, taken.local), notes: [...taken.notes, { type: 'gone' }] }
  return followedBy(parts, local, taken, consequences(local.server, event, taken.local))
}

function answered(parts: Parts, local: AnsweringServer, client: number): AnsweringStep | null {
  const event = { type: 'ANSWER', client, tree: treeOf(local.server) } as const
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
  if (!isServing(server) || answering === 'away') return null
  const event = { ...request, leader: leaderOf(server), proposed: lastProposed(server), tree: treeOf(server) }
  const canTake = parts.machines.answers.can(answering, clients, event)
  const taken =
    request.kind === 'write'
      ? parts.stepServer(server, { type: 'CLIENT', request: request.request })
      : unchanged(server)
  if (canTake && taken !== null)
    return followedBy(parts, local, taken, [event, ...written(server, taken.local)])
  const isBusy = clients.waiting.length > 0 || isBehind(server)
  return isBusy ? null : followedBy(parts, local, unchanged(server), canTake ? [event] : [])
}

const unchanged = (server: Server): ServerStep => ({
  local: server,
  sends: [],
  closes: [],
  notes: [],
  rules: [],
})

/** What a step of the server's other machines means for its clients. */
function consequences(before: Server, event: Event, after: Server): readonly AnswersEvent[] {
  if (!isServing(after)) return isServing(before) ? [{ type: 'LEFT' }] : []
  if (!isServing(before)) return [begins(after)]
  return [
    ...written(before, after),
    ...(event.type === 'SYNC' ? [{ ...event, proposed: lastProposed(after) }] : []),
    ...(event.type === 'CLOSED' ? [event] : []),
  ]
}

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

const stages: readonly (readonly [Stage, (server: Server) => readonly Txn[]])[] = [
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
  const told = tell(parts, { ...before, server: taken.local }, events)
  const connected = parts.connections(taken.local)
  const syncs = told.syncsTo.filter((sid) => connected.includes(sid - 1))
  return {
    ...taken,
    local: told.local,
    sends: [
      ...taken.sends,
      ...syncs.map((sid) => ({ to: sid - 1, lane: 0, message: { type: 'SYNC' as const } })),
    ],
    notes: [
      ...taken.notes,
      ...told.answers.map((answer) => ({ type: 'answered' as const, ...answer })),
      ...(before.answering !== 'away' && told.local.answering === 'away' ? [{ type: 'gone' as const }] : []),
    ],
    rules: [...taken.rules, ...told.rules],
  }
}

interface Told {
  readonly local: AnsweringServer
  readonly answers: readonly Answer[]
  readonly syncsTo: readonly Sid[]
  readonly rules: readonly string[]
}

/** The machine `answers` after some events. It ignores those that none of its transitions takes. */
function tell({ machines }: Parts, local: AnsweringServer, events: readonly AnswersEvent[]): Told {
  return events.reduce<Told>(
    (told, event) => {
      const { answering, clients } = told.local
      const taken = machines.answers.step(answering, clients, event)
      if (taken === null) return told
      const { answers, syncsTo } = taken.context
      return {
        local: {
          ...told.local,
          answering: taken.value,
          clients: { ...taken.context, answers: [], syncsTo: [] },
        },
        answers: [...told.answers, ...answers],
        syncsTo: [...told.syncsTo, ...syncsTo],
        rules: [...told.rules, ...taken.transition.rules],
      }
    },
    { local, answers: [], syncsTo: [], rules: [] },
  )
}

/** The last transaction that a server has applied. */
const treeOf = ({ peer }: Server): Zxid => peer.database.txns.at(-1)?.zxid ?? 0

const leaderOf = (server: Server): Sid => (server.life === 'following' ? server.peer.leader : server.peer.sid)

const lastProposed = (server: Server): Zxid =>
  server.life === 'leading' ? (server.peer.outstanding.at(-1)?.txn.zxid ?? 0) : 0
