/** Converts the model's packets to real ones, and sends them for `schedule-run.ts`. Each write creates a znode named after its zxid. */
import type { LeaderPacket, LearnerPacket, Txn } from '../../../../spec/broadcast/broadcast-types.js'
import { counterOf, epochOf } from '../../../../spec/broadcast/zxid.js'
import type { Transaction } from '../../../core/tree/txn.js'
import type { LeaderConnection } from '../leader-connection.js'
import type { LearnerConnection } from '../learner-connection.js'
import { write } from '../transactions.js'

export const writeOf = ({ zxid }: Txn): Transaction => write(epochOf(zxid), counterOf(zxid))

export function sendAsLeader(link: LearnerConnection, packet: LeaderPacket): void {
  switch (packet.type) {
    case 'LEADERINFO':
      return link.send({ ...packet, protocolVersion: 0x1_0000 })
    case 'DIFF':
    case 'TRUNC':
    case 'COMMIT':
      return link.send({ type: packet.type, zxid: BigInt(packet.zxid) })
    case 'SNAP':
      return link.sendSnapshot(BigInt(packet.zxid), packet.txns.map(writeOf))
    case 'NEWLEADER':
      return link.send({ ...packet, config: null })
    case 'UPTODATE':
      return link.sendUpToDate()
    case 'PROPOSAL':
    case 'INFORM':
      return link.send({ type: packet.type, transaction: writeOf(packet.txn) })
    // The members don't change here.
    case 'COMMITANDACTIVATE':
    case 'INFORMANDACTIVATE':
    // The connection sends its own.
    case 'PING':
    case 'SYNC':
    case 'REVALIDATE':
  }
}

export function sendAsLearner(link: LeaderConnection, packet: LearnerPacket): void {
  switch (packet.type) {
    case 'ACKEPOCH':
      return link.send({ ...packet, lastZxid: BigInt(packet.lastZxid) })
    case 'ACK':
      return link.send({ type: 'ACK', zxid: BigInt(packet.zxid) })
    case 'REQUEST':
      link.requestSession()
      return
    // The connection sends these itself.
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
    case 'PING':
    case 'SYNC':
    case 'REVALIDATE':
  }
}
