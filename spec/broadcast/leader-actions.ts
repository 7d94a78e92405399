/**
 * This file contains the guards and actions of `leader-machine.ts`, grouped by Zab's phases. Each is a pure function of the
 * context and an event. `advance` moves one learner to its next stage (see `learner-handler-machine.ts`). `joined` adds a
 * server to a set if that server is a voter. `note` records a fact for the invariants to check. "Members" means a
 * configuration of the ensemble.
 *
 * A learner's stages are `informed` (it has sent its info), `offered` (it was sent LEADERINFO), `waiting` (until a quorum
 * accepts the epoch), `synchronizing`, `newLeader` (it was sent NEWLEADER), `acked` and `uptodate`. `forward` sends a packet
 * to the learners that match a filter, but queues it for those that are still being synchronized.
 */
import { close, note, send } from './effects.js'
import {
  advance,
  at,
  forward,
  isForwarded,
  isObserving,
  joined,
  type LeaderContext,
  type Learner,
  learnerOf,
  newcomer,
  type On,
  put,
} from './leader-context.js'
import { isQuorum } from './ensemble-quorums.js'
import {
  activateMembers,
  alsoNeeding,
  hasActiveMembers,
  isAcked,
  isAdmitted,
  mayBeAhead,
  mayCommit,
  sentVersion,
  withFirstVersion,
} from './leader-members.js'
import { proposedBy, see, seenBy } from './members.js'
import { lacks } from './repairs.js'
import { append, applyAll, fastForward, flush, saveSnapshot } from './store.js'
import { type Choice, choose } from './synchronize.js'
import type { LeaderPacket, Txn } from './broadcast-types.js'
import { counterOf, makeZxid, type Sid, type Zxid } from './zxid.js'

// Discovery

type Info = On<'FOLLOWERINFO' | 'OBSERVERINFO'>

/** Returns the epoch that the leader proposes, raised if necessary so that it exceeds one more server's accepted epoch. */
const laterThan = (leader: LeaderContext, acceptedEpoch: number): number =>
  Math.max(leader.epoch, acceptedEpoch + 1)

export const beginLeading = (leader: LeaderContext): LeaderContext => ({
  ...leader,
  epoch: laterThan(leader, leader.disk.acceptedEpoch),
  connected: [leader.sid],
})

/**
 * Registers a learner before the new epoch is chosen. The learner's accepted epoch may raise the new epoch, and if the
 * learner is a voter, it counts toward the quorum.
 */
export const addLearner = (leader: LeaderContext, event: Info): LeaderContext => {
  const known = keepLearner(leader, event)
  return {
    ...known,
    epoch: laterThan(leader, event.acceptedEpoch),
    connected: joined(known, leader.connected, event.from),
  }
}

/** Registers a learner without changing the epoch, because the epoch is fixed once it has been chosen. */
export const keepLearner = (leader: LeaderContext, { type, from, configVersion }: Info): LeaderContext => {
  // A leader without the repair of BROADCAST-61 still has the ACKs of an earlier connection. Counting them any longer is
  // Apache's known bug, which would hide the bugs of a change.
  const known = newcomer(
    lacks(leader, 'BROADCAST-61') ? forgetAcks(leader, from) : leader,
    from,
    type === 'OBSERVERINFO',
  )
  return configVersion === undefined ? known : at(known, from, { configVersion })
}

/** Registers a learner when the epoch is already on disk, and sends it LEADERINFO at once. */
export const addLateLearner = (leader: LeaderContext, event: Info): LeaderContext =>
  offer(keepLearner(leader, event), event.from)

export const makesQuorumConnected = (leader: LeaderContext, event: Info): boolean =>
  isAdmitted(leader, event) && isQuorum(leader.ensemble, addLearner(leader, event).connected, 'epoch')
export const isQuorumAlone = (leader: LeaderContext): boolean =>
  isQuorum(leader.ensemble, [leader.sid], 'epoch')

export const writeAcceptedEpoch = (leader: LeaderContext): LeaderContext => ({
  ...leader,
  disk: { ...leader.disk, acceptedEpoch: leader.epoch },
})

function offer(leader: LeaderContext, sid: Sid): LeaderContext {
  return send(advance(leader, sid, 'OFFER'), sid, { type: 'LEADERINFO', epoch: leader.epoch })
}

/** The leader accepts its own epoch, and offers it to the connected learners. */
export const offerEpoch = (leader: LeaderContext): LeaderContext =>
  leader.learners
    .filter(({ stage }) => stage === 'informed')
    .reduce<LeaderContext>((offering, { sid }) => offer(offering, sid), {
      ...leader,
      accepted: [leader.sid],
    })

export const isOffered = (leader: LeaderContext, { from }: { readonly from: Sid }): boolean =>
  learnerOf(leader, from)?.stage === 'offered'

/**
 * Whether a learner is ahead of this leader, because it has a later epoch, or the same epoch and a later zxid. Such a learner
 * may have committed writes that the leader lacks, and synchronizing it would erase them. During a reconfiguration,
 * `mayBeAhead` exempts servers that have no vote in the active configuration.
 */
export const isAhead = (leader: LeaderContext, { from, currentEpoch, lastZxid }: On<'ACKEPOCH'>): boolean =>
  isOffered(leader, { from }) &&
  !mayBeAhead(leader, from) &&
  (currentEpoch > leader.disk.currentEpoch ||
    (currentEpoch === leader.disk.currentEpoch && lastZxid > leader.database.lastProcessed))

export const refuse = (leader: LeaderContext, { from }: { readonly from: Sid }): LeaderContext =>
  close(dropLearner(leader, { from }), from)

/**
 * Returns the servers that have accepted the epoch, including the sender of this ACKEPOCH. A sender that had already accepted
 * the epoch (it reports the epoch -1) doesn't count, or two leaders could get a quorum for one epoch. A sender that has lost
 * its disk (zxid -1) doesn't count either, because it can't know which epochs it has accepted.
 */
const acceptedBy = (
  leader: LeaderContext,
  { from, currentEpoch, lastZxid }: On<'ACKEPOCH'>,
): readonly Sid[] =>
  currentEpoch === -1 || lastZxid === -1 ? leader.accepted : joined(leader, leader.accepted, from)

/** The zxid from which a learner is synchronized. No log reaches back to -1, so that zxid leads to SNAP (HISTORY-23). */
const zxidToContinue = ({ lastZxid, needsSnapshot }: On<'ACKEPOCH'>): Zxid => (needsSnapshot ? -1 : lastZxid)

export const acceptLearner = (leader: LeaderContext, event: On<'ACKEPOCH'>): LeaderContext => ({
  ...advance(leader, event.from, 'WAIT', { lastZxid: zxidToContinue(event) }),
  accepted: acceptedBy(leader, event),
})

export const makesQuorumAccepted = (leader: LeaderContext, event: On<'ACKEPOCH'>): boolean =>
  isOffered(leader, event) && isQuorum(leader.ensemble, acceptedBy(leader, event), 'epoch')

// Synchronization

/** Chooses between DIFF, TRUNC and SNAP for a learner. A variant replaces the choice with `chooseSync`. */
export type SyncChooser = (leader: LeaderContext, learner: Pick<Learner, 'sid' | 'lastZxid'>) => Choice

/** Chooses between DIFF, TRUNC and SNAP as the spec prescribes (BROADCAST-31 to 35). */
export const usualSync: SyncChooser = ({ database, ensemble }, { lastZxid }) =>
  choose(database, lastZxid, ensemble)

export const synchronizeWaiting = (leader: LeaderContext): LeaderContext => synchronizeAll(leader, usualSync)

export const synchronizeLate = (leader: LeaderContext, event: On<'ACKEPOCH'>): LeaderContext =>
  synchronize(leader, event.from, zxidToContinue(event), usualSync)

/** Synchronizes the learners that have been waiting for a quorum to accept the new epoch. */
export const synchronizeAll = (leader: LeaderContext, chooser: SyncChooser): LeaderContext =>
  leader.learners
    .filter(({ stage }) => stage === 'waiting')
    .reduce((syncing, { sid, lastZxid }) => synchronize(syncing, sid, lastZxid, chooser), leader)

/**
 * Queues the transactions that a learner lacks, followed by the outstanding proposals (BROADCAST-36). The learner is
 * subscribed to new proposals and commits at the same moment, so that it can't miss any in between.
 */
export function synchronize(
  leader: LeaderContext,
  sid: Sid,
  lastZxid: Zxid,
  chooser: SyncChooser,
): LeaderContext {
  // `packets` is null if the learner needs a snapshot. `upTo` is the last zxid that the learner will have once it has
  // received the packets or the snapshot.
  const { packets, upTo } = chooser(leader, { sid, lastZxid })
  const outstanding = isObserving(leader, sid) ? [] : leader.outstanding
  const proposals = outstanding
    .filter(({ txn }) => txn.zxid > upTo)
    .map(({ txn }): LeaderPacket => ({ type: 'PROPOSAL', txn }))
  const { lastProcessed, txns } = leader.database
  return advance(leader, sid, 'SYNCHRONIZE', {
    // The learner's last zxid is cleared, because it was only needed to choose between DIFF, TRUNC and SNAP.
    lastZxid: 0,
    snapshot: packets === null ? { zxid: lastProcessed, txns } : null,
    queue: [...(packets ?? []), ...proposals],
  })
}

/**
 * Whether a learner is waiting for its synchronization packets and NEWLEADER, and is allowed to receive them. It isn't
 * allowed to if it has missed a reconfig that NEWLEADER can't tell it about (RECONFIGURATION-46).
 */
export const isSynchronizing = (leader: LeaderContext, event: On<'SYNCHRONIZED'>): boolean =>
  learnerOf(leader, event.to)?.stage === 'synchronizing'

export const refuseOutdated = (leader: LeaderContext, { to }: On<'SYNCHRONIZED'>): LeaderContext =>
  refuse(leader, { from: to })

/**
 * Sends the snapshot if there is one, then the queued packets, then NEWLEADER (BROADCAST-37). If the event sets `holds`,
 * uncommitted proposals stay queued until UPTODATE, which some Apache releases need (BROADCAST-36).
 */
export const sendSynchronization = (leader: LeaderContext, event: On<'SYNCHRONIZED'>): LeaderContext => {
  const { to } = event
  const learner = learnerOf(leader, to)
  if (learner === undefined) return leader
  const { holds } = event
  const queue = holds === true ? learner.queue.filter((packet) => isUncommitted(leader, packet)) : []
  const due = learner.queue.filter((packet) => !queue.includes(packet))
  const packets = [...snapshotFor(leader, learner, event), ...due, newLeader(leader)]
  const held = holds === true ? { isHeld: holds } : {}
  return packets.reduce(
    (sending, packet) => send(sending, to, packet),
    advance(leader, to, 'SENT', { snapshot: null, queue, ...sentVersion(leader), ...held }),
  )
}

const isUncommitted = ({ outstanding }: LeaderContext, packet: LeaderPacket): boolean =>
  packet.type === 'PROPOSAL' && outstanding.some(({ txn }) => txn.zxid === packet.txn.zxid)

/** The NEWLEADER packet. If reconfiguration is enabled, it carries the leader's newest configuration (RECONFIGURATION-40). */
export function newLeader(leader: LeaderContext): LeaderPacket {
  const { epoch } = leader
  const members = seenBy(withFirstVersion(leader))
  return members === undefined ? { type: 'NEWLEADER', epoch } : { type: 'NEWLEADER', epoch, members }
}

/**
 * Returns the SNAP packet if the learner needs one. The snapshot is fuzzy, which means that it includes some transactions
 * that were applied while it was being taken. `fuzzy` lists the request numbers of those transactions.
 */
export function snapshotFor(
  { database }: LeaderContext,
  { snapshot }: Learner,
  { fuzzy }: On<'SYNCHRONIZED'>,
): readonly LeaderPacket[] {
  if (snapshot === null) return []
  const caught = database.txns.filter(({ request }) => fuzzy.includes(request))
  return [{ type: 'SNAP', zxid: snapshot.zxid, txns: [...snapshot.txns, ...caught] }]
}

export const writeCurrentEpoch = (leader: LeaderContext): LeaderContext => ({
  ...leader,
  disk: { ...leader.disk, currentEpoch: leader.epoch },
  synced: joined(leader, leader.synced, leader.sid),
})

export const makesQuorumWithItself = (leader: LeaderContext): boolean =>
  isQuorum(leader.ensemble, joined(leader, leader.synced, leader.sid), 'write')

export const isNewLeaderAck = (leader: LeaderContext, { from, zxid }: On<'ACK'>): boolean =>
  learnerOf(leader, from)?.stage === 'newLeader' && zxid === makeZxid(leader.epoch, 0)

export const makesQuorumSynced = (leader: LeaderContext, event: On<'ACK'>): boolean =>
  isNewLeaderAck(leader, event) &&
  isQuorum(leader.ensemble, joined(leader, leader.synced, event.from), 'write')

export const addSynced = (leader: LeaderContext, { from }: On<'ACK'>): LeaderContext => ({
  ...advance(leader, from, 'ACKED'),
  synced: joined(leader, leader.synced, from),
})

// Broadcast

/** Establishes the leader. Its history becomes the history of the service, and its zxids restart at (epoch, 0). */
export const establish = (leader: LeaderContext): LeaderContext => {
  const zxid = makeZxid(leader.epoch, 0)
  const established = { ...leader, lastProposed: zxid, lastCommitted: zxid }
  const history = leader.database.txns
  const noted = note(
    { ...established, database: { ...leader.database, lastProcessed: zxid } },
    { type: 'established', epoch: leader.epoch, leader: leader.sid, history },
  )
  return activateMembers(noted, withFirstVersion(leader).pending, leader.synced)
}

/** Sends UPTODATE, then any held-back packets, to the learners that have acknowledged NEWLEADER. */
export const sendUptodate = (leader: LeaderContext): LeaderContext =>
  leader.learners
    .filter((learner) => learner.stage === 'acked' && hasActiveMembers(leader, learner))
    .reduce((sending, { sid }) => {
      // If `sendSynchronization` set `isHeld`, the learner's packets have been queued. Removing that flag lets later ones be
      // sent at once.
      const { isHeld, queue, ...learner } = learnerOf(sending, sid)!
      const released = isHeld === true ? put(sending, { ...learner, queue: [] }) : sending
      const packets: readonly LeaderPacket[] = [{ type: 'UPTODATE' }, ...queue]
      return packets.reduce((each, packet) => send(each, sid, packet), advance(released, sid, 'UPTODATE'))
    }, leader)

export const isUptodateAck = (leader: LeaderContext, { from, zxid }: On<'ACK'>): boolean =>
  learnerOf(leader, from)?.stage === 'uptodate' && zxid === makeZxid(leader.epoch, 0)

const isFollower = (learner: Learner): boolean => isForwarded(learner) && learner.observes !== true
const isObserver = (learner: Learner): boolean => isForwarded(learner) && learner.observes === true

/** Whether the epoch has run out of zxids. A counter that overflowed would produce zxids of the next leader's epoch. */
export const isCounterUsedUp = ({ lastProposed, ensemble }: LeaderContext): boolean =>
  counterOf(lastProposed) + 1 >= ensemble.counterLimit

export const propose = (leader: LeaderContext, { request }: { readonly request: number }): LeaderContext =>
  proposeTxn(leader, { zxid: leader.lastProposed + 1, request })

/**
 * Sends a proposal to the followers, and queues it for the leader's log. During a reconfiguration, the proposal also needs a
 * quorum of the old voters, so `alsoNeeding` stores those voters in the proposal's field `earlier`.
 */
function proposeTxn(leader: LeaderContext, txn: Txn): LeaderContext {
  const proposed: LeaderContext = {
    ...leader,
    lastProposed: txn.zxid,
    outstanding: [...leader.outstanding, { txn, acks: [], ...alsoNeeding(leader.ensemble) }],
    toLog: [...leader.toLog, txn],
  }
  return note(forward(proposed, { type: 'PROPOSAL', txn }, isFollower), {
    type: 'proposed',
    epoch: leader.epoch,
    txn,
  })
}

export const hasToLog = ({ toLog }: LeaderContext): boolean => toLog.length > 0

export const logOldest = (leader: LeaderContext): LeaderContext => {
  const [txn, ...rest] = leader.toLog
  return txn === undefined ? leader : { ...append(leader, [txn]), toLog: rest }
}

/** Counts the leader's own ACK for the transaction that `logOldest` has just written. */
export const ackOwn = (leader: LeaderContext): LeaderContext => {
  const logged = leader.disk.log.at(-1)
  return logged === undefined ? leader : addAckOf(leader, leader.sid, logged.zxid)
}

function addAckOf(leader: LeaderContext, sid: Sid, zxid: Zxid): LeaderContext {
  const outstanding = leader.outstanding.map((proposal) =>
    proposal.txn.zxid === zxid
      ? { ...proposal, acks: joined(leader, proposal.acks, sid, proposal.earlier?.participants) }
      : proposal,
  )
  return { ...leader, outstanding }
}

/** Whether an ACK is for a proposal, and comes from a learner that was sent UPTODATE. */
const isProposalAck = (leader: LeaderContext, { from, zxid }: On<'ACK'>): boolean =>
  learnerOf(leader, from)?.stage === 'uptodate' && counterOf(zxid) !== 0

export const isOutstandingAck = (leader: LeaderContext, event: On<'ACK'>): boolean =>
  isProposalAck(leader, event) && leader.outstanding.some(({ txn }) => txn.zxid === event.zxid)

export const isCommittedAck = (leader: LeaderContext, event: On<'ACK'>): boolean =>
  isProposalAck(leader, event) && event.zxid <= leader.lastCommitted

export const addAck = (leader: LeaderContext, { from, zxid }: On<'ACK'>): LeaderContext =>
  addAckOf(leader, from, zxid)

// Reconfiguration and commits

export const proposeMembers = (
  leader: LeaderContext,
  { request, members }: On<'RECONFIG'>,
): LeaderContext => {
  const txn: Txn = { zxid: leader.lastProposed + 1, request, members }
  return proposeTxn({ ...leader, ensemble: see(leader.ensemble, proposedBy(txn)) }, txn)
}

/**
 * Commits, in order, the proposals that a quorum has on disk. It stops at the first proposal that lacks a quorum, because
 * later transactions build on that proposal.
 */
export const commitAcked = (leader: LeaderContext): LeaderContext => {
  const [first, ...rest] = leader.outstanding
  // `mayCommit` is false once a reconfig has taken this leader's vote away.
  if (first === undefined || !mayCommit(leader)) return leader
  if (!isAcked(leader, first)) return leader
  const { txn } = first
  const committed = note(
    { ...applyAll(leader, [txn]), outstanding: rest, lastCommitted: txn.zxid },
    { type: 'committed', txn },
  )
  if (txn.members !== undefined) {
    // `leads` tells the learners whether this server stays the leader in the new configuration.
    const leads = txn.members.participants.includes(leader.sid)
    const told = forward(committed, { type: 'COMMITANDACTIVATE', zxid: txn.zxid, leads }, isFollower)
    const informed = forward(told, { type: 'INFORMANDACTIVATE', txn, leads }, isObserver)
    // If a learner's NEWLEADER carried this configuration, its UPTODATE had to wait for this commit, and is sent now.
    return commitAcked(sendUptodate(activateMembers(informed, proposedBy(txn), first.acks)))
  }
  const told = forward(committed, { type: 'COMMIT', zxid: txn.zxid }, isFollower)
  return commitAcked(forward(told, { type: 'INFORM', txn }, isObserver))
}

export const writeSnapshot = (leader: LeaderContext): LeaderContext => saveSnapshot(leader)

// Leaving

/**
 * Handles a failure to write the oldest queued transaction to the log. The later transactions are dropped too, or the log
 * would have a gap.
 */
export const loseOldest = (leader: LeaderContext): LeaderContext => ({ ...leader, toLog: [] })

/**
 * Removes a learner and forgets its ACKs. When the learner reconnects, a TRUNC may remove outstanding proposals from its log.
 * If its old ACK still counted, the leader could commit a write that no quorum has on disk.
 */
export const dropLearner = (leader: LeaderContext, { from }: { readonly from: Sid }): LeaderContext => ({
  ...(lacks(leader, 'BROADCAST-61') ? leader : forgetAcks(leader, from)),
  learners: leader.learners.filter(({ sid }) => sid !== from),
})

const forgetAcks = (leader: LeaderContext, from: Sid): LeaderContext => ({
  ...leader,
  outstanding: leader.outstanding.map((each) => ({ ...each, acks: each.acks.filter((sid) => sid !== from) })),
})

export const closeLearners = (leader: LeaderContext): LeaderContext =>
  leader.learners.reduce((closing, { sid }) => close(closing, sid), leader)

export const flushLog = (leader: LeaderContext): LeaderContext => flush(leader)

/** Applies all logged transactions, so that the server's next vote covers every proposal that it has acknowledged. */
export const catchUpWithLog = (leader: LeaderContext): LeaderContext => fastForward(leader)
