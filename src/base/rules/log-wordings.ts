/** The wordings of Apache's log messages, for `explain`, the site's search and the post-mortem. docs/data/log-messages.md explains each. */

export interface LogWordings {
  /** Fragments that the pinned release, its scripts or Java print, with `…` for a part that varies. The first is the heading on the page. */
  readonly current: readonly [string, ...string[]]
  /** Fragments that only earlier releases print. */
  readonly earlier?: readonly string[]
}

export const logWordings = {
  cannotOpenChannel: { current: ['Cannot open channel to', 'Cannot open secure channel to'] },
  smallerSid: { current: ['Have smaller server identifier'] },
  electionConnectionBroken: {
    current: [
      'Connection broken for id',
      'Interrupted while waiting for message on queue',
      'Send worker leaving thread',
      'Interrupting SendWorker',
      'Exception when using channel',
    ],
  },
  newElection: { current: ['New election. My id', 'PeerState set to LOOKING'] },
  notificationTimeout: { current: ['Notification time out'] },
  leaderLost: {
    current: [
      'Exception when following the leader',
      'Exception when observing the leader',
      'Closing connection to leader, exception during packet send',
    ],
  },
  leaderUnreachable: { current: ['remaining init limit'] },
  learnerLost: {
    current: [
      'Unexpected exception in LearnerHandler',
      'Exception while sending packets in LearnerHandler',
      'GOODBYE',
    ],
    earlier: ['Unexpected exception causing shutdown while sock still open'],
  },
  quorumLost: { current: ['Not sufficient followers synced', 'Timeout while waiting for epoch'] },
  earlierEpoch: { current: ['Leaders epoch, … is less than accepted epoch'] },
  learnerAhead: { current: ['Follower is ahead of the leader'] },
  diff: { current: ['Getting a diff from the leader'] },
  snap: { current: ['Getting a snapshot from leader'] },
  noProposals: { current: ['Unable to find proposals from txnlog'] },
  trunc: { current: ['Truncating log to get in sync with the leader'] },
  unexpectedZxid: { current: ['Got zxid … expected'] },
  zxidOutOfOrder: { current: ['Current zxid … is <=', '(highestZxid) > … (next log)'] },
  rollover: { current: ['zxid lower 32 bits have rolled over'] },
  noStatus: { current: ['Error contacting service', 'It is probably not running'] },
  scriptFailed: {
    current: [
      'Starting zookeeper ... FAILED TO START',
      'FAILED TO WRITE PID',
      'already running as process',
      'JAVA_HOME is not set',
    ],
  },
  noMainClass: { current: ['Could not find or load main class org.apache.zookeeper'] },
  invalidConfig: {
    current: [
      'Invalid config, exiting abnormally',
      'Invalid arguments, exiting abnormally',
      'QuorumPeerConfig$ConfigException',
      'zoo.cfg file is missing',
      'dataDir is not set',
      'initLimit is not set',
      'syncLimit is not set',
      'does not have the form',
      'Address unresolved',
    ],
  },
  wrongSid: {
    current: ['My id … not in the peer list', 'myid file is missing', 'serverid … is not a number'],
  },
  dataDir: {
    current: [
      'Unable to access datadir',
      'Cannot write to data directory',
      'Cannot write to snap directory',
      'Unable to create data directory',
      'Unable to create snap directory',
      'automatic data directory creation is disabled',
    ],
  },
  mixedFolders: { current: ['Snapshot directory has log files', 'Log directory has snapshot files'] },
  addressInUse: { current: ['Address already in use', 'Cannot assign requested address'] },
  memberPort: {
    current: [
      'Exception while listening',
      'Leaving listener thread for address',
      "won't be able to participate in leader election",
      "Couldn't bind to",
    ],
  },
  adminPort: { current: ['Problem starting AdminServer', 'Unable to start AdminServer'] },
  cannotLoad: {
    current: [
      'Unable to load database on disk',
      'Unable to run quorum server',
      'Not able to find valid snapshots',
      'CRC check failed',
    ],
  },
  staleEpoch: {
    current: [
      'The current epoch, … is older than the last zxid',
      'The accepted epoch, … is less than the current epoch',
    ],
  },
  noSnapshot: { current: ['No snapshot found, but there are log entries'] },
  exits: { current: ['Unexpected exception, exiting abnormally', 'Exiting JVM with code'] },
  standalone: {
    current: [
      'running in standalone mode',
      'No server failure will be tolerated',
      'Non-optimal configuration, consider an odd number',
    ],
  },
  defaultSettings: { current: ['maxCnxns is not configured', 'is relative. Prepend'] },
  slowFsync: { current: ['fsync-ing the write ahead log'] },
  severeError: { current: ['Severe unrecoverable error', 'No space left on device', 'OutOfMemoryError'] },
  digestMismatch: { current: ['First digest mismatch on txn', 'Digests are not matching'] },
  clientClosed: { current: ['Unable to read additional data from client'] },
  connectionClosed: { current: ['Close of session', 'CancelledKeyException causing close'] },
  notServing: { current: ['ZooKeeperServer not running', 'not currently serving requests'] },
  clientAhead: {
    current: ['as it has seen zxid', 'client must try another server'],
    earlier: ['Refusing session request for client'],
  },
  sessionExpires: {
    current: [
      'Expiring session … timeout of',
      'Invalid session … probably expired',
      'Unable to reconnect to ZooKeeper service',
    ],
  },
  tooManyConnections: { current: ['Too many connections from'] },
  tooLong: { current: ['Unreasonable length', 'Len error', 'Packet len … is out of range'] },
  notWhitelisted: { current: ['is not executed because it is not in the whitelist'] },
  connectionLoss: { current: ['KeeperErrorCode = ConnectionLoss'] },
  serverClosed: {
    current: [
      'Unable to read additional data from server',
      'Closing socket connection. Attempting reconnect',
      'server refused to accept the client',
      'failed while receiving a server response',
    ],
    earlier: ['closing socket connection and attempting reconnect', 'Socket error occurred'],
  },
  serverSilent: {
    current: ['have not heard from server in', 'Client session timed out', 'Client connection timed out'],
  },
  xidOutOfOrder: { current: ['Xid out of order'] },
  noSasl: { current: ['Will not attempt to authenticate using SASL'] },
  refused: { current: ['Connection refused'] },
  unknownHost: { current: ['UnknownHostException', 'Unable to resolve address'] },
} as const satisfies Record<string, LogWordings>

/** The source of a regular expression for a message's first wording, with one word for each part that varies. */
export const patternOf = (name: keyof typeof logWordings): string =>
  logWordings[name].current[0].replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&').replaceAll('…', '\\w+')
