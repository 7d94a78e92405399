/** Extends `ensemble-network.ts` with dynamic reconfiguration, for the model checker. Each server has its own view of the configuration. */
import type { Configuration, Ensemble, Members } from '../broadcast/broadcast-types.js'
import type { Sid } from '../broadcast/zxid.js'
import { ensembleNetwork, type EnsembleSetup, type Seen } from '../ensemble/ensemble-network.js'
import { type Event, type Machines, newServer, type Server } from '../ensemble/ensemble-server.js'
import { type PossibleSteps, none, type World } from '../ensemble/ensemble-world.js'
import { formatMembers } from '../ensemble/format-ensemble.js'
import { worldSteps } from '../ensemble/world-steps.js'
import { changingInvariants, droppedEarly, wentBack } from './changing-invariants.js'
import { canGoOn } from './changing-liveness.js'
import { type ChangingStep, electionsByOwnLists, type OwnView } from './own-elections.js'

export interface ChangingSetup
  extends Pick<EnsembleSetup, 'snap' | 'anyTie' | 'without'>, Partial<Pick<EnsembleSetup, 'history'>> {
  /** All servers, members or not, have sids from 1 on. */
  readonly servers: number
  /** The members at first, and those that clients ask for, one after the other. */
  readonly members: readonly [Members, ...Members[]]
  /** A server that is no member at first adds itself to its own first list, as a voter. */
  readonly ownLists?: boolean
}

export function changingNetwork(machines: Machines, { members, ownLists = false, ...setup }: ChangingSetup) {
  const network = ensembleNetwork(machines, { history: 0, ...setup, observers: 0 })
  const all = Array.from({ length: setup.servers }, (_, at): Sid => at + 1)
  const first: Configuration = { version: 0, ...members[0] }
  const ensemble: Ensemble = { ...network.ensemble, ...first, pending: null }
  const firstListOf = (sid: Sid): Ensemble =>
    ownLists && ![...first.participants, ...first.observers].includes(sid)
      ? { ...ensemble, participants: [...first.participants, sid] }
      : ensemble

  const withoutElections: readonly PossibleSteps<World, OwnView, ChangingStep>[] = [
    ...worldSteps(network.ensemble),
    (world, views) => reconfigurations(world, views, members),
    (world, views) => competingRequests(world, views, members, setup.servers),
  ]

  return {
    ...network,
    name: 'reconfiguration',
    ensemble,

    initial() {
      const { world } = network.initial()
      return { world, locals: all.map((sid) => newServer(sid, firstListOf(sid), world.committed)) }
    },

    step(process: number, server: Server, event: Event) {
      const taken = network.step(process, server, event)
      if (taken === null) return null
      const wrong = Object.entries({
        'RECONFIGURATION-83': wentBack(server.peer.ensemble, taken.local.peer.ensemble),
        'RECONFIGURATION-41': droppedEarly(server, taken.local),
      }).flatMap(([rule, found]): readonly Seen[] =>
        found === null ? [] : [{ type: 'broken', rule, found }],
      )
      return wrong.length === 0 ? taken : { ...taken, notes: [...taken.notes, ...wrong] }
    },

    view: (process: number, server: Server): OwnView => ({
      ...network.view(process, server),
      knows: server.peer.ensemble,
      ...earlierVoters(server),
    }),

    worldSteps: [...electionsByOwnLists(all, setup.anyTie), ...withoutElections],
    withoutElections,

    // RECONFIGURATION-81: the invariants of a static ensemble hold too.
    invariants: {
      ...network.invariants,
      world: [...network.invariants.world, ...changingInvariants.world],
      each: [...network.invariants.each, ...changingInvariants.each],
      known: [...network.invariants.known, ...changingInvariants.known(ensemble)],
      views: changingInvariants.views(ensemble),
    },
    goal: { ...network.goal, ...canGoOn },
  }
}

function earlierVoters(server: Server): Pick<OwnView, 'alsoNeeds'> {
  const oldest = server.life === 'leading' ? server.peer.outstanding[0] : undefined
  return oldest?.earlier === undefined ? {} : { alsoNeeds: oldest.earlier }
}

/** RECONFIGURATION-10: a client asks a leader for the members that come next. */
function reconfigurations(
  world: World,
  views: readonly OwnView[],
  members: readonly Members[],
): readonly ChangingStep[] {
  return views.flatMap(({ life, knows }, at): readonly ChangingStep[] => {
    const next = members[members.findIndex((each) => formatMembers(each) === formatMembers(knows)) + 1]
    if (life !== 'leading' || next === undefined) return []
    return [asking(world, at + 1, next, 'reconfigure')]
  })
}

/**
 * Requests that the leader has to refuse (RECONFIGURATION-11): other members while some are pending, and a list whose
 * addresses are wrong. Nobody answers there, so its servers have sids that no server has.
 */
function competingRequests(
  world: World,
  views: readonly OwnView[],
  members: readonly [Members, ...Members[]],
  servers: number,
): readonly ChangingStep[] {
  const [first] = members
  const oneWrong = { ...first, participants: [...first.participants, servers + 1] }
  const allWrong = { ...first, participants: [servers + 1, servers + 2] }
  const distinct = new Map([...members, oneWrong].map((each) => [formatMembers(each), each]))
  return views.flatMap(({ life, knows }, at): readonly ChangingStep[] => {
    if (life !== 'leading') return []
    const { pending } = knows
    const others = pending
      ? [...distinct.values()].filter((each) => formatMembers(each) !== formatMembers(pending))
      : [allWrong]
    return others.map((each) => asking(world, at + 1, each, 'compete', servers))
  })
}

function asking(
  world: World,
  server: Sid,
  members: Members,
  as: 'reconfigure' | 'compete',
  servers = Infinity,
): ChangingStep {
  const request = world.requests + 1
  const wrong = members.participants.filter((sid) => sid > servers)
  const where = wrong.length === 0 ? '' : `, with a wrong address for ${wrong.join(' and ')}`
  const who = as === 'compete' ? 'another client' : 'a client'
  return {
    ...none,
    action: { do: as, server, members },
    isRepair: true,
    world: { ...world, requests: request },
    events: [{ process: server - 1, event: { type: 'RECONFIG', request, members } }],
    text: `${who} asks server ${server} for the members ${formatMembers(members)}${where}`,
    rules: ['RECONFIGURATION-10'],
  }
}
