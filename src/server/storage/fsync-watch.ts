/** BROADCAST-87: a watchdog for hanging writes and fsyncs of the log and the epoch files. Snapshots are exempt, since they may take any time. */
import type { Logger } from '../../base/platform/logger.js'
import { QueueAge } from '../../base/collections/queue-age.js'

export class FsyncWatch {
  private begun = 0
  private finished = 0
  /** `finished` at the last `sample`. If an fsync has finished since, the measured `age` is stale. */
  private sampled = 0
  private readonly age = new QueueAge<number>()

  constructor(
    private readonly stallMs: number,
    private readonly logger: Logger,
  ) {}

  /** How long the current fsync has taken so far, with the opening and the writes before it. */
  get pendingMs(): number {
    return this.finished === this.sampled ? this.age.ms : 0
  }

  /** The reason why the server can't commit; undefined while its disk works. */
  get stall(): string | undefined {
    const ms = Math.round(this.pendingMs)
    return ms < this.stallMs ? undefined : `the disk is stuck: an fsync has not returned for ${ms} ms`
  }

  begin(): void {
    this.begun++
  }

  finish(): void {
    this.finished++
  }

  sample(passedMs: number): void {
    const wasStalled = this.stall !== undefined
    this.sampled = this.finished
    this.age.sample(passedMs, this.finished, this.begun)
    const { stall } = this
    if (stall !== undefined && !wasStalled) this.logger.warn({}, stall)
  }
}
