/** Encodes and decodes a learner's messages to its leader (BROADCAST-92, BROADCAST-94). */
import { equalBytes } from '../../../base/collections/copy-bytes.js'
import { OpCode } from '../../../../spec/vocabulary/index.js'
import { type JuteReader, MarshallingError } from '../jute-reader.js'
import { epochOf, makeZxid } from '../../tree/zxid.js'
import { reader } from './leader-message-bytes.js'
import type { LearnerMessage, TouchedSession } from './quorum-message.js'
import { packetBytes, PacketType, type QuorumPacket } from './quorum-packet.js'
import type { JuteWriter } from '../jute-writer.js'

/** RESTORATION-12: additional bytes, which Apache's servers ignore. */
const dropsLogMark = Buffer.from('zoospec1')
/** HISTORY-40: follows the data of ACKEPOCH. */
const needsSnapshotMark = Buffer.from('snapshot')
/** For packets without a zxid. */
const noZxid = -1n

/** The bytes of a message. */
export function learnerPacket(message: LearnerMessage): Buffer {
  switch (message.type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return packetBytes(PacketType[message.type], makeZxid(message.acceptedEpoch), (data) => {
        data.long(message.sid)
        data.int(message.protocolVersion)
        data.long(message.configVersion)
        if (message.dropsLog === true) data.raw(dropsLogMark)
      })
    case 'ACKEPOCH':
      return packetBytes(PacketType.ACKEPOCH, message.lastZxid, (data) => {
        data.int(message.currentEpoch)
        if (message.needsSnapshot === true) data.raw(needsSnapshotMark)
      })
    case 'ACK':
      return packetBytes(PacketType.ACK, message.zxid)
    case 'REQUEST':
      return requestBytes(message, message.op, message.identities)
    // A request to the leader, whose answer is a packet of its own.
    case 'SYNC':
      return requestBytes(message, OpCode.sync, [])
    case 'REVALIDATE':
      return packetBytes(PacketType.REVALIDATE, noZxid, (data) => {
        data.long(message.sessionId)
        data.int(message.timeout)
      })
    case 'PING':
      return packetBytes(PacketType.PING, 0n, (data) => {
        for (const { sessionId, timeout } of message.touched) {
          data.long(sessionId)
          data.int(timeout)
        }
      })
  }
}

function requestBytes(
  { sessionId, cxid, body }: { readonly sessionId: bigint; readonly cxid: number; readonly body: Buffer },
  op: number,
  identities: Extract<LearnerMessage, { type: 'REQUEST' }>['identities'],
): Buffer {
  const write = (data: JuteWriter) => {
    data.long(sessionId)
    data.int(cxid)
    data.int(op)
    data.raw(body)
  }
  return packetBytes(PacketType.REQUEST, noZxid, write, identities)
}

/** Decodes a learner's packet. @throws MarshallingError for an invalid one: the connection must be closed */
export function readLearnerMessage(packet: QuorumPacket): LearnerMessage {
  const { type, zxid, data } = packet
  switch (type) {
    case PacketType.FOLLOWERINFO:
    case PacketType.OBSERVERINFO:
      return readInfo(type === PacketType.FOLLOWERINFO ? 'FOLLOWERINFO' : 'OBSERVERINFO', packet)
    case PacketType.ACKEPOCH: {
      const record = reader(data, 'ACKEPOCH')
      const ack = { type: 'ACKEPOCH', currentEpoch: record.int(), lastZxid: zxid } as const
      return equalBytes(record.copyRest(), needsSnapshotMark) ? { ...ack, needsSnapshot: true } : ack
    }
    case PacketType.ACK:
      return { type: 'ACK', zxid }
    case PacketType.REQUEST:
      return readForwarded(packet)
    case PacketType.REVALIDATE: {
      const record = reader(data, 'REVALIDATE')
      return { type: 'REVALIDATE', sessionId: record.long(), timeout: record.int() }
    }
    case PacketType.PING:
      return { type: 'PING', touched: data === null ? [] : readTouched(reader(data, 'PING')) }
    default:
      throw new MarshallingError(0, 'the type of a packet that a learner sends', String(type))
  }
}

function readInfo(type: 'FOLLOWERINFO' | 'OBSERVERINFO', { zxid, data }: QuorumPacket): LearnerMessage {
  const record = reader(data, type)
  const sid = record.long()
  // Servers before 3.4 send no version, and those before 3.5 no configuration.
  const protocolVersion = record.remaining >= 4 ? record.int() : 0x1
  const configVersion = record.remaining >= 8 ? record.long() : 0n
  const dropsLog = equalBytes(record.copyRest(), dropsLogMark)
  const info = { type, acceptedEpoch: epochOf(zxid), sid, protocolVersion, configVersion }
  return dropsLog ? { ...info, dropsLog } : info
}

function readForwarded({ data, identities }: QuorumPacket): LearnerMessage {
  const record = reader(data, 'REQUEST')
  const [sessionId, cxid, op] = [record.long(), record.int(), record.int()]
  const body = record.copyRest()
  if (op === OpCode.sync) return { type: 'SYNC', sessionId, cxid, body }
  return { type: 'REQUEST', sessionId, cxid, op, body, identities }
}

function readTouched(record: JuteReader): TouchedSession[] {
  const touched: TouchedSession[] = []
  while (record.remaining > 0) touched.push({ sessionId: record.long(), timeout: record.int() })
  return touched
}
