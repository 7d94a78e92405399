/**
 * A running server's data directory: recovers the data, then writes the log and the snapshots.
 *
 * The order of calls is `open`, `recover`, `begin`, and at the end `close`, or `abandon` and `idle`, and then
 * `release`. An operator "declares" a server to be new with a file named `initialize`, which `begin` removes.
 */
import type { SessionId, Zxid } from '../../spec/vocabulary/index.js'
import type { Logger } from '../base/platform/logger.js'
import { formatPath } from '../base/text/format-path.js'
import type { AssertionError } from '../core/assert.js'
import { isDeclaredNew, removeDeclaration } from './storage/declared-new.js'
import type { StorageError } from './storage/errors.js'
import type { Passwords } from '../core/session/password.js'
import type { SessionIds } from '../core/session/session-ids.js'
import { FolderClaim } from './storage/folder-claim.js'
import { type Folders, foldersOf, makeFolders } from './storage/folders.js'
import { startSessionIds } from './storage/session-ids-file.js'
import { startPasswords } from './storage/session-secret.js'
import { requireLogFolder } from './storage/log-folder.js'
import { StoredHistory } from './storage/stored-history.js'
import { LogWriter } from './storage/log/log-writer.js'
import type { RecoveryResult } from './storage/recovery.js'
import { saveSnapshot, type SnapshotPlace } from './storage/snapshot/snapshot-file.js'
import type { SessionEntry } from './storage/snapshot/snapshot-format.js'
import { Housekeeping } from './storage/housekeeping.js'
import type { DataTree, TreeOptions } from '../core/tree/data-tree.js'
import type { Transaction } from '../core/tree/txn.js'
import type { ServerConfig } from './config/config.js'
import { treeOptions } from './tree-options.js'
import { type DiskMetrics, measuredRecovery } from './metrics/disk-metrics.js'
import type { Outside } from './outside.js'
import { deriveLimits, type Limits } from './limits.js'
import { FsyncWatch } from './storage/fsync-watch.js'
import { deriveTimeouts, type Timeouts } from './timeouts.js'
import { GroupCommit, FsyncTime } from './replication/group-commit.js'
import { SnapshotMemory } from './storage/snapshot/snapshot-memory.js'

export interface DataDirectoryOptions {
  readonly outside: Outside
  readonly config: ServerConfig
  readonly logger: Logger
  readonly metrics: DiskMetrics
  /** The log is durable up to a zxid. */
  readonly onLogged: (zxid: Zxid) => void
  /** The log can't be written, or an assertion has failed after an fsync. */
  readonly onFailure: (error: StorageError | AssertionError) => void
}

interface DirectoryData extends RecoveryResult {
  /** ELECTION-22: the directory is empty, and no operator has declared the server to be new. */
  readonly isUndeclared: boolean
}

export class DataDirectory {
  readonly folders: Folders
  readonly limits: Limits
  readonly snapshotMemory: SnapshotMemory
  readonly timeouts: Timeouts
  /** Detects an fsync that takes too long, for health probes. */
  readonly fsyncs: FsyncWatch
  readonly treeOptions: TreeOptions
  /** Where snapshots go, and how. */
  readonly place: SnapshotPlace
  /** The current log writer. `reopen` replaces it. */
  log: LogWriter
  readonly housekeeping: Housekeeping
  /** The first `recover` reads it. */
  history!: StoredHistory
  private hasRecovered = false
  private readonly fsyncTime = new FsyncTime()
  private readonly claim = new FolderClaim()

  constructor(private readonly options: DataDirectoryOptions) {
    const { outside, config, logger } = options
    const { disk, clock, compression } = outside
    const { snapshotCompression: method, serializeLastProcessedZxid: withZxid } = config
    this.folders = foldersOf(config.dataDir, config.dataLogDir)
    this.treeOptions = { ...treeOptions(config, compression, logger), seed: outside.pathSeed }
    this.limits = deriveLimits(config, outside.scale)
    this.timeouts = deriveTimeouts(config)
    this.fsyncs = new FsyncWatch(this.timeouts.readiness, logger)
    const memory = (this.snapshotMemory = new SnapshotMemory(this.limits.snapshotChunk))
    this.place = { disk, clock, compression, method, withZxid, memory, folder: this.folders.snapshots }
    this.log = this.newLog()
    const { snapCount, snapSizeLimitInKb, snapRetainCount } = config
    this.housekeeping = new Housekeeping({
      ...this.place,
      random: outside.random,
      logger,
      folders: this.folders,
      snapCount,
      snapSizeLimitInKb,
      snapRetainCount,
      onSaved: (ms) => options.metrics.snapshots.add(ms),
      onFailed: () => void options.metrics.failedSnapshots.value++,
    })
  }

  /** WIRE-84: whether the log is so far behind that new transactions must wait. */
  get congestion(): 'log' | undefined {
    return this.log.unlogged >= this.limits.unlogged ? 'log' : undefined
  }

  /** Group commit for this log, unless it is switched off. */
  createBatching(): GroupCommit | undefined {
    const { config, outside } = this.options
    return config.groupCommit ? new GroupCommit(outside.clock, this.fsyncTime) : undefined
  }

  /**
   * Creates the folders, and locks them until `release`.
   * @returns the generator of this server's session ids
   */
  async open(sid: number): Promise<SessionIds> {
    const { outside, config, logger } = this.options
    const { disk, clock } = outside
    requireLogFolder(disk, this.folders)
    makeFolders(disk, this.folders, config.dataDirAutocreate)
    await this.claim.take(disk, this.folders, logger)
    return startSessionIds(disk, this.folders.snapshots, sid, clock.now())
  }

  /** The passwords of a standalone server. @param recovered the sessions in its data */
  async startPasswords(firstId: SessionId, recovered: readonly SessionId[]): Promise<Passwords | undefined> {
    const { outside } = this.options
    const { disk, secret: newSecret } = outside
    if (newSecret === undefined) return undefined
    const hash = (text: string) => outside.hash('sha256', text)
    return startPasswords({ disk, folder: this.folders.snapshots, hash, newSecret, firstId, recovered })
  }

  /** Unlocks the folders, so that another server may use them. */
  release(): void {
    this.claim.release()
  }

  /** Loads the newest snapshot, and the later transactions of the log. It also deletes log files that have no header. */
  recover(onApplied?: (transaction: Transaction) => void): DirectoryData {
    const { outside, config, logger, metrics } = this.options
    const { disk, clock, compression } = outside
    if (!this.hasRecovered) this.history = new StoredHistory(disk, this.folders)
    const result = measuredRecovery(metrics, clock, {
      disk,
      compression,
      folders: this.folders,
      tree: this.treeOptions,
      trustEmpty: config.snapshotTrustEmpty,
      logger,
      keepsDrafts: this.hasRecovered,
      ...(onApplied && { onApplied }),
    })
    if (this.hasRecovered) this.history.reloaded(result.tree.lastProcessedZxid)
    else this.history.open(result.tree, result.isFresh)
    this.hasRecovered = true
    // FILES-30: Apache can't start beside such a file, and a log of a later epoch wouldn't replace it.
    for (const file of result.headlessLogs) {
      logger.warn(
        { file: formatPath(file) },
        'the log has no header and no transaction, as after a crash: removed',
      )
      disk.remove(file)
    }
    return { ...result, isUndeclared: result.isFresh && !isDeclaredNew(disk, config) }
  }

  /** Saves a snapshot before the first log if need be, so that a restart knows that the log is complete. */
  async begin(isSnapshotNeeded: boolean, tree: DataTree, sessions: readonly SessionEntry[]): Promise<void> {
    if (isSnapshotNeeded) await saveSnapshot(this.place, tree, sessions)
    removeDeclaration(this.options.outside.disk, this.options.config)
  }

  /** HISTORY-12: a change is committed, and the log has reached `last`. Call it regularly, because a busy server puts saves off. */
  noteCommitted(change: Zxid, last: Zxid): void {
    const { config, outside } = this.options
    this.history.advanceMark(change, last)
    // If the log isn't synced, a power loss could keep the mark and lose its change. So only a stop saves it then.
    if (config.forceSync) this.history.saveMarkSoon(outside.clock)
  }

  /** Closes the log and suspends the housekeeping until `reopen`, so that files can be truncated or replaced. */
  async suspend(): Promise<void> {
    await Promise.all([this.housekeeping.suspend(), this.log.close()])
  }

  /** Begins a new log after the last one was closed. */
  reopen(): void {
    this.log = this.newLog()
    this.housekeeping.resume()
  }

  /** Makes the log durable, and waits until no thread changes a file. */
  async close(): Promise<void> {
    this.housekeeping.stop()
    await this.suspend()
    if (this.hasRecovered) await this.history.close()
    await this.idle()
  }

  /** Closes the files as they are. */
  abandon(): void {
    this.housekeeping.stop()
    if (this.hasRecovered) this.history.abandon()
    void this.log.abandon()
  }

  /** Waits for the changes that other threads are making, so that the files can be handed over. */
  async idle(): Promise<void> {
    await this.options.outside.disk.background?.idle()
  }

  private newLog(): LogWriter {
    const { outside, config, logger, metrics, onLogged, onFailure } = this.options
    return new LogWriter({
      disk: outside.disk,
      clock: outside.clock,
      logger,
      folder: this.folders.logs,
      forceSync: config.forceSync,
      preAllocSize: config.preAllocSizeInKb * 1024,
      sizeLimit: Math.max(0, config.txnLogSizeLimitInKb) * 1024,
      syncWarningMs: config.fsyncWarningThresholdMs,
      fsyncs: this.fsyncs,
      onSynced: (ms, transactions) => {
        this.fsyncTime.add(ms)
        metrics.fsynced(ms, transactions)
      },
      onDurable: onLogged,
      onFailure,
    })
  }
}
