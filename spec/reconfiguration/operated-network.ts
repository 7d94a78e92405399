/** Extends `ensemble-network.ts` with an operator who changes static member lists by rolling restarts (RECONFIGURATION-50). */
import type { Sid } from '../broadcast/zxid.js'
import { isQuorum } from '../broadcast/ensemble-quorums.js'
import { withMembers } from '../broadcast/members.js'
import { emptyDisk } from '../broadcast/store.js'
import { ensembleNetwork, type Seen } from '../ensemble/ensemble-network.js'
import { type Machines, newServer, type Server } from '../ensemble/ensemble-server.js'
import { type PossibleSteps, counts, newWorld, sidsWhere, viewOf } from '../ensemble/ensemble-world.js'
import { worldSteps } from '../ensemble/world-steps.js'
import { comesBack, lostBy, noWriteIsLost, oneEnsembleServes } from './operated-invariants.js'
import { type OperatedEvent, type OperatedStep, type OperatedWorld, operatorSteps } from './operator-steps.js'
import { electionsByOwnLists, type OwnView } from './own-elections.js'
import { allOf, type Procedure, returningIn, serversOf } from './procedure.js'

export function operatedNetwork(machines: Machines, procedure: Procedure) {
  const { members } = procedure
  const all = Array.from({ length: Math.max(...serversOf(procedure)) }, (_, at): Sid => at + 1)
  const setup = { servers: all.length, observers: 0, history: 0, snap: true, anyTie: false }
  const network = ensembleNetwork(machines, setup)
  const first = withMembers(network.ensemble, members)
  const running = allOf(members)

  /** Members look for a leader at first; others are down, and empty. */
  function firstServer(sid: Sid): Server {
    const server = newServer(sid, first, [])
    return running.includes(sid) ? server : { life: 'down', peer: server.peer, stuck: false }
  }

  const others = [
    ...electionsByOwnLists(all, setup.anyTie),
    ...worldSteps(network.ensemble),
  ] as unknown as readonly PossibleSteps<OperatedWorld, OwnView, OperatedStep>[]

  const possibleSteps: readonly PossibleSteps<OperatedWorld, OwnView, OperatedStep>[] = [
    operatorSteps(procedure),
    ...others.map(
      (steps) => (world: OperatedWorld, views: readonly OwnView[]) =>
        steps(world, views).filter((step) => isPossible(step, world, views)),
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
          return network.step(process, given, { type: 'START' })
        }
        case 'WIPE': {
          const local = { ...server, peer: { ...server.peer, disk: emptyDisk } } as Server
          return { local, sends: [], closes: [], notes: [], rules: [], did: '' }
        }
        default:
          return network.step(process, server, event)
      }
    },

    view: (process: number, server: Server): OwnView => ({
      ...network.view(process, server),
      knows: server.peer.ensemble,
    }),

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
      views: [oneEnsembleServes],
    },
    goal: comesBack(procedure, returningIn(procedure)),
  }
}

/** Crashed servers start again, but not those that the operator has stopped. */
function isPossible(
  { action }: OperatedStep,
  { stopped }: OperatedWorld,
  views: readonly OwnView[],
): boolean {
  if (action.do === 'start') return !stopped.includes(action.server)
  if (action.do !== 'join') return true
  const [server, leader] = [viewOf(views, action.server), viewOf(views, action.leader)]
  const supporters = sidsWhere(views, (view, sid) => view.leader === action.leader && counts(view, sid))
  // Nobody can join a standalone server. ELECTION-54: the joining server itself doesn't count.
  return leader.knows.participants.length > 1 && isQuorum(server.knows, supporters, 'epoch')
}
