/** Checks whether two servers led in the same epoch, from their packets to learners (BROADCAST-70). */
import type { BrokenRule } from '../../simulate/on-servers/follow-path.js'
import { epochOf } from '../../core/tree/zxid.js'
import { PacketType, type QuorumPacket } from '../../core/wire/peer/quorum-packet.js'

/** All packets between the servers of an ensemble, the oldest first. */
interface PassedPackets {
  readonly names: readonly number[]
  readonly quorum: {
    passed(from: number, to: number): readonly Pick<QuorumPacket, 'type' | 'zxid'>[]
  }
}

/** The sender of UPTODATE is established in the epoch of its NEWLEADER. */
export function leadersOfOneEpoch({ quorum, names }: PassedPackets): BrokenRule | undefined {
  const leaders = new Map<number, number>()
  for (const leader of names)
    for (const learner of names) {
      let epoch = 0
      for (const { type, zxid } of quorum.passed(leader, learner)) {
        if (type === PacketType.NEWLEADER) epoch = epochOf(zxid)
        if (type !== PacketType.UPTODATE) continue
        const first = leaders.get(epoch) ?? leader
        if (first !== leader)
          return { rule: 'BROADCAST-70', found: `servers ${first} and ${leader} both lead epoch ${epoch}` }
        leaders.set(epoch, leader)
      }
    }
  return undefined
}
