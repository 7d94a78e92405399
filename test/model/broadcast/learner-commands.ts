/** The commands for a learner, and the inputs that they stand for in each state. */
import type { Configuration, Members, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { isObserver } from '../../../spec/broadcast/follower-actions.js'
import { activeOf, proposedBy } from '../../../spec/broadcast/members.js'
import { counterOf, epochOf, makeZxid, type Zxid } from '../../../spec/broadcast/zxid.js'
import { choose, type Role } from './comparison.js'
import { limits, pause, txnAt } from './disks.js'
import { leader as from, type LearnerInput, LearnerModel, type LearnerSetup } from './learner-model.js'
import { LearnerSubject } from './learner-subject.js'

/** `pick` selects a variant; 0 is the usual one. */
type Move = (model: LearnerModel, pick: number) => LearnerInput | undefined

export const asFollower: Members = { participants: [1, 2, 3], observers: [] }
export const asObserver: Members = { participants: [1, 3], observers: [2] }

/** New members that leave the learner in place, give it the other role, or lack its leader. */
function nextMembers({ context }: LearnerModel, pick: number): Members {
  const [same, other] = isObserver(context) ? [asObserver, asFollower] : [asFollower, asObserver]
  return choose(
    [same, other, { ...same, participants: same.participants.filter((sid) => sid !== from) }],
    pick,
  )
}

/** The last zxid that the learner has received. */
function lastReceived({ context: { notLogged, pending, database } }: LearnerModel): Zxid {
  return (notLogged.at(-1) ?? pending.at(-1))?.zxid ?? database.lastProcessed
}

/** The next transaction of the leader's epoch or of the same epoch, one after a hole, or a repeated one. */
function nextTxn(model: LearnerModel, pick: number): Txn {
  const last = lastReceived(model)
  const epoch = Math.max(model.context.epoch, epochOf(last))
  const next = epoch > epochOf(last) ? makeZxid(epoch, 1) : last + 1
  return txnAt(choose([next, last + 1, next + 1, last || next], pick))
}

const leads = ({ members }: Txn): boolean => members?.participants.includes(from) ?? true
const only = (condition: boolean, input: LearnerInput) => (condition ? input : undefined)
const isVersioned = ({ context }: LearnerModel): boolean => context.ensemble.version !== undefined
/** No two configurations have the same version. */
const mayChange = (model: LearnerModel, { zxid }: Txn): boolean =>
  isVersioned(model) && !model.isBusy && zxid !== model.context.sentMembers?.version

/**
 * BROADCAST-101: the leader's last members are those of the last reconfiguration that it has sent. If that is committed, they
 * may be those of a later one, which the leader has seen but not logged (RECONFIGURATION-42).
 */
function seenByLeader(model: LearnerModel, pick: number): Configuration | undefined {
  const { database, notLogged, ensemble } = model.context
  const sent = [...database.txns, ...notLogged].map(proposedBy).findLast((each) => each !== undefined)
  if (sent !== undefined && pick > 0 && model.uncommitted.length === 0)
    return { version: lastReceived(model) + 1, ...nextMembers(model, pick - 1) }
  if (sent !== undefined || !isVersioned(model)) return sent
  return pick === 0 ? activeOf(ensemble) : { version: makeZxid(1, 0), ...nextMembers(model, pick - 1) }
}

const moves = {
  follow: ({ value }) => only(value === 'elected', { type: 'FOLLOW' }),
  write: ({ isBusy }) => only(isBusy, { type: 'WRITE' }),
  log: ({ context }, pick) =>
    only(context.toLog.length > 0, { type: choose(['LOG', 'LOG_ALL'] as const, pick) }),
  client: ({ inputs }) => ({ type: 'CLIENT', request: 10_000 + inputs.length }),
  snapshot: ({ value }) => only(value === 'broadcast', { type: 'SNAPSHOT' }),
  stop: (_, pick) =>
    choose<LearnerInput>([{ type: 'CLOSED', from }, { type: 'GIVE_UP' }, { type: 'DISK_ERROR' }], pick),
  wait: (_, pick) => ({
    type: 'TIME',
    halfTicks: choose(
      [2 * limits.syncLimit, 2 * limits.syncLimit + 1, 2 * limits.initLimit, 2 * limits.initLimit + 1, 1, 2],
      pick,
    ),
  }),
  pause: () => pause,
  leaderInfo: ({ context: { disk } }, pick) => ({
    type: 'LEADERINFO',
    from,
    epoch: Math.max(1, disk.acceptedEpoch + choose([1, 0, -1, 3], pick)),
  }),
  oldLeaderInfo: ({ value, context: { disk } }, pick) =>
    only(value.endsWith('awaitingLeaderInfo'), {
      type: 'OLD_LEADERINFO',
      epoch: disk.acceptedEpoch + (pick % 2),
    }),
  diff: (model) => ({ type: 'DIFF', from, zxid: lastReceived(model) }),
  trunc: ({ context: { disk, epoch, database } }, pick) => {
    const known = [disk.snapshot.zxid, ...disk.log.map(({ zxid }) => zxid)]
    const starts = known.map((zxid) => makeZxid(epochOf(zxid), 0))
    const zxids = [
      known.at(-2) ?? known[0]!,
      0,
      database.lastProcessed + 1,
      makeZxid(epoch, 0),
      ...known,
      ...starts,
    ]
    return { type: 'TRUNC', from, zxid: choose(zxids, pick) }
  },
  snap: ({ context: { epoch } }, pick) => {
    const earlier = [1, 2, 3].slice(pick % 4).map((counter) => txnAt(makeZxid(0, counter)))
    const zxid = makeZxid(epoch, choose([1, 0, 0], pick))
    // BROADCAST-37: a snapshot may include transactions after its zxid.
    const later = counterOf(zxid) === 1 || pick % 3 === 2 ? [txnAt(makeZxid(epoch, 1))] : []
    return { type: 'SNAP', from, zxid, txns: [...earlier, ...later] }
  },
  emptySnap: () => ({ type: 'SNAP', from, zxid: 0, txns: [] }),
  propose: (model, pick) => ({ type: 'PROPOSAL', from, txn: nextTxn(model, pick) }),
  inform: (model, pick) => ({ type: 'INFORM', from, txn: nextTxn(model, pick) }),
  /** BROADCAST-67c: a zxid that no leader of this epoch has. */
  impossible: ({ context: { epoch } }, pick) => {
    const txn = txnAt(makeZxid(epoch + 1, 1))
    return choose<LearnerInput>(
      [
        { type: 'TRUNC', from, zxid: -1 },
        { type: 'SNAP', from, zxid: -1, txns: [] },
        { type: 'SNAP', from, zxid: makeZxid(epoch + 1, 0), txns: [] },
        { type: 'PROPOSAL', from, txn },
        { type: 'INFORM', from, txn },
      ],
      pick,
    )
  },
  proposeMembers: (model, pick) => {
    const txn = { ...nextTxn(model, 0), members: nextMembers(model, pick) }
    // RECONFIGURATION-20: at most one configuration is pending.
    const isPending = model.uncommitted.some(({ members }) => members !== undefined)
    return only(mayChange(model, txn) && !isPending, { type: 'PROPOSAL', from, txn })
  },
  informMembers: (model, pick) => {
    const txn = { ...nextTxn(model, pick % 4 === 3 ? 3 : 0), members: nextMembers(model, pick) }
    return only(mayChange(model, txn), {
      type: 'INFORMANDACTIVATE',
      from,
      txn,
      leads: leads(txn),
    })
  },
  /** Commits the oldest proposal, the one after it, or the last transaction again. */
  commit: (model, pick) => {
    const applied = model.context.database.lastProcessed
    const oldest = model.uncommitted[0]?.zxid ?? applied + 1
    return { type: 'COMMIT', from, zxid: choose([oldest, oldest + 1, applied || oldest], pick) }
  },
  commitMembers: (model, pick) => {
    const [oldest] = model.uncommitted
    const zxid = model.context.database.lastProcessed
    const type = 'COMMITANDACTIVATE'
    if (pick % 2 === 1) return only(zxid > 0, { type, from, zxid, leads: true })
    return oldest?.members && { type, from, zxid: oldest.zxid, leads: leads(oldest) }
  },
  newLeader: (model, pick) => {
    const members = seenByLeader(model, pick % 5)
    const epoch = model.context.epoch + Number(pick % 5 === 4)
    return { type: 'NEWLEADER', from, epoch, ...(members === undefined ? {} : { members }) }
  },
  uptodate: () => ({ type: 'UPTODATE', from }),
  answer: (_, pick) => ({ type: choose(['PING', 'SYNC', 'REVALIDATE'] as const, pick), from }),
  /** The next step of a correct leader towards broadcast, or of the disk. */
  advance: (model, pick): LearnerInput | undefined => {
    const { value } = model
    if (model.isBusy) return { type: 'WRITE' }
    if (value.endsWith('awaitingLeaderInfo')) return moves.leaderInfo(model, pick % 2)
    if (value.endsWith('awaitingSync'))
      return choose([moves.diff, moves.trunc, moves.snap], pick)(model, Math.floor(pick / 3))
    if (value.endsWith('receiving')) return moves.newLeader(model, pick % 2)
    return value === 'broadcast' ? moves.answer(model, pick) : moves.uptodate()
  },
  /** The next write of a correct leader. */
  send: (model, pick): LearnerInput | undefined => {
    if (!/receiving|awaitingUptodate|broadcast/.test(model.value)) return undefined
    const isInformed = isObserver(model.context) && (model.value === 'broadcast' || pick % 2 === 0)
    if (isInformed && model.uncommitted.length > 0) return undefined
    const changed =
      pick % 7 === 6 ? (isInformed ? moves.informMembers : moves.proposeMembers)(model, pick % 3) : undefined
    return changed ?? (isInformed ? moves.inform : moves.propose)(model, Number(pick % 3 === 2))
  },
  /** The next commit of a correct leader. */
  settle: (model): LearnerInput | undefined =>
    model.uncommitted.length === 0 ? undefined : (moves.commitMembers(model, 0) ?? moves.commit(model, 0)),
} satisfies Record<string, Move>

export type Name = keyof typeof moves
export type Command = readonly [move: Name, pick?: number]

export const moveNames = Object.keys(moves) as readonly Name[]

export const learnerRole: Role<LearnerSetup, Command, LearnerInput, LearnerModel> = {
  model: (setup) => new LearnerModel(setup),
  subject: (setup) => new LearnerSubject(setup),
  resolve: (model, [move, pick = 0]) => (moves[move] as Move)(model, pick),
}
