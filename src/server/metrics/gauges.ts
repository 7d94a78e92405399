/** Metrics that are read from the state of a serving server. */
import type { SessionTracker } from '../../core/session/session-tracker.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import type { ServerCore } from '../core.js'
import type { Database } from '../database.js'
import type { ProcessInfo } from '../outside.js'
import { alone, type Family, gauge } from './family.js'

const counter = (name: string, value: number, help: string): Family => ({
  name,
  type: 'counter',
  help,
  samples: alone(value),
})

export function requestGauges({ connections, context }: ServerCore): readonly Family[] {
  const { latency, responseSizes, packetsReceived, packetsSent, authFailed } = context.stats
  const anonymous = [...connections.values()].filter(
    ({ identities }) => !identities.some(({ scheme }) => scheme === 'x509'),
  )
  const local = anonymous.filter(({ ip }) => ip.startsWith('127.') || ip === '0:0:0:0:0:0:0:1').length
  return [
    gauge('avg_latency', latency.mean, 'Mean time from a request to its reply', true),
    gauge('max_latency', latency.max, 'Longest time from a request to its reply'),
    gauge('min_latency', latency.min, 'Shortest time from a request to its reply'),
    gauge('packets_received', packetsReceived, 'Messages of clients'),
    gauge('packets_sent', packetsSent, 'Messages to clients'),
    gauge('num_alive_connections', connections.size, 'Connections of clients'),
    gauge('outstanding_requests', context.throttle.outstanding, 'Requests without a reply'),
    gauge('uptime', context.now() - context.started, 'Time since clients are served'),
    gauge('last_client_response_size', responseSizes.last, 'Bytes of the last reply'),
    gauge('max_client_response_size', responseSizes.max, 'Bytes of the largest reply'),
    gauge('min_client_response_size', responseSizes.min, 'Bytes of the smallest reply'),
    gauge('auth_failed_count', authFailed, 'Failed authentications'),
    gauge(
      'connection_drop_probability',
      context.connectionThrottle.probability,
      'Probability that a session is refused (connection_throttle_freeze_time)',
      true,
    ),
    gauge(
      'non_mtls_remote_conn_count',
      anonymous.length - local,
      'Connections from elsewhere without a certificate',
    ),
    gauge('non_mtls_local_conn_count', local, 'Connections from this machine without a certificate'),
    counter('proposal_count', context.parts.replication.proposedCount, 'Writes that this server ordered'),
  ]
}

export function dataGauges({ tree, watches }: Database, sessions: SessionTracker): readonly Family[] {
  return [
    gauge('znode_count', shownSize(tree), 'Znodes'),
    gauge('watch_count', watches.total, 'Watches'),
    gauge('ephemerals_count', tree.ephemeralCount, 'Ephemeral znodes'),
    gauge('approximate_data_size', tree.approximateDataSize, 'Bytes of paths and data'),
    gauge('global_sessions', sessions.count, 'Sessions'),
    gauge('local_sessions', sessions.local?.count ?? 0, 'Sessions that only this server knows'),
    counter(
      'digest_mismatches_count',
      tree.digest?.mismatches ?? 0,
      'Transactions after which this tree was not that of the leader or the log',
    ),
  ]
}

/** Apache counts the root twice, because its table has it under two names. */
export function shownSize(tree: DataTree): number {
  return tree.size + 1
}

export function fileGauges(process: ProcessInfo): readonly Family[] {
  const { open, max } = process.fileDescriptors()
  return [
    gauge('open_file_descriptor_count', open, 'Open files and connections'),
    gauge('max_file_descriptor_count', max, 'Files and connections that may be open'),
  ]
}
