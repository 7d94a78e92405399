/**
 * This file contains the guards and actions of `follower-machine.ts`, for followers and observers. Each is a pure function of
 * the context and an event. To "keep" a proposal is to buffer it in `notLogged` during synchronization. "Members" means a
 * configuration of the ensemble. A learner "sees" a configuration when it is proposed, and "activates" it when it is
 * committed.
 *
 * A learner "starts over" if a TRUNC would have to remove transactions from its snapshot, which is impossible. It sets
 * `startsOver`, reconnects, and reports the zxid 0, so that the leader sends its entire history. The learner's disk stays as
 * it is until that history is saved.
 *
 * `database` is the state in memory, `disk` is the state that survives a crash, and `toLog` queues the writes to the log.
 * `send` and `close` do no I/O: they only record an effect in the returned context.
 */
import { close, noEffects, send } from './effects.js'
import { append, applyAll, fastForward, flush, lastLogged, reload, saveSnapshot, truncate } from './store.js'
import { activate, gainsVote, isNewerFor, isVoter, proposedBy, see } from './members.js'
import { lacks } from './repairs.js'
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

/** The variables of a learner, which is a follower or an observer. */
export interface FollowerContext extends Store, Effects {
  /** The server that this learner follows. */
  readonly leader: Sid
  /** The leader's epoch, or 0 until LEADERINFO has arrived. */
  readonly epoch: number
  /** How the synchronization began. It is null before that, and again once the learner has acknowledged NEWLEADER. */
  readonly syncMode: SyncMode | null
  /** The zxid that the leader sent with TRUNC. The learner removes all later transactions from its log. */
  readonly truncateTo: Zxid
  /** The proposals that were received during synchronization and are neither logged nor applied yet, oldest first. */
  readonly notLogged: readonly Txn[]
  /** How many of the first proposals in `notLogged` are committed. */
  readonly committed: number
  /** The proposals that are waiting for their COMMIT, oldest first. This list is only used after UPTODATE. */
  readonly pending: readonly Txn[]
  /**
   * The configuration that arrived with NEWLEADER, and that UPTODATE will activate. Both null and a missing field mean that
   * there is no such configuration. In an ensemble without reconfiguration, the field is always missing.
   */
  readonly sentMembers?: Configuration | null
  /** True if this observer joined as a follower, because its pending configuration makes it a voter (RECONFIGURATION-47). */
  readonly isPromoted?: true
}

export type FollowerEvent =
  /** The election chose a leader. */
  | { readonly type: 'FOLLOW' }
  /** The disk write that the current state waits for is complete. */
  | { readonly type: 'WRITE' }
  /** The oldest transaction in `toLog` has been written to the log on disk. */
  | { readonly type: 'LOG' }
  /** The server takes a snapshot while it serves. */
  | { readonly type: 'SNAPSHOT' }
  /** A write to the log has failed. */
  | { readonly type: 'DISK_ERROR' }
  /** A client of this server asks for a write. */
  | { readonly type: 'CLIENT'; readonly request: number }
  /** The connection to the leader has ended. */
  | { readonly type: 'CLOSED'; readonly from: Sid }
  /** The learner leaves its leader, because it has heard nothing for too long or has refused a packet (BROADCAST-67). */
  | { readonly type: 'GIVE_UP' }
  | Arrival<LeaderPacket>

export type On<Type extends FollowerEvent['type']> = Extract<FollowerEvent, { readonly type: Type }>

/** Returns the initial variables of a server that begins to follow or observe `leader`. */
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
 * Sends ACKEPOCH. A leader refuses a learner whose (currentEpoch, last zxid) is ahead of its own, because that learner may
 * have a committed write that the leader lacks (BROADCAST-27).
 *
 * A learner that reconnects as an empty server (`startsOver`) reports the zxid 0, which would defeat that check
 * (BROADCAST-41). Suppose that both servers have the currentEpoch 3, the learner's last write is (3, 7), and the leader's is
 * (3, 5). The learner would seem to be behind, count toward the leader's quorum, and lose the write. To prevent this, such a
 * learner reports its currentEpoch plus one if it has writes of that epoch or a later one. In the example it reports 4. Then
 * only a leader whose currentEpoch is at least 4 counts the learner, and such a leader has all committed writes of epoch 3.
 */
export function ackEpoch(follower: FollowerContext): FollowerContext {
  const { currentEpoch } = follower.disk
  const hidesWrites = follower.startsOver && epochOf(follower.database.lastProcessed) >= currentEpoch
  return answerEpoch(follower, hidesWrites ? currentEpoch + 1 : currentEpoch)
}

/**
 * Sends ACKEPOCH for an epoch that the learner had already accepted, perhaps from another leader. It reports the currentEpoch
 * -1, which tells the leader not to count this learner. Otherwise two leaders could each get a quorum for the same epoch.
 */
export const ackEpochAgain = (follower: FollowerContext): FollowerContext => answerEpoch(follower, -1)

// Synchronization

export const beginDiff = (follower: FollowerContext): FollowerContext => ({ ...follower, syncMode: 'DIFF' })

export const startsOver = (follower: FollowerContext): boolean => follower.startsOver

/**
 * A learner that starts over (reconnects as an empty server) behaves as if it had received a SNAP of an empty tree. It
 * applies the leader's transactions in memory, and then replaces the content of its disk with a snapshot of the result.
 */
export const beginEmpty = (follower: FollowerContext): FollowerContext => ({
  ...follower,
  syncMode: 'SNAP',
  database: { txns: [], lastProcessed: 0, committedLog: [] },
})

/** Whether the learner's snapshot contains transactions after the zxid of TRUNC. If so, the learner can't execute that TRUNC. */
export const isWithinSnapshot = ({ disk }: FollowerContext, { zxid }: On<'TRUNC'>): boolean =>
  zxid >= 0 && zxid < disk.snapshot.zxid && !disk.snapshot.isOwn

/** A snapshot can't be truncated, so the learner reconnects as an empty server and receives the leader's entire history. */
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
 * Whether a packet that follows SNAP repeats a transaction that the snapshot already contains. The leader sends such repeats
 * before any newer transaction. SNAP empties the learner's `committedLog`, so a packet counts as a repeat only while that
 * log is still empty.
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
 * Returns false for a packet that a learner should refuse with `GIVE_UP` (BROADCAST-67c). The rule only recommends this, so
 * `follower-machine.ts` may also accept such a packet, except for a TRUNC or SNAP with a negative zxid. A variant may rely
 * on that, for example if its leader continues into the next epoch.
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

/**
 * Whether a transaction arrives in a packet that doesn't suit this learner, such as an INFORM sent to a follower, or to an
 * observer that still has uncommitted proposals. `follower-machine.ts` accepts such a packet, but a learner may also refuse
 * it (BROADCAST-67d).
 */
export function isForOtherRole(follower: FollowerContext, event: FollowerEvent, isServing: boolean): boolean {
  if (!('txn' in event) || !isNextProposal(follower, event)) return false
  if (event.type === 'PROPOSAL') return isObserver(follower) && isServing
  const { notLogged, committed, pending } = follower
  return !isObserver(follower) || notLogged.length > committed || pending.length > 0
}

/**
 * Whether a transaction directly follows the last one received. A learner that accepted a gap would lack a transaction,
 * although its last zxid would suggest that its history is complete.
 */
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

/**
 * Buffers a proposal. If it is a reconfig, its configuration isn't stored yet, because that would overwrite a pending
 * configuration that may already be committed (RECONFIGURATION-22).
 */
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

/**
 * After SNAP or TRUNC, a committed proposal is applied only in memory. The snapshot that is saved at NEWLEADER will include
 * it.
 */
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
/** Whether a DIFF has delivered committed proposals, which the learner must log before it acknowledges NEWLEADER. */
export const hasCommitted = (follower: FollowerContext, event: On<'NEWLEADER'>): boolean =>
  isOfEpoch(follower, event) && follower.committed > 0

/**
 * Stores the configuration from NEWLEADER if it is newer than the active one. This happens before the synchronized history is
 * written to disk (RECONFIGURATION-41).
 */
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

/**
 * Saves the synchronized database as a snapshot. The old log can be emptied, because the leader sends any later proposals
 * again.
 */
export const writeSynchronized = (follower: FollowerContext): FollowerContext => {
  const saved = saveSnapshot(follower)
  const { zxid, txns } = saved.disk.snapshot
  return { ...saved, startsOver: false, disk: { ...saved.disk, snapshot: { zxid, txns }, log: [] } }
}

/** Appends the committed proposals of a DIFF to the log, and applies them in memory. */
export const logCommitted = (follower: FollowerContext): FollowerContext => {
  const committed = follower.notLogged.slice(0, follower.committed)
  const logged = applyAll(append(follower, committed), committed)
  return { ...logged, notLogged: follower.notLogged.slice(follower.committed), committed: 0 }
}

/**
 * Writes the new epoch. Only now does the learner drop a pending configuration that the leader lacks, because until now its
 * log may still have contained the reconfig that proposed it (RECONFIGURATION-41).
 */
export const writeCurrentEpoch = (follower: FollowerContext): FollowerContext => ({
  ...follower,
  ensemble: see(follower.ensemble, follower.sentMembers ?? undefined),
  syncMode: null,
  disk: { ...follower.disk, currentEpoch: follower.epoch },
})

export const ackNewLeader = (follower: FollowerContext): FollowerContext =>
  send(follower, follower.leader, { type: 'ACK', zxid: makeZxid(follower.epoch, 0) })

/**
 * Handles UPTODATE. The committed proposals in `notLogged` are applied, and the others wait for their COMMIT. A follower
 * queues all of them for its log, while an observer queues only the committed ones.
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

/** The configuration that is active after UPTODATE: the one from NEWLEADER, unless a later one has been committed since. */
const activeAfter = ({ ensemble, sentMembers }: FollowerContext, committed: readonly Txn[]): Ensemble =>
  committed.reduce(
    (known, txn) => activate(known, proposedBy(txn)),
    activate(ensemble, sentMembers ?? undefined),
  )

/**
 * Whether this learner keeps its role, and its leader is still a voter, in the configuration that UPTODATE activates
 * (RECONFIGURATION-33, RECONFIGURATION-42).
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
 * Whether a committed reconfig "moves" this learner, which means that it gets another leader or another role
 * (RECONFIGURATION-31, RECONFIGURATION-33). The packet's field `leads` is true if the current leader stays. `txn` is the
 * reconfig, and defaults to the oldest pending proposal.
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
 * Acknowledges the proposal that `logOldest` has just written. An ACK sent before the disk write could commit a transaction
 * that a crash then loses. Observers send no ACK. A zxid with the counter 0 isn't acknowledged here either, because it marks
 * the start of an epoch and is not a proposal.
 */
export const ackLogged = (follower: FollowerContext): FollowerContext => {
  const zxid = lastLogged(follower.disk)
  return isObserver(follower) || counterOf(zxid) === 0
    ? follower
    : send(follower, follower.leader, { type: 'ACK', zxid })
}

/**
 * Handles a failure to write the oldest queued transaction to the log. The later transactions are dropped too, or the log
 * would have a gap.
 */
export const loseOldest = (follower: FollowerContext): FollowerContext => ({ ...follower, toLog: [] })

export const forwardRequest = (follower: FollowerContext, { request }: On<'CLIENT'>): FollowerContext =>
  send(follower, follower.leader, { type: 'REQUEST', request })

export const answerPing = (follower: FollowerContext): FollowerContext =>
  send(follower, follower.leader, { type: 'PING' })

// Leaving

export const closeConnection = (follower: FollowerContext): FollowerContext =>
  close(follower, follower.leader)

/**
 * Reloads the database from disk after an interrupted synchronization. Otherwise the server's next vote would claim
 * transactions that it has only in memory. It also clears `startsOver`, so that the server reports its real last zxid again
 * instead of 0 (BROADCAST-41).
 *
 * Apache reloads only after SNAP. Among three or more servers, a learner without the repair still reloads after TRUNC, because
 * Apache's known bug there would hide the bugs of a change.
 */
export function forgetSynchronization(follower: FollowerContext): FollowerContext {
  const { syncMode } = follower
  const reloads =
    syncMode === 'SNAP' ||
    !lacks(follower, syncMode === 'TRUNC' ? 'BROADCAST-64 after TRUNC' : 'BROADCAST-64')
  return { ...(reloads ? reload(follower) : follower), startsOver: false }
}

export const flushLog = (follower: FollowerContext): FollowerContext => flush(follower)

/** Applies all logged transactions, so that the server's next vote covers every proposal that it has acknowledged. */
export const catchUpWithLog = (follower: FollowerContext): FollowerContext => fastForward(follower)
