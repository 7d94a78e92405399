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
import { StoredHistory } from '../storage/stored-history.js'
import type { TreeOptions } from '../../core/tree/data-tree.js'
import {
  epochOf,
  counterOf,
  formatHex,
  lastEpoch,
  makeZxid,
  restorationStride as stride,
} from '../../core/tree/zxid.js'
import { type RestoredTree, BackupError } from './backup.js'
import { dropOrigin } from './backup-service.js'

interface StoppedServer {
  readonly disk: Disk
  readonly clock: Clock
  readonly compression: Compression
  /** The folders exist, and the caller has locked them. */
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
): Promise<RestoredTree> {
  const place = { disk, clock, compression, folder: folders.snapshots, method: 'checked' } as const
  finishInstalling(disk, folders)
  const { tree, zxid: newest } = await receiveSnapshot(place, snapshot, treeOptions)
  const last = lastZxidIn(disk, folders)
  const history = new StoredHistory(disk, folders)
  const epochs = new EpochFiles(disk, folders.snapshots)
  epochs.load(last)
  const counter = ((tree.digest?.value ?? 0n) + newest) & 0x7fff_ffffn // half of the counters stay for writes
  const zxid = restoredZxid({ acceptedEpoch: epochs.accepted, last }, { newest, counter }, named)
  tree.lastProcessedZxid = zxid
  dropOrigin(tree, logger)
  const draft = (await saveSnapshot(place, tree, [], undefined, 'tmp.'))!
  // RESTORATION-45: without the files, a start takes the epoch of the data.
  const isMember = epochs.areThere
  await history.offerRestored(zxid)
  if (isMember) await epochs.writeAccepted(epochOf(zxid))
  const finishEpoch = isMember ? await epochs.prepareCurrent(epochOf(zxid)) : undefined
  installRestored(disk, folders, draft)
  await finishEpoch?.()
  await history.restored()
  return { zxid, znodes: tree.size }
}

/** What a folder has. */
export interface StoppedState {
  readonly acceptedEpoch: number
  readonly last: Zxid
}

interface StoredBackup {
  /** Its newest zxid. */
  readonly newest: Zxid
  /** Computed from its content (RESTORATION-43). */
  readonly counter: bigint
}

/**
 * The zxid that a backup gets in the folder of a stopped server: the same in every folder.
 * @param named the zxid that the operator names for all folders @throws BackupError if there is no such zxid
 *
 * Servers are restored separately, and their epochs may differ a little. So each rounds its latest epoch up to the next multiple
 * of `stride`. In the upper half of a stride another server could round differently, so the operator has to name the zxid.
 */
export function restoredZxid(folder: StoppedState, backup: StoredBackup, named: Zxid | undefined): Zxid {
  const latest = Math.max(folder.acceptedEpoch, epochOf(folder.last), epochOf(backup.newest))
  const zxidIn = (epoch: number) => makeZxid(epoch, backup.counter)
  // RESTORATION-44: a repeated restoration may reuse its epoch, if nothing else has been written in it.
  const isAgain =
    latest > epochOf(backup.newest) && (epochOf(folder.last) < latest || folder.last === zxidIn(latest))
  const next = (Math.floor(latest / stride) + 1) * stride
  // A server in the next half stride may be beyond the next multiple.
  const common = latest % stride < stride / 2 ? next : next + stride
  if (named !== undefined) {
    // RESTORATION-43: the counter identifies the backup.
    if (counterOf(named) !== backup.counter)
      throw refusal(
        `zxid ${formatHex(named)} is that of another backup. Restore the same file on every server, or leave out the zxid`,
      )
    const epoch = epochOf(named)
    if ((epoch > latest && epoch < lastEpoch) || (epoch === latest && isAgain)) return named
    throw refusal(
      `this server has had epoch ${latest}, and zxid ${formatHex(named)} isn't later. ${onEvery(zxidIn(common))}`,
    )
  }
  if (latest > 0 && latest % stride === 0 && isAgain) return zxidIn(latest)
  if (common >= lastEpoch) throw refusal(`no epoch is left after epoch ${latest}`)
  // RESTORATION-42: too close to the next multiple.
  if (common !== next)
    throw refusal(
      `this server has had epoch ${latest}, and others may be beyond epoch ${next}. ${onEvery(zxidIn(common))}`,
    )
  return zxidIn(next) // RESTORATION-41
}

const onEvery = (zxid: Zxid): string =>
  `Restore the backup at one later zxid on every server: --zxid ${formatHex(zxid)}`

const refusal = (why: string): BackupError => new BackupError('unavailable', `nothing is restored: ${why}`)
