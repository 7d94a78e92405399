/**
 * What our leader measures about its learners, beyond the spec: the bytes that it has sent to each, and which of them lag.
 * The thresholds are the server's own.
 */
import type { Packet } from '../../../spec/broadcast/broadcast-types.js'
import { type LeaderContext, learnerOf } from '../../../spec/broadcast/leader-context.js'
import { willVote } from '../../../spec/broadcast/members.js'
import type { Sid, Zxid } from '../../../spec/broadcast/zxid.js'
import type { LeaderTimers } from '../../../spec/broadcast/broadcast-timers.js'
import { transactionSize } from './leader-inputs.js'

export interface LearnerMeter {
  /** The zxid of the last ACK. */
  readonly logged: Zxid
  /** The bytes of the synchronization, proposals and commits that were sent before NEWLEADER, and before UPTODATE. */
  readonly beforeNewLeader: number
  readonly beforeUptodate: number
  readonly lastMark?: 'NEWLEADER' | 'UPTODATE'
  /** The last proposal at the first half tick after UPTODATE. */
  readonly firstSeen?: Zxid
  /** The last half tick in which the learner lagged, until it has caught up. */
  readonly behindAt?: number | undefined
}

export const newMeter: LearnerMeter = { logged: 0, beforeNewLeader: 0, beforeUptodate: 0 }

/** In half ticks. */
const lagLimit = 2
const recoveryTime = 10

export const countBytes = (packets: readonly Packet[]): number =>
  packets.reduce((sum, packet) => sum + 24 + ('txn' in packet ? transactionSize : 0), 0)

export function meterPacket(meter: LearnerMeter, packet: Packet): LearnerMeter {
  const { type } = packet
  if (meter.lastMark === 'UPTODATE' || type === 'LEADERINFO' || type === 'SNAP') return meter
  if (type === 'NEWLEADER') return { ...meter, lastMark: type, beforeNewLeader: meter.beforeUptodate }
  if (type === 'UPTODATE') return { ...meter, lastMark: type, beforeUptodate: 0 }
  return { ...meter, beforeUptodate: meter.beforeUptodate + countBytes([packet]) }
}

/**
 * A serving learner lags if it has been silent for more than a tick, or if it votes and hasn't logged a proposal of a tick ago.
 * @param proposed the last proposal at each half tick so far
 */
export function meterLag(
  meter: LearnerMeter,
  sid: Sid,
  leader: LeaderContext,
  { now, heardAt }: LeaderTimers,
  proposed: readonly Zxid[],
): LearnerMeter {
  const { logged, firstSeen = leader.lastProposed, behindAt } = meter
  const isLate = (proposed.at(-1 - lagLimit) ?? 0) > Math.max(firstSeen, logged)
  if (now - heardAt.get(sid)! > lagLimit || (isLate && isVotingFollower(leader, sid)))
    return { ...meter, firstSeen, behindAt: now }
  return { ...meter, firstSeen, behindAt: behindAt === now - recoveryTime ? undefined : behindAt }
}

export const isVotingFollower = (leader: LeaderContext, sid: Sid): boolean =>
  learnerOf(leader, sid)?.observes !== true && willVote(leader.ensemble, sid)
