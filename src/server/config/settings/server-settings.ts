/** The settings of all servers, with their keys in `zoo.cfg`. */
import { plainHost } from '../addresses.js'
import { areRules } from '../../../base/sasl/principal-name.js'
import { address, decodedInt, flag, int, optional, parsed, text, listOf, either, decimal } from './setting.js'
import { tlsSettings } from './tls-settings.js'

export const ensembleProvider = 'org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider'

/**
 * The settings that limit how much clients may ask for.
 * In the order of the documentation.
 */
const throttleSettings = {
  requestThrottleMaxRequests: decodedInt('request_throttle_max_requests', 0, {
    about: 'Writes in progress beyond which further requests of all connections wait; 0 for no limit.',
  }),
  throttledOpWaitTime: decodedInt('throttled_op_wait_time', 0, {
    about:
      'Milliseconds. A request that has waited longer for `request_throttle_max_requests` fails with ThrottledOp; 0 for never.',
  }),
  requestStaleLatencyCheck: flag('request_stale_latency_check', false, {
    about: 'Whether a request counts as stale once it has waited longer than its session’s timeout.',
  }),
  requestThrottleDropStale: flag('request_throttle_drop_stale', true, {
    about: 'Whether a stale request is dropped, and its connection closed.',
  }),
  largeRequestThreshold: decodedInt('largeRequestThreshold', -1, {
    min: -1,
    about: 'Bytes beyond which a request is large; -1 for never.',
  }),
  largeRequestMaxBytes: decodedInt('largeRequestMaxBytes', 104_857_600, {
    min: 1,
    about:
      'The limit of the total bytes of all large requests in progress. If a request exceeds it, its connection is closed.',
  }),
  connectionThrottleTokens: decodedInt('connection_throttle_tokens', 0, {
    about:
      'Sessions that clients may open or renew at once. Each takes a token; without one, the connection is closed. 0 for no limit.',
  }),
  connectionThrottleFillTime: decodedInt('connection_throttle_fill_time', 1, {
    min: 1,
    about: 'Milliseconds after which tokens are added.',
  }),
  connectionThrottleFillCount: decodedInt('connection_throttle_fill_count', 1, {
    about: 'Tokens that are added each time.',
  }),
  connectionThrottleFreezeTime: decodedInt('connection_throttle_freeze_time', -1, {
    min: -1,
    about:
      'The server can also close new connections at random while tokens remain. This is the time between adjustments of that probability, in milliseconds; -1 turns the random closing off.',
  }),
  connectionThrottleDropIncrease: decimal('connection_throttle_drop_increase', 0.02, {
    about: 'The increase of that probability when all tokens are taken.',
  }),
  connectionThrottleDropDecrease: decimal('connection_throttle_drop_decrease', 0.002, {
    about: 'The decrease of that probability when few tokens are taken.',
  }),
  connectionThrottleDecreaseRatio: decimal('connection_throttle_decrease_ratio', 0, {
    about: 'The fraction of the tokens that counts as few, for `connection_throttle_drop_decrease`.',
  }),
  connectionThrottleWeightEnabled: flag('connection_throttle_weight_enabled', false, {
    about:
      'Whether sessions take different numbers of tokens. `connection_throttle_tokens` and `…fill_count` then count global sessions.',
  }),
  connectionThrottleGlobalSessionWeight: decodedInt('connection_throttle_global_session_weight', 3, {
    min: 1,
    about: 'The tokens for a new session.',
  }),
  connectionThrottleRenewSessionWeight: decodedInt('connection_throttle_renew_session_weight', 2, {
    min: 1,
    about: 'The tokens for a session that is renewed.',
  }),
  connectionThrottleLocalSessionWeight: decodedInt('connection_throttle_local_session_weight', 1, {
    min: 1,
    about: 'The tokens for a new local session.',
  }),
}

const superUsers = (key: string, about: string) =>
  parsed<readonly string[]>(key, [], {
    expects: 'the name of a SASL user',
    default: 'none',
    about,
    read: (value, earlier) => (value === '' ? undefined : [...earlier, value]),
  })

/**
 * The settings for clients that authenticate by SASL.
 * In the order of the documentation.
 */
const saslSettings = {
  jaasFile: optional('java.security.auth.login.config', {
    expects: 'the path of a file',
    about:
      'The JAAS file with users and passwords, or with a key for Kerberos. Kafka’s `PlainLoginModule` and `ScramLoginModule` can replace `DigestLoginModule`, and `${NAME}` stands for the value of the option `-DNAME`. See [Authenticating clients](running.md#authenticating-clients).',
  }),
  saslSection: text('sasl.serverconfig', 'Server', {
    expects: 'the name of a section',
    about: 'The section of the JAAS file for clients.',
  }),
  /** AUTHENTICATION-50 */
  requiresSasl: flag('sessionRequireClientSASLAuth', false, {
    about:
      'Whether clients must authenticate by SASL before any other request, whatever `enforce.auth.schemes` has.',
  }),
  requiresSaslScheme: parsed('requireClientAuthScheme', false, {
    default: 'none',
    expects: 'sasl or none',
    about:
      '`sasl` has the effect of `sessionRequireClientSASLAuth=true`. (Apache ignores this key, so the server warns about it.)',
    read: (value) => (/^(sasl|none)$/i.test(value) ? value.toLowerCase() === 'sasl' : undefined),
  }),
  /** AUTHENTICATION-41 */
  allowSaslFailedClients: flag('allowSaslFailedClients', false, {
    about:
      'Whether a client that fails to authenticate by SASL may continue unauthenticated, unless SASL is required.',
  }),
  /** AUTHENTICATION-23 */
  saslSuperUsers: either(
    superUsers('superUser', 'A SASL user who may do everything.'),
    superUsers('superUser.*', 'Further SASL users who may do everything.'),
  ),
  saslSuperPassword: optional('SASLAuthenticationProvider.superPassword', {
    default: 'that of the JAAS file',
    expects: 'a password',
    about: 'The password of the SASL user `super`, who matches every ACL for SASL users.',
  }),
  /** ACL-24 */
  anySaslUser: optional('letAnySaslUserDoX', {
    expects: 'an id',
    about: 'An ACL with the scheme `sasl` and this id is for all SASL users.',
  }),
  /** AUTHENTICATION-32 */
  authToLocal: parsed('security.auth_to_local', 'DEFAULT', {
    expects: 'rules such as RULE:[2:$1], or DEFAULT',
    about: 'How the first part of a Kerberos principal becomes a name.',
    read: (value) => (areRules(value) ? value : undefined),
  }),
  removeHostFromPrincipal: flag('kerberos.removeHostFromPrincipal', false, {
    about: 'Whether a SASL user’s id lacks the host of the principal.',
  }),
  removeRealmFromPrincipal: flag('kerberos.removeRealmFromPrincipal', false, {
    about:
      'Whether a SASL user’s id lacks the realm of the principal. With the rule `DEFAULT` this concerns the default realm of krb5.conf only.',
  }),
}

const javaPackage = 'org.apache.zookeeper.metrics.'
/** Apache's providers by their Java class: whether they answer Prometheus. `mntr` has all figures with each. */
const providers: Readonly<Record<string, boolean>> = {
  [`${javaPackage}prometheus.PrometheusMetricsProvider`]: true,
  [`${javaPackage}impl.DefaultMetricsProvider`]: false,
  [`${javaPackage}impl.NullMetricsProvider`]: false,
}

/**
 * The settings for metrics.
 * In the order of the documentation.
 */
const metricsSettings = {
  prometheus: parsed('metricsProvider.className', false, {
    default: `${javaPackage}impl.DefaultMetricsProvider`,
    expects: Object.keys(providers).join(' or '),
    about:
      'Whether [Prometheus](running.md#metrics) can read the metrics by HTTP: `org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider` allows it. The word `mntr` always has them.',
    read: (value) => providers[value],
  }),
  metricsPort: int('metricsProvider.httpPort', 7000, {
    max: 65_535,
    about: 'The port for Prometheus; 0 picks a free one.',
  }),
  metricsHost: address('metricsProvider.httpHost', null, {
    about: 'The address to listen on for Prometheus.',
  }),
  exportProcessInfo: flag('metricsProvider.exportJvmInfo', true, {
    about: 'Whether Prometheus gets figures of the process too: memory, CPU, garbage collections.',
  }),
  pauseMonitor: flag('jvm.pause.monitor', false, {
    about: 'Whether pauses of the event loop are measured (`jvm_pause_time_ms`) and logged.',
  }),
  pauseIntervalMs: int('jvm.pause.sleep.time.ms', 500, {
    min: 1,
    about: 'Milliseconds between two of these measurements.',
  }),
  pauseInfoMs: int('jvm.pause.info-threshold.ms', 1000, { about: 'Milliseconds of a pause that is logged.' }),
  pauseWarningMs: int('jvm.pause.warn-threshold.ms', 10_000, {
    about: 'Milliseconds of a pause that is logged as a warning.',
  }),
}

/**
 * The settings of the admin server and the audit log.
 * In the order of the documentation.
 */
const adminSettings = {
  /** Null if no line decides. Use `hasAdmin`. */
  adminEnabled: flag<boolean | null>('admin.enableServer', null, {
    default: 'true if `admin.serverPort` is set',
    about: 'Whether the server offers [commands and a page](running.md#the-admin-server) by HTTP.',
  }),
  adminPort: int('admin.serverPort', -1, {
    max: 65_535,
    default: '8080; any free one if `clientPort` is 0',
    about: 'The port for HTTP. If it is in use, the server doesn’t start.',
  }),
  adminAddress: parsed('admin.serverAddress', '127.0.0.1', {
    expects: 'an address of this machine',
    about: 'The address for HTTP. Anyone who can connect to it can read sessions, paths and settings.',
    read: plainHost,
  }),
  adminCommandUrl: parsed('admin.commandURL', '/commands', {
    expects: 'a path such as /commands',
    about: 'The path of the commands.',
    read: (value) => /^((?:\/[\w.~-]+)+)\/*$/.exec(value)?.[1],
  }),
  adminIdleTimeoutMs: int('admin.idleTimeout', 30_000, {
    min: 1,
    about: 'Milliseconds until a silent HTTP connection is closed.',
  }),
  adminPortUnification: flag('admin.portUnification', false, {
    about:
      'Whether the port for HTTP accepts HTTPS too, with the certificate and settings of `ssl.quorum.…`.',
  }),
  adminForceHttps: flag('admin.forceHttps', false, {
    about: 'Whether that port accepts only HTTPS, with the certificate and settings of `ssl.quorum.…`.',
  }),
  adminNeedClientAuth: flag('admin.needClientAuth', false, {
    about: 'Whether clients of that port need a certificate; only with `admin.forceHttps`.',
  }),
  adminSnapshotEnabled: flag('admin.snapshot.enabled', true, {
    about: 'Whether the command `snapshot` is offered.',
  }),
  adminRestoreEnabled: flag('admin.restore.enabled', true, {
    about: 'Whether the command `restore` is offered.',
  }),
  adminRateIntervalMs: int('admin.rateLimiterIntervalInMS', 300_000, {
    about: 'Milliseconds between two commands `snapshot`, and between two `restore`.',
  }),
  auditEnabled: flag('audit.enable', false, {
    about:
      'Whether each change of the data is logged with its client, by the logger `audit`, whatever `--log-level` is.',
  }),
}

/** Java's names of a hash, in capitals, by Node's name. */
const digests: Readonly<Record<string, readonly string[]>> = {
  md5: ['MD5'],
  sha1: ['SHA', 'SHA1', 'SHA-1'],
  sha224: ['SHA224', 'SHA-224'],
  sha256: ['SHA256', 'SHA-256'],
  sha384: ['SHA384', 'SHA-384'],
  sha512: ['SHA512', 'SHA-512'],
  'sha512-224': ['SHA512/224', 'SHA-512/224'],
  'sha512-256': ['SHA512/256', 'SHA-512/256'],
  'sha3-224': ['SHA3-224'],
  'sha3-256': ['SHA3-256'],
  'sha3-384': ['SHA3-384'],
  'sha3-512': ['SHA3-512'],
}

/**
 * The settings for access control.
 * In the order of the documentation.
 */
const accessSettings = {
  fourLetterWords: parsed<readonly string[]>('4lw.commands.whitelist', [], {
    default: 'srvr',
    expects: 'four-letter words separated by commas, or *',
    about: 'The four-letter words that the server answers.',
    read: listOf,
  }),
  superDigest: parsed<string | null>('DigestAuthenticationProvider.superDigest', null, {
    expects: 'user:digest, where digest is the base64 of the hash of user:password',
    about: 'The super user, who may do everything.',
    read: (value) => (/^[^:]+:.+$/.test(value) ? value : undefined),
  }),
  /** ACL-34 */
  hasEnsembleScheme: parsed('authProvider.*', false, {
    default: 'none',
    expects: ensembleProvider,
    about: 'Offers the scheme `ensemble`, by which a client names the ensemble that it expects.',
    onlyValue: ensembleProvider,
    read: () => true,
  }),
  ensembleNames: parsed<readonly string[]>('ensembleAuthName', [], {
    default: 'any name',
    expects: 'names separated by commas',
    about: 'With the scheme `ensemble`: a client that names another ensemble is disconnected.',
    read: (value) => value.split(',').map((name) => name.trim()),
  }),
  /** By its name in Node. */
  digestAlgorithm: parsed('DigestAuthenticationProvider.digestAlg', 'sha1', {
    default: 'SHA1',
    expects: 'a hash by its name in Java: SHA1, SHA-256, SHA3-256, ...',
    about: 'The hash of the digest scheme.',
    read: (value) => Object.keys(digests).find((name) => digests[name]!.includes(value.toUpperCase())),
  }),
  lacksDigest: parsed('DigestAuthenticationProvider.enabled', false, {
    default: 'true',
    otherwise: 'false',
    expects: 'true or false',
    about:
      'Whether the digest scheme is offered. If it is not, ACL entries of that scheme grant nothing to anyone.',
    read: (value) => (/^(true|false)$/i.test(value) ? value.toLowerCase() === 'false' : undefined),
  }),
  /** WIRE-58 */
  enforceAuth: flag('enforce.auth.enabled', false, {
    about: 'Whether clients must authenticate by one of `enforce.auth.schemes` before any other request.',
  }),
  enforcedSchemes: parsed<readonly string[]>('enforce.auth.schemes', [], {
    default: 'none',
    expects: 'digest, ip, sasl or x509, or several of them, separated by commas',
    about: 'The schemes for `enforce.auth.enabled`. Every client satisfies `ip` by its address.',
    read: listOf, // another scheme matters only where it is enforced
  }),
  skipAcl: flag('skipACL', false, { word: 'yes', about: 'Whether access control lists are ignored.' }),
}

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
    default: 'required in a file; ./zoospec-data without one',
    expects: 'the path of a directory',
    about: 'Snapshots, and the transaction log unless `dataLogDir` is set.',
  }),
  dataLogDir: optional('dataLogDir', {
    default: '`dataDir`',
    expects: 'the path of a directory',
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
    about:
      'The limit of requests in progress. At this limit, the server accepts no further requests from connections that already have one in progress.',
  }),
  juteMaxBuffer: decodedInt('jute.maxbuffer', 0xfffff, {
    min: 1,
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
  groupCommit: flag('groupCommit.enabled', true, {
    about:
      'Whether a leader or standalone server may delay writes by up to one fsync, so that more clients share the next one. Only zoospec has this key. Write it as `zookeeper.groupCommit.enabled`, because Apache mistakes any key that begins with `group` for a quorum’s group, and then doesn’t start.',
  }),
  fsyncWarningThresholdMs: decodedInt('fsync.warningthresholdms', 1000, {
    about: 'Milliseconds. A slower sync of the log is reported as a warning.',
  }),
  snapRetainCount: int('autopurge.snapRetainCount', 3, {
    min: -(2 ** 31),
    about:
      'Snapshots that a purge keeps, with their logs; at least 3. A directory `dropped.…` is removed when it is older than all of them.',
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
      'Whether a missing `version-2` is created in `dataDir` and `dataLogDir`. With `false`, the server refuses to start without that directory, which protects against a disk that isn’t mounted.',
  }),
  /** ELECTION-22 */
  dbAutocreate: flag('db.autocreate', true, {
    about:
      'Whether empty servers may begin a new tree by themselves. With `false`, each needs a file `initialize` in `dataDir`. Without that file, a standalone server doesn’t start, and a member doesn’t vote until a leader has sent it the data.',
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
    about:
      'Whether a snapshot stores its zxid alongside the digest, so that it can be restored without knowing the file’s name.',
  }),
  ...tlsSettings,
  ...accessSettings,
  ...metricsSettings,
  ...saslSettings,
  release: parsed<'3.8' | '3.9'>('release', '3.9', {
    expects: '3.8 or 3.9',
    read: (value) => (value === '3.8' || value === '3.9' ? value : undefined),
    about:
      '`3.8` accepts [what Apache 3.9 refuses](running.md#apache-38-and-39) and 3.8.0 allows, such as `exists` without READ.',
  }),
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
