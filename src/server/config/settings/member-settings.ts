/** The settings for members of an ensemble only, with their keys in `zoo.cfg`. */
import { decodedInt, either, flag, int, parsed, text } from './setting.js'
import { ssl } from './tls-settings.js'

/**
 * The settings that encrypt and authenticate the connections between servers.
 * In the order of the documentation.
 */
const peerSecuritySettings = {
  /** TLS-60 */
  sslQuorum: flag('sslQuorum', false, {
    about:
      'Whether this server connects to the others by TLS, and accepts only TLS from them. [Securing an ensemble](running.md#securing-an-ensemble) has the steps.',
  }),
  /** TLS-61 */
  portUnification: flag('portUnification', false, {
    about:
      'Whether the quorum and election ports accept TLS and plain connections, to change `sslQuorum` on one server after the other.',
  }),
  sslQuorumReloadCertFiles: flag('sslQuorumReloadCertFiles', false, {
    about: 'Whether the key store and the trust store of `ssl.quorum` are read again when they change.',
  }),
  quorumTls: ssl('ssl.quorum.', 'other servers'),
  /** AUTHENTICATION-60 */
  quorumSasl: flag('quorum.auth.enableSasl', false, {
    about:
      'Whether the quorum and election ports let other servers authenticate by SASL. `java.security.auth.login.config` names the file with the passwords.',
  }),
  learnerRequireSasl: flag('quorum.auth.learnerRequireSasl', false, {
    about: 'Whether this server authenticates when it connects to others.',
  }),
  serverRequireSasl: flag('quorum.auth.serverRequireSasl', false, {
    about: 'Whether this server accepts only servers that authenticate.',
  }),
  learnerLoginContext: text('quorum.auth.learner.saslLoginContext', 'QuorumLearner', {
    expects: 'the name of a section',
    about: 'The section of the JAAS file with the name and password by which this server authenticates.',
  }),
  serverLoginContext: text('quorum.auth.server.saslLoginContext', 'QuorumServer', {
    expects: 'the name of a section',
    about: 'The section of the JAAS file with the names and passwords that this server accepts.',
  }),
  /** AUTHENTICATION-68 */
  quorumServicePrincipal: text('quorum.auth.kerberos.servicePrincipal', 'zkquorum/localhost', {
    expects: 'a principal such as zkquorum/_HOST',
    about:
      'With Kerberos, the principal of the servers that this one connects to. `_HOST` stands for the host in the line `server.N`.',
  }),
}

/** In the order of the documentation. */
export const memberSettings = {
  // An invalid value never stopped a standalone server.
  standaloneEnabled: flag('standaloneEnabled', true, {
    otherwise: 'true',
    about: 'With `false`, a single `server.N` is an ensemble of one server, which can grow by `reconfig`.',
  }),
  quorumListenOnAllIPs: flag('quorumListenOnAllIPs', false, {
    about:
      'Whether the quorum and election ports listen on every address, not only on those of the line `server.N`.',
  }),
  connectToLearnerMasterLimit: int('connectToLearnerMasterLimit', 0, {
    about:
      'Ticks that a server may take to reach the elected leader; 0 for 2, or `initLimit` if that is less.',
  }),
  electionPortBindRetry: decodedInt('electionPortBindRetry', 3, {
    about:
      'Attempts, one a second, to open the election port while its address doesn’t exist yet, as for a new container; 0 for no limit.',
  }),
  minNotificationInterval: decodedInt('fastleader.minNotificationInterval', 200, {
    min: 1,
    about:
      'Milliseconds without a message after which a server that looks for a leader repeats its vote. The interval doubles each time.',
  }),
  maxNotificationInterval: decodedInt('fastleader.maxNotificationInterval', 60_000, {
    min: 1,
    about: 'The maximum of that interval, in milliseconds.',
  }),
  cnxTimeout: int('cnxTimeout', 5000, {
    about:
      "Milliseconds that connecting to another server's election port may take; 0 uses the system's default.",
  }),
  quorumCnxnTimeoutMs: decodedInt('quorumCnxnTimeoutMs', -1, {
    min: -1,
    about:
      'Milliseconds that a server may take to identify itself on the election port; 0 or less for `syncLimit` ticks.',
  }),
  leaderServes: flag('leaderServes', true, {
    word: 'yes',
    about: 'Whether the server accepts clients while it leads. With `no` it has more time for writes.',
  }),
  commitLogCount: int('commitLogCount', 500, {
    about: 'The newest transactions that are kept in memory to synchronize returning servers; at least 500.',
  }),
  snapshotSizeFactor: parsed('snapshotSizeFactor', 0.33, {
    expects: 'a number, such as 0.33',
    about:
      'A returning server is sent the log on disk up to this fraction of the data’s size, and a snapshot beyond it; at most 1. 0 for no limit, a negative number to send no log from disk.',
    read: (value) => (/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(value) ? Number(value) : undefined),
  }),
  forceSnapshotSync: flag('forceSnapshotSync', false, {
    about: 'Whether every returning server is sent a snapshot; for tests.',
  }),
  syncEnabled: either(
    flag('syncEnabled', true, {
      about:
        'Whether an observer writes a log and snapshots while it serves. With `false` it stores data only when it joins a leader, so it has more to catch up on after a restart.',
    }),
    flag('observer.syncEnabled', true, { about: 'Another name of `syncEnabled`.' }),
  ),
  maxConcurrentSnapSyncs: either(
    decodedInt('leader.maxConcurrentSnapSyncs', 10, {
      min: 1,
      about:
        'Snapshots that a leader sends at the same time. Further observers have to connect again; followers are always synchronized.',
    }),
    decodedInt('leader.maxConcurrentSnapshots', 10, {
      min: 1,
      about: 'The name of `leader.maxConcurrentSnapSyncs` in release 3.5.',
    }),
  ),
  observerElectionDelayMs: decodedInt('observer.election.DelayMs', 200, {
    about: 'The longest random delay, in milliseconds, before an observer looks for a new leader.',
  }),
  ...peerSecuritySettings,
}
