/** Compares a leader's packets in a trace with the spec's. */
import type { LeaderPacket } from '../../../spec/broadcast/broadcast-types.js'
import { formatZxid } from '../../../spec/broadcast/zxid.js'

/** A packet in a trace, with a zxid in place of its transaction. `to` is the learner's connection. */
export interface SentPacket {
  readonly to: number
  readonly type: LeaderPacket['type']
  readonly zxid?: bigint
  readonly epoch?: number
}

export function isSamePacket(due: LeaderPacket, sent: SentPacket): boolean {
  if (due.type !== sent.type) return false
  if ('epoch' in due) return due.epoch === sent.epoch
  const zxid = zxidOf(due)
  return zxid === undefined || zxid === Number(sent.zxid)
}

export function packetText(packet: LeaderPacket | SentPacket): string {
  if ('epoch' in packet) return `${packet.type} ${packet.epoch}`
  const zxid = 'to' in packet ? packet.zxid : zxidOf(packet)
  return zxid === undefined ? packet.type : `${packet.type} ${formatZxid(Number(zxid))}`
}

export function zxidOf(packet: LeaderPacket): number | undefined {
  if ('txn' in packet) return packet.txn.zxid
  return 'zxid' in packet ? packet.zxid : undefined
}
