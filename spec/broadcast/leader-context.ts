/**
 * This file defines the variables (xstate's context) and events of `leader-machine.ts`, and pure helpers that update the
 * leader's learners. "Members" means a configuration of the ensemble.
 *
 * A learner's `stage` goes through `informed`, `offered` (it was sent the new epoch), perhaps `waiting`, then
 * `synchronizing`, `newLeader`, `acked` and `uptodate`. `send` does no I/O, and only appends a packet to the context's
 * `sends`.
 */
import { noEffects, send } from './effects.js'
import type {
  Arrival,
  Effects,
  LeaderPacket,
  LearnerPacket,
  Members,
  Snapshot,
  Store,
  Txn,
  Voters,
} from './broadcast-types.js'
import {
  firstStage,
  type LearnerHandlerEvent,
  type LearnerStage,
  stageAfter,
} from './learner-handler-machine.js'
import { gainsVote, willVote } from './members.js'
import type { Sid, Zxid } from './zxid.js'

/** What a leader knows about one connected learner. */
export interface Learner {
  readonly sid: Sid
  /** `informed`, `offered`, perhaps `waiting`, then `synchronizing`, `newLeader`, `acked` and `uptodate`. */
  readonly stage: LearnerStage
  /** The learner connected with OBSERVERINFO (BROADCAST-29). */
  readonly observes?: true
  /**
   * The learner's last zxid, as reported in ACKEPOCH. It is only kept until the leader has chosen how to synchronize the
   * learner.
   */
  readonly lastZxid: Zxid
  /**
   * The leader's database as it was when this learner's synchronization began. It is null unless the learner is waiting for
   * SNAP.
   */
  readonly snapshot: Snapshot | null
  /**
   * The packets that are waiting to be sent to this learner during its synchronization. New proposals and commits are
   * appended.
   */
  readonly queue: readonly LeaderPacket[]
  /**
   * The version of the learner's active configuration when it connected. It is reset to 0 once NEWLEADER is sent, because it
   * isn't needed after that.
   */
  readonly configVersion?: Zxid
  /** The version of the configuration in the learner's NEWLEADER. The learner activates that configuration at UPTODATE. */
  readonly sentVersion?: Zxid
  /**
   * If this is set, proposals and commits for this learner stay in `queue` even after NEWLEADER, until it is sent UPTODATE
   * (BROADCAST-36).
   */
  readonly isHeld?: true
}

/** A proposal that is not committed yet, and the servers that have it on disk. */
export interface Outstanding {
  readonly txn: Txn
  readonly acks: readonly Sid[]
  /** The old configuration's voters, if a reconfig was pending when this was proposed. The proposal needs their quorum too. */
  readonly earlier?: Voters
}

export interface LeaderContext extends Store, Effects {
  /** The new epoch that this leader proposes. */
  readonly epoch: number
  /** The connected learners, sorted by sid. */
  readonly learners: readonly Learner[]
  /** The voters that have sent FOLLOWERINFO. The leader also adds itself to this list, to `accepted` and to `synced`. */
  readonly connected: readonly Sid[]
  /** The voters that have accepted the new epoch. */
  readonly accepted: readonly Sid[]
  /** The voters that have everything up to NEWLEADER on disk. */
  readonly synced: readonly Sid[]
  /** The zxid of the newest proposal. It is 0 until the leader is established, and then begins at (epoch, 0). */
  readonly lastProposed: Zxid
  /** The zxid of the newest commit. It begins like `lastProposed`. */
  readonly lastCommitted: Zxid
  /** The proposals that are not committed yet, oldest first. */
  readonly outstanding: readonly Outstanding[]
}

export type LeaderEvent =
  /** The election chose this server. */
  | { readonly type: 'LEAD' }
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
  /** A client asks to change the ensemble's configuration to `members`. */
  | { readonly type: 'RECONFIG'; readonly request: number; readonly members: Members }
  /**
   * The packets for a learner are ready to send. `fuzzy` lists the request numbers of the transactions that were applied
   * while the learner's snapshot was being taken, and that ended up in it. If `holds` is set, uncommitted proposals are held
   * back until UPTODATE.
   */
  | {
      readonly type: 'SYNCHRONIZED'
      readonly to: Sid
      readonly fuzzy: readonly number[]
      readonly holds?: true
    }
  /** The connection to a learner has ended. */
  | { readonly type: 'CLOSED'; readonly from: Sid }
  /** The leader steps down, because it has been without a quorum for too long. */
  | { readonly type: 'GIVE_UP' }
  | Arrival<LearnerPacket>

export type On<Type extends LeaderEvent['type']> = Extract<LeaderEvent, { readonly type: Type }>

/** Returns the initial variables of a server that begins to lead. */
export function leaderOf({ sid, ensemble, disk, database, toLog }: Store): LeaderContext {
  return {
    sid,
    ensemble,
    disk,
    database,
    toLog,
    // `startsOver` makes a learner reconnect as an empty server, so it never applies to a leader.
    startsOver: false,
    epoch: 0,
    learners: [],
    connected: [],
    accepted: [],
    synced: [],
    lastProposed: 0,
    lastCommitted: 0,
    outstanding: [],
    ...noEffects,
  }
}

export const learnerOf = ({ learners }: LeaderContext, sid: Sid): Learner | undefined =>
  learners.find((learner) => learner.sid === sid)

export const isParticipant = ({ ensemble }: LeaderContext, sid: Sid): boolean =>
  ensemble.participants.includes(sid)

/** Whether a learner connected as an observer. Every other learner gets proposals, even if it isn't a voter (BROADCAST-68). */
export const isObserving = (leader: LeaderContext, sid: Sid): boolean =>
  learnerOf(leader, sid)?.observes === true

/** Adds a learner to the leader's list, replacing any learner with the same sid. */
export function put(leader: LeaderContext, learner: Learner): LeaderContext {
  const others = leader.learners.filter(({ sid }) => sid !== learner.sid)
  return { ...leader, learners: [...others, learner].sort((a, b) => a.sid - b.sid) }
}

/** Updates some fields of a learner, if it is connected. */
export function at(leader: LeaderContext, sid: Sid, change: Partial<Learner>): LeaderContext {
  const learner = learnerOf(leader, sid)
  return learner === undefined ? leader : put(leader, { ...learner, ...change })
}

/** Adds a learner that has just connected. */
export function newcomer(leader: LeaderContext, sid: Sid, observes = false): LeaderContext {
  const learner: Learner = { sid, stage: firstStage, lastZxid: 0, snapshot: null, queue: [] }
  return put(leader, observes ? { ...learner, observes } : learner)
}

/** Moves a learner to its next stage in `learner-handler-machine.ts`, and updates some of its fields. */
export function advance(
  leader: LeaderContext,
  sid: Sid,
  event: LearnerHandlerEvent['type'],
  change: Partial<Omit<Learner, 'sid' | 'stage'>> = {},
): LeaderContext {
  const learner = learnerOf(leader, sid)
  return learner === undefined
    ? leader
    : put(leader, { ...learner, ...change, stage: stageAfter(learner.stage, event) })
}

/**
 * Adds a server to a set that counts toward a quorum, provided that the server votes in the active, the pending or the
 * `earlier` configuration. A learner that connected as an observer counts only while the pending configuration makes it a
 * voter (RECONFIGURATION-47).
 */
export function joined(
  leader: LeaderContext,
  sids: readonly Sid[],
  sid: Sid,
  earlier: readonly Sid[] = [],
): readonly Sid[] {
  const isVoting = isObserving(leader, sid)
    ? gainsVote(leader.ensemble, sid)
    : willVote(leader.ensemble, sid) || earlier.includes(sid)
  if (!isVoting || sids.includes(sid)) return sids
  return [...sids, sid].sort((a, b) => a - b)
}

/** Whether a learner gets new proposals and commits: its synchronization has begun. */
export const isForwarded = ({ stage }: Learner): boolean =>
  stage === 'synchronizing' || stage === 'newLeader' || stage === 'acked' || stage === 'uptodate'

/**
 * Sends a packet to the learners that match `isRecipient`. If a learner is being synchronized, or its packets are held back
 * until UPTODATE, the packet is appended to its `queue` instead.
 */
export function forward(
  leader: LeaderContext,
  packet: LeaderPacket,
  isRecipient: (learner: Learner) => boolean,
): LeaderContext {
  return leader.learners
    .filter(isRecipient)
    .reduce(
      (sending, { sid, stage, queue, isHeld }) =>
        stage === 'synchronizing' || isHeld === true
          ? at(sending, sid, { queue: [...queue, packet] })
          : send(sending, sid, packet),
      leader,
    )
}
