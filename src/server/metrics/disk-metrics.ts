/** Log, snapshots and recovery. Times in milliseconds. */
import type { Clock } from '../../base/platform/clock.js'
import { recover, type RecoveryResult, type RecoveryOptions } from '../storage/recovery.js'
import { MetricGroup } from './metric-group.js'

export class DiskMetrics extends MetricGroup {
  readonly syncs = this.summary('fsynctime', 'Time of a sync of the transaction log')
  readonly flushes = this.summary('sync_processor_queue_flush_time_ms', 'As fsynctime', 'quantiles')
  readonly batches = this.summary('sync_processor_batch_size', 'Transactions that shared a sync')
  readonly logged = this.counter('sync_processor_request_queued', 'Transactions appended to the log')
  readonly snapshots = this.summary('snapshottime', 'Time to write a snapshot')
  readonly failedSnapshots = this.counter('snapshot_error_count', 'Snapshots that could not be written')
  readonly starts = this.summary('dbinittime', 'Time to load the data: snapshot and log')
  readonly snapshotLoads = this.summary('startup_snap_load_time', 'Time to load the snapshot')
  readonly replays = this.summary('startup_txns_load_time', 'Time to replay the log')
  readonly replayed = this.summary('startup_txns_loaded', 'Transactions replayed from the log')

  /** The log was synced. */
  fsynced(ms: number, transactions: number): void {
    this.syncs.add(ms)
    this.flushes.add(ms)
    this.batches.add(transactions)
    this.logged.value += transactions
  }
}

/** Loads a data directory and measures how long that takes. */
export function measuredRecovery(
  metrics: DiskMetrics,
  clock: Clock,
  options: Omit<RecoveryOptions, 'onSnapshotLoaded'>,
): RecoveryResult {
  const began = clock.elapsed()
  let replaying = began
  const result = recover({ ...options, onSnapshotLoaded: () => (replaying = clock.elapsed()) })
  const ended = clock.elapsed()
  metrics.starts.add(ended - began)
  metrics.snapshotLoads.add(replaying - began)
  metrics.replays.add(ended - replaying)
  metrics.replayed.add(result.transactions)
  return result
}
