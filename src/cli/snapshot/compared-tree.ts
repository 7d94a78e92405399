/** The tree that an argument of `zoospec snapshot diff` names: a snapshot's, or that of a data directory with its logs applied. */
import { dirname } from 'node:path'
import { InputError } from '../../check/model/input-error.js'
import type { StoredZnode } from '../../core/tree/znode.js'
import { defaultConfig } from '../../server/config/config.js'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { previewRecovery } from '../../server/io/disk/preview-recovery.js'
import { StorageError } from '../../server/storage/errors.js'
import { isVersionFolder } from '../../server/storage/named-folder.js'
import { sorted } from '../../server/storage/names.js'
import { SnapshotIntake, writeSnapshotStream } from '../../server/storage/snapshot/snapshot-stream.js'
import { foldersToBackUp } from '../../server/storage/stopped-folders.js'
import { scanSnapshot, snapshotsAt } from './snapshot-file.js'

/** Visits every znode, the root as `''`, and calls `pause` in between. Throws {@link InputError}. */
export type TreeScan = (
  visit: (path: string, node: StoredZnode) => void,
  pause?: () => Promise<void>,
) => Promise<unknown>

const disk = new FileDisk()

/** Throws {@link InputError}. */
export function openTree(path: string): TreeScan {
  const newest = snapshotsAt(path).at(-1)!
  const folder = dirname(newest)
  const hasLogs = newest !== path && sorted('log', disk.list(folder)).length > 0
  // A folder of backups has no logs.
  if (newest === path || !(hasLogs || isVersionFolder(folder)))
    return (visit, pause) => scanSnapshot(newest, visit, pause)
  const advice = `pass ${newest} to compare only that snapshot, or save the entire tree with zoospec backup DIR --log-dir LOGS`
  if (!hasLogs) throw new InputError(`${folder} has no log with the writes after its snapshot; ${advice}`)

  return async (visit, pause) => {
    const intake = new SnapshotIntake(0n, { extendedTypes: false }, Infinity, 'file', visit)
    for (const chunk of writeSnapshotStream(recoverTree(folder, advice), [])) {
      intake.push(chunk)
      await pause?.()
    }
  }
}

function recoverTree(folder: string, advice: string) {
  try {
    const folders = foldersToBackUp(disk, { dataDir: folder, dataLogDir: null }, false)
    return previewRecovery(folders, defaultConfig()).tree
  } catch (error) {
    if (!(error instanceof StorageError)) throw error
    throw new InputError(`${error.message.replace(/\.$/, '')}. Here, ${advice}`, { cause: error })
  }
}
