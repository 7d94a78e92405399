/** Connections, sessions and requests of clients. Times in milliseconds. */
import { MetricGroup } from './metric-group.js'

export class ClientMetrics extends MetricGroup {
  readonly reads = this.summary('readlatency', 'Time from a read to its reply', 'quantiles')
  readonly updates = this.summary('updatelatency', 'Time from a write to its reply', 'quantiles')
  readonly propagation = this.summary(
    'propagation_latency',
    'Time from the proposal of a write to its effect on this server',
    'quantiles',
  )
  readonly commits = this.counter('request_commit_queued', 'Transactions applied to the tree')
  readonly bytesReceived = this.counter('bytes_received_count', 'Bytes received from clients')
  readonly responseBytes = this.counter('response_bytes', 'Bytes of replies')
  readonly watchBytes = this.counter('watch_bytes', 'Bytes of notifications')
  readonly rejected = this.counter('connection_rejected', 'Connections beyond maxClientCnxns or maxCnxns')
  readonly dropped = this.counter(
    'connection_drop_count',
    'Connections that clients closed without closing their session',
  )
  readonly greeted = this.counter('connection_request_count', 'Handshakes')
  readonly renewed = this.counter('connection_revalidate_count', 'Handshakes for an existing session')
  readonly late = this.counter(
    'sessionless_connections_expired',
    'Connections closed because no handshake arrived in time',
  )
  readonly ensembleChecks = {
    passed: this.counter('ensemble_auth_success', 'Clients that named this ensemble'),
    failed: this.counter('ensemble_auth_fail', 'Clients that named another ensemble'),
    skipped: this.counter('ensemble_auth_skip', 'Checks of the ensemble without a name on one side'),
  }
  readonly throttled = this.counter('throttled_ops', 'Requests that failed because they had waited too long')
  readonly throttleWaits = this.counter(
    'request_throttle_wait_count',
    'Connections paused by request_throttle_max_requests',
  )
  readonly staleDropped = this.counter(
    'stale_requests_dropped',
    'Requests that had waited longer than their session’s timeout',
  )
  readonly largeRejected = this.counter('large_requests_rejected', 'Requests beyond largeRequestMaxBytes')
  readonly waits = this.summaries('connection_wait_time', 'Time that connections waited, by cause')
  readonly evictions = this.counters('connection_evictions', 'Connections that a limit closed, by limit')
  readonly expired = this.counter('stale_sessions_expired', 'Sessions that expired')
  readonly errors = this.counter(
    'unrecoverable_error_count',
    'Requests that failed because of a fault in this server',
  )
  readonly written = this.summaries(
    'write_per_namespace',
    'Bytes of each write, by the first part of its path',
  )
  readonly read = this.summaries(
    'read_per_namespace',
    'Bytes of the reply to each read, by the first part of its path',
  )
  readonly createdWatches = this.summary('node_created_watch_count', 'Watches that a creation fired')
  readonly deletedWatches = this.summary('node_deleted_watch_count', 'Watches that a deletion fired')
  readonly changedWatches = this.summary('node_changed_watch_count', 'Watches that a change of data fired')
  readonly childrenWatches = this.summary(
    'node_children_watch_count',
    'Watches that a change of children fired',
  )
  readonly tokenDeficit = this.summary(
    'connection_token_deficit',
    'Tokens that sessions had taken (connection_throttle_tokens)',
  )
  readonly throttleTimes = this.summary(
    'request_throttle_queue_time_ms',
    'Time that requests waited before they were read',
    'quantiles',
  )
}
