/** The inputs of a trace's `election`, `learner` and `leader` events. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Candidate } from '../../core/election/election-event.js'
import type { RepetitionIntervals } from '../../core/election/election-times.js'
import type { OwnHistory } from '../../core/election/vote.js'

/** One member of a union for each of these types. */
type Input<Type extends string, Fields = unknown> = Type extends unknown
  ? Readonly<{ type: Type } & Fields>
  : never

export type ElectionInput =
  | Input<'ENSEMBLE', EnsembleInput & { intervals?: RepetitionIntervals }>
  | Input<'RECONFIGURED', EnsembleInput>
  | Input<'START' | 'LOOK', { history: Omit<TracedVote, 'leader'> & Pick<OwnHistory, 'origin'> }>
  | Input<'NOTIFICATION', Claim & { from: number; candidate?: Candidate }>
  | Input<'RESEND' | 'SETTLE'>
  | Input<'ESTABLISHED', { peerEpoch: number }>
  | Input<'NAMED', { leader: number }>

/** The inputs of both roles. */
type RoleInput =
  | Input<'ACCEPTED_EPOCH_WRITTEN' | 'CURRENT_EPOCH_WRITTEN' | 'HALF_TICK' | 'GIVE_UP' | 'LOG_FAILED'>
  | Input<'LOGGED', { zxid: Zxid }>

export type LearnerInput =
  | RoleInput
  | Input<'BEGIN', LearnerBegins>
  | Input<'FOLLOW' | 'SNAPSHOT_RECEIVED' | 'SNAPSHOT_WRITTEN' | 'CLOSED'>
  | Input<'UPTODATE' | 'PING' | 'SYNC' | 'REVALIDATE'>
  | Input<'LEADERINFO', { epoch: number }>
  | Input<'NEWLEADER', NewMembers & { epoch: number }>
  | Input<'DIFF' | 'TRUNC' | 'SNAP' | 'COMMIT', { zxid: Zxid }>
  /** With a zxid if the log was truncated. */
  | Input<'TRUNCATED', { zxid?: Zxid }>
  | Input<'PROPOSAL' | 'INFORM', NewMembers & { zxid: Zxid }>
  | Input<'COMMITANDACTIVATE', { zxid: Zxid; nextLeader: number }>
  | Input<'INFORMANDACTIVATE', NewMembers & { zxid: Zxid; nextLeader: number }>
  | Input<'FORWARD', { request: LearnerPacket }>

/** `learner` is the number of a learner's connection. */
export type LeaderInput =
  | RoleInput
  | Input<'BEGIN', LeaderBegins>
  | Input<'LEAD'>
  | Input<'PROPOSE', NewMembers>
  | LearnerInfo
  | Input<'ACKEPOCH', { learner: number; currentEpoch: number; zxid: Zxid; needsSnapshot?: true }>
  | Input<'ACK', { learner: number; zxid: Zxid }>
  | Input<'REQUEST', { learner: number; request?: number }>
  | Input<'SNAPSHOT_SENT' | 'SYNC' | 'REVALIDATE' | 'PING' | 'CLOSED', { learner: number }>

export type LearnerInfo = Input<
  'FOLLOWERINFO' | 'OBSERVERINFO',
  { learner: number; sid: number; acceptedEpoch: number; configVersion?: bigint }
>

export type LearnerPacket =
  | Input<'FOLLOWERINFO' | 'OBSERVERINFO', { acceptedEpoch: number }>
  | Input<'ACKEPOCH', { currentEpoch: number; zxid: Zxid }>
  | Input<'ACK', { zxid: Zxid }>
  | Input<'REQUEST', { request?: number }>
  | Input<'SYNC' | 'REVALIDATE' | 'PING'>

export interface TracedVote {
  readonly leader: number
  readonly zxid: Zxid
  readonly peerEpoch: number
}

/** What a notification says about its sender. */
export interface Claim {
  readonly state: string
  readonly vote: TracedVote
  readonly round: number
}

/** Empty unless a packet or proposal carries a configuration. */
export interface NewMembers {
  readonly members?: MemberList
  readonly version?: bigint
}

export interface EnsembleInput extends MemberList {
  readonly member: number
  /** The members of a pending configuration. */
  readonly next?: MemberList
  /** HISTORY-31: the lists of its last leaders, if any of them differs from its own. */
  readonly previous?: readonly MemberList[]
}

export interface MemberList {
  readonly voters: readonly number[]
  readonly observers: readonly number[]
  /** Empty if a simple majority decides. */
  readonly groups: readonly (readonly { readonly sid: number; readonly weight: number }[])[]
}

/** The fields that the BEGIN events of leaders and learners share. */
export interface RoleBegins {
  readonly member: number
  readonly zxid: bigint
  readonly acceptedEpoch: number
  readonly currentEpoch: number
  readonly configVersion?: bigint
  readonly timeouts?: Timeouts
  readonly tracesWaits?: boolean
}

export interface LearnerBegins extends RoleBegins {
  /** Earlier traces have none. */
  readonly leader?: number
  readonly reconfigEnabled?: boolean
  /** RECONFIGURATION-54: without `reconfigEnabled`, it adopts the reconfigs after this zxid. Absent if it adopts none. */
  readonly adoptsAfter?: bigint
  readonly isObserver: boolean
  readonly startsOver: boolean
}

export interface LeaderBegins extends RoleBegins {
  readonly committed: readonly { readonly zxid: Zxid; readonly count: number }[]
  readonly seenVersion?: bigint
  /** Present with the versions. Earlier traces have versions only if it is true. */
  readonly reconfigEnabled?: boolean
  /** RECONFIGURATION-54: it adopts only the reconfigs after this zxid. Absent if none is overridden. */
  readonly adoptsAfter?: bigint
  readonly forceSnapSync?: boolean
}

/** A member's settings, which its BEGIN events may have. */
export interface Timeouts {
  readonly tickTime: number
  readonly initLimit: number
  readonly syncLimit: number
}
