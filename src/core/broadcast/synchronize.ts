/**
 * How a leader brings a learner up to date: DIFF, TRUNC or SNAP (BROADCAST-31 to 35).
 *
 * `peerZxid` is the learner's last zxid. `min` and `max` bound the committed log, the leader's newest transactions in memory.
 * SNAP is always correct, so it is the fallback whenever the log can't show where the two histories agree.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import type { CommittedLog } from './committed-log.js'
import { counterOf, epochOf, follows } from '../tree/zxid.js'

/** Synchronous access to the log on disk, for learners that are behind the committed log. */
export interface OlderLog {
  /**
   * Committed transactions: from the last one at or before a zxid up to the last one before another. None if the log
   * doesn't reach so far back, or reading would take too long.
   */
  logFrom?(zxid: Zxid, before: Zxid): readonly Transaction[]
}

/** The data from which a leader synchronizes learners. */
interface LeaderHistory {
  readonly lastProcessed: Zxid
  readonly committedLog: CommittedLog
  /** Every learner is sent a snapshot. */
  readonly forceSnapSync: boolean
  readonly host: OlderLog & { fitsPacket?(transaction: Transaction): boolean }
}

/** `SNAP`: the tree, up to `upTo`. Else DIFF or TRUNC with `zxid`, then committed transactions that bring the learner to `upTo`. */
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
  // BROADCAST-34: a log that was written under other limits may have a transaction that no learner would read.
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
  if (peerZxid > max && counterOf(peerZxid) !== 0n)
    return { type: 'TRUNC', zxid: max, transactions: [], upTo: max }
  const log = committedLog.toArray()
  if (peerZxid >= min && peerZxid <= max) return fromLog(log, peerZxid, max) ?? snap // BROADCAST-33
  // BROADCAST-34: for a learner before `min`, a DIFF from memory alone could skip transactions. The log on disk must fill that gap.
  return (peerZxid < min ? fromDisk(leader, log, peerZxid, max) : undefined) ?? snap
}

/** Extends the committed log backwards by the log on disk; undefined if that doesn't reach the learner's zxid. */
function fromDisk(
  { host }: LeaderHistory,
  log: readonly Transaction[],
  peerZxid: Zxid,
  max: Zxid,
): Choice | undefined {
  const [first] = log
  if (first === undefined) return undefined
  const older = host.logFrom?.(peerZxid, first.header.zxid) ?? []
  const [from, last] = [older[0]?.header.zxid, older.at(-1)?.header.zxid]
  if (from === undefined || last === undefined || from > peerZxid) return undefined
  // Transactions that this server received by SNAP are in no log. A DIFF across that gap would omit them.
  return follows(first.header.zxid, last) ? fromLog([...older, ...log], peerZxid, max) : undefined
}

/** The transactions that the learner lacks, after DIFF or after TRUNC to the last common zxid; undefined if it needs SNAP. */
function fromLog(log: readonly Transaction[], peerZxid: Zxid, max: Zxid): Choice | undefined {
  const firstMissingIndex = log.findIndex(({ header }) => header.zxid > peerZxid)
  const transactions = firstMissingIndex === -1 ? [] : log.slice(firstMissingIndex)
  const before = (firstMissingIndex === -1 ? log.at(-1) : log[firstMissingIndex - 1])?.header.zxid
  const upTo = transactions.at(-1)?.header.zxid ?? peerZxid
  // BROADCAST-35: DIFF is safe only if the learner's history is a prefix of the leader's. So its last zxid must be in the log,
  // or be the start of an epoch. Any other zxid is a proposal that was never committed, and DIFF would leave it in place.
  if (before === peerZxid || counterOf(peerZxid) === 0n)
    return { type: 'DIFF', zxid: max, transactions, upTo }
  const next = transactions[0]?.header.zxid
  // Across epochs, the learner may never have had `before`. TRUNC would then leave it with another history than the leader's.
  if (before === undefined || next === undefined || epochOf(next) !== epochOf(peerZxid)) return undefined
  return { type: 'TRUNC', zxid: before, transactions, upTo }
}
