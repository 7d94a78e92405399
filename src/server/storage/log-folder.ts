/**
 * SERVICE-78: refuses a start whose separate directory of logs is missing, as when its disk isn't mounted. This also protects
 * data without a mark of its last change (HISTORY-21), such as Apache's.
 */
import { formatPath } from '../../base/text/format-path.js'
import { shellWord } from '../../base/text/shell-word.js'
import type { Disk } from './disk.js'
import { EpochFiles } from './epoch-files.js'
import { StorageError } from './errors.js'
import { describeMovingAway, type Folders } from './folders.js'
import { namesIn } from './named-folder.js'
import { sorted } from './names.js'
import { sessionIdsName } from './session-ids-file.js'

/** Throws a {@link StorageError}. Call it before the folders are created. */
export function requireLogFolder(disk: Disk, folders: Folders): void {
  const names = namesIn(disk, folders.snapshots) ?? []
  const snapshots = sorted('snapshot', names)
  const hasLogs = sorted('log', names).length > 0
  if (snapshots.length === 0 || hasLogs || namesIn(disk, folders.logs) !== undefined) return
  const hasRun = names.includes(sessionIdsName) || new EpochFiles(disk, folders.snapshots).areThere
  const isBackup = snapshots.length === 1 && snapshots[0]!.zxid > 0n && !hasRun
  if (isBackup) return
  throw new StorageError(
    folders.logs,
    `there is no log here, although ${formatPath(folders.snapshots)} has snapshots, so the newer writes after them may be missing`,
    'Mount the disk with the logs, or set dataLogDir to their directory. ' +
      `If they are lost, and the other members of an ensemble have the data, ${describeMovingAway({ ...folders, logs: folders.snapshots })}, and the leader sends it. ` +
      `To start with the snapshots alone, run \`mkdir -p ${shellWord(folders.logs)}\``,
  )
}
