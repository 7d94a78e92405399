/**
 * The guards and actions of `follower-machine.ts`, for followers and observers. Each is a pure function of the context and an
 * event.
 * During synchronization a proposal is "kept": buffered in `notLogged`. "Members" are a configuration. A learner "sees" one
 * when it is proposed, and "activates" it when it is committed.
 *
 * A learner "starts over" if TRUNC would have to cut its snapshot, which is impossible. It sets `startsOver`, reconnects,
 * and reports the zxid 0, so that the leader sends its whole history. Its disk stays as it is until that history is saved.
 *
 * `database` is the state in memory, `disk` survives a crash, and `toLog` queues the writes to the log. `send` and `close`
 * only record an effect in the returned context.
 */
import { close, noEffects, send } from './effects.js'
import { append, applyAll, fastForward, flush, lastLogged, reload, saveSnapshot, truncate } from './store.js'
import { activate, gainsVote, isNewerFor, isVoter, proposedBy, see } from './members.js'
import type {
  Arrival,
  Configuration,
  Effects,
  Ensemble,
  LeaderPacket,
  Store,
  Txn,
} from './broadcast-types.js'
import { counterOf, epochOf, follows, makeZxid, type Sid, type Zxid } from './zxid.js'

/** How the leader synchronizes a learner. */
export type SyncMode = 'DIFF' | 'TRUNC' | 'SNAP'

/** A learner: a follower, or an observer. */
export interface FollowerContext extends Store, Effects {
  readonly leader: Sid
  /** The leader's epoch from LEADERINFO; 0 before. */
  readonly epoch: number
  readonly syncMode: SyncMode | null
  /** The zxid of TRUNC, after which the log is cut. */
  readonly truncateTo: Zxid
  /** Proposals of the synchronization that are neither logged nor applied yet, oldest first. */
  readonly notLogged: readonly Txn[]
  /** How many of the first proposals in `notLogged` are committed. */
  readonly committed: number
  /** After UPTODATE: proposals that wait for their COMMIT, oldest first. */
  readonly pending: readonly Txn[]
  /**
   * The configuration from NEWLEADER that UPTODATE will activate. Null and absent both mean none: the field stays absent in
   * an ensemble without reconfiguration.
   */
  readonly sentMembers?: Configuration | null
  /** It began as a follower, because its pending configuration promotes it from observer (RECONFIGURATION-47). */
  readonly isPromoted?: true
}

export type FollowerEvent =
  /** The election chose a leader. */
  | { readonly type: 'FOLLOW' }
  /** The disk write that the current state waits for is complete. */
  | { readonly type: 'WRITE' }
  /** The log has written the oldest waiting transaction. */
  | { readonly type: 'LOG' }
  | { readonly type: 'SNAPSHOT' }
  | { readonly type: 'DISK_ERROR' }
  /** A client of this server asks for a write. */
  | { readonly type: 'CLIENT'; readonly request: number }
  /** The connection to the leader has ended. */
  | { readonly type: 'CLOSED'; readonly from: Sid }
  /** The learner gives up its leader: it has heard nothing for too long, or refuses a packet (BROADCAST-67). */
  | { readonly type: 'GIVE_UP' }
  | Arrival<LeaderPacket>

export type On<Type extends FollowerEvent['type']> = Extract<FollowerEvent, { readonly type: Type }>

/** A server that begins to follow. */
export function followerOf(store: Store, leader: Sid): FollowerContext {
  const { sid, ensemble, disk, database, toLog, startsOver } = store
  return {
    sid,
    ensemble,
    disk,
    database,
    toLog,
    startsOver,
    leader,
    epoch: 0,
    syncMode: null,
    truncateTo: 0,
    notLogged: [],
    committed: 0,
    pending: [],
    ...(ensemble.observers.includes(sid) && gainsVote(ensemble, sid) ? { isPromoted: true } : {}),
    ...noEffects,
  }
}

export const isObserver = ({
  ensemble,
  sid,
  isPromoted,
}: Store & Pick<FollowerContext, 'isPromoted'>): boolean =>
  ensemble.observers.includes(sid) && isPromoted !== true

// Discovery

export const isNewEpoch = ({ disk }: FollowerContext, { epoch }: On<'LEADERINFO'>): boolean =>
  epoch > disk.acceptedEpoch
export const isAcceptedEpoch = ({ disk }: FollowerContext, { epoch }: On<'LEADERINFO'>): boolean =>
  epoch === disk.acceptedEpoch

export const sendInfo = (follower: FollowerContext): FollowerContext =>
  send(follower, follower.leader, {
    type: isObserver(follower) ? 'OBSERVERINFO' : 'FOLLOWERINFO',
    acceptedEpoch: follower.disk.acceptedEpoch,
    ...(follower.ensemble.version === undefined ? {} : { configVersion: follower.ensemble.version }),
  })

export const rememberEpoch = (follower: FollowerContext, { epoch }: On<'LEADERINFO'>): FollowerContext => ({
  ...follower,
  epoch,
})

export const writeAcceptedEpoch = (follower: FollowerContext): FollowerContext => ({
  ...follower,
  disk: { ...follower.disk, acceptedEpoch: follower.epoch },
})

function answerEpoch(follower: FollowerContext, currentEpoch: number): FollowerContext {
  const lastZxid = follower.startsOver ? 0 : follower.database.lastProcessed
  return send(follower, follower.leader, { type: 'ACKEPOCH', currentEpoch, lastZxid })
}

/**
 * Sends ACKEPOCH. A leader refuses a learner whose (currentEpoch, last zxid) is ahead of its own, because that learner may have
 * a committed write that the leader lacks (BROADCAST-27).
 *
 * A learner that starts over reports the zxid 0, which would defeat that check (BROADCAST-41). Suppose that both have the
 * currentEpoch 3, the learner has the write (3, 7), and the leader only (3, 5). The learner would seem to be behind, count for
 * the leader's quorum, and lose the write. So a learner that hides writes of epoch 3 or later claims the epoch 4. Only a leader
 * whose currentEpoch is at least 4 counts it then, and such a leader has all committed writes of epoch 3.
 */
export function ackEpoch(follower: FollowerContext): FollowerContext {
  const { currentEpoch } = follower.disk
  const hidesWrites = follower.startsOver && epochOf(follower.database.lastProcessed) >= currentEpoch
  return answerEpoch(follower, hidesWrites ? currentEpoch + 1 : currentEpoch)
}

/**
 * Sends ACKEPOCH for an epoch that the learner had accepted before. The currentEpoch -1 tells the leader not to count it.
 * Otherwise two leaders could each get a quorum for the same epoch.
 */
export const ackEpochAgain = (follower: FollowerContext): FollowerContext => answerEpoch(follower, -1)

// Synchronization

export const beginDiff = (follower: FollowerContext): FollowerContext => ({ ...follower, syncMode: 'DIFF' })

export const startsOver = (follower: FollowerContext): boolean => follower.startsOver

/**
 * A learner that starts over treats the leader's transactions as if they followed a SNAP of an empty tree. It applies them
 * in memory, and a snapshot of the result replaces the disk's content.
 */
export const beginEmpty = (follower: FollowerContext): FollowerContext => ({
  ...follower,
  syncMode: 'SNAP',
  database: { txns: [], lastProcessed: 0, committedLog: [] },
})

/** Whether TRUNC would have to cut the snapshot. */
export const isWithinSnapshot = ({ disk }: FollowerContext, { zxid }: On<'TRUNC'>): boolean =>
  zxid >= 0 && zxid < disk.snapshot.zxid

/** A snapshot can't be truncated. So the learner reconnects as an empty server, and gets the leader's whole history. */
export const startOver = (follower: FollowerContext): FollowerContext => ({ ...follower, startsOver: true })

export const beginTrunc = (follower: FollowerContext, { zxid }: On<'TRUNC'>): FollowerContext => ({
  ...follower,
  syncMode: 'TRUNC',
  truncateTo: zxid,
})

export const truncateLog = (follower: FollowerContext): FollowerContext => ({
  ...truncate(follower, follower.truncateTo),
  truncateTo: 0,
})

/** Replaces the database by the leader's snapshot, in memory only. */
export const takeSnapshotOver = (follower: FollowerContext, { zxid, txns }: On<'SNAP'>): FollowerContext => ({
  ...follower,
  syncMode: 'SNAP',
  database: { txns, lastProcessed: zxid, committedLog: [] },
})

/**
 * Whether a packet after SNAP repeats a transaction that the snapshot contains. Repeats come before anything later is
 * applied, so the committed log, which SNAP has emptied, must still be empty.
 */
export const isInSnapshot = (
  { syncMode, database }: FollowerContext,
  event: On<'PROPOSAL' | 'COMMIT' | 'COMMITANDACTIVATE' | 'INFORM' | 'INFORMANDACTIVATE'>,
): boolean => {
  const { zxid } = 'txn' in event ? event.txn : event
  return syncMode === 'SNAP' && database.committedLog.length === 0 && zxid <= database.lastProcessed
}

/** The last zxid that the learner has received. */
function lastQueued({ notLogged, pending, database }: FollowerContext): Zxid {
  return notLogged.at(-1)?.zxid ?? pending.at(-1)?.zxid ?? database.lastProcessed
}

export const hasPossibleZxid = (_: FollowerContext, { zxid }: On<'TRUNC' | 'SNAP'>): boolean => zxid >= 0

/**
 * BROADCAST-67c: false for a packet that a learner should refuse, by `GIVE_UP`. That is no MUST, so the machine can also take one
 * whose zxid is possible. A variant's leader may rely on that, as one that continues in the next epoch does.
 */
export function isSafe(follower: FollowerContext, event: FollowerEvent): boolean {
  const { epoch, pending, toLog, disk } = follower
  switch (event.type) {
    case 'TRUNC':
      return event.zxid >= 0
    case 'SNAP':
      return event.zxid >= 0 && epochOf(event.zxid) <= epoch
    case 'PROPOSAL':
    case 'INFORM':
    case 'INFORMANDACTIVATE':
      return lastQueued(follower) >= 0 && epochOf(event.txn.zxid) <= epoch
    case 'COMMIT':
    case 'COMMITANDACTIVATE':
      if (!isObserver(follower) || pending[0]?.zxid !== event.zxid) return true
      return event.zxid <= (toLog.at(-1)?.zxid ?? lastLogged(disk))
    default:
      return true
  }
}

/** BROADCAST-67d: whether a learner may refuse a transaction that the machine takes. */
export function isForOtherRole(follower: FollowerContext, event: FollowerEvent, isServing: boolean): boolean {
  if (!('txn' in event) || !isNextProposal(follower, event)) return false
  if (event.type === 'PROPOSAL') return isObserver(follower) && isServing
  const { notLogged, committed, pending } = follower
  return !isObserver(follower) || notLogged.length > committed || pending.length > 0
}

/** A learner that accepted a gap would lack a transaction, while its last zxid claims that it has all. */
export const isNextProposal = (
  follower: FollowerContext,
  { txn }: On<'PROPOSAL' | 'INFORM' | 'INFORMANDACTIVATE'>,
): boolean => follows(txn.zxid, lastQueued(follower))

/** Whether a COMMIT names the oldest buffered proposal that isn't committed yet. */
export const isCommitOfKept = (
  { notLogged, committed }: FollowerContext,
  { zxid }: On<'COMMIT' | 'COMMITANDACTIVATE'>,
): boolean => notLogged[committed]?.zxid === zxid

export const isDiff = ({ syncMode }: FollowerContext): boolean => syncMode === 'DIFF'

export const isDiffAndCommitOfKept = (
  follower: FollowerContext,
  event: On<'COMMIT' | 'COMMITANDACTIVATE'>,
): boolean => isDiff(follower) && isCommitOfKept(follower, event)

export const isDiffAndNextProposal = (
  follower: FollowerContext,
  event: On<'INFORM' | 'INFORMANDACTIVATE'>,
): boolean => isDiff(follower) && isNextProposal(follower, event)

/** RECONFIGURATION-22: a kept reconfig isn't stored yet. It would replace a pending configuration that may be committed. */
export const keepProposal = (
  follower: FollowerContext,
  { txn }: On<'PROPOSAL' | 'INFORM' | 'INFORMANDACTIVATE'>,
): FollowerContext => ({
  ...follower,
  notLogged: [...follower.notLogged, txn],
})

export const keepCommit = (follower: FollowerContext): FollowerContext => ({
  ...follower,
  committed: follower.committed + 1,
})

export const keepInform = (
  follower: FollowerContext,
  event: On<'INFORM' | 'INFORMANDACTIVATE'>,
): FollowerContext => keepCommit(keepProposal(follower, event))

/** After SNAP and TRUNC, committed proposals are applied in memory; the following snapshot contains them. */
export const applyKept = (follower: FollowerContext): FollowerContext => {
  const [txn, ...rest] = follower.notLogged
  return txn === undefined ? follower : { ...applyAll(follower, [txn]), notLogged: rest }
}

export const applyInform = (
  follower: FollowerContext,
  { txn }: On<'INFORM' | 'INFORMANDACTIVATE'>,
): FollowerContext => applyAll(follower, [txn])

export const isOfEpoch = ({ epoch }: FollowerContext, event: On<'NEWLEADER'>): boolean =>
  event.epoch === epoch
/** After SNAP and TRUNC, committed proposals were applied in memory only, so a snapshot must make them durable. */
export const needsSnapshot = (follower: FollowerContext, event: On<'NEWLEADER'>): boolean =>
  isOfEpoch(follower, event) && !isDiff(follower)
/** Whether a learner has committed proposals of a DIFF, which it must log before it acknowledges NEWLEADER. */
export const hasCommitted = (follower: FollowerContext, event: On<'NEWLEADER'>): boolean =>
  isOfEpoch(follower, event) && follower.committed > 0

/** RECONFIGURATION-41: stores NEWLEADER's configuration before the history, if it is newer than the active one. */
export const seeMembers = (follower: FollowerContext, { members }: On<'NEWLEADER'>): FollowerContext => {
  if (members === undefined) return follower
  // RECONFIGURATION-40: UPTODATE must not activate a configuration whose proposal is uncommitted, and may still be lost.
  const isPending = follower.notLogged.slice(follower.committed).some(({ zxid }) => zxid === members.version)
  const isNewer = isNewerFor(follower.ensemble, members)
  return {
    ...follower,
    ensemble: isNewer ? see(follower.ensemble, members) : follower.ensemble,
    sentMembers: isPending ? null : members,
  }
}

export const writeSnapshot = (follower: FollowerContext): FollowerContext => saveSnapshot(follower)

/** Saves the synchronized database as a snapshot, and empties the log: the leader sends later proposals again. */
export const writeSynchronized = (follower: FollowerContext): FollowerContext => {
  const saved = saveSnapshot(follower)
  return { ...saved, startsOver: false, disk: { ...saved.disk, log: [] } }
}

/** Writes what DIFF committed to the log and to memory. */
export const logCommitted = (follower: FollowerContext): FollowerContext => {
  const committed = follower.notLogged.slice(0, follower.committed)
  const logged = applyAll(append(follower, committed), committed)
  return { ...logged, notLogged: follower.notLogged.slice(follower.committed), committed: 0 }
}

/** RECONFIGURATION-41: only now does it drop a pending configuration that the leader lacks. Its old log may have had that reconfig. */
export const writeCurrentEpoch = (follower: FollowerContext): FollowerContext => ({
  ...follower,
  ensemble: see(follower.ensemble, follower.sentMembers ?? undefined),
  syncMode: null,
  disk: { ...follower.disk, currentEpoch: follower.epoch },
})

export const ackNewLeader = (follower: FollowerContext): FollowerContext =>
  send(follower, follower.leader, { type: 'ACK', zxid: makeZxid(follower.epoch, 0) })

/** UPTODATE gets the same ACK as NEWLEADER, with the zxid (epoch, 0). */
export const ackUptodate = ackNewLeader

/**
 * On UPTODATE: applies the committed part of `notLogged`, and leaves the rest to wait for COMMIT. A follower queues both
 * parts for its log, and an observer only the committed one.
 */
export const startServing = (follower: FollowerContext): FollowerContext => {
  const committed = follower.notLogged.slice(0, follower.committed)
  const waiting = follower.notLogged.slice(follower.committed)
  const logging = isObserver(follower) ? committed : follower.notLogged
  return {
    ...applyAll(follower, committed),
    ...(follower.sentMembers === undefined ? {} : { sentMembers: null }),
    ensemble: waiting.reduce((known, txn) => see(known, proposedBy(txn)), activeAfter(follower, committed)),
    toLog: [...follower.toLog, ...logging],
    pending: waiting,
    notLogged: [],
    committed: 0,
  }
}

/** The members after UPTODATE: those of NEWLEADER, or those that were committed since. */
const activeAfter = ({ ensemble, sentMembers }: FollowerContext, committed: readonly Txn[]): Ensemble =>
  committed.reduce(
    (known, txn) => activate(known, proposedBy(txn)),
    activate(ensemble, sentMembers ?? undefined),
  )

/**
 * Whether the configuration after UPTODATE leaves this learner its role, and its leader a vote (RECONFIGURATION-33,
 * RECONFIGURATION-42).
 */
export const isInPlace = (follower: FollowerContext): boolean => {
  const after = activeAfter(follower, follower.notLogged.slice(0, follower.committed))
  return isVoter(after, follower.leader) && !hasOtherRole(follower, after)
}

const hasOtherRole = (follower: FollowerContext, after: Ensemble): boolean =>
  isObserver(follower) !== after.observers.includes(follower.sid)

// Broadcast

export const isNextCommit = ({ pending }: FollowerContext, { zxid }: On<'COMMIT'>): boolean =>
  pending[0]?.zxid === zxid
export const hasToLog = ({ toLog }: FollowerContext): boolean => toLog.length > 0

export const takeProposal = (follower: FollowerContext, { txn }: On<'PROPOSAL'>): FollowerContext => ({
  ...follower,
  ensemble: see(follower.ensemble, proposedBy(txn)),
  toLog: [...follower.toLog, txn],
  pending: [...follower.pending, txn],
})

export const commit = (follower: FollowerContext): FollowerContext => {
  const [txn, ...rest] = follower.pending
  return txn === undefined ? follower : { ...applyAll(follower, [txn]), pending: rest }
}

/** RECONFIGURATION-24: activates the configuration of the oldest pending proposal, which is being committed. */
export const activateMembers = (follower: FollowerContext): FollowerContext => {
  const [txn] = follower.pending
  return txn === undefined
    ? follower
    : { ...follower, ensemble: activate(follower.ensemble, proposedBy(txn)) }
}

/**
 * Whether a committed reconfig "moves" this learner: gives it another leader or role (RECONFIGURATION-31,
 * RECONFIGURATION-33). The packet's `leads` is true if the present leader stays. `txn` is the reconfig, by default the
 * oldest pending proposal.
 */
export const isMoved = (
  follower: FollowerContext,
  { leads }: { readonly leads: boolean },
  txn?: Txn,
): boolean =>
  !leads || hasOtherRole(follower, activate(follower.ensemble, proposedBy(txn ?? follower.pending[0]!)))

export const isNextActivation = (follower: FollowerContext, event: On<'COMMITANDACTIVATE'>): boolean =>
  follower.pending[0]?.zxid === event.zxid

export const isNextActivationThatMoves = (
  follower: FollowerContext,
  event: On<'COMMITANDACTIVATE'>,
): boolean => isNextActivation(follower, event) && isMoved(follower, event)

export const isInformThatMoves = (follower: FollowerContext, event: On<'INFORMANDACTIVATE'>): boolean =>
  isNextProposal(follower, event) && isMoved(follower, event, event.txn)

export const informMembers = (
  follower: FollowerContext,
  { txn }: On<'INFORMANDACTIVATE'>,
): FollowerContext => ({ ...follower, ensemble: activate(follower.ensemble, proposedBy(txn)) })

export const takeInform = (
  follower: FollowerContext,
  { txn }: On<'INFORM' | 'INFORMANDACTIVATE'>,
): FollowerContext => ({
  ...applyAll(follower, [txn]),
  toLog: [...follower.toLog, txn],
})

/** Writes the oldest waiting transaction to disk. */
export const logOldest = (follower: FollowerContext): FollowerContext => {
  const [txn, ...rest] = follower.toLog
  return txn === undefined ? follower : { ...append(follower, [txn]), toLog: rest }
}

/**
 * Runs after `logOldest`. An earlier ACK could commit a write that a crash then loses. Observers acknowledge nothing. Nor
 * is a zxid with the counter 0 acknowledged here: it is the start of an epoch, and no proposal.
 */
export const ackLogged = (follower: FollowerContext): FollowerContext => {
  const zxid = lastLogged(follower.disk)
  return isObserver(follower) || counterOf(zxid) === 0
    ? follower
    : send(follower, follower.leader, { type: 'ACK', zxid })
}

/** The write of the oldest record has failed. Later records are dropped too, or the log would have a gap. */
export const loseOldest = (follower: FollowerContext): FollowerContext => ({ ...follower, toLog: [] })

export const forwardRequest = (follower: FollowerContext, { request }: On<'CLIENT'>): FollowerContext =>
  send(follower, follower.leader, { type: 'REQUEST', request })

export const answerPing = (follower: FollowerContext): FollowerContext =>
  send(follower, follower.leader, { type: 'PING' })

// Leaving

export const closeConnection = (follower: FollowerContext): FollowerContext =>
  close(follower, follower.leader)

/**
 * Reloads the database from disk after an interrupted synchronization. Otherwise the server would vote with transactions that
 * it has only in memory. It also stops reporting itself as empty (BROADCAST-41).
 */
export const forgetSynchronization = (follower: FollowerContext): FollowerContext => ({
  ...reload(follower),
  startsOver: false,
})

export const flushLog = (follower: FollowerContext): FollowerContext => flush(follower)

/** Applies all logged transactions, so that the server's next vote covers every proposal that it has acknowledged. */
export const catchUpWithLog = (follower: FollowerContext): FollowerContext => fastForward(follower)
