/** The commands for a leader, and the inputs that they stand for in each state. */
import type { Members } from '../../../spec/broadcast/broadcast-types.js'
import { learnerOf, type On } from '../../../spec/broadcast/leader-context.js'
import { areEnoughFor } from '../../../spec/broadcast/members.js'
import { makeZxid, type Sid } from '../../../spec/broadcast/zxid.js'
import { choose, type Role } from './comparison.js'
import { limits, pause } from './disks.js'
import { flaws, type LeaderInput, type LeaderSetup } from './leader-inputs.js'
import { LeaderModel } from './leader-model.js'
import { LeaderSubject } from './leader-subject.js'

/** `pick` selects a variant; 0 is the usual one. */
type Move = (model: LeaderModel, sid: Sid, pick: number) => LeaderInput | undefined

/** This server never gets further than its connection. */
export const anonymous = 7
export const observer = 9
/** Variants of `connect`, by the learner's configuration. */
export const picks = { older: 4, newer: 5 }

export const nextMembers: readonly Members[] = [
  { participants: [1, 2, 4], observers: [9] },
  { participants: [2, 3], observers: [9] },
  { participants: [1, 2], observers: [3, 9] },
  { participants: [1], observers: [9] },
  { participants: [1, 2, 3, 4], observers: [] },
  { participants: [1, 4], observers: [9] },
  { participants: [2, 4], observers: [9] },
]

const only = (condition: boolean, input: LeaderInput) => (condition ? input : undefined)
const request = ({ inputs }: LeaderModel) => 10_000 + inputs.length
const packet =
  (build: Move): Move =>
  (model, sid, pick) =>
    model.connections.has(sid) ? build(model, sid, pick) : undefined

const moves = {
  lead: ({ value }) => only(value === 'elected', { type: 'LEAD' }),
  write: ({ mayWrite }) => only(mayWrite, { type: 'WRITE' }),
  log: ({ context }, _, pick) =>
    only(context.toLog.length > 0, { type: choose(['LOG', 'LOG_ALL'] as const, pick) }),
  client: (model) => ({ type: 'CLIENT', request: request(model) }),
  ownSync: () => ({ type: 'OWN_SYNC' }),
  snapshot: ({ value }) => only(value === 'broadcast', { type: 'SNAPSHOT' }),
  stop: (_, __, pick) => ({ type: choose(['RETIRE', 'GIVE_UP', 'DISK_ERROR'] as const, pick) }),
  wait: (_, __, pick) => ({
    type: 'TIME',
    halfTicks: choose([1, 2 * limits.initLimit + 1, 2 * limits.syncLimit, 2 * limits.initLimit, 4, 2], pick),
  }),
  pause: () => pause,
  misuse: (model, _, pick) =>
    only(model.mayPropose, { type: 'MISUSE', event: choose(['LOGGED', 'PROPOSE'] as const, pick) }),
  // The server checks RECONFIGURATION-11 before it asks the leader.
  reconfigure: (model, _, pick) => {
    const { ensemble, learners } = model.context
    const members = choose(nextMembers, pick)
    const upToDate = learners.filter(
      ({ sid, stage, observes }) => stage === 'uptodate' && !observes && !ensemble.observers.includes(sid),
    )
    const isSupported = areEnoughFor(members, [1, ...upToDate.map(({ sid }) => sid)])
    const isAllowed = model.value === 'broadcast' && ensemble.pending === null && isSupported
    return only(isAllowed, { type: 'RECONFIG', request: request(model), members })
  },
  connect: ({ context: { disk, ensemble }, connections }, from, pick) => {
    if (from === anonymous) return undefined
    // BROADCAST-68: the first packet decides whether a learner observes, whatever the configuration says.
    const observes = (from === observer) !== (pick % 11 === 3)
    const acceptedEpoch = choose([disk.acceptedEpoch, -1, disk.acceptedEpoch + 2, 0], pick)
    // A server closes the earlier connection only of a learner that it admits.
    const offset = pick % 7 === picks.older ? -1 : Number(pick % 7 === picks.newer && !connections.has(from))
    const version = ensemble.version === undefined ? {} : { configVersion: ensemble.version + offset }
    return { type: observes ? 'OBSERVERINFO' : 'FOLLOWERINFO', from, acceptedEpoch, ...version }
  },
  connectSilently: ({ connections }) =>
    only(!connections.has(anonymous), { type: 'CONNECT', from: anonymous }),
  connectBadly: (model, sid, pick) => {
    const flaw = choose(flaws, pick)
    return flaw === 'repeated'
      ? only(learnerOf(model.context, sid) !== undefined, { type: 'BAD_INFO', from: sid, flaw })
      : { type: 'BAD_INFO', from: 8, flaw }
  },
  ackEpoch: packet(({ setup: { disk }, context }, from, pick) => {
    const { database, outstanding, epoch } = context
    const { currentEpoch } = disk
    const last = database.lastProcessed
    const known = [...database.txns, ...outstanding.map(({ txn }) => txn)].map(({ zxid }) => zxid)
    const starts = Array.from({ length: epoch + 1 }, (_, each) => makeZxid(each, 0))
    const zxids = [...known, ...known.map((zxid) => zxid + 1), ...starts]
    const [claimed, lastZxid] = choose(
      [
        [currentEpoch, last],
        [0, 0],
        [-1, last],
        [currentEpoch, last + 1],
        [currentEpoch + 1, 0],
        [0, -1],
        ...zxids.map((zxid) => [Math.max(0, currentEpoch - 1), zxid] as const),
      ] as const,
      pick,
    )
    return { type: 'ACKEPOCH', from, currentEpoch: claimed, lastZxid }
  }),
  /** HISTORY-23 */
  askForSnapshot: packet((model, from, pick): LeaderInput => ({
    ...(moves.ackEpoch(model, from, pick) as On<'ACKEPOCH'>),
    needsSnapshot: true,
  })),
  sendSnapshot: (model, sid, pick) =>
    only(
      model.stageOf(sid) === 'synchronizing',
      pick % 2 === 0 ? { type: 'SYNCHRONIZED', to: sid, fuzzy: [] } : { type: 'PROGRESS', from: sid },
    ),
  /** The end of a snapshot is reported for a learner that awaits none. */
  straySnapshot: (model, to) =>
    only(model.stageOf(to) === 'newLeader', { type: 'SYNCHRONIZED', to, fuzzy: [] }),
  ack: packet((model, from, pick) => {
    const [last, first] = [model.ackedBy(from), makeZxid(model.context.epoch, 0)]
    const isDue = model.stageOf(from) === 'uptodate' && last < model.context.lastProposed
    const zxids = [isDue ? last + 1 : first, last, last + 1, last + 2, first, makeZxid(0, 1)]
    return { type: 'ACK', from, zxid: choose(zxids, pick) }
  }),
  ask: packet((model, from, pick) => {
    const type = choose(['PING', 'REQUEST', 'SYNC', 'REVALIDATE'] as const, pick)
    return type === 'REQUEST' ? { type, from, request: request(model) } : { type, from }
  }),
  lag: packet((model, from, pick) => ({
    type: 'BACKLOG',
    from,
    bytes: model.maxBacklogOf(from) + (pick % 2),
  })),
  drop: packet((_, from) => ({ type: 'DROP', from })),
  disconnect: packet((_, from) => ({ type: 'CLOSED', from })),
  /** A correct learner's next step. */
  advance: (model, sid, pick): LeaderInput | undefined => {
    const stage = model.stageOf(sid)
    if (stage === undefined) return moves.connect(model, sid, 0)
    if (stage === 'offered') return moves.ackEpoch(model, sid, pick)
    if (stage === 'synchronizing') return moves.sendSnapshot(model, sid, 0)
    return stage === 'newLeader' || stage === 'uptodate' ? moves.ack(model, sid, 0) : undefined
  },
  /** A correct learner's request. */
  serve: (model, sid, pick): LeaderInput | undefined =>
    model.stageOf(sid) === 'uptodate' ? moves.ask(model, sid, pick) : undefined,
} satisfies Record<string, Move>

export type Name = keyof typeof moves
export type Command = readonly [move: Name, sid?: Sid, pick?: number]

export const moveNames = Object.keys(moves) as readonly Name[]

export const leaderRole: Role<LeaderSetup, Command, LeaderInput, LeaderModel> = {
  model: (setup) => new LeaderModel(setup),
  subject: (setup) => new LeaderSubject(setup),
  resolve: (model, [move, sid = 0, pick = 0]) => (moves[move] as Move)(model, sid, pick),
}
