/** Snapshots and restorations of a running server: one at a time, with errors that tell what to do. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Logger } from '../../base/platform/logger.js'
import { formatPath } from '../../base/text/format-path.js'
import { inBackground } from '../storage/background-disk.js'
import type { BackgroundDisk } from '../storage/disk.js'
import { reasonOf } from '../storage/errors.js'
import { zxidOf } from '../storage/names.js'
import { type ReceivedSnapshot, receiveSnapshot } from '../storage/snapshot/receive-snapshot.js'
import { saveSnapshot } from '../storage/snapshot/snapshot-file.js'
import { removeStaleEphemerals } from '../storage/recovery.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import { configPath } from '../../core/tree/paths.js'
import { epochOf, formatHex, lastEpoch, makeZxid } from '../../core/tree/zxid.js'
import { type Backup, BackupError, type RestoredTree, type BackupSnapshot } from './backup.js'
import type { DataDirectory } from '../data-directory.js'

/** The server as a backup needs it. */
export interface BackupHost {
  /** Why nothing can be restored here now; undefined if it can. */
  restoreRefusal(): string | undefined
  /** Writes a snapshot of committed data. @returns its path; undefined if this server doesn't serve */
  takeSnapshot(): Promise<string | undefined>
  /** SERVICE-75: a zxid above the server's last one and the snapshot's (`newest`). Rejects with a BackupError. */
  nextZxid(newest: Zxid): Promise<Zxid>
  /** Serves the restored tree. @param draft the temporary file with its snapshot @returns the new last zxid */
  replaceTree(tree: DataTree, draft: string): Promise<Zxid>
}

/** The beginning of an epoch after two zxids. */
export function epochAfter(one: Zxid, other: Zxid): Zxid {
  const epoch = Math.max(epochOf(one), epochOf(other)) + 1
  if (epoch <= lastEpoch) return makeZxid(epoch)
  throw new BackupError('invalid', `no epoch is left after zxid ${formatHex(one)}`)
}

/** Removes the state of the backup's source ensemble: its ephemerals (SERVICE-74) and its configuration (SERVICE-77). */
export function dropOrigin(tree: DataTree, logger: Logger): void {
  removeStaleEphemerals(tree, new Map(), { ...logger, warn: (...line) => logger.debug(...line) })
  if ((tree.get(configPath)?.dataLength ?? 0) > 0) tree.setConfig(Buffer.alloc(0), 0n, 0)
}

export class BackupService implements Backup {
  private isRestoring = false // RESTORATION-11

  constructor(
    private readonly directory: Pick<DataDirectory, 'place' | 'treeOptions'>,
    private readonly host: BackupHost,
    private readonly logger: Logger,
  ) {}

  async snapshot(): Promise<BackupSnapshot> {
    const file = await this.host.takeSnapshot().catch((error: unknown) => {
      throw new BackupError('unavailable', `can't write a snapshot: ${reasonOf(error)}`)
    })
    if (file === undefined) throw new BackupError('unavailable', 'this server does not serve clients now')
    const name = file.slice(file.lastIndexOf('/') + 1)
    const { size: bytes } = await this.disk.stat(file)
    const zxid = zxidOf('snapshot', name)!
    this.logger.info({ file: formatPath(file), zxid: formatHex(zxid), bytes }, 'snapshot taken for a backup')
    return { zxid, file, bytes }
  }

  async restore(snapshot: AsyncIterable<Uint8Array>, confirm = () => {}): Promise<RestoredTree> {
    const refusal = this.isRestoring ? undefined : this.host.restoreRefusal()
    if (refusal !== undefined) throw new BackupError('unavailable', refusal)
    if (this.isRestoring) throw new BackupError('busy', 'another snapshot is being restored')
    this.isRestoring = true
    try {
      return await this.restoreAlone(snapshot, confirm)
    } finally {
      this.isRestoring = false
    }
  }

  private async restoreAlone(
    snapshot: AsyncIterable<Uint8Array>,
    confirm: () => void,
  ): Promise<RestoredTree> {
    const { host, logger } = this
    const { tree, zxid: newest, isMixture } = await this.receive(snapshot)
    if (isMixture)
      logger.warn(
        {},
        'the restored snapshot has changes of several transactions in part: its server was busy, and not zoospec',
      )
    tree.lastProcessedZxid = await host.nextZxid(newest)
    const znodes = tree.size
    dropOrigin(tree, logger)
    const place = { ...this.directory.place, method: 'checked' } as const
    const draft = (await saveSnapshot(place, tree, [], undefined, 'tmp.'))!
    try {
      confirm()
      const zxid = await host.replaceTree(tree, draft)
      const about = { zxid: formatHex(zxid), znodes: tree.size, ephemerals: znodes - tree.size }
      logger.warn(about, 'a snapshot is restored; the earlier files are in the directory replaced.ZXID')
      return { zxid, znodes: tree.size }
    } finally {
      await this.disk.remove(draft)
    }
  }

  private async receive(snapshot: AsyncIterable<Uint8Array>): Promise<ReceivedSnapshot> {
    try {
      return await receiveSnapshot(this.directory.place, snapshot, this.directory.treeOptions)
    } catch (error) {
      const isDisk = error instanceof Error && 'syscall' in error
      const why = `${isDisk ? "can't store the snapshot" : 'this is not an intact snapshot'}: ${reasonOf(error)}`
      throw new BackupError(isDisk ? 'unavailable' : 'invalid', why)
    }
  }

  private get disk(): BackgroundDisk {
    return inBackground(this.directory.place.disk)
  }
}
