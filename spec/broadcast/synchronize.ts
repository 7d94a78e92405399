/**
 * This file decides whether the leader synchronizes a learner with DIFF, TRUNC or SNAP (BROADCAST-31 to 36). The committed
 * log holds the leader's newest transactions in memory. A zxid with the counter 0 marks the start of an epoch, and belongs to
 * no transaction.
 */
import type { Database, Ensemble, LeaderPacket, Txn } from './broadcast-types.js'
import { counterOf, epochOf, type Zxid } from './zxid.js'

/**
 * The packets that the leader has chosen to send, and the last zxid that the learner will have after them. `packets` is null
 * if the learner needs a snapshot.
 */
export interface Choice {
  readonly packets: readonly LeaderPacket[] | null
  readonly upTo: Zxid
}

/** What a learner is sent if its last zxid is `peerZxid`. */
export function choose(database: Database, peerZxid: Zxid, { forceSnapSync }: Ensemble): Choice {
  const { lastProcessed, committedLog } = database
  const min = committedLog[0]?.zxid ?? lastProcessed
  const max = committedLog.at(-1)?.zxid ?? lastProcessed
  const snap: Choice = { packets: null, upTo: lastProcessed }
  if (forceSnapSync) return snap
  // BROADCAST-31: a zxid names one transaction, so the same last zxid means the same history.
  if (peerZxid === lastProcessed) return { packets: [{ type: 'DIFF', zxid: peerZxid }], upTo: peerZxid }
  // BROADCAST-32: the learner's extra transactions are uncommitted, and without TRUNC it would serve them to clients. If its
  // zxid has the counter 0, it may have no log to truncate, so it gets a snapshot instead (BROADCAST-35).
  if (peerZxid > max && counterOf(peerZxid) !== 0)
    return { packets: [{ type: 'TRUNC', zxid: max }], upTo: max }
  // BROADCAST-33: the committed log has everything that the learner lacks.
  if (peerZxid >= min && peerZxid <= max) return fromCommittedLog(committedLog, peerZxid, max) ?? snap
  // BROADCAST-34: the committed log doesn't cover the learner's zxid, so a DIFF could leave a gap.
  return snap
}

/**
 * Builds a synchronization from the committed log. It begins with DIFF, or with TRUNC to the last zxid that both servers
 * have. A PROPOSAL and a COMMIT follow for each transaction that the learner lacks.
 */
function fromCommittedLog(log: readonly Txn[], peerZxid: Zxid, max: Zxid): Choice | null {
  const later = log.filter(({ zxid }) => zxid > peerZxid)
  const first = firstPacket(log, peerZxid, max)
  if (first === null) return null
  const proposals = later.flatMap((txn): readonly LeaderPacket[] => [
    { type: 'PROPOSAL', txn },
    { type: 'COMMIT', zxid: txn.zxid },
  ])
  return { packets: [first, ...proposals], upTo: later.at(-1)?.zxid ?? peerZxid }
}

/** DIFF if the learner's history is a prefix of the leader's, TRUNC if it has diverged, or null if it needs a snapshot. */
function firstPacket(log: readonly Txn[], peerZxid: Zxid, max: Zxid): LeaderPacket | null {
  const isKnown = log.some(({ zxid }) => zxid === peerZxid)
  // BROADCAST-35: a zxid with the counter 0 is never in a log, so its absence doesn't mean that the histories differ.
  if (isKnown || counterOf(peerZxid) === 0) return { type: 'DIFF', zxid: max }
  const previous = log.filter(({ zxid }) => zxid < peerZxid).at(-1)
  const next = log.find(({ zxid }) => zxid > peerZxid)
  // TRUNC would cut the learner's log back to `previous`. If the leader's next transaction is of another epoch than the
  // learner's last zxid, the learner may never have had `previous`. Its history would then still differ from the leader's
  // after TRUNC.
  if (previous === undefined || next === undefined || epochOf(next.zxid) !== epochOf(peerZxid)) return null
  return { type: 'TRUNC', zxid: previous.zxid }
}
