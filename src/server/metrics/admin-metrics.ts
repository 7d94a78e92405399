/** The admin server's connections, backups and restores. Times in milliseconds. */
import { MetricGroup } from './metric-group.js'

export class AdminMetrics extends MetricGroup {
  readonly plainConnections = this.counter(
    'insecure_admin_count',
    'Connections in plain text to an admin port that accepts HTTPS too',
  )
  readonly limitedSnapshots = this.counter(
    'snapshot_rate_limited_count',
    'Commands snapshot that came too soon',
  )
  readonly limitedRestores = this.counter('restore_rate_limited_count', 'Commands restore that came too soon')
  readonly failedRestores = this.counter('restore_error_count', 'Restores that failed')
  readonly restores = this.summary('restore_time', 'Time of a restore')
}
