/** Extends `ensemble-network.ts` with an operator who changes static member lists by rolling restarts (RECONFIGURATION-50). */
import type { Disk } from '../broadcast/broadcast-types.js'
import { makeZxid, type Sid } from '../broadcast/zxid.js'
import { isQuorumToJoin } from '../broadcast/ensemble-quorums.js'
import { withMembers } from '../broadcast/members.js'
import { emptyDisk } from '../broadcast/store.js'
import { ensembleNetwork, type Seen } from '../ensemble/ensemble-network.js'
import { type Machines, newServer, type Server } from '../ensemble/ensemble-server.js'
import { type PossibleSteps, counts, newWorld, sidsWhere, viewOf } from '../ensemble/ensemble-world.js'
import { worldSteps } from '../ensemble/world-steps.js'
import { historyInvariants } from '../history/history-invariants.js'
import type { HistoryMachine } from '../history/history-machine.js'
import { comesBack, lostBy, noWriteIsLost, oneEnsembleServes } from './operated-invariants.js'
import {
  type FileAct,
  type OperatedEvent,
  type OperatedStep,
  type OperatedWorld,
  operatorSteps,
} from './operator-steps.js'
import { electionsByOwnLists, type OwnView, type Supports } from './own-elections.js'
import { allOf, type Procedure, returningIn, serversOf } from './procedure.js'
import { rememberingServers } from './remembering-server.js'

/** @param history given if the servers keep the rules of the history and ELECTION-22b, which Apache's servers lack */
export function operatedNetwork(machines: Machines, procedure: Procedure, history?: HistoryMachine) {
  const { members } = procedure
  const all = Array.from({ length: Math.max(...serversOf(procedure)) }, (_, at): Sid => at + 1)
  // Snapshots make for fewer states, but only DIFF and TRUNC can mix two histories.
  const setup = { servers: all.length, observers: 0, history: 0, snap: history === undefined, anyTie: false }
  const network = ensembleNetwork(machines, setup)
  const first = withMembers(network.ensemble, members)
  const running = allOf(members)
  const remembering = history && rememberingServers(network, history)
  const servers = remembering ?? network

  /** Members look for a leader at first; others are down, and empty. */
  function firstServer(sid: Sid): Server {
    const server = newServer(sid, first, [])
    const found: Server = running.includes(sid) ? server : { life: 'down', peer: server.peer, stuck: false }
    return remembering?.first(found) ?? found
  }

  function operate(server: Server, act: FileAct, step: number): Server {
    const changed = { ...server, peer: { ...server.peer, disk: diskAfter[act](server.peer.disk) } } as Server
    if (remembering === undefined || act === 'delete logs') return changed
    return remembering.operate(changed, step, historyEvents[act])
  }

  const others = [
    ...electionsByOwnLists(all, setup.anyTie, remembering?.supports as Supports | undefined),
    ...worldSteps(network.ensemble),
  ] as unknown as readonly PossibleSteps<OperatedWorld, OwnView, OperatedStep>[]

  const possibleSteps: readonly PossibleSteps<OperatedWorld, OwnView, OperatedStep>[] = [
    operatorSteps(procedure),
    ...others.map(
      (steps) => (world: OperatedWorld, views: readonly OwnView[]) =>
        steps(world, views).filter((step) =>
          isPossible(step, world, views, remembering?.refuses as Refuses | undefined),
        ),
    ),
  ]

  return {
    ...network,
    name: 'members',

    initial: () => ({
      locals: all.map(firstServer),
      world: { ...newWorld([]), done: 0, stopped: all.filter((sid) => !running.includes(sid)) },
    }),

    step(process: number, server: Server, event: OperatedEvent) {
      switch (event.type) {
        case 'START_WITH': {
          const ensemble = withMembers(server.peer.ensemble, event.list)
          const given = { ...server, peer: { ...server.peer, ensemble } } as Server
          return servers.step(process, given, { type: 'START' })
        }
        case 'OPERATE': {
          const local = operate(server, event.act, event.step)
          return { local, sends: [], closes: [], notes: [], rules: [], did: '' }
        }
        default:
          return servers.step(process, server, event)
      }
    },

    view(process: number, server: Server): OwnView {
      const view = { ...network.view(process, server), knows: server.peer.ensemble }
      return remembering?.view(server, view) ?? view
    },

    worldSteps: possibleSteps,

    recordNote(world: OperatedWorld, process: number, seen: Seen): OperatedWorld {
      if (seen.type === 'broken' || seen.type === 'ignored' || seen.type === 'served') return world
      const found = lostBy(world, seen)
      const broken = world.broken ?? (found === null ? null : { rule: 'BROADCAST-71', found })
      // Past leaders and uncommitted proposals don't affect the verdict.
      const { committed } = network.recordNote(world, process, seen)
      return { ...world, committed, broken }
    },

    invariants: {
      each: [],
      pair: [],
      known: [],
      all: [],
      world: [noWriteIsLost],
      views: [
        oneEnsembleServes,
        ...(remembering ? (historyInvariants as unknown as (typeof oneEnsembleServes)[]) : []),
      ],
    },
    goal: comesBack(procedure, returningIn(procedure)),
  }
}

/** A restored backup gets a later epoch than any that a procedure reaches (RESTORATION-41). */
const restoredEpoch = 100
const restoredZxid = makeZxid(restoredEpoch, 1)

const diskAfter: Readonly<Record<FileAct, (disk: Disk) => Disk>> = {
  wipe: () => emptyDisk,
  'delete logs': (disk) => ({ ...disk, log: [] }),
  restore: () => ({
    acceptedEpoch: restoredEpoch,
    currentEpoch: restoredEpoch,
    snapshot: { zxid: restoredZxid, txns: [] },
    log: [],
  }),
  override: (disk) => disk,
}

const historyEvents = {
  wipe: undefined,
  restore: { type: 'RESTORE', zxid: restoredZxid },
  override: { type: 'OVERRIDE' },
} as const

type Refuses = (server: OwnView, leader: OwnView) => boolean

/** Crashed servers start again, but not those that the operator has stopped. */
function isPossible(
  { action }: OperatedStep,
  { stopped }: OperatedWorld,
  views: readonly OwnView[],
  refuses: Refuses = () => false,
): boolean {
  if (action.do === 'start') return !stopped.includes(action.server)
  if (action.do !== 'join') return true
  const [server, leader] = [viewOf(views, action.server), viewOf(views, action.leader)]
  const supporters = sidsWhere(views, (view, sid) => view.leader === action.leader && counts(view, sid))
  // Nobody can join a standalone server. ELECTION-54: the joining server itself doesn't count.
  const isJoinable = leader.knows.participants.length > 1 && isQuorumToJoin(server.knows, supporters)
  return isJoinable && !refuses(server, leader)
}
