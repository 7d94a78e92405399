/** The folders for snapshots and logs, which may be the same. */
import { formatPath } from '../../base/text/format-path.js'
import { shellWord } from '../../base/text/shell-word.js'
import { type Disk, inFolder } from './disk.js'
import { adviceFor, reasonOf, StorageError } from './errors.js'
import { parentOf, refuseVersionFolder } from './named-folder.js'
import { type FileKind, sorted, versionFolder } from './names.js'

/** Where a server's files are. */
export interface Folders {
  readonly snapshots: string
  readonly logs: string
}

/** The folders below `dataDir` and `dataLogDir`. */
export function foldersOf(dataDir: string, dataLogDir: string | null): Folders {
  return {
    snapshots: inFolder(dataDir, versionFolder),
    logs: inFolder(dataLogDir ?? dataDir, versionFolder),
  }
}

/** The advice that empties a server and keeps its files. */
export function describeMovingAway({ snapshots, logs }: Folders): string {
  const moves = [...new Set([snapshots, logs])].map(
    (each) => `mv ${shellWord(each)} ${shellWord(`${each}.away`)}`,
  )
  return `run \`${moves.join(' && ')}\``
}

/**
 * Makes the folders if need be. Throws a {@link StorageError} when they can't be, or may not be (`datadir.autocreate=false`):
 * a folder that is missing may be a disk that is not mounted.
 */
export function makeFolders(disk: Disk, folders: Folders, mayMake = true): void {
  for (const folder of [folders.snapshots, folders.logs]) {
    refuseVersionFolder(disk, parentOf(folder) ?? folder)
    if (!mayMake) {
      checkThere(disk, folder)
      continue
    }
    try {
      disk.makeFolder(folder)
    } catch (error) {
      throw new StorageError(
        folder,
        `can't create the directory (${reasonOf(error)})`,
        `Choose another ${folder === folders.snapshots ? 'dataDir' : 'dataLogDir'}, or let this user write there`,
      )
    }
  }
}

function checkThere(disk: Disk, folder: string): void {
  try {
    disk.list(folder)
  } catch (error) {
    throw new StorageError(
      folder,
      `can't read the directory, and datadir.autocreate=false (${reasonOf(error)})`,
      adviceFor(error, 'Mount its disk, or create the directory for a new server'),
    )
  }
}

/**
 * Rejects folders that have each other's files, because they were swapped or one was moved. Throws a {@link
 * StorageError}.
 */
export function checkFolders(disk: Disk, folders: Folders): void {
  const { snapshots, logs } = folders
  if (disk.isSame(snapshots, logs)) return
  const strayLogs = sorted('log', disk.list(snapshots)).length
  const straySnapshots = sorted('snapshot', disk.list(logs)).length
  if (strayLogs === 0 && straySnapshots === 0) return
  const content = `${formatPath(snapshots)} (dataDir) has ${contentOf(disk, snapshots)}, ${formatPath(logs)} (dataLogDir) has ${contentOf(disk, logs)}`
  throw new StorageError(
    strayLogs > 0 ? snapshots : logs,
    `dataDir is for snapshots and dataLogDir for logs, but ${content}`,
    strayLogs > 0 && straySnapshots > 0
      ? 'Swap the two keys back if they were swapped, or move each file to its directory'
      : strayLogs > 0
        ? `Move the logs to ${formatPath(logs)}, or remove dataLogDir`
        : `Move the snapshots to ${formatPath(snapshots)}, or restore the earlier values of both keys`,
  )
}

function contentOf(disk: Disk, folder: string): string {
  const names = disk.list(folder)
  const found = (['snapshot', 'log'] satisfies FileKind[]).flatMap((kind) => {
    const files = sorted(kind, names)
    const last = files.at(-1)?.name
    if (last === undefined) return []
    return files.length === 1 ? [last] : [`${files.length} ${kind}s up to ${last}`]
  })
  return found.length === 0 ? 'neither' : found.join(' and ')
}
