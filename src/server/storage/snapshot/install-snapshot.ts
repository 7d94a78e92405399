/**
 * Replaces all files of a data directory by a snapshot, from the leader (BROADCAST-45) or from a backup. After a crash the directory has the old
 * files or the snapshot (RESTORATION-23).
 */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { DataTree } from '../../../core/tree/data-tree.js'
import { assertAtMost } from '../../../core/tree/zxid.js'
import { type Disk, inFolder } from '../disk.js'
import type { Folders } from '../folders.js'
import { type NamedFile, replacedFolder, sorted, zxidOf } from '../names.js'
import type { SessionEntry } from './snapshot-format.js'
import { saveSnapshot, type SnapshotPlace } from './snapshot-file.js'

/** The prefix of a leader's snapshot that is to replace all files. */
const prefix = 'installing.'

/** The prefix of an empty marker file. While it exists, files older than its snapshot must still move to `replaced.ZXID`. */
const markPrefix = 'replacing.'

/** The prefix with which earlier versions of zoospec left a restored snapshot when they were killed. */
const unnamedPrefix = 'restoring.'

/** Resolves when it is durable. The log must not be written meanwhile. */
export async function installSnapshot(
  place: SnapshotPlace,
  folders: Folders,
  tree: DataTree,
  sessions: readonly SessionEntry[],
): Promise<void> {
  const { disk } = place
  const zxid = tree.lastProcessedZxid
  // From here on a restart completes the installation.
  await saveSnapshot({ ...place, method: 'checked' }, tree, sessions, undefined, prefix)
  assertAtMost(
    tree.lastProcessedZxid,
    zxid,
    'BROADCAST-45',
    'a snapshot that replaces the log has all that was applied',
  )
  finishInstalling(disk, folders)
}

/**
 * Replaces all files by a snapshot that an operator restores, and keeps the old ones in a folder beside it. The snapshot must be
 * later than all of them: whichever server starts after a crash, Apache's too, finds a whole tree.
 */
export function installRestored(disk: Disk, folders: Folders, draft: string): void {
  const name = draft.slice(draft.lastIndexOf('/') + 1 + 'tmp.'.length)
  nameRestored(disk, folders.snapshots, draft, name)
  finishInstalling(disk, folders)
}

/** Completes an installation that a crash interrupted, if there is one. */
export function finishInstalling(disk: Disk, folders: Folders): void {
  const { snapshots } = folders
  for (const name of disk.list(snapshots)) {
    if (name.startsWith(prefix)) replaceAll(disk, folders, name)
    if (name.startsWith(unnamedPrefix))
      nameRestored(disk, snapshots, inFolder(snapshots, name), name.slice(unnamedPrefix.length))
  }
  for (const name of disk.list(snapshots)) if (name.startsWith(markPrefix)) keepEarlier(disk, folders, name)
}

/** The mark is durable before the snapshot has its name, and the snapshot before the earlier files move. */
function nameRestored(disk: Disk, folder: string, from: string, name: string): void {
  disk.create(inFolder(folder, markPrefix + name)).close()
  disk.fsyncFolder(folder)
  disk.rename(from, inFolder(folder, name))
  disk.fsyncFolder(folder)
}

function replaceAll(disk: Disk, folders: Folders, name: string): void {
  const { snapshots, logs } = folders
  for (const { name: log } of sorted('log', disk.list(logs)).toReversed()) disk.remove(inFolder(logs, log))
  for (const { name: earlier } of sorted('snapshot', disk.list(snapshots)))
    disk.remove(inFolder(snapshots, earlier))
  // After the snapshot has its final name, no old file may reappear.
  disk.fsyncFolder(logs)
  disk.fsyncFolder(snapshots)
  disk.rename(inFolder(snapshots, name), inFolder(snapshots, name.slice(prefix.length)))
  disk.fsyncFolder(snapshots)
}

/** Moves the older files to `replaced.ZXID`. Newer ones stay: Apache's server may have run on the snapshot since a crash. */
function keepEarlier(disk: Disk, { snapshots, logs }: Folders, mark: string): void {
  const zxid = zxidOf('snapshot', mark.slice(markPrefix.length))
  const found = sorted('snapshot', disk.list(snapshots))
  // Without the snapshot, nothing was restored.
  if (zxid !== undefined && found.some((each) => each.zxid === zxid)) {
    keep(disk, logs, sorted('log', disk.list(logs)), zxid)
    keep(disk, snapshots, found, zxid)
  }
  disk.remove(inFolder(snapshots, mark))
  disk.fsyncFolder(snapshots)
}

function keep(disk: Disk, folder: string, files: readonly NamedFile[], before: Zxid): void {
  const earlier = files.filter(({ zxid }) => zxid < before)
  if (earlier.length === 0) return
  const kept = inFolder(folder, replacedFolder(before))
  disk.makeFolder(kept)
  disk.fsyncFolder(folder)
  for (const { name } of earlier) disk.rename(inFolder(folder, name), inFolder(kept, name))
  disk.fsyncFolder(kept)
  disk.fsyncFolder(folder)
}
