/**
 * Normalizes packets to text, so that `real-servers.ts` can compare a counterexample's packets with real ones. Their zxids differ, so each
 * zxid is replaced by the number of the last write up to it: `COMMIT up to write 2`.
 */
import type { Packet, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { readLeaderMessage } from '../../core/wire/peer/leader-message-bytes.js'
import { readLearnerMessage } from '../../core/wire/peer/learner-message-bytes.js'
import type { QuorumMessage } from '../../core/wire/peer/quorum-message.js'
import { PacketType, type QuorumPacket } from '../../core/wire/peer/quorum-packet.js'

/** The number and zxid of a write of the scenario. */
export interface Write {
  readonly number: number
  readonly zxid: bigint
}

/** How the real servers' epochs and zxids map to the scenario's when it begins. */
export interface SharedHistory {
  /** How much later the servers' epochs are than the scenario's. */
  readonly epochsAhead: number
  /** The scenario's writes that are on the initial disks. */
  readonly writes: readonly Write[]
}

/** The fields of a packet that are compared. */
interface PacketFields {
  readonly type: string
  readonly epoch?: number
  readonly zxid?: bigint
}

const learnerTypes: readonly number[] = [
  PacketType.REQUEST,
  PacketType.ACK,
  PacketType.FOLLOWERINFO,
  PacketType.OBSERVERINFO,
  PacketType.ACKEPOCH,
]

export function messageOf(packet: QuorumPacket): QuorumMessage {
  return learnerTypes.includes(packet.type) ? readLearnerMessage(packet) : readLeaderMessage(packet)
}

/** A packet of the spec. @param writes all that the scenario's servers have proposed so far */
export function describePacket(packet: Packet, writes: readonly Txn[]): string {
  const places = writes.map(({ zxid, request }) => ({ zxid: BigInt(zxid), number: request }))
  return describe(fieldsOf(packet), places)
}

/** A real server's. @param epochsAhead how much later its epochs are than the scenario's */
export function describeMessage(
  message: QuorumMessage,
  writes: readonly Write[],
  epochsAhead: number,
): string {
  const { epoch, ...rest } = fieldsOf(message)
  // -1 is no epoch (BROADCAST-25).
  const relative = epoch === undefined || epoch < 0 ? epoch : epoch - epochsAhead
  return describe(relative === undefined ? rest : { ...rest, epoch: relative }, writes)
}

function describe({ type, epoch, zxid }: PacketFields, writes: readonly Write[]): string {
  const words = [type]
  if (epoch !== undefined) words.push(`epoch ${epoch}`)
  if (zxid === undefined) return words.join(' ')
  const before = writes.filter((write) => write.zxid <= zxid)
  const last = before.reduce<Write | undefined>(
    (max, write) => (max === undefined || write.zxid > max.zxid ? write : max),
    undefined,
  )
  // The acknowledgement of an epoch is not that of a write before it.
  if (type === 'ACK') return last?.zxid === zxid ? `ACK of write ${last.number}` : 'ACK of the epoch'
  return `${words.join(' ')} ${last === undefined ? 'with no write' : `up to write ${last.number}`}`
}

function fieldsOf(packet: Packet | QuorumMessage): PacketFields {
  const { type } = packet
  switch (type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return { type, epoch: packet.acceptedEpoch }
    case 'LEADERINFO':
    case 'NEWLEADER':
      return { type, epoch: packet.epoch }
    case 'ACKEPOCH':
      return { type, epoch: packet.currentEpoch, zxid: BigInt(packet.lastZxid) }
    case 'PROPOSAL':
    case 'INFORM':
      return { type, zxid: 'txn' in packet ? BigInt(packet.txn.zxid) : packet.transaction.header.zxid }
    case 'SNAP':
    case 'DIFF':
    case 'TRUNC':
    case 'COMMIT':
    case 'ACK':
      return { type, zxid: BigInt(packet.zxid) }
    default:
      return { type }
  }
}
