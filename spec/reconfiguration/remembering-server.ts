/**
 * Runs the history machine beside a server's other machines, for `operated-network.ts`. It derives that machine's events from
 * the server's steps, and adds the fields of HISTORY-40 to the server's packets.
 */
import type { Packet } from '../broadcast/broadcast-types.js'
import { quorumsOf } from '../broadcast/ensemble-quorums.js'
import { isNewVoter } from '../broadcast/members.js'
import { lastLogged } from '../broadcast/store.js'
import { makeZxid, type Sid } from '../broadcast/zxid.js'
import { isServing } from '../ensemble/ensemble-invariants.js'
import type { ensembleNetwork } from '../ensemble/ensemble-network.js'
import type { Event, Server } from '../ensemble/ensemble-server.js'
import type { History } from '../history/history.js'
import type { HistoryContext, HistoryEvent, HistoryMachine } from '../history/history-machine.js'
import type { Remembered } from '../history/history-invariants.js'
import { isEqual } from '../notation/is-equal.js'
import { type MachineState, stepper } from '../notation/stepper.js'
import { isQuorum, type QuorumSystem, votersOf } from '../quorum/quorum.js'
import type { OwnView } from './own-elections.js'

export interface Memory extends MachineState<HistoryContext>, Pick<Remembered, 'servedBefore'> {
  /** Tells the terms of a server apart that leads in the same epoch again, after it has lost its data. */
  readonly incarnation: number
}

export type RememberingServer = Server & { readonly memory?: Memory }

/** `last` is the last zxid of a server that looks or leads. */
export type RememberingView = OwnView & Remembered & { readonly memory: Memory; readonly last: number }

type Network = Pick<ReturnType<typeof ensembleNetwork>, 'step'>
type Step = NonNullable<ReturnType<Network['step']>>

/** The fields that LEADERINFO gains. The real leader sends its list in NEWLEADER, but it is the same throughout a term. */
interface Offer {
  readonly history: History
  readonly list: QuorumSystem
}

export function rememberingServers(network: Network, machine: HistoryMachine) {
  const history = stepper(machine)
  const blank: Memory = { ...history.initial(), incarnation: 0, servedBefore: [] }

  /** An event without a transition changes nothing. */
  function take(memory: Memory, event: HistoryEvent) {
    const taken = history.step(memory.value, memory.context, event)
    if (taken === null) return { memory, isRefused: false, rules: [] }
    const { value, context, transition } = taken
    const isRefused = transition.actions.includes('refuse')
    return { memory: { ...memory, value, context }, isRefused, rules: transition.rules }
  }

  const refuses = ({ memory, last }: RememberingView, leader: RememberingView): boolean =>
    take(memory, { type: 'OFFER', leader: historyOf(leader), list: listOf(leader.knows), last }).isRefused

  return {
    /** The memory of a member that begins to look for its first leader. */
    first: (server: Server): RememberingServer => ({
      ...server,
      memory: server.life === 'down' ? blank : take(blank, { type: 'START', last: 0 }).memory,
    }),

    /** An operator changes the files of a stopped server. Without an event, they are all deleted. */
    operate(server: RememberingServer, incarnation: number, event?: HistoryEvent): RememberingServer {
      const memory = event === undefined ? blank : take(server.memory!, event).memory
      const servedBefore = event?.type === 'OVERRIDE' ? memory.servedBefore : []
      return { ...server, memory: { ...memory, incarnation, servedBefore } }
    },

    /** The history machine decides first, because it can refuse a start or a leader. */
    step(process: number, server: RememberingServer, event: Event): Step | null {
      const question = askFirst(server, event)
      const decided = question && take(server.memory!, question)
      if (decided?.isRefused === true && event.type === 'START')
        return { local: server, sends: [], closes: [], notes: [], rules: decided.rules, did: '' }
      const taken = network.step(process, server, decided?.isRefused === true ? { type: 'GIVE_UP' } : event)
      if (taken === null) return null
      const memory = listEvents(server, event, taken.local).reduce(
        (before, each) => take(before, each).memory,
        decided?.memory ?? server.memory!,
      )
      const local = withMemory(taken.local, memory)
      const sends = taken.sends.map((send) => ({ ...send, message: withHistory(send.message, local) }))
      return { ...taken, local, sends, rules: [...(decided?.rules ?? []), ...taken.rules] }
    },

    view({ life, peer, memory }: RememberingServer, view: OwnView): RememberingView {
      return {
        ...view,
        // HISTORY-31b: a server that had no vote under its last leader doesn't compete with its data.
        ...(isNewVoter(peer.ensemble, peer.sid) && { epoch: 0, zxid: 0 }),
        memory: memory!,
        last: life === 'looking' || life === 'leading' ? peer.database.lastProcessed : 0,
        term: memory!.context.terms.at(-1)?.id,
        tree: view.isServing ? peer.database.txns.map(({ request }) => request) : null,
        servedBefore: memory!.servedBefore,
      }
    },

    refuses,

    /** HISTORY-22, ELECTION-22b, HISTORY-32: whether a looking server may vote for a candidate whose data is recent enough. */
    supports: (voter: RememberingView, candidate: RememberingView, sid: Sid): boolean =>
      !refuses(voter, candidate) &&
      (voter.acceptedEpoch > 0 || candidate.epoch === 0 || isInEveryQuorum(candidate.memory, sid)),
  }
}

const listOf = (ensemble: Server['peer']['ensemble']): QuorumSystem => quorumsOf(ensemble, 'epoch')

const historyOf = ({ memory, last }: RememberingView): History => ({ terms: memory.context.terms, last })

const isInEveryQuorum = ({ context: { lists } }: Memory, sid: Sid): boolean =>
  lists.length > 0 &&
  lists.every(
    (list) =>
      !isQuorum(
        list,
        votersOf(list).filter((other) => other !== sid),
      ),
  )

function askFirst({ peer }: Server, event: Event): HistoryEvent | undefined {
  if (event.type === 'START') return { type: 'START', last: lastLogged(peer.disk) }
  if (event.type !== 'LEADERINFO' || event.epoch < peer.disk.acceptedEpoch) return undefined
  const { history: leader, list } = event as unknown as Offer
  return { type: 'OFFER', leader, list, last: peer.database.lastProcessed }
}

/** The events of the history machine that a server's step implies, in order. */
function listEvents(before: RememberingServer, event: Event, after: Server): readonly HistoryEvent[] {
  const [was, { disk, database, ensemble, sid }] = [before.peer.disk, after.peer]
  const events: HistoryEvent[] = []
  if (after.life === 'leading' && disk.acceptedEpoch > was.acceptedEpoch) {
    const id = 10_000 * before.memory!.incarnation + 10 * disk.acceptedEpoch + sid
    const first = makeZxid(disk.acceptedEpoch, 0)
    events.push({ type: 'LEAD', id, first, last: database.lastProcessed, list: listOf(ensemble) })
  }
  if (disk.snapshot !== was.snapshot || disk.log.length > was.log.length) events.push({ type: 'RECEIVED' })
  const storesEpoch =
    before.life === 'following'
      ? before.state === 'synchronization.writingEpoch' && event.type === 'WRITE'
      : before.life === 'leading' && disk.currentEpoch > was.currentEpoch
  if (storesEpoch || isServing(after)) events.push({ type: 'SYNCHRONIZED' })
  if (isServing(after)) events.push({ type: 'ESTABLISHED' })
  const zxid = servedFromDisk(after).at(-1)?.zxid
  if (zxid !== undefined) events.push({ type: 'COMMITTED', zxid })
  if (after.life === 'looking') events.push({ type: 'LEFT' })
  if (after.life === 'down') events.push({ type: 'CRASH' })
  return events
}

const servedFromDisk = (server: Server) =>
  isServing(server)
    ? server.peer.database.txns.filter(({ zxid }) => zxid <= lastLogged(server.peer.disk))
    : []

/** HISTORY-31a: the server counts by the remembered lists too, if any of them differs from its own. */
function withMemory(server: Server, memory: Memory): RememberingServer {
  const { ensemble } = server.peer
  const { lists } = memory.context
  const previous = lists.every((list) => isEqual(list, listOf(ensemble))) ? [] : lists
  const servedBefore = [
    ...new Set([...memory.servedBefore, ...servedFromDisk(server).map(({ request }) => request)]),
  ]
  const peer = { ...server.peer, ensemble: { ...ensemble, previous } }
  return { ...server, peer, memory: { ...memory, servedBefore } } as RememberingServer
}

function withHistory(packet: Packet, { peer, memory }: RememberingServer): Packet {
  const { offer } = memory!.context
  if (packet.type === 'ACKEPOCH' && offer!.needsSnapshot) return { ...packet, needsSnapshot: true }
  if (packet.type !== 'LEADERINFO') return packet
  const offered: Offer = {
    history: { terms: offer!.terms, last: peer.database.lastProcessed },
    list: offer!.list,
  }
  return { ...packet, ...offered }
}
