/**
 * The keys of Apache ZooKeeper 3.4 to 3.10 that zoospec ignores, and why. `refused-keys.ts` has those that restrict
 * access.
 */

/** A key of Apache's that zoospec doesn't support (yet), by its name or prefix. */
interface KnownKey {
  readonly key: string
  readonly prefix?: true
  readonly why: string
  /** Values for which the server does the same without the key: no warning. */
  readonly met?: RegExp
}

const ensemble = 'this part of ensembles is not supported yet'
const login = 'it tunes Java’s login to Kerberos; zoospec uses the system’s library and its settings'
const jvm = "it tunes Apache's threads, caches and limits, which zoospec does not have"
const pathStats = 'the metrics write_per_namespace and read_per_namespace show which part of the tree is busy'
const messages = 'zoospec serve --trace records all messages between servers'
const client = 'it is for clients'
const tests = "it is for Apache's own tests"

function known(why: string, ...keys: string[]): KnownKey[] {
  return keys.map((key) => (key.endsWith('*') ? { key: key.slice(0, -1), prefix: true, why } : { key, why }))
}

/** Ignored with a warning. A name with `*` at its end is a prefix. */
export const knownKeys: readonly KnownKey[] = [
  ...known(
    ensemble,
    'observerMasterPort',
    'oraclePath',
    'observer.reconnectDelayMs',
    'observerMaster.sizeLimit',
    'learner.asyncSending',
    'learner.closeSocketAsync',
    'leader.ackLoggingFrequency',
    'leader.closeSocketAsync',
    'leader.maxConcurrentSnapshotTimeout',
    'follower.skipLearnerRequestToNextProcessor',
    'forward_learner_requests_to_commit_processor_disabled',
  ),
  ...known('fast leader election is the only algorithm', 'electionAlg'),
  ...known('a server may always have several addresses', 'multiAddress.enabled'),
  ...known(
    'a server’s addresses are all tried at once',
    'multiAddress.reachabilityCheckEnabled',
    'multiAddress.reachabilityCheckTimeoutMs',
    'ipReachableTimeout',
  ),
  ...known('a learner tries to reach its leader every 10 ms', 'leaderConnectDelayDuringRetryMs'),
  ...known('a leader looks again at once when its voters do', 'leader.maxTimeToWaitForEpoch'),
  ...known('transactions are sent to a returning server at once', 'leader.maxConcurrentDiffSyncs'),
  ...known('connections between servers always use TCP keep-alive', 'tcpKeepAlive'),
  ...known('servers never delay small packets', 'leader.nodelay', 'follower.nodelay'),
  ...known('a multiRead has no limits of its own', 'multiRead.maxOps', 'multiRead.maxResponseBytes'),
  ...known('records of the log have no limit of their own', 'jute.maxbuffer.extrasize'),
  ...known('the leader checks access control lists; clients see no difference', 'enableEagerACLCheck'),
  ...known('requests of closed connections are always dropped', 'request_stale_connection_check'),
  ...known('set the role in the line server.N', 'peerType'),
  ...known('TLS is always that of OpenSSL in Node.js', 'ssl.sslProvider', 'ssl.quorum.sslProvider'),
  ...known(
    login,
    'kerberos.canonicalizeHostNames',
    'kerberos.minReLoginTimeMs',
    'kerberos.shutdownTimeoutMs',
    'requireKerberosConfig',
    'jaasLoginRenew',
    'kinit',
  ),
  ...known('the admin server speaks HTTP/1.1', 'admin.httpVersion'),
  {
    key: 'authProvider.',
    prefix: true,
    why: 'the schemes digest, ip, sasl and x509 need no provider, and the only other one is ensemble',
    met: /^org\.apache\.zookeeper\.server\.auth\.(Digest|IP|SASL|X509)AuthenticationProvider$/,
  },
  ...known(
    'clients of the admin server count by the address that they connect from',
    'IPAuthenticationProvider.usexforwardedfor',
  ),
  ...known(
    pathStats,
    'pathStats.delay',
    'pathStats.enabled',
    'pathStats.initialDelay',
    'pathStats.maxDepth',
    'pathStats.sampleRate',
    'pathStats.slotCapacity',
    'pathStats.slotDuration',
    'pathStats.topPathMax',
  ),
  ...known(messages, 'messageTracker.BufferSize', 'messageTracker.Enabled'),
  ...known('it is for JMX, which only Java has', 'jmx.log4j.disable', 'jmx.log4j.mbean'),
  ...known('it is for metricsProvider.httpsPort', 'metricsProvider.ssl.*', 'metricsProvider.httpVersion'),
  ...known(
    jvm,
    'metricsProvider.maxQueueSize',
    'metricsProvider.numWorkerThreads',
    'metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds',
    'metricsProvider.workerShutdownTimeoutMs',
  ),
  ...known('the log goes to standard output', 'log.*', 'root.logger', 'console.threshold', 'tracelog.*'),
  ...known('audit records go to the log, by the logger audit', 'audit.impl.class'),
  ...known(
    'digests are always compared, where `digest.enabled` is true',
    'digestFromLoadedSnapshot',
    'compatibilityVerifyDigest',
  ),
  ...known(
    jvm,
    'quorum.cnxn.threads.size',
    'nio.directBufferBytes',
    'nio.numSelectorThreads',
    'nio.numWorkerThreads',
    'nio.shutdownTimeout',
    'netty.advancedFlowControl.enabled',
    'netty.server.earlyDropSecureConnectionHandshakes',
    'commitProcessor.maxCommitBatchSize',
    'commitProcessor.maxReadBatchSize',
    'commitProcessor.numWorkerThreads',
    'commitProcessor.shutdownTimeout',
    'serverCnxnFactory',
    'maxResponseCacheSize',
    'maxGetChildrenResponseCacheSize',
    'bitHashCacheSize',
    'watchManagerName',
    'watcherCleanIntervalInSeconds',
    'watcherCleanThreadsNum',
    'watcherCleanThreshold',
    'maxInProcessingDeadWatchers',
    'intBufferStartingSizeBytes',
    'flushDelay',
    'maxWriteQueuePollTime',
    'maxBatchSize',
    'request_throttle_stall_time',
    'request_throttler.shutdownTimeout',
    'compressedSnapshot',
  ),
  ...known(
    client,
    'client.secure',
    'clientCnxnSocket',
    'disableAutoWatchReset',
    'hostProvider.dnsSrvRefreshIntervalSeconds',
    'request.timeout',
    'sasl.client',
    'server.principal',
    'server.realm',
    'sasl.client.allowReverseDnsLookup',
    'sasl.client.canonicalize.hostname',
    'sasl.client.username',
    'sasl.clientconfig',
    'shuffleDnsResponse',
  ),
  ...known(tests, 'controllerPort', 'test.allowDiscontinuousProposals', 'testingonly.initialZxid'),
]

/** The entry of an ignored key; undefined if Apache doesn't have it. */
export function knownKey(name: string): KnownKey | undefined {
  return knownKeys.find(({ key, prefix }) => (prefix ? name.startsWith(key) : name === key))
}
