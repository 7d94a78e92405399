/** How a leader brings a learner up to date: DIFF, TRUNC or SNAP (BROADCAST-31 to 35). */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../tree/txn.js'
import type { CommittedLog } from './committed-log.js'
import { counterOf, epochOf, follows } from '../tree/zxid.js'

/** The log on disk, where a server can look into it at once. */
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
  // BROADCAST-31
  if (peerZxid === lastProcessed) return { type: 'DIFF', zxid: peerZxid, transactions: [], upTo: peerZxid }
  // BROADCAST-32; a learner at the beginning of an epoch has nothing to truncate (BROADCAST-35).
  if (peerZxid > max && counterOf(peerZxid) !== 0n)
    return { type: 'TRUNC', zxid: max, transactions: [], upTo: max }
  const log = committedLog.toArray()
  if (peerZxid >= min && peerZxid <= max) return fromLog(log, peerZxid, max) ?? snap // BROADCAST-33
  // BROADCAST-34
  return (peerZxid < min ? fromDisk(leader, log, peerZxid, max) : undefined) ?? snap
}

/** The log on disk, as if it were the beginning of the committed log. */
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
  return follows(first.header.zxid, last) ? fromLog([...older, ...log], peerZxid, max) : undefined
}

/** The transactions after the learner's last: preceded by DIFF, or by TRUNC to the last common one. */
function fromLog(log: readonly Transaction[], peerZxid: Zxid, max: Zxid): Choice | undefined {
  const firstMissingIndex = log.findIndex(({ header }) => header.zxid > peerZxid)
  const transactions = firstMissingIndex === -1 ? [] : log.slice(firstMissingIndex)
  const before = (firstMissingIndex === -1 ? log.at(-1) : log[firstMissingIndex - 1])?.header.zxid
  const upTo = transactions.at(-1)?.header.zxid ?? peerZxid
  // BROADCAST-35
  if (before === peerZxid || counterOf(peerZxid) === 0n)
    return { type: 'DIFF', zxid: max, transactions, upTo }
  const next = transactions[0]?.header.zxid
  // A log can be cut within an epoch only.
  if (before === undefined || next === undefined || epochOf(next) !== epochOf(peerZxid)) return undefined
  return { type: 'TRUNC', zxid: before, transactions, upTo }
}
