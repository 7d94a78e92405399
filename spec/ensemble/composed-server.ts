/**
 * The step function of one server in `composed-network.ts`: the synchronous product of its election, lifecycle and role machines.
 * Each event belongs to one machine. Its effects on the others happen in the same step (ENSEMBLE-41 to ENSEMBLE-44).
 */
import type { Configuration, Packet } from '../broadcast/broadcast-types.js'
import { quorumsOf } from '../broadcast/ensemble-quorums.js'
import { activeOf, gainsVote } from '../broadcast/members.js'
import { brokenByStep } from '../election/election-invariants.js'
import { type ElectionLocal, isLooking, stepLocal, stoppedLocal } from '../election/process-state.js'
import type { StepElection } from '../election/step-election.js'
import type { ElectionEvent, History, Notification, On, Server as Voter } from '../election/election-types.js'
import { serverOf } from '../election/vote.js'
import { isServing } from './ensemble-invariants.js'
import type { Seen } from './ensemble-network.js'
import type { Event, Server } from './ensemble-server.js'

export interface ComposedLocal {
  readonly election: ElectionLocal
  readonly server: Server
}

/** Events for a server's election; all others are for its life and its role. */
export type NotifiedEvent = On<'NOTIFICATION' | 'RESEND' | 'SETTLE'> & {
  /** The sender's active configuration, if members can change (ELECTION-30). */
  readonly members?: Configuration
}
export type ComposedEvent = Event | NotifiedEvent
export type Message = Packet | Notification

/** Two servers have two channels ("lanes"): lane 0 for Zab's packets, and this one for election notifications (ELECTION-75). */
export const notifications = 1

interface Send {
  readonly to: number
  readonly lane: number
  readonly message: Message
  readonly isLast?: boolean
}

/** A step's result. It addresses servers by index, which is sid - 1. `notes` are observations for the invariants. */
export interface ComposedStep<Local = ComposedLocal> {
  readonly local: Local
  readonly sends: readonly Send[]
  readonly closes: readonly number[]
  readonly notes: readonly Seen[]
  readonly rules: readonly string[]
}

type ServerStep = ComposedStep<Server>

/** One server's first configuration, and the step functions of its machines. */
export interface Parts {
  readonly voter: Voter
  readonly stepElection: StepElection
  stepServer(server: Server, event: Event): ServerStep | null
  /** The last round that a server can begin. */
  readonly rounds: number
}

/** The server after an event, or null if no rule allows it. */
export function stepComposed(parts: Parts, local: ComposedLocal, event: ComposedEvent): ComposedStep | null {
  if (!isNotified(event)) return serverFirst(parts, local, event)
  const { members } = event
  if (
    members === undefined ||
    !isLooking(local.election) ||
    members.version <= local.server.peer.ensemble.version!
  )
    return electionFirst(parts, local, event)
  // ELECTION-77: the notification's vote is counted by the configuration that it brings.
  const adopted = serverFirst(parts, local, { type: 'NEWER_MEMBERS', members })
  const counted = adopted && electionFirst(parts, adopted.local, event)
  return counted && inSequence(adopted, counted)
}

/** A server's part in elections, by its active and its pending configuration. */
export function voterOf({ peer: { sid, ensemble } }: Server): Voter {
  const lists = ensemble.pending ? [ensemble, ensemble.pending] : [ensemble]
  const quorums = lists.map((members) => quorumsOf(members, 'epoch'))
  return serverOf(sid, { quorums, observers: lists.flatMap(({ observers }) => observers) })
}

/** A server without rounds left doesn't look again. This is a limit of the bounds, not of the protocol. */
export const isCutOff = ({ election, server }: ComposedLocal): boolean =>
  server.life === 'looking' && !isLooking(election)

export const isNotified = (event: ComposedEvent): event is NotifiedEvent =>
  event.type === 'NOTIFICATION' || event.type === 'RESEND' || event.type === 'SETTLE'

/** ENSEMBLE-41: a server that settles starts its role at once. */
function electionFirst(parts: Parts, local: ComposedLocal, event: NotifiedEvent): ComposedStep | null {
  const electionStep = runElection(parts, local, event)
  if (electionStep === null) return null
  const { vote } = electionStep.election
  const hasSettled = isLooking(local.election) && !isLooking(electionStep.election)
  if (!hasSettled || vote === null)
    return { ...electionStep, local: { ...local, election: electionStep.election }, closes: [] }
  const taken = parts.stepServer(local.server, { type: 'ELECTED', leader: vote.leader })
  return taken === null ? null : both(taken, electionStep, 'ENSEMBLE-41')
}

/** ENSEMBLE-42 to ENSEMBLE-44: reports changes of the server to its election. */
function serverFirst(parts: Parts, local: ComposedLocal, event: Event): ComposedStep | null {
  const taken = parts.stepServer(local.server, event)
  if (taken === null) return null
  const step = withMembers(parts, local, taken)
  const then = consequence(local.server, event, taken.local)
  if (step === null || then === null) return step
  if (then.event.type === 'LOOK' && local.election.round >= parts.rounds)
    return { ...step, local: { server: taken.local, election: stoppedLocal } }
  const electionStep = runElection(parts, step.local, then.event)
  return electionStep === null ? null : both({ ...step, local: taken.local }, electionStep, then.rule)
}

/** ELECTION-77: reports to the election that a step has put other servers into the configurations. */
function withMembers(
  parts: Parts,
  { election, server }: ComposedLocal,
  taken: ServerStep,
): ComposedStep | null {
  const same = { ...taken, local: { server: taken.local, election } }
  if (server.peer.ensemble.version === undefined) return same
  const { ensemble } = voterOf(taken.local)
  if (JSON.stringify(ensemble) === JSON.stringify(voterOf(server).ensemble)) return same
  const electionStep = runElection(parts, same.local, {
    type: 'RECONFIGURED',
    ensemble,
    history: historyOf(taken.local),
  })
  return electionStep === null ? null : both(taken, electionStep, 'RECONFIGURATION-43')
}

/** The events that a server's other machines cause in its election. */
export type CausedEvent = On<'START' | 'LOOK' | 'ESTABLISHED' | 'CRASH'>

interface Consequence {
  readonly event: CausedEvent
  readonly rule: string
}

/** The meaning of a server's step for its election. */
function consequence(before: Server, event: Event, after: Server): Consequence | null {
  // A process that exits ends its election, like a crash.
  if (event.type === 'CRASH' || (before.life !== 'down' && after.life === 'down'))
    return { event: { type: 'CRASH' }, rule: 'ENSEMBLE-44' }
  if (before.life !== 'looking' && after.life === 'looking') {
    const type = before.life === 'down' ? 'START' : 'LOOK'
    return { event: { type, history: historyOf(after) }, rule: 'ENSEMBLE-42' }
  }
  if (isServing(before) || !isServing(after)) return null
  return after.life === 'leading' || after.life === 'following'
    ? { event: { type: 'ESTABLISHED', peerEpoch: after.peer.epoch }, rule: 'ENSEMBLE-43' }
    : null
}

/** BROADCAST-15, RECONFIGURATION-48: the history in a server's vote. */
function historyOf({ peer }: Server): History {
  if (gainsVote(peer.ensemble, peer.sid)) return { zxid: 0, peerEpoch: 0 }
  return { zxid: peer.database.lastProcessed, peerEpoch: peer.disk.currentEpoch }
}

interface ElectionResult {
  readonly election: ElectionLocal
  readonly sends: readonly Send[]
  readonly notes: readonly Seen[]
  readonly rules: readonly string[]
}

function runElection(
  { stepElection, voter: first }: Parts,
  { election, server }: ComposedLocal,
  event: ElectionEvent,
): ElectionResult | null {
  const members = activeOf(server.peer.ensemble)
  const voter = members === undefined ? first : voterOf(server)
  const taken = stepLocal(stepElection, voter, election, event)
  if (taken === null) return null
  const broken = brokenByStep(voter, election, event, taken.local, taken.rules, stepElection.order)
  return {
    election: taken.local,
    sends: taken.sends.map(({ to, notification }) => ({
      to: to - 1,
      lane: notifications,
      message: members === undefined ? notification : { ...notification, members },
    })),
    notes: broken === null ? [] : [{ type: 'broken', ...broken }],
    rules: taken.rules,
  }
}

function both(taken: ServerStep, electionStep: ElectionResult, rule: string): ComposedStep {
  return {
    local: { election: electionStep.election, server: taken.local },
    sends: [...taken.sends, ...electionStep.sends],
    closes: taken.closes,
    notes: [...taken.notes, ...electionStep.notes],
    rules: [...electionStep.rules, ...taken.rules, rule],
  }
}

const inSequence = (first: ComposedStep, second: ComposedStep): ComposedStep => ({
  local: second.local,
  sends: [...first.sends, ...second.sends],
  closes: [...first.closes, ...second.closes],
  notes: [...first.notes, ...second.notes],
  rules: [...first.rules, ...second.rules],
})
