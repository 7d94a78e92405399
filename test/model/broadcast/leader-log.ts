/** The facts that our leader's log must state when it closes a connection or steps down (BROADCAST-67). */
import { limitOf } from '../../../spec/broadcast/broadcast-timers.js'
import {
  isForwarded,
  type LeaderContext,
  type LeaderEvent,
  learnerOf,
} from '../../../spec/broadcast/leader-context.js'
import { willVote } from '../../../spec/broadcast/members.js'
import type { Sid } from '../../../spec/broadcast/zxid.js'
import { formatZxid, limits } from './disks.js'
import type { flaws } from './leader-inputs.js'

export const flawFacts: Readonly<Record<(typeof flaws)[number], string>> = {
  'own sid': 'myid',
  'old protocol': 'protocol version 0xffff',
  'later configuration': 'later than',
  'last epoch': 'epoch 2147483647: must be -1 to 2147483646',
  'negative epoch': 'epoch -2',
  repeated: 'unexpected FOLLOWERINFO from',
}

/** A connection that hasn't identified itself has the sid -1. */
function describeLearner(leader: LeaderContext, sid: Sid) {
  return learnerOf(leader, sid) ?? { sid: -1, stage: 'connected' }
}

export function unexpectedFact(leader: LeaderContext, event: LeaderEvent & { readonly from: Sid }): string {
  const { sid, stage } = describeLearner(leader, event.from)
  const packet = event.type === 'ACK' ? `ACK ${formatZxid(event.zxid)}` : event.type
  return `${packet} from server ${event.type.endsWith('INFO') ? event.from : sid} in state ${stage}`
}

export function silenceFact(leader: LeaderContext, from: Sid): string {
  const { sid, stage } = describeLearner(leader, from)
  return `server ${sid} for ${limits[limitOf(stage === 'uptodate')]} ticks in state ${stage}`
}

/** The machine itself refuses learners that have newer members, are ahead, or have missed a reconfig. */
export function refusalFact({ type }: LeaderEvent, state: string): RegExp {
  if (type === 'FOLLOWERINFO' || type === 'OBSERVERINFO') return /later than/
  return type === 'ACKEPOCH' && state.startsWith('discovery')
    ? /is ahead|must adopt [1-9]/
    : /must adopt [1-9]/
}

/** Which servers were left, or how far each has come. */
export function lostQuorumFact(leader: LeaderContext, state: string): string {
  const list = (sids: readonly Sid[]) => sids.join(', ') || 'nobody'
  const { sid, ensemble, learners, epoch, connected, accepted, synced } = leader
  if (state !== 'broadcast')
    return `connected ${list(connected)}; accepted epoch ${epoch}: ${list(accepted)}; synchronized: ${list(synced)}$`
  const present = learners.filter(
    (each) => isForwarded(each) && !each.observes && each.stage !== 'acked' && willVote(ensemble, each.sid),
  )
  return `servers ${list([sid, ...present.map((each) => each.sid)])}$`
}
