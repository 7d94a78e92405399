/** Truncates the log of a learner after TRUNC (BROADCAST-41). */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import { type Disk, inFolder } from '../disk.js'
import type { Folders } from '../folders.js'
import { type LogReader, readLog } from './log-reader.js'
import { sorted } from '../names.js'

/**
 * Removes all records after a zxid, whether or not the log has that zxid. A crash leaves the log up to a later zxid,
 * which can be truncated again. @returns false, without a change, if a snapshot is later
 */
export function truncateLog(disk: Disk, folders: Folders, zxid: Zxid): boolean {
  const newest = sorted('snapshot', disk.list(folders.snapshots)).at(-1)
  if (newest !== undefined && newest.zxid > zxid) return false
  // Goes from the newest file back, so a crash leaves a prefix of the log. `isLast`: no newer file has kept a record.
  let isLast = true
  // All files: Apache logs some transactions twice, so an earlier file may have them too.
  for (const { name } of sorted('log', disk.list(folders.logs)).toReversed()) {
    const path = inFolder(folders.logs, name)
    const { isAtStart, hasLater, offset } = readLog(disk, path, (log) => placeBehind(log, zxid))
    if (isAtStart && (hasLater || isLast)) disk.remove(path)
    else if (hasLater) {
      // Removals must be durable before a gap appears before them.
      disk.fsyncFolder(folders.logs)
      disk.truncate(path, offset)
    }
    if (!isAtStart) isLast = false
  }
  disk.fsyncFolder(folders.logs)
  return true
}

/**
 * The offset of the first record after a zxid. `hasLater`: there is such a record. `isAtStart`: no record precedes the offset.
 */
function placeBehind(log: LogReader, zxid: Zxid): { isAtStart: boolean; hasLater: boolean; offset: number } {
  if (!log.header()) return { isAtStart: true, hasLater: false, offset: 0 }
  for (let isAtStart = true; ; isAtStart = false) {
    const { offset } = log
    const found = log.next(zxid)
    if (found.kind !== 'earlier') return { isAtStart, hasLater: found.kind === 'record', offset }
  }
}
