/** Reads the log on disk from a zxid on, to synchronize a learner (BROADCAST-34). */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { Transaction } from '../../../core/tree/txn.js'
import { type Disk, inFolder } from '../disk.js'
import type { Folders } from '../folders.js'
import { logHeaderSize, smallestRecord } from './log-format.js'
import { LogReader, readLog } from './log-reader.js'
import { counterOf, epochOf, followsOnDisk } from '../../../core/tree/zxid.js'
import { type NamedFile, sorted } from '../names.js'
import { weigh } from '../../../core/tree/txn-size.js'

/** A transaction with the bytes of its record, or something that can't be read. */
type LogReadResult = { readonly transaction: Transaction; readonly size: number } | 'broken'

/**
 * The transactions from the last one at or before `zxid` up to the last one before `before`, in order. None if the log
 * begins later, has a gap, or has more than `limitBytes` of them. The log may be appended to meanwhile: the last
 * transaction shows whether it is complete up to `before`. Throws the disk's errors.
 * @param limitWeight WIRE-84, WIRE-85: limits their estimated memory. Twice this limits the bytes scanned to find the first one
 */
export function readLogFrom(
  disk: Disk,
  folders: Folders,
  zxid: Zxid,
  before: Zxid,
  limitBytes: number,
  limitWeight = Infinity,
): readonly Transaction[] {
  if (before <= zxid || fewestBetween(zxid, before) * smallestRecord > limitBytes) return []
  const logs = logsFrom(disk, folders.logs, zxid)
  const start =
    logs[0] &&
    readLog(disk, inFolder(folders.logs, logs[0].name), (log) => findStart(log, zxid, 2 * limitWeight))
  if (start === undefined) return []
  let found: Transaction[] = []
  let bytes = 0
  let weight = 0
  for (const each of recordsOf(disk, folders.logs, logs, start)) {
    if (each === 'broken') return []
    const next = each.transaction.header.zxid
    const last = found.at(-1)?.header.zxid
    if (next >= before) break
    // Apache logs some transactions twice.
    if (last !== undefined && next <= last) continue
    if (next <= zxid) {
      found = []
      bytes = weight = 0
    } else if (last === undefined || !followsOnDisk(next, last)) return []
    found.push(each.transaction)
    bytes += each.size
    weight += weigh(each.transaction)
    if (bytes > limitBytes || weight > limitWeight) return []
  }
  return isWhole(disk, folders, found, before) ? found : []
}

/** A lower bound on the transactions between two zxids, because an epoch's counters have no gaps. */
function fewestBetween(zxid: Zxid, before: Zxid): number {
  const first = epochOf(zxid) === epochOf(before) ? counterOf(zxid) : 0n
  return Number(counterOf(before) - first) - 1
}

/** The logs from the last one on that begins at or before a zxid; none if there is none. */
function logsFrom(disk: Disk, folder: string, zxid: Zxid): readonly NamedFile[] {
  const logs = sorted('log', disk.list(folder))
  const start = logs.findLastIndex(
    ({ name, zxid: first }) => first <= zxid && reaches(disk, folder, name, zxid),
  )
  return start === -1 ? [] : logs.slice(start)
}

/**
 * Whether a log's first record is at or before `zxid`. `log.next(zxid)` reports such records as `earlier`, without decoding them.
 */
function reaches(disk: Disk, folder: string, name: string, zxid: Zxid): boolean {
  return readLog(disk, inFolder(folder, name), (log) => log.header() && log.next(zxid).kind === 'earlier')
}

/** The offset of the last transaction at or before a zxid; undefined if it is beyond `farthest`. */
function findStart(log: LogReader, zxid: Zxid, farthest: number): number | undefined {
  log.header()
  let [start, newest] = [log.offset, -1n]
  while (start <= farthest) {
    const { offset } = log
    const found = log.next(zxid)
    if (found.kind !== 'earlier') return start
    if (found.zxid > newest) [start, newest] = [offset, found.zxid]
  }
  return undefined
}

/** The records of logs, from an offset in the first one up to an unreadable record. */
function* recordsOf(
  disk: Disk,
  folder: string,
  logs: readonly NamedFile[],
  start: number,
): Generator<LogReadResult> {
  for (const [index, { name }] of logs.entries()) {
    const log = new LogReader(disk, inFolder(folder, name))
    try {
      yield* recordsIn(log, index === 0 ? start : logHeaderSize)
    } finally {
      log.close()
    }
  }
}

function* recordsIn(log: LogReader, start: number): Generator<LogReadResult> {
  if (!log.header()) {
    // A crash between creating a log and writing its header.
    if (log.size >= logHeaderSize && !log.isZeroFrom(0)) yield 'broken'
    return
  }
  if (start > log.offset) log.skipTo(start)
  for (;;) {
    const { offset } = log
    const found = log.next(-1n)
    if (found.kind === 'record') yield { transaction: found.transaction, size: log.offset - offset }
    else {
      // Zeros end a log, unless something follows them.
      if (found.kind !== 'end' || !log.isZeroFrom(log.offset)) yield 'broken'
      return
    }
  }
}

/**
 * Whether the log has the transaction of each later snapshot. When Apache receives a snapshot it keeps its log, so
 * transactions between the two are missing, without a visible gap if a new epoch begins after them.
 */
function isWhole(disk: Disk, folders: Folders, found: readonly Transaction[], before: Zxid): boolean {
  const [first] = found
  if (first === undefined) return true
  const logged = new Set(found.map(({ header }) => header.zxid))
  const snapshots = sorted('snapshot', disk.list(folders.snapshots))
  // An unfinished purge may have removed the snapshot that would reveal a gap between two epochs.
  if (epochOf(first.header.zxid) < epochOf(snapshots[0]?.zxid ?? 0n)) return false
  return snapshots.every(({ zxid }) => zxid <= first.header.zxid || zxid >= before || logged.has(zxid))
}
