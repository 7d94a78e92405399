/** Restores a backup in the folders of a stopped server. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Clock } from '../../base/platform/clock.js'
import type { Compression } from '../../base/platform/compression.js'
import type { Logger } from '../../base/platform/logger.js'
import type { Disk } from '../storage/disk.js'
import { EpochFiles } from '../storage/epoch-files.js'
import type { Folders } from '../storage/folders.js'
import { finishInstalling, installRestored } from '../storage/snapshot/install-snapshot.js'
import { lastZxidIn } from '../storage/last-zxid.js'
import { receiveSnapshot } from '../storage/snapshot/receive-snapshot.js'
import { saveSnapshot } from '../storage/snapshot/snapshot-file.js'
import type { TreeOptions } from '../../core/tree/data-tree.js'
import { epochOf } from '../../core/tree/zxid.js'
import type { Restored } from './backup.js'
import { dropOrigin } from './backup-service.js'
import { restoredZxid } from './restored-zxid.js'

export interface StoppedServer {
  readonly disk: Disk
  readonly clock: Clock
  readonly compression: Compression
  /** They are there, and claimed. */
  readonly folders: Folders
  readonly treeOptions: TreeOptions
  readonly logger: Logger
}

/**
 * Replaces the data by a snapshot, and keeps the earlier files beside it. @param named the zxid that it got on other servers
 * @throws BackupError, StorageError
 */
export async function restoreStoppedServer(
  { disk, clock, compression, folders, treeOptions, logger }: StoppedServer,
  snapshot: AsyncIterable<Uint8Array>,
  named?: Zxid,
): Promise<Restored> {
  const place = { disk, clock, compression, folder: folders.snapshots, method: 'checked' } as const
  finishInstalling(disk, folders)
  const { tree, zxid: newest } = await receiveSnapshot(place, snapshot, treeOptions)
  const last = lastZxidIn(disk, folders)
  const epochs = new EpochFiles(disk, folders.snapshots)
  epochs.load(last)
  const counter = ((tree.digest?.value ?? 0n) + newest) & 0x7fff_ffffn // half of the counters stay for writes
  const zxid = restoredZxid({ acceptedEpoch: epochs.accepted, last }, { newest, counter }, named)
  tree.lastProcessedZxid = zxid
  dropOrigin(tree, logger)
  const draft = (await saveSnapshot(place, tree, [], undefined, 'tmp.'))!
  // RESTORATION-45: without the files, a start takes the epoch of the data.
  const isMember = epochs.areThere
  if (isMember) await epochs.writeAccepted(epochOf(zxid))
  const finishEpoch = isMember ? await epochs.prepareCurrent(epochOf(zxid)) : () => {}
  installRestored(disk, folders, draft)
  finishEpoch()
  return { zxid, znodes: tree.size }
}
