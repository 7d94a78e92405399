/** Translates between the spec's packets and the server's messages. */
import type { LearnerPacket } from '../../../spec/broadcast/broadcast-types.js'
import type { FollowerEvent } from '../../../spec/broadcast/follower-actions.js'
import type { LeaderMessage, LearnerMessage } from '../../../src/core/wire/peer/quorum-message.js'
import { abstract, concrete, formatMembers, parseMembers } from '../../core/broadcast/transactions.js'
import type { LeaderTrace } from './leader-inputs.js'

type Packet = Exclude<Extract<FollowerEvent, { readonly from: number }>, { readonly type: 'CLOSED' }>

export function toLeaderMessage(packet: Packet): LeaderMessage {
  switch (packet.type) {
    case 'LEADERINFO':
      return { type: 'LEADERINFO', epoch: packet.epoch, protocolVersion: 0x10000 }
    case 'NEWLEADER':
      return {
        type: 'NEWLEADER',
        epoch: packet.epoch,
        config: packet.members ? formatMembers(packet.members) : null,
      }
    case 'PROPOSAL':
    case 'INFORM':
      return { type: packet.type, transaction: concrete(packet.txn) }
    case 'DIFF':
    case 'TRUNC':
    case 'SNAP':
    case 'COMMIT':
      return { type: packet.type, zxid: BigInt(packet.zxid) }
    case 'COMMITANDACTIVATE':
      return {
        type: packet.type,
        zxid: BigInt(packet.zxid),
        nextLeader: packet.leads ? BigInt(packet.from) : -1n,
      }
    case 'INFORMANDACTIVATE':
      return {
        type: packet.type,
        zxid: BigInt(packet.txn.zxid),
        transaction: concrete(packet.txn),
        nextLeader: packet.leads ? BigInt(packet.from) : -1n,
      }
    case 'UPTODATE':
      return { type: 'UPTODATE', zxid: -1n }
    case 'PING':
      return { type: 'PING', zxid: 0n }
    case 'SYNC':
      return { type: 'SYNC' }
    case 'REVALIDATE':
      return { type: 'REVALIDATE', sessionId: 1n, isValid: true }
  }
}

export function toLeaderPacket(message: LeaderMessage): LeaderTrace['sends'][number]['packet'] {
  const { type } = message
  switch (type) {
    case 'LEADERINFO':
      return { type, epoch: message.epoch }
    case 'NEWLEADER':
      return {
        type,
        epoch: message.epoch,
        ...(message.config === null ? {} : { members: parseMembers(message.config) }),
      }
    case 'SNAP':
      return { type, zxid: Number(message.zxid), txns: [] }
    case 'PROPOSAL':
    case 'INFORM':
      return { type, txn: abstract(message.transaction) }
    case 'COMMITANDACTIVATE':
      return { type, zxid: Number(message.zxid), leads: message.nextLeader === 1n }
    case 'INFORMANDACTIVATE':
      return { type, txn: abstract(message.transaction), leads: message.nextLeader === 1n }
    case 'UPTODATE':
    case 'SYNC':
    case 'REVALIDATE':
      return { type }
    default:
      return { type, zxid: Number(message.zxid) }
  }
}

export function toLearnerPacket(message: LearnerMessage): LearnerPacket {
  const { type } = message
  switch (type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return {
        type,
        acceptedEpoch: message.acceptedEpoch,
        ...(message.configVersion === 0n ? {} : { configVersion: Number(message.configVersion) }),
      }
    case 'ACKEPOCH':
      return { type, currentEpoch: message.currentEpoch, lastZxid: Number(message.lastZxid) }
    case 'ACK':
      return { type, zxid: Number(message.zxid) }
    case 'REQUEST':
      return { type, request: message.cxid }
    default:
      return { type }
  }
}
