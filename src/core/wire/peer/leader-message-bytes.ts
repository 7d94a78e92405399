/** Encodes and decodes a leader's messages to learners (BROADCAST-92, BROADCAST-93). */
import { epochOf, makeZxid } from '../../tree/zxid.js'
import { JuteReader, MarshallingError } from '../jute-reader.js'
import { readTransaction, writeTransaction } from '../transactions.js'
import { historyBytes, readHistory } from './history-bytes.js'
import type { LeaderMessage } from './quorum-message.js'
import { packetBytes, PacketType, type QuorumPacket } from './quorum-packet.js'

/** For packets without a zxid. */
const noZxid = -1n

/** The bytes of a message. */
export function leaderPacket(message: LeaderMessage): Buffer {
  switch (message.type) {
    case 'LEADERINFO':
      return packetBytes(PacketType.LEADERINFO, makeZxid(message.epoch), (data) => {
        data.int(message.protocolVersion)
        data.raw(historyBytes(message.history))
      })
    case 'DIFF':
    case 'TRUNC':
    case 'SNAP':
    case 'COMMIT':
    case 'UPTODATE':
    case 'PING':
      return packetBytes(PacketType[message.type], message.zxid)
    case 'NEWLEADER': {
      const { config } = message
      const text = config === null ? undefined : Buffer.from(config)
      return packetBytes(PacketType.NEWLEADER, makeZxid(message.epoch), text && ((data) => data.raw(text)))
    }
    case 'PROPOSAL':
    case 'INFORM': {
      const { transaction } = message
      return packetBytes(PacketType[message.type], transaction.header.zxid, (data) =>
        writeTransaction(data, transaction),
      )
    }
    case 'COMMITANDACTIVATE':
      return packetBytes(PacketType.COMMITANDACTIVATE, message.zxid, (data) => data.long(message.nextLeader))
    case 'INFORMANDACTIVATE':
      return packetBytes(PacketType.INFORMANDACTIVATE, message.zxid, (data) => {
        data.long(message.nextLeader)
        writeTransaction(data, message.transaction)
      })
    case 'SYNC':
      return packetBytes(PacketType.SYNC, 0n)
    case 'REVALIDATE':
      return packetBytes(PacketType.REVALIDATE, noZxid, (data) => {
        data.long(message.sessionId)
        data.bool(message.isValid)
      })
  }
}

/** Decodes a leader's packet. @throws MarshallingError for an invalid one: the connection must be closed */
export function readLeaderMessage({ type, zxid, data }: QuorumPacket): LeaderMessage {
  switch (type) {
    case PacketType.LEADERINFO: {
      const record = reader(data, 'LEADERINFO')
      const protocolVersion = record.int()
      return { type: 'LEADERINFO', epoch: epochOf(zxid), protocolVersion, ...readHistory(record.copyRest()) }
    }
    case PacketType.DIFF:
      return { type: 'DIFF', zxid }
    case PacketType.TRUNC:
      return { type: 'TRUNC', zxid }
    case PacketType.SNAP:
      return { type: 'SNAP', zxid }
    case PacketType.NEWLEADER:
      return { type: 'NEWLEADER', epoch: epochOf(zxid), config: data === null ? null : data.toString() }
    case PacketType.UPTODATE:
      return { type: 'UPTODATE', zxid }
    case PacketType.PROPOSAL:
      return { type: 'PROPOSAL', transaction: readTransaction(reader(data, 'PROPOSAL')) }
    case PacketType.COMMIT:
      return { type: 'COMMIT', zxid }
    case PacketType.INFORM:
      return { type: 'INFORM', transaction: readTransaction(reader(data, 'INFORM')) }
    case PacketType.COMMITANDACTIVATE:
      return { type: 'COMMITANDACTIVATE', zxid, nextLeader: reader(data, 'COMMITANDACTIVATE').long() }
    case PacketType.INFORMANDACTIVATE: {
      const record = reader(data, 'INFORMANDACTIVATE')
      const nextLeader = record.long()
      return { type: 'INFORMANDACTIVATE', zxid, nextLeader, transaction: readTransaction(record) }
    }
    case PacketType.SYNC:
      return { type: 'SYNC' }
    case PacketType.REVALIDATE: {
      const record = reader(data, 'REVALIDATE')
      return { type: 'REVALIDATE', sessionId: record.long(), isValid: record.bool() }
    }
    case PacketType.PING:
      return { type: 'PING', zxid }
    default:
      throw new MarshallingError(0, 'the type of a packet that a leader sends', String(type))
  }
}

/** Reads a packet's data, which has to be there. */
export function reader(data: Buffer | null, type: string): JuteReader {
  if (data === null) throw new MarshallingError(0, `data in ${type}`, 'null')
  return new JuteReader(data)
}
