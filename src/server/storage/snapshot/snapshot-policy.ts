/** Decides when to write a snapshot (`snapCount`, `snapSizeLimitInKb`) and when to purge old files. */
import type { Logger } from '../../../base/platform/logger.js'
import type { DataTree } from '../../../core/tree/data-tree.js'
import type { Folders } from '../folders.js'
import type { LogWriter } from '../log/log-writer.js'
import { purge } from '../purge.js'
import { saveSnapshot, type SnapshotPlace } from './snapshot-file.js'
import type { SessionEntry } from './snapshot-format.js'

interface SnapshotPolicyOptions extends SnapshotPlace {
  /** From 0 to 1, 1 excluded. */
  readonly random: () => number
  readonly logger: Logger
  readonly folders: Folders
  readonly tree: DataTree
  /** The sessions that exist. */
  readonly sessions: () => readonly SessionEntry[]
  readonly snapCount: number
  readonly snapSizeLimitInKb: number
  readonly snapRetainCount: number
  /** A snapshot took so many milliseconds. */
  readonly onSaved?: ((ms: number) => void) | undefined
}

export class SnapshotPolicy {
  /** Whether a purge is removing files. */
  isRemoving = false
  private running: Promise<void> | undefined
  private purging: Promise<void> | undefined
  private isCancelled = false
  private due: number

  constructor(private readonly options: SnapshotPolicyOptions) {
    this.due = this.draw()
  }

  /** Starts a new log and a snapshot, if enough has been logged. */
  consider(log: LogWriter): void {
    const sizeLimit = this.options.snapSizeLimitInKb * 1024
    const isDue = log.count >= this.due || (sizeLimit > 0 && log.bytes > sizeLimit)
    if (!isDue || this.running !== undefined || this.isCancelled) return
    this.due = this.draw()
    log.roll()
    this.running = this.save().finally(() => (this.running = undefined))
  }

  /** Writes a snapshot at once, after one that is under way. @returns its path; undefined if it was cancelled */
  async take(): Promise<string | undefined> {
    while (this.running !== undefined) await this.running
    const taken = this.write()
    this.running = taken.then(
      () => (this.running = undefined),
      () => (this.running = undefined),
    )
    return taken
  }

  /** Removes all but `autopurge.snapRetainCount` snapshots, and the logs before them. */
  purge(): void {
    if (this.purging !== undefined || this.isCancelled) return
    this.purging = this.removeOld().finally(() => (this.purging = undefined))
  }

  /** Cancels a running snapshot or purge. */
  cancel(): void {
    this.isCancelled = true
  }

  async idle(): Promise<void> {
    await this.running
    await this.purging
  }

  /** Between half of `snapCount` and all of it, so that the servers of an ensemble don't all stop to save at once. */
  private draw(): number {
    const half = Math.floor(this.options.snapCount / 2)
    return half + Math.floor(this.options.random() * half)
  }

  private write(): Promise<string | undefined> {
    const { tree, sessions } = this.options
    return saveSnapshot(this.options, tree, sessions(), () => this.isCancelled)
  }

  private async save(): Promise<void> {
    const { clock, tree, logger, onSaved } = this.options
    const started = clock.elapsed()
    try {
      const file = await this.write()
      if (file === undefined) return
      const ms = clock.elapsed() - started
      onSaved?.(ms)
      logger.info({ file, znodes: tree.size, ms: Math.round(ms) }, 'snapshot written')
    } catch (error) {
      // The log has everything; the next one may work.
      logger.error({ err: error }, "can't write a snapshot")
    }
  }

  private async removeOld(): Promise<void> {
    const { snapRetainCount: keep, logger } = this.options
    try {
      const isCancelled = () => this.isCancelled
      const onRemoving = () => void (this.isRemoving = true)
      const { removed: gone, unreadable } = await purge({ ...this.options, keep, isCancelled, onRemoving })
      if (gone.length > 0) logger.info({ files: gone }, 'old files removed')
      if (unreadable.length > 0)
        logger.warn({ files: unreadable }, 'unreadable snapshots: the purge keeps other ones instead')
    } catch (error) {
      logger.warn({ err: error }, "can't remove old files")
    } finally {
      this.isRemoving = false
    }
  }
}
