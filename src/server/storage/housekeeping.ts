/**
 * The background jobs of a data directory: snapshots (`snapCount`, `snapSizeLimitInKb`, backups) and purges, one of each at a time.
 *
 * The protocol never waits for a job (BROADCAST-86). Both jobs concern only committed data, so they continue through elections.
 * They are cancelled before the files are truncated, replaced or handed over (FILES-12).
 */
import type { Logger } from '../../base/platform/logger.js'
import { formatPath } from '../../base/text/format-path.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import { reasonOf } from './errors.js'
import type { Folders } from './folders.js'
import { Job } from './job.js'
import type { LogWriter } from './log/log-writer.js'
import { purge } from './purge.js'
import { saveSnapshot, type SnapshotPlace } from './snapshot/snapshot-file.js'
import type { SessionEntry } from './snapshot/snapshot-format.js'

interface HousekeepingOptions extends SnapshotPlace {
  /** From 0 to 1, 1 excluded. */
  readonly random: () => number
  readonly logger: Logger
  readonly folders: Folders
  readonly snapCount: number
  readonly snapSizeLimitInKb: number
  readonly snapRetainCount: number
  /** A snapshot took so many milliseconds. */
  readonly onSaved: (ms: number) => void
  /** A snapshot could not be written. */
  readonly onFailed: () => void
}

interface SnapshotSource {
  readonly tree: DataTree
  /** BROADCAST-58: undefined while the tree may have uncommitted transactions. */
  sessions(): readonly SessionEntry[] | undefined
}

export class Housekeeping {
  private readonly saving = new Job()
  private readonly purging = new Job()
  private source: SnapshotSource | undefined
  private state: 'active' | 'suspended' | 'stopped' = 'active'
  /** Whether a purge was asked for and has not ended. A cancelled one begins again. */
  private isPurgeDue = false
  /** The number of logged transactions at which the next snapshot begins. */
  private due = Infinity

  constructor(private readonly options: HousekeepingOptions) {}

  /** Sets the data of later snapshots. A snapshot of another tree is cancelled, because it would keep that tree in memory. */
  follow(source: SnapshotSource): void {
    if (source.tree !== this.source?.tree) void this.saving.cancel()
    this.source = source
    this.due = this.draw()
  }

  /** Starts a new log and a snapshot, if enough has been logged. */
  consider(log: LogWriter): void {
    const sizeLimit = this.options.snapSizeLimitInKb * 1024
    const isDue = log.count >= this.due || (sizeLimit > 0 && log.bytes > sizeLimit)
    if (!isDue || this.saving.isRunning || this.state !== 'active') return
    this.due = this.draw()
    log.roll()
    void this.saving.run(() => this.savePeriodic())
  }

  /** The next logged transaction starts a snapshot. */
  makeSnapshotDue(): void {
    this.due = 0
  }

  /** Writes a snapshot at once, after one that is under way. @returns its path; undefined if it was cancelled */
  async takeSnapshot(): Promise<string | undefined> {
    while (this.saving.isRunning) await this.saving.ended
    return this.saving.run(() => this.save())
  }

  /** Removes all but `autopurge.snapRetainCount` snapshots, and the logs before them. */
  purge(): void {
    this.isPurgeDue = true
    this.purgeIfDue()
  }

  /** Cancels both jobs, and starts none until `resume`. Once it resolves, they publish and delete no snapshot or log. */
  async suspend(): Promise<void> {
    if (this.state === 'active') this.state = 'suspended'
    await Promise.all([this.saving.cancel(), this.purging.cancel()])
  }

  resume(): void {
    if (this.state === 'suspended') this.state = 'active'
    this.purgeIfDue()
  }

  /** Cancels both jobs for good. A role's last steps may still call `resume` after the server has stopped. */
  stop(): void {
    this.state = 'stopped'
    void this.suspend()
  }

  /** Waits until both jobs have ended. */
  async idle(): Promise<void> {
    await Promise.all([this.saving.ended, this.purging.ended])
  }

  /** Between half of `snapCount` and all of it, so that the servers of an ensemble don't all save at once. */
  private draw(): number {
    const half = Math.floor(this.options.snapCount / 2)
    return half + Math.floor(this.options.random() * half)
  }

  private async save(): Promise<string | undefined> {
    const sessions = this.state === 'active' ? this.source?.sessions() : undefined
    try {
      return sessions && (await saveSnapshot(this.options, this.source!.tree, sessions, this.saving))
    } catch (error) {
      this.options.onFailed()
      throw error
    }
  }

  private async savePeriodic(): Promise<void> {
    const { clock, logger, onSaved } = this.options
    const started = clock.elapsed()
    try {
      const file = await this.save()
      if (file === undefined) return
      const ms = clock.elapsed() - started
      onSaved(ms)
      logger.info(
        { file: formatPath(file), znodes: this.source!.tree.size, ms: Math.round(ms) },
        'snapshot written',
      )
    } catch (error) {
      // The log has everything; the next one may work.
      logger.error({ err: error }, "can't write a snapshot")
    }
  }

  private purgeIfDue(): void {
    if (!this.isPurgeDue || this.state !== 'active' || this.purging.isRunning) return
    void this.purging.run(() => this.removeOld()).then(() => this.purgeIfDue())
  }

  private async removeOld(): Promise<void> {
    const { snapRetainCount: keep, logger } = this.options
    try {
      const { removed, unreadable, failures } = await purge({ ...this.options, keep }, this.purging)
      if (removed.length > 0) logger.info({ files: removed }, 'old files removed')
      for (const error of failures) logger.warn({}, `can't remove an old file (${reasonOf(error)})`)
      if (unreadable.length > 0)
        logger.warn({ files: unreadable }, 'unreadable snapshots: the purge keeps other ones instead')
    } catch (error) {
      logger.warn({ err: error }, "can't remove old files")
    }
    this.isPurgeDue = this.purging.isCancelled
  }
}
