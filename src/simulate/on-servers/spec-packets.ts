/** Formats the spec's abstract Zab packets and servers' real ones as the same strings, so that replay and conformance tests can compare them. */
import type { Packet, Txn } from '../../../spec/broadcast/broadcast-types.js'
import type { Notification } from '../../../spec/election/election-types.js'
import { formatZxid } from '../../../spec/broadcast/zxid.js'
import { OpCode } from '../../../spec/vocabulary/index.js'
import type { SentNotification } from '../../core/election/election-steps.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { QuorumMessage } from '../../core/wire/peer/quorum-message.js'

/** Milliseconds: longer than any scenario. */
const timeOut = 3_600_000
const time = 1_600_000_000_000

/** The spec's writes have no payload, so each becomes a `createSession`, which is one transaction. */
export function transactionOf({ zxid, request }: Txn): Transaction {
  const clientId = (0x7en << 56n) | BigInt(request)
  return {
    header: { clientId, cxid: 0, zxid: BigInt(zxid), time, type: OpCode.createSession },
    txn: { op: 'createSession', timeOut },
  }
}

/** The name of a packet of the spec. */
export function nameOfPacket(packet: Packet): string {
  switch (packet.type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return `${packet.type} accepted ${packet.acceptedEpoch}`
    case 'LEADERINFO':
    case 'NEWLEADER':
      return `${packet.type} epoch ${packet.epoch}`
    case 'ACKEPOCH':
      return `ACKEPOCH current ${packet.currentEpoch}, last ${formatZxid(packet.lastZxid)}`
    case 'PROPOSAL':
    case 'INFORM':
      return `${packet.type} ${formatZxid(packet.txn.zxid)}`
    default:
      return 'zxid' in packet ? `${packet.type} ${formatZxid(packet.zxid)}` : packet.type
  }
}

/** The name of a server's message. */
export function nameOfMessage(message: QuorumMessage): string {
  switch (message.type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return `${message.type} accepted ${message.acceptedEpoch}`
    case 'LEADERINFO':
    case 'NEWLEADER':
      return `${message.type} epoch ${message.epoch}`
    case 'ACKEPOCH':
      return `ACKEPOCH current ${message.currentEpoch}, last ${formatHex(message.lastZxid)}`
    case 'PROPOSAL':
    case 'INFORM':
      return `${message.type} ${formatHex(message.transaction.header.zxid)}`
    case 'SNAP':
    case 'DIFF':
    case 'TRUNC':
    case 'COMMIT':
    case 'ACK':
      return `${message.type} ${formatHex(message.zxid)}`
    default:
      return message.type
  }
}

/** The name of a notification of the spec. */
export function nameOfVote({ state, vote, round }: Notification): string {
  return `${state}, for server ${vote.leader} with epoch ${vote.peerEpoch} and ${formatZxid(vote.zxid)}, round ${round}`
}

export function nameOfTold({ state, leader, peerEpoch, zxid, round }: SentNotification): string {
  return `${state.toLowerCase()}, for server ${leader} with epoch ${peerEpoch} and ${formatHex(zxid)}, round ${round}`
}
