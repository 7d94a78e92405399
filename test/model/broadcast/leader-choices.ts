/** What our leader does where the spec leaves the choice, or the limit, to each implementation. */
import type { LeaderTimers } from '../../../spec/broadcast/broadcast-timers.js'
import { type LeaderConnections, servesClients } from '../../../spec/broadcast/leader-connections.js'
import {
  isObserving,
  type LeaderContext,
  learnerOf,
  type On,
} from '../../../spec/broadcast/leader-context.js'
import { gainsVote } from '../../../spec/broadcast/members.js'
import { choose } from '../../../spec/broadcast/synchronize.js'
import type { Sid } from '../../../spec/broadcast/zxid.js'
import { limits } from './disks.js'
import { isTooLong, type LeaderSetup } from './leader-inputs.js'

/** RECONFIGURATION-35c */
export const earlierVoterTicks = 2

/** BROADCAST-34a: a learner that lacks a transaction which fits no packet is treated as if it had asked for a snapshot. */
export function withSnapshotIfTooLong(
  setup: LeaderSetup,
  leader: LeaderContext,
  ack: On<'ACKEPOCH'>,
): On<'ACKEPOCH'> {
  const { packets } = choose(leader.database, ack.lastZxid, leader.ensemble)
  const lacksTooLong = packets?.some((packet) => 'txn' in packet && isTooLong(setup, packet.txn.zxid))
  return lacksTooLong === true ? { ...ack, needsSnapshot: true } : ack
}

/** BROADCAST-34c: returns the observers whose snapshot would begin in this step, while too many are being sent. */
export function findSurplusSnapshots(
  { maxSnapshots = Infinity }: LeaderSetup,
  before: LeaderContext,
  after: LeaderContext,
  { acked }: LeaderConnections,
): readonly Sid[] {
  const receivers = [...acked.keys()].filter((sid) => learnerOf(after, sid)?.snapshot)
  const newcomers = receivers.filter((sid) => !learnerOf(before, sid)?.snapshot)
  let count = receivers.length - newcomers.length
  return newcomers.filter((sid) => {
    const isNeeded = !isObserving(after, sid) || gainsVote(after.ensemble, sid)
    if (!isNeeded && count >= maxSnapshots) return true
    count++
    return false
  })
}

/** BROADCAST-69b: with `stallTimeout`, writes wait for a learner that is being synchronized or shows signs of life. */
export function isAwaited(
  { stallTimeout }: LeaderSetup,
  leader: LeaderContext,
  { now, heardAt }: LeaderTimers,
  sid: Sid,
): boolean {
  if (stallTimeout === undefined) return false
  const entireHalfTicks = now - heardAt.get(sid)! - 1
  return !servesClients(leader, sid) || (entireHalfTicks * limits.tickTime) / 2 < stallTimeout
}

/** RECONFIGURATION-30 allows any successor. Our leader chooses one that has acknowledged the most. */
export function findBestSuccessors(sids: readonly Sid[], { acked }: LeaderConnections): readonly Sid[] {
  const most = Math.max(...sids.map((sid) => acked.get(sid) ?? 0))
  return sids.filter((sid) => (acked.get(sid) ?? 0) === most)
}
