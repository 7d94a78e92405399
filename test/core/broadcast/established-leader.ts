/** An established leader for tests, with server 3 as its follower. */
import type { Disk } from '../../../spec/broadcast/broadcast-types.js'
import { emptyDisk as nothing } from '../../../spec/broadcast/store.js'
import type { LeaderOptions } from '../../../src/core/broadcast/hosted/leader-host.js'
import { makeZxid } from '../../../src/core/tree/zxid.js'
import { ensemble } from '../../spec/broadcast/store-of.js'
import { info, LeaderRig } from './leader-rig.js'
import { transaction } from './transactions.js'

export const epochAck = { type: 'ACK', zxid: makeZxid(1, 0n) } as const
export const ackOf = (counter: bigint) => ({ type: 'ACK', zxid: makeZxid(1, counter) }) as const
export const accepted = { type: 'ACKEPOCH', currentEpoch: 0, lastZxid: 0n } as const

/** An established leader of epoch 1, which server 3 follows. */
export function established(options: Partial<LeaderOptions> = {}, disk: Disk = nothing): LeaderRig {
  const rig = new LeaderRig(ensemble, disk, options)
  rig.leader.lead()
  rig.connect(3)
  rig.say(3, info(3, 0))
  rig.write()
  rig.say(3, accepted)
  rig.write()
  rig.say(3, epochAck)
  return rig
}

/** A server connects and is synchronized. */
export function joins(rig: LeaderRig, sid: number): void {
  rig.connect(sid)
  rig.say(sid, info(sid, 0, ensemble))
  rig.say(sid, accepted)
  rig.snapshotSent(sid)
  rig.say(sid, epochAck)
}

export function propose(rig: LeaderRig, ...requests: readonly number[]): void {
  for (const each of requests) rig.leader.propose((zxid) => transaction(zxid, each))
}
