/**
 * SERVICE-78: tells a server that has no logs yet from one whose logs are missing, as when their disk isn't mounted. A snapshot
 * doesn't say whether writes have followed it, so a server with a `dataLogDir` leaves a marker file in each of its two folders.
 */
import { formatPath } from '../../base/text/format-path.js'
import { shellWord } from '../../base/text/shell-word.js'
import { type Disk, inFolder } from './disk.js'
import { EpochFiles } from './epoch-files.js'
import { adviceFor, reasonOf, StorageError } from './errors.js'
import type { Folders } from './folders.js'
import { namesIn } from './named-folder.js'
import { sorted } from './names.js'

const markers = { besideSnapshots: 'usesLogDir', besideLogs: 'isLogDir' } as const

/** Throws a {@link StorageError} if logs may be missing. Call it before the folders are created. */
export function requireLogs(disk: Disk, folders: Folders): void {
  if (!mayLackLogs(disk, folders)) return
  const marker = inFolder(folders.logs, markers.besideLogs)
  throw new StorageError(
    folders.logs,
    `there is no log here, although ${formatPath(folders.snapshots)} has snapshots, so the writes after them may be missing`,
    'Mount the disk with the logs, or set dataLogDir to their directory. ' +
      "If the logs of an ensemble's member are lost, move its snapshots' directory away too, and the leader sends it the data. " +
      `To start with the snapshots alone, run \`mkdir -p ${shellWord(folders.logs)} && touch ${shellWord(marker)}\``,
  )
}

function mayLackLogs(disk: Disk, folders: Folders): boolean {
  const besideSnapshots = namesIn(disk, folders.snapshots) ?? []
  const besideLogs = namesIn(disk, folders.logs)
  const snapshots = sorted('snapshot', besideSnapshots)
  const hasLogs = sorted('log', [...besideSnapshots, ...(besideLogs ?? [])]).length > 0
  if (snapshots.length === 0 || hasLogs || besideLogs?.includes(markers.besideLogs) === true) return false
  if (besideSnapshots.includes(markers.besideSnapshots)) return true
  // The remaining directories have no markers, like those of Apache. A single snapshot with data is a restored backup.
  if (snapshots.length === 1 && snapshots[0]!.zxid > 0n) return false
  // Apache creates the folder at its first start, and only a member can get a second snapshot without logging a write.
  return (
    besideLogs === undefined || (snapshots.length > 1 && !new EpochFiles(disk, folders.snapshots).areThere)
  )
}

/** Records durably whether the logs have a folder of their own. The folders must exist. */
export function markLogFolder(disk: Disk, { snapshots, logs }: Folders): void {
  if (disk.isSame(snapshots, logs)) return setMarker(disk, snapshots, markers.besideSnapshots, false)
  setMarker(disk, logs, markers.besideLogs, true)
  setMarker(disk, snapshots, markers.besideSnapshots, true)
}

function setMarker(disk: Disk, folder: string, name: string, isWanted: boolean): void {
  if (disk.list(folder).includes(name) === isWanted) return
  const path = inFolder(folder, name)
  try {
    if (isWanted) disk.create(path).close()
    else disk.remove(path)
    disk.fsyncFolder(folder)
  } catch (error) {
    throw new StorageError(path, `can't write it (${reasonOf(error)})`, adviceFor(error))
  }
}
