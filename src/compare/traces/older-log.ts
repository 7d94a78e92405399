/**
 * Checks the log that a leader sends to a learner from disk, before its committed log (BROADCAST-34): it must have no gaps and reach up to
 * the committed log.
 */
import type { Txn } from '../../../spec/broadcast/broadcast-types.js'
import { follows, type Zxid } from '../../../spec/broadcast/zxid.js'
import type { SentPacket } from './leader-packets.js'

/** @param lastOf the last zxid of the learner on a connection, where it is about to be synchronized */
export function olderLog(
  committedLog: readonly Txn[],
  sent: readonly SentPacket[],
  lastOf: (connection: number) => Zxid | undefined,
): readonly Txn[] {
  const first = committedLog[0]?.zxid
  if (first === undefined) return []
  const known = new Set<Zxid>()
  for (const { type, to, zxid } of sent) {
    const last = lastOf(to)
    if (last === undefined || last >= first) continue
    // The last common transaction: the learner's last one, or the one that it is truncated to.
    if (type === 'DIFF') known.add(last)
    if (type === 'TRUNC' || type === 'PROPOSAL') known.add(Number(zxid))
  }
  const older = [...known].filter((zxid) => zxid < first).sort((a, b) => a - b)
  const isWhole = older.every((zxid, at) => follows(older[at + 1] ?? first, zxid))
  return isWhole ? older.map((zxid) => ({ zxid, request: zxid })) : []
}
