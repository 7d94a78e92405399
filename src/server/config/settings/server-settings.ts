/** The settings of all servers, with their keys in `zoo.cfg`. */
import { accessSettings } from './access-settings.js'
import { adminSettings } from './admin-settings.js'
import { metricsSettings } from './metrics-settings.js'
import { saslSettings } from './sasl-settings.js'
import { address, decodedInt, flag, int, optional, parsed, text } from './setting.js'
import { throttleSettings } from './throttle-settings.js'
import { tlsSettings } from './tls-settings.js'

type Compression = 'checked' | 'gz' | 'snappy'
const compressions: Readonly<Record<string, Compression>> = { '': 'checked', gz: 'gz', snappy: 'snappy' }

/** Milliseconds. */
const units: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
}

/** A time as Apache writes it, in hours where it has no unit; undefined when it is none. */
function hoursOf(text: string): number | undefined {
  const [, count, unit = 'h'] = /^([+-]?\d+)(ms|[smhd])?$/i.exec(text) ?? []
  return count === undefined ? undefined : (Number(count) * units[unit.toLowerCase()]!) / units['h']!
}

/** In the order of the documentation. */
export const serverSettings = {
  dataDir: text('dataDir', './zoospec-data', {
    expects: 'the path of a folder',
    about: 'Snapshots, and the transaction log unless `dataLogDir` is set.',
  }),
  dataLogDir: optional('dataLogDir', {
    default: '`dataDir`',
    expects: 'the path of a folder',
    about: 'The transaction log. A dedicated disk makes writes faster.',
  }),
  clientPort: int<number | null>('clientPort', 2181, {
    max: 65_535,
    about: 'The TCP port for clients; 0 picks a free one.',
  }),
  clientPortAddress: address('clientPortAddress', '127.0.0.1', {
    default: 'every address; 127.0.0.1 without a file',
    about: 'The address to listen on, IPv6 with or without brackets. `0.0.0.0` and `::` mean every address.',
  }),
  clientPortListenBacklog: int('clientPortListenBacklog', -1, {
    min: -1,
    about: 'Connections that may wait to be accepted; -1 uses the system’s default.',
  }),
  tickTime: int('tickTime', 3000, {
    min: 1,
    about: 'The length of a tick in milliseconds. Sessions expire at multiples of it.',
  }),
  initLimit: int('initLimit', 0, {
    about: 'Ticks that a follower may take to connect and synchronize; for ensembles.',
  }),
  syncLimit: int('syncLimit', 0, {
    about: 'Ticks without a message before leader and follower disconnect; for ensembles.',
  }),
  minSessionTimeout: int('minSessionTimeout', -1, {
    min: -1,
    default: '2 ticks',
    about: 'The shortest session timeout in milliseconds; -1 for the default.',
  }),
  maxSessionTimeout: int('maxSessionTimeout', -1, {
    min: -1,
    default: '20 ticks',
    about: 'The longest session timeout in milliseconds; -1 for the default.',
  }),
  maxClientCnxns: int('maxClientCnxns', 60, {
    min: -(2 ** 31),
    about: 'The limit of connections from one address; 0 or less for none.',
  }),
  maxCnxns: decodedInt('maxCnxns', 0, { about: 'The limit of all connections; 0 for none.' }),
  globalOutstandingLimit: decodedInt('globalOutstandingLimit', 1000, {
    min: 1,
    about: 'Requests in progress. At this limit the server stops reading from connections that have some.',
  }),
  juteMaxBuffer: decodedInt('jute.maxbuffer', 0xfffff, {
    min: 1024,
    about: 'The largest request, in bytes.',
  }),
  snapCount: decodedInt('snapCount', 100_000, {
    about: 'Transactions logged between snapshots; at least 2.',
  }),
  snapSizeLimitInKb: decodedInt('snapSizeLimitInKb', 4_194_304, {
    min: -1,
    about: 'Kilobytes logged between snapshots; 0 or less for no limit.',
  }),
  txnLogSizeLimitInKb: decodedInt('txnLogSizeLimitInKb', -1, {
    min: -1,
    about: 'Kilobytes after which a new log file begins; -1 for no limit.',
  }),
  preAllocSizeInKb: int('preAllocSize', 65_536, {
    about: 'Kilobytes that a log file allocates ahead of its records.',
  }),
  forceSync: flag('forceSync', true, {
    word: 'yes',
    about: 'Whether a write is on disk before it is acknowledged. `no` can lose acknowledged writes.',
  }),
  fsyncWarningThresholdMs: decodedInt('fsync.warningthresholdms', 1000, {
    about: 'Milliseconds. A slower sync of the log is reported as a warning.',
  }),
  snapRetainCount: int('autopurge.snapRetainCount', 3, {
    min: -(2 ** 31),
    about:
      'Snapshots that a purge keeps, with their logs; at least 3. A folder `dropped.…` is removed when it is older than all of them.',
  }),
  purgeInterval: parsed('autopurge.purgeInterval', 0, {
    expects: 'a whole number of hours, or one with the unit ms, s, m, h or d',
    about: 'The time between purges: `1` is an hour, `30m` half an hour; 0 or less turns them off.',
    read: (value) => {
      const hours = hoursOf(value)
      return hours && Math.max(0, hours)
    },
  }),
  snapshotTrustEmpty: flag('snapshot.trust.empty', false, {
    about: 'Whether a log without any snapshot is accepted as complete.',
  }),
  dataDirAutocreate: flag('datadir.autocreate', true, {
    about:
      'Whether a missing `version-2` is created in `dataDir` and `dataLogDir`. With `false` the server doesn’t start without it: the disk may not be mounted.',
  }),
  /** ELECTION-22 */
  dbAutocreate: flag('db.autocreate', true, {
    about:
      'Whether an empty folder means a new server. With `false`, a new server needs a file `initialize` in `dataDir`. Without the file, a standalone server doesn’t start, and a member doesn’t vote until a leader has sent it the data.',
  }),
  snapshotCompression: parsed<Compression>('snapshot.compression.method', 'checked', {
    default: 'none',
    expects: 'nothing, gz or snappy',
    about: 'How snapshots are compressed.',
    read: (value) => compressions[value.toLowerCase()],
  }),
  digestEnabled: flag('digest.enabled', true, {
    about:
      'Whether logs and snapshots have a digest of the tree. Servers compare it when they replay a log and when they apply what a leader proposes, and log each difference.',
  }),
  serializeLastProcessedZxid: flag('serializeLastProcessedZxid.enabled', true, {
    about: 'Whether a snapshot has its zxid beside the digest, for a restoration without the file’s name.',
  }),
  ...tlsSettings,
  ...accessSettings,
  ...metricsSettings,
  ...saslSettings,
  enforceQuota: flag('enforceQuota', false, {
    about: 'Whether writes that exceed a hard quota are rejected.',
  }),
  extendedTypes: flag('extendedTypesEnabled', false, { about: 'Whether TTL nodes can be created.' }),
  emulate353TtlNodes: flag('emulate353TTLNodes', false, {
    about:
      'Whether TTL nodes that release 3.5.3 created are recognized, with `extendedTypesEnabled`. Otherwise they are deleted at the start. The numbers of servers must be below 128.',
  }),
  closeSessionTxn: flag('closeSessionTxn.enabled', true, {
    about: 'Whether the transaction that closes a session lists its ephemeral znodes.',
  }),
  containerCheckIntervalMs: decodedInt('znode.container.checkIntervalMs', 60_000, {
    min: 1,
    about: 'Milliseconds between searches for empty containers and expired TTL nodes.',
  }),
  containerMaxPerMinute: decodedInt('znode.container.maxPerMinute', 10_000, {
    min: 1,
    about: 'Containers and TTL nodes that may be deleted in a minute.',
  }),
  containerMaxNeverUsedIntervalMs: decodedInt('znode.container.maxNeverUsedIntervalMs', 0, {
    about: 'Milliseconds after which a container that never had children is deleted; 0 for never.',
  }),
  sessionlessCnxnTimeout: decodedInt('nio.sessionlessCnxnTimeout', 10_000, {
    min: 1,
    about: 'Milliseconds that a new connection may take to open a session.',
  }),
  ...throttleSettings,
  tcpKeepAlive: flag('clientTcpKeepAlive', false, {
    about: 'Whether client connections use TCP keep-alive.',
  }),
  reconfigEnabled: flag('reconfigEnabled', false, {
    about:
      'Whether clients may change the members of an ensemble by `reconfig`. A standalone server rejects it either way.',
  }),
  /** SERVICE-80 */
  readOnlyMode: flag('readonlymode.enabled', false, {
    about:
      'Whether a member without a leader for 2 s serves reads to clients that accept a read-only server. It then answers the word `isro` too.',
  }),
  localSessionsEnabled: flag('localSessionsEnabled', false, {
    about: 'Whether a new session is local to its server; for ensembles. Set it alike on all members.',
  }),
  localSessionsUpgradingEnabled: flag('localSessionsUpgradingEnabled', false, {
    about:
      'Whether a local session becomes global when it creates an ephemeral znode. Otherwise it can’t create one.',
  }),
  ...adminSettings,
}
