/**
 * This file decides whether a leader brings a learner up to date with DIFF, TRUNC or SNAP (BROADCAST-31 to 35).
 *
 * `peerZxid` is the learner's last zxid. `min` and `max` are the first and last zxid of the committed log, which holds the
 * leader's newest transactions in memory. SNAP is always correct, so it is the fallback whenever the log can't show where the
 * two histories agree.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import type { CommittedLog } from './committed-log.js'
import { counterOf, epochOf, follows } from '../tree/zxid.js'

/** Synchronous access to the log on disk, for learners that are behind the committed log. */
export interface OlderLog {
  /**
   * Returns a range of the committed transactions. The range starts at `zxid`, or at the nearest earlier transaction if the
   * log lacks that zxid. It contains only transactions whose zxid is lower than `before`. The result is an empty list if the log
   * doesn't reach that far back, or if reading would take too long.
   */
  logFrom?(zxid: Zxid, before: Zxid): readonly Transaction[]
}

/** The data from which a leader synchronizes learners. */
interface LeaderHistory {
  readonly lastProcessed: Zxid
  readonly committedLog: CommittedLog
  /** Whether every learner is sent a snapshot, even if DIFF or TRUNC would be enough. */
  readonly forceSnapSync: boolean
  readonly host: OlderLog & { fitsPacket?(transaction: Transaction): boolean }
}

/**
 * How to synchronize a learner. SNAP sends the tree as of `upTo`. DIFF and TRUNC are sent with `zxid`, and are followed by
 * the committed transactions that bring the learner up to `upTo`.
 */
export type Choice = { readonly type: 'SNAP'; readonly upTo: Zxid } | LogChoice

export interface LogChoice {
  readonly type: 'DIFF' | 'TRUNC'
  readonly zxid: Zxid
  readonly transactions: readonly Transaction[]
  readonly upTo: Zxid
}

/** Chooses how to synchronize a learner whose last zxid is `peerZxid`. */
export function choose(leader: LeaderHistory, peerZxid: Zxid): Choice {
  const choice = chooseByZxid(leader, peerZxid)
  // BROADCAST-34: a transaction that was logged under other size limits may be too large for a packet, and then needs SNAP.
  const fits =
    choice.type === 'SNAP' || choice.transactions.every((each) => leader.host.fitsPacket?.(each) !== false)
  return fits ? choice : { type: 'SNAP', upTo: leader.lastProcessed }
}

function chooseByZxid(leader: LeaderHistory, peerZxid: Zxid): Choice {
  const { lastProcessed, committedLog, forceSnapSync } = leader
  const { min, max } = committedLog.bounds(lastProcessed)
  const snap: Choice = { type: 'SNAP', upTo: lastProcessed }
  if (forceSnapSync) return snap
  // BROADCAST-31: only one leader assigns the zxids of an epoch, so the same last zxid means the same history.
  if (peerZxid === lastProcessed) return { type: 'DIFF', zxid: peerZxid, transactions: [], upTo: peerZxid }
  // BROADCAST-32: the learner has proposals that are not committed. If it kept them, it would serve writes that others lack. A
  // zxid with counter 0 is the start of an epoch, not a transaction, so there is nothing to truncate (BROADCAST-35).
  if (peerZxid > max)
    return counterOf(peerZxid) === 0n ? snap : { type: 'TRUNC', zxid: max, transactions: [], upTo: max }
  const log = committedLog.toArray()
  if (peerZxid >= min) return fromLog(log, peerZxid, max) ?? snap // BROADCAST-33
  // BROADCAST-34: if the learner's zxid is older than the oldest transaction in memory (`min`), memory may lack some that it
  // needs, so read the log on disk too.
  return fromDisk(leader, log, peerZxid, max) ?? snap
}

/**
 * Tries to synchronize a learner from the log on disk, followed by the committed log. Returns undefined if the two together
 * don't reach back to the learner's zxid.
 */
function fromDisk(
  { host }: LeaderHistory,
  log: readonly Transaction[],
  peerZxid: Zxid,
  max: Zxid,
): Choice | undefined {
  const [first] = log
  if (first === undefined) return undefined
  const older = host.logFrom?.(peerZxid, first.header.zxid) ?? []
  if (older.length === 0 || older[0]!.header.zxid > peerZxid) return undefined
  const last = older.at(-1)!.header.zxid
  // Transactions that this server received by SNAP are in no log, so the two logs may have a gap that a DIFF would skip.
  return follows(first.header.zxid, last) ? fromLog([...older, ...log], peerZxid, max) : undefined
}

/**
 * Chooses DIFF, or TRUNC to the last zxid that both servers have, followed by the transactions that the learner lacks.
 * Returns undefined if the learner needs SNAP.
 * @param log its first zxid is at most `peerZxid`, and its last, `max`, is at least `peerZxid`
 */
function fromLog(log: readonly Transaction[], peerZxid: Zxid, max: Zxid): Choice | undefined {
  const lastShared = log.findLastIndex(({ header }) => header.zxid <= peerZxid)
  const transactions = log.slice(lastShared + 1)
  const before = log[lastShared]!.header.zxid
  // BROADCAST-35: DIFF is safe only if the learner's history is a prefix of the leader's. So its last zxid must be in the log,
  // or be the start of an epoch. Any other zxid is a proposal that was never committed, and DIFF would leave it in place.
  if (before === peerZxid || counterOf(peerZxid) === 0n)
    return { type: 'DIFF', zxid: max, transactions, upTo: max }
  // TRUNC would cut the learner's log back to `before`. If the leader's next transaction is of another epoch than the
  // learner's last zxid, the learner may never have had `before`. Its history would then still differ from the leader's
  // after TRUNC.
  if (epochOf(transactions[0]!.header.zxid) !== epochOf(peerZxid)) return undefined
  return { type: 'TRUNC', zxid: before, transactions, upTo: max }
}
