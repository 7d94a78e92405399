/** The commands about one server: its figures, clients, watches and files. */
import { mapLazily } from '../../base/collections/lazily.js'
import type { ConnectionView, Figure, Inspection } from '../four-letter/inspection.js'
import { javaDouble, notServing, readOnlyMode } from '../four-letter/format-answer.js'
import type { Sizes } from '../stats.js'
import type { AnyTimeCommand, Fields, ServedCommand } from './command.js'
import { type Json, objectOf } from './format-json.js'
import { publicProperties } from '../config/secrets.js'

const served = (
  names: ServedCommand['names'],
  run: ServedCommand['run'],
  options: Pick<ServedCommand, 'changes' | 'isLong' | 'showsFiles'> = {},
): ServedCommand => ({ kind: 'served', names, run, ...options })

const listing = (names: ServedCommand['names'], run: ServedCommand['run']): ServedCommand =>
  served(names, run, { isLong: true })

const withFiles = (names: ServedCommand['names'], run: ServedCommand['run']): ServedCommand =>
  served(names, run, { showsFiles: true })

const reset = (names: ServedCommand['names'], run: (server: Inspection) => void): ServedCommand =>
  served(
    names,
    (server) => {
      run(server)
      return {}
    },
    { changes: true },
  )

export const serverCommands: readonly (ServedCommand | AnyTimeCommand)[] = [
  withFiles(['configuration', 'conf', 'config'], configuration),
  reset(['connection_stat_reset', 'crst'], (server) => server.resetConnectionStats()),
  listing(['connections', 'cons'], (server) => connections(server, false)),
  withFiles(['dirs'], (server) => {
    const { snapshots, logs } = server.directorySizes()
    return { datadir_size: snapshots, logdir_size: logs }
  }),
  listing(['dump'], (server) => ({
    expiry_time_to_session_ids: byKey(server.sessionsByExpiry() ?? []),
    session_id_to_ephemeral_paths: byKey(server.ephemerals()),
  })),
  {
    kind: 'anyTime',
    names: ['environment', 'env', 'envi'],
    run: (server) => Object.fromEntries(server.environment()),
  },
  served(['get_trace_mask', 'gtmk'], (server) => ({ tracemask: server.traceMask })),
  served(['hash'], (server) => ({
    digests: server
      .digests()
      .map(({ zxid, version, digest }) =>
        objectOf({ zxid, digest_version: version, digest: BigInt.asIntN(64, digest) }),
      ),
  })),
  served(['initial_configuration', 'icfg'], (_, { configurationText }) => ({
    initial_configuration:
      configurationText &&
      publicProperties(configurationText)
        .map(({ key, value }) => `${key}=${value}\n`)
        .join(''),
  })),
  served(['is_read_only', 'isro'], (server) => ({ read_only: server.mode() === readOnlyMode })),
  withFiles(['last_snapshot', 'lsnp'], (server) => {
    const last = server.lastSnapshot()
    return {
      zxid: last === undefined ? 'ffffffffffffffff' : last.zxid.toString(16),
      timestamp: last === undefined ? -1 : Math.floor(last.time / 1000),
    }
  }),
  served(['monitor', 'mntr'], (server) =>
    Object.fromEntries(server.metrics().map(([name, value]) => [name, numberIn(value)])),
  ),
  served(['ruok'], () => ({})),
  withFiles(['server_stats', 'srvr'], serverStats),
  served(['set_trace_mask', 'stmk'], setTraceMask, { changes: true }),
  reset(['stat_reset', 'srst'], (server) => server.resetServerStats()),
  served(['stats', 'stat'], (server) => ({ ...serverStats(server), ...connections(server, true) }), {
    isLong: true,
    showsFiles: true,
  }),
  {
    kind: 'anyTime',
    names: ['system_properties', 'sysp', 'sys_props'],
    run: (server) => Object.fromEntries(server.properties().toSorted(([a], [b]) => (a < b ? -1 : 1))),
  },
  served(['watch_summary', 'wchs'], (server) => {
    const { connections, paths, total } = server.watchSummary()
    return { num_connections: connections, num_paths: paths, num_total_watches: total }
  }),
  listing(['watches', 'wchc'], (server) => ({
    session_id_to_watched_paths: byKey(server.watchesBySession()),
  })),
  listing(['watches_by_path', 'wchp'], (server) => ({
    path_to_session_ids: byKey(server.watchesByPath()),
  })),
]

/** The keys of the four-letter word `conf` that Apache also has here, with their names here. */
const configurationKeys: Readonly<Record<string, string>> = {
  clientPort: 'client_port',
  secureClientPort: 'secure_client_port',
  dataDir: 'data_dir',
  dataLogDir: 'data_log_dir',
  tickTime: 'tick_time',
  maxClientCnxns: 'max_client_cnxns',
  minSessionTimeout: 'min_session_timeout',
  maxSessionTimeout: 'max_session_timeout',
  serverId: 'server_id',
  clientPortListenBacklog: 'client_port_listen_backlog',
}

function configuration(server: Inspection): Fields {
  const figures = new Map(server.configuration())
  const fields: Record<string, Json> = {}
  for (const [key, name] of Object.entries(configurationKeys)) {
    const value = figures.get(key)
    // Apache omits ports that aren't open.
    if (value !== undefined && !(key.endsWith('Port') && value === -1)) fields[name] = value
  }
  return fields
}

function serverStats(server: Inspection): Fields {
  const stall = server.stall()
  if (stall !== undefined) return { error: `${notServing}: ${stall}` }
  const figures = new Map(server.metrics())
  const { snapshots, logs } = server.directorySizes()
  const { min, mean, max } = server.latency()
  const responses = sizes({
    last: Number(figures.get('last_client_response_size')),
    min: Number(figures.get('min_client_response_size')),
    max: Number(figures.get('max_client_response_size')),
  })
  const [proposals, voters] = [server.proposalSizes(), server.otherVoters()]
  return {
    version: server.version(),
    read_only: server.mode() === readOnlyMode,
    server_stats: objectOf({
      packets_sent: server.sent(),
      packets_received: server.received(),
      fsync_threshold_exceed_count: Number(figures.get('fsync_threshold_exceed_count') ?? 0),
      client_response_stats: responses,
      data_dir_size: snapshots,
      log_dir_size: logs,
      provider_null: false,
      server_state: server.mode(),
      last_processed_zxid: server.lastZxid(),
      outstanding_requests: server.outstanding(),
      avg_latency: { digits: javaDouble(mean) },
      max_latency: max,
      min_latency: min,
      num_alive_client_connections: server.connectionCount(),
      uptime: Number(figures.get('uptime')),
      auth_failed_count: Number(figures.get('auth_failed_count')),
      non_mtlsremote_conn_count: Number(figures.get('non_mtls_remote_conn_count')),
      non_mtlslocal_conn_count: Number(figures.get('non_mtls_local_conn_count')),
    }),
    client_response: responses,
    ...(proposals === undefined ? {} : { proposal_stats: sizes(proposals) }),
    node_count: server.nodeCount(),
    ...(voters === undefined ? {} : { voters }),
  }
}

const sizes = ({ last, min, max }: Pick<Sizes, 'last' | 'min' | 'max'>): Json =>
  objectOf({ last_buffer_size: last, min_buffer_size: min, max_buffer_size: max })

function connections(server: Inspection, isBrief: boolean): Fields {
  function* list(isSecure: boolean): Generator<Json> {
    for (const connection of server.connections())
      if (connection.isSecure === isSecure) yield describe(connection, isBrief)
  }
  return { connections: { items: list(false) }, secure_connections: { items: list(true) } }
}

function describe(connection: ConnectionView, isBrief: boolean): Json {
  return objectOf({
    remote_socket_address: connection.address.replace(/^\//, ''),
    interest_ops: connection.reading ? 1 : 0,
    outstanding_requests: connection.queued,
    packets_received: connection.received,
    packets_sent: connection.sent,
    ...(isBrief
      ? {}
      : {
          session_id: connection.sessionId,
          last_operation: connection.lastOperation,
          established: connection.established,
          session_timeout: connection.timeout,
          last_cxid: connection.lastCxid,
          last_zxid: connection.lastZxid,
          last_response_time: connection.lastResponse,
          last_latency: connection.lastLatency,
          min_latency: connection.minLatency,
          avg_latency: Math.trunc(connection.meanLatency),
          max_latency: connection.maxLatency,
        }),
  })
}

function setTraceMask(server: Inspection, _: unknown, parameters: ReadonlyMap<string, string>): Fields {
  const asked = parameters.get('traceMask')
  const problem = 'setTraceMask requires long traceMask argument'
  if (asked === undefined) return { error: problem }
  if (!/^[+-]?\d{1,19}$/.test(asked) || BigInt.asIntN(64, BigInt(asked)) !== BigInt(asked))
    return { error: `${problem}, got ${asked}` }
  server.traceMask = BigInt(asked)
  return { tracemask: server.traceMask }
}

/** The values of a key are copied, because they may change between two chunks. */
const byKey = (entries: Iterable<readonly [string | number | bigint, Iterable<Json>]>): Json => ({
  fields: mapLazily(entries, ([key, values]) => [String(key), [...values]] as const),
})

/** Figures with decimals come as text. */
function numberIn(value: Figure[1]): Json {
  return typeof value === 'string' && /^-?\d+(\.\d+)?$/.test(value) ? { digits: value } : value
}
