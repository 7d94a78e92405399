/** Loads a data directory and measures how long that takes. */
import type { Clock } from '../../base/platform/clock.js'
import { recover, type Recovered, type RecoveryOptions } from '../storage/recovery.js'
import type { DiskMetrics } from './disk-metrics.js'

export function measuredRecovery(
  metrics: DiskMetrics,
  clock: Clock,
  options: Omit<RecoveryOptions, 'onSnapshotLoaded'>,
): Recovered {
  const began = clock.elapsed()
  let replaying = began
  const recovered = recover({ ...options, onSnapshotLoaded: () => (replaying = clock.elapsed()) })
  const ended = clock.elapsed()
  metrics.starts.add(ended - began)
  metrics.snapshotLoads.add(replaying - began)
  metrics.replays.add(ended - replaying)
  metrics.replayed.add(recovered.transactions)
  return recovered
}
