/** The last zxid of a data directory, whether or not a server could start on it. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { maxZxid } from '../../core/tree/zxid.js'
import { type Disk, inFolder } from './disk.js'
import type { Folders } from './folders.js'
import { type LogReader, readLog } from './log/log-reader.js'
import { sorted } from './names.js'

/** The zxid of the newest snapshot or transaction; 0 if there is none. */
export function lastZxidIn(disk: Disk, { snapshots, logs }: Folders): Zxid {
  const snapshot = sorted('snapshot', disk.list(snapshots)).at(-1)?.zxid ?? 0n
  const logged = lastLogged(disk, logs)
  return logged > snapshot ? logged : snapshot
}

/** The zxid of the newest transaction in a folder's logs; 0 if there is none. */
export function lastLogged(disk: Disk, logs: string): Zxid {
  // The last log can be empty, and its name is then a zxid that no transaction has.
  for (const { name } of sorted('log', disk.list(logs)).toReversed()) {
    const found = readLog(disk, inFolder(logs, name), lastRecord)
    if (found !== undefined) return found
  }
  return 0n
}

function lastRecord(log: LogReader): Zxid | undefined {
  let last: Zxid | undefined
  if (!log.header()) return undefined
  for (;;) {
    // The reader doesn't decode transactions up to this zxid, and returns only their zxids, with the kind `earlier`.
    const found = log.next(maxZxid)
    if (found.kind === 'earlier') last = found.zxid
    if (found.kind === 'record' || found.kind === 'earlier') continue
    // The log has ended or is damaged here. Unless only zero padding follows, continue at the next valid record.
    const next = log.isZeroFrom(log.offset) ? undefined : log.laterRecord()
    if (next === undefined) return last
    log.skipTo(next)
  }
}
