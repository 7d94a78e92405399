/** Backs up and restores the data directory of a server that is stopped. */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { Logger } from '../../../base/platform/logger.js'
import type { RestoredTree } from '../../backup/backup.js'
import { defaultConfig } from '../../config/config.js'
import { treeOptions } from '../../tree-options.js'
import { restoreStoppedServer } from '../../backup/stopped-restoration.js'
import { FolderClaim } from '../../storage/folder-claim.js'
import { checkFolders, type Folders, makeFolders } from '../../storage/folders.js'
import { recover } from '../../storage/recovery.js'
import { saveSnapshot } from '../../storage/snapshot/snapshot-file.js'
import { foldersToBackUp, foldersToRestore } from '../../storage/stopped-folders.js'
import { FileDisk } from './file-disk.js'
import { nodeCompression } from './node-compression.js'
import { SystemClock } from '../../../base/io/system-clock.js'

const disk = new FileDisk()
const clock = new SystemClock()

export interface StoppedData {
  readonly dataDir: string
  readonly dataLogDir: string | null
  readonly logger: Logger
}

/**
 * Recovers the data as a start would, and saves a snapshot in `into`. Returns its path, or throws a StorageError.
 * @param isAll confirms that the server has no logs outside `dataDir`
 */
export async function backUpStopped(data: StoppedData, into: string, isAll = false): Promise<string> {
  const folders = foldersToBackUp(disk, data, isAll)
  return claimed(folders, data.logger, async () => {
    const { tree, sessions } = recover({
      disk,
      compression: nodeCompression,
      folders,
      logger: data.logger,
      tree: optionsFor(data.logger),
      trustEmpty: false,
    })
    const place = { disk, clock, compression: nodeCompression, folder: into, method: 'checked' } as const
    return (await saveSnapshot(place, tree, [...sessions]))!
  })
}

interface RestoreOptions {
  /** The folder is that of a new server: it may be absent, or have other files. */
  readonly isNew?: boolean
  /** The zxid that the same backup has got on other servers (RESTORATION-42). */
  readonly zxid?: Zxid | undefined
}

/** Replaces the data by a snapshot. The earlier files are kept beside it. Throws a StorageError or a BackupError */
export async function restoreStopped(
  data: StoppedData,
  snapshot: AsyncIterable<Uint8Array>,
  { isNew = false, zxid }: RestoreOptions = {},
): Promise<RestoredTree> {
  const { logger } = data
  const folders = foldersToRestore(disk, data, isNew)
  makeFolders(disk, folders)
  checkFolders(disk, folders)
  return claimed(folders, logger, () =>
    restoreStoppedServer(
      { disk, clock, compression: nodeCompression, folders, treeOptions: optionsFor(logger), logger },
      snapshot,
      zxid,
    ),
  )
}

const optionsFor = (logger: Logger) => treeOptions(defaultConfig(), nodeCompression, logger)

async function claimed<T>(folders: Folders, logger: Logger, work: () => Promise<T>): Promise<T> {
  const claim = new FolderClaim()
  try {
    await claim.take(disk, folders, logger)
    return await work()
  } finally {
    claim.release()
  }
}
