/**
 * A ZooKeeper ensemble as a message-passing system, for the model checker and scenarios. Process p is server p + 1. The "world"
 * is the environment: it injects requests and faults, and records the history that invariants read.
 */
import { noEffects } from '../broadcast/effects.js'
import type { LeaderContext } from '../broadcast/leader-context.js'
import { isQuorum, quorumsBy } from '../broadcast/ensemble-quorums.js'
import type { Arrival, Ensemble, Note, Packet, Snapshot, Txn } from '../broadcast/broadcast-types.js'
import { lastCounter, makeZxid, type Sid } from '../broadcast/zxid.js'
import { settingWithout } from '../broadcast/repairs.js'
import { lastLogged } from '../broadcast/store.js'
import { endedOf, peersOf } from './connections.js'
import { electionSteps } from './elections.js'
import * as invariants from './ensemble-invariants.js'
import { isWithin } from './ensemble-invariants.js'
import {
  newServer,
  roleOf,
  stepServer,
  type Event,
  type Machines,
  type Server,
  type ServerStep,
} from './ensemble-server.js'
import { formatPacket } from './format-ensemble.js'
import { livenessOf } from './liveness.js'
import {
  commitServed,
  ignore,
  isSilent,
  recordNote,
  newWorld,
  reaches,
  type Served,
  type View,
  violated,
  type World,
} from './ensemble-world.js'
import type { QuorumRules } from '../quorum/quorum.js'
import { serverName } from '../quorum/server-name.js'
import { showServer, showWorld } from './show-ensemble.js'
import { proposalsOf, servedNotes, shownNotes } from './shown-notes.js'
import { tellEvent } from './tell-event.js'
import { ignoresPing, isTimer, ping, pingsDue } from './timers.js'
import { worldSteps } from './world-steps.js'
import { isAfterEvent } from '../notation/after-events.js'
import { subsets } from '../notation/subsets.js'

/** The members of an ensemble, and its initial state. */
export interface EnsembleSetup {
  /** Participants. */
  readonly servers: number
  readonly observers: number
  /** Writes of epoch 1 that all servers have from the start. */
  readonly history: number
  /** Every learner is sent a snapshot. */
  readonly snap: boolean
  /** Uncommitted proposals, and commits, wait for UPTODATE (BROADCAST-36). */
  readonly holdsBack?: boolean
  /** Servers differ only in their names: of two equal votes, any can win. */
  readonly anyTie: boolean
  /** The counter that no transaction gets; by default the largest 32-bit number. */
  readonly counterLimit?: number
  /** Other quorums than majorities. */
  readonly quorums?: QuorumRules
  /** The rules whose repair the servers lack, separated by commas. */
  readonly without?: string | undefined
}

/** What a step reports to the world: the machines' notes, served writes, requests that a leader ignores, and violations that no state shows. */
export type Seen =
  | Note
  | Served
  | { readonly type: 'ignored'; readonly request: number }
  | { readonly type: 'broken'; readonly rule: string; readonly found: string }

/** A server's disk completes a write: of a proposal to its log (LOG), or any other that it waits for (WRITE). */
const ownEvents: readonly Event[] = [{ type: 'WRITE' }, { type: 'LOG' }]

export function ensembleNetwork(machines: Machines, setup: EnsembleSetup) {
  const all = Array.from({ length: setup.servers + setup.observers }, (_, at): Sid => at + 1)
  const ensemble: Ensemble = {
    participants: all.slice(0, setup.servers),
    observers: all.slice(setup.servers),
    forceSnapSync: setup.snap,
    committedLogLimit: 500,
    counterLimit: setup.counterLimit ?? lastCounter,
    ...(setup.without && { without: settingWithout(setup.without.split(','), all.length) }),
    ...(setup.quorums === undefined
      ? {}
      : { quorums: quorumsBy(setup.quorums, all.slice(0, setup.servers)) }),
  }
  const rules = { ensemble, anyTie: setup.anyTie }

  function can(server: Server, event: Event): boolean {
    if (server.life === 'following') return machines.follower.can(server.state, server.peer, event as never)
    if (server.life === 'leading') return machines.leader.can(server.state, server.peer, event as never)
    return machines.server.can(server.life, server.peer, event as never)
  }

  function timersOf(server: Server): readonly Event[] {
    const types = 'state' in server ? machines[roleOf(server)].eventsIn?.(server.state) : undefined
    return types?.map((type) => ({ type })).filter(isAfterEvent) ?? []
  }

  return {
    name: 'ensemble',
    ensemble,
    processes: all.map((sid) => serverName(sid, ensemble)),
    lanes: 1,
    refusalRule: 'BROADCAST-82',
    lossRule: 'ENSEMBLE-51',

    initial() {
      const past = Array.from({ length: setup.history }, (_, at): Txn => ({
        zxid: makeZxid(1, at + 1),
        request: at + 1,
      }))
      return {
        locals: all.map((sid) => newServer(sid, ensemble, past)),
        world: { ...newWorld(past), asked: [] },
      }
    },

    events(_process: number, server: Server): readonly Event[] {
      const own = [...ownEvents, ...timersOf(server)].filter((event) => can(server, event))
      if (server.life !== 'leading') return own
      const { learners, database } = server.peer
      const ready = learners.flatMap(({ sid, stage, snapshot }) =>
        stage === 'synchronizing'
          ? caughtBy(snapshot, database.txns).map((fuzzy) => synchronized(sid, fuzzy, setup.holdsBack))
          : [],
      )
      return [...own, ...ready, ...(machines.sendsPings ? pingsDue(server) : [])]
    },
    isTimer,

    arrival: (from: number, _lane: number, packet: Packet): Event =>
      ({ ...packet, from: from + 1 }) as Arrival<Packet> & Event,
    closed: (from: number): Event => ({ type: 'CLOSED', from: from + 1 }),

    step(_process: number, server: Server, event: Event) {
      const taken = event.type === 'PING_DUE' ? ping(server, event) : stepServer(machines, server, event)
      // ENSEMBLE-10: a request without any effect was not taken.
      const isRequest = event.type === 'CLIENT' || event.type === 'RECONFIG'
      if (taken === null || (isRequest && isIdle(server, taken))) return null
      const isIgnored = event.type === 'REQUEST' && isIdle(server, taken)
      const wrong = invariants.epochsWentBack(server.peer.disk, taken.server.peer.disk)
      const shown = shownNotes(server, event, taken)
      const early = tooEarly(server, event, taken.server)
      const beyond = shown.flatMap((said) => invariants.beyondEpoch(said, ensemble) ?? [])
      const notes: readonly Seen[] = [
        ...shown,
        ...servedNotes(server, taken.server),
        ...(isIgnored ? [{ type: 'ignored' as const, request: event.request }] : []),
        ...(wrong === null ? [] : [{ type: 'broken' as const, rule: 'BROADCAST-79', found: wrong }]),
        ...early.map((found) => ({ type: 'broken' as const, rule: 'BROADCAST-39', found })),
        ...beyond.map((found) => ({ type: 'broken' as const, rule: 'BROADCAST-51', found })),
        ...(taken.server.peer.hasExited ? [exitAtTrunc] : []),
        ...(ignoresPing(server, event, taken) ? [ignoredPing] : []),
      ]
      return {
        local: taken.server,
        sends: taken.sends.map(({ to, packet, isLast }) => {
          const sent = { to: to - 1, lane: 0, message: packet }
          return isLast === true ? { ...sent, isLast } : sent
        }),
        closes: taken.closes.map((sid) => sid - 1),
        notes,
        rules: taken.rules,
        did: taken.did,
      }
    },

    // BROADCAST-47: a learner reads no packets until its write is on disk.
    isBusy: (_process: number, server: Server): boolean =>
      server.life === 'following' && can(server, { type: 'WRITE' }),

    connections(_process: number, server: Server): readonly number[] {
      const ended = endedOf(server)
      return peersOf(server)
        .filter((sid) => !ended.includes(sid))
        .map((sid) => sid - 1)
    },

    // The summary of a server that the world's steps read. Fields that don't matter in its role are 0.
    view(_process: number, server: Server): View {
      const { life, peer } = server
      const isLooking = life === 'looking'
      const serves = invariants.isServing(server)
      return {
        life,
        leader: life === 'following' ? server.peer.leader : life === 'leading' ? peer.sid : 0,
        epoch: isLooking ? peer.disk.currentEpoch : 0,
        zxid: isLooking ? peer.database.lastProcessed : 0,
        isServing: serves,
        acceptedEpoch: peer.disk.acceptedEpoch,
        served: serves ? peer.database.txns.length : 0,
        isBehind: serves && isBehind(server),
        isStuck: life === 'down' && server.stuck,
        isUnaccepted: life === 'leading' && isUnaccepted(server.state, server.peer),
        hasToSave: 'state' in server && lastLogged(peer.disk) > peer.disk.snapshot.zxid,
        onDisk: [...peer.disk.snapshot.txns, ...peer.disk.log].map(({ request }) => request),
      }
    },

    reaches: (world: World, from: number, to: number): boolean => reaches(world, from + 1, to + 1),
    isSilent: (world: World, from: number, to: number): boolean => isSilent(world, from + 1, to + 1),
    worldSteps: [...electionSteps(rules), ...worldSteps(ensemble)],

    recordNote(world: World, _process: number, seen: Seen): World {
      if (seen.type === 'ignored') return ignore(world, seen.request)
      if (seen.type === 'served') return commitServed(world, seen)
      if (seen.type !== 'broken') return recordNote(world, seen)
      return violated(world, seen.rule, seen.found)
    },

    invariants: {
      world: invariants.ofWorld,
      each: invariants.ofEach,
      pair: invariants.ofPairs,
      known: invariants.ofKnown,
      views: invariants.ofViews(ensemble),
      all: [],
    },

    goal: livenessOf(ensemble),

    // If all servers wait for clients, nothing is left to do.
    mayEnd: (): boolean => true,

    tell(
      process: number,
      before: Server,
      event: Event,
      { local, rules }: { readonly local: Server; readonly rules: readonly string[] },
    ) {
      const description = tellEvent(event, before, local)
      return { text: `${serverName(process + 1, ensemble)} ${description}`, rules, process }
    },
    tellMessage: formatPacket,
    show: (_process: number, server: Server) => showServer(server),
    showWorld,
  }
}

const exitAtTrunc: Seen = {
  type: 'broken',
  rule: 'BROADCAST-41',
  found: 'a learner exits at TRUNC, because it has no log to cut',
}

const ignoredPing: Seen = {
  type: 'broken',
  rule: 'BROADCAST-59',
  found: "a learner doesn't respond to a PING, so its leader would drop it, and expire its clients' sessions",
}

/** The proposals of a step that have zxids of an earlier epoch. */
function tooEarly(before: Server, event: Event, after: Server): readonly string[] {
  if (before.life !== 'leading' || after.life !== 'leading') return []
  return proposalsOf(event, before.peer, after.peer).flatMap(
    (txn) => invariants.beforeEpoch(txn, before.peer.epoch) ?? [],
  )
}

/** Whether a step changes and sends nothing. */
function isIdle(before: Server, { server, sends, closes, notes }: ServerStep): boolean {
  const [one, other] = [fieldsOf(before), fieldsOf(server)]
  const isSame = one.length === other.length && one.every((value, at) => value === other[at])
  return isSame && stateOf(before) === stateOf(server) && sends.length + closes.length + notes.length === 0
}

const fieldsOf = ({ peer }: Server): readonly unknown[] => Object.values({ ...peer, ...noEffects })
const stateOf = (server: Server): string => ('state' in server ? server.state : server.life)

/** Whether a leader waits in vain: a quorum has answered, but not accepted its epoch. */
function isUnaccepted(state: string, { ensemble, sid, learners }: LeaderContext): boolean {
  const answered = learners.filter(({ stage }) => stage === 'waiting').map((learner) => learner.sid)
  return isWithin(state, 'discovery.awaitingEpochAcks') && isQuorum(ensemble, [sid, ...answered], 'epoch')
}

/** Whether a serving server has proposals that it hasn't applied or logged. */
export function isBehind({ life, peer }: Server): boolean {
  const pending = life === 'leading' ? peer.outstanding : life === 'following' ? peer.pending : []
  return peer.toLog.length > 0 || pending.length > 0
}

const synchronized = (to: Sid, fuzzy: readonly Txn[], holds = false): Event => ({
  type: 'SYNCHRONIZED',
  to,
  fuzzy: fuzzy.map(({ request }) => request),
  ...(holds ? { holds } : {}),
})

/** Every subset of the transactions applied since a snapshot began. A fuzzy snapshot may contain any of them. */
function caughtBy(snapshot: Snapshot | null, txns: readonly Txn[]): readonly (readonly Txn[])[] {
  if (snapshot === null) return [[]]
  return subsets(txns.filter((txn) => !snapshot.txns.some(({ request }) => request === txn.request)))
}
