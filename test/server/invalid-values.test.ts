/** What a line of `zoo.cfg` with an invalid value does: the server starts where it restricts nothing, as Apache's does. */
// runner: computes
import test from 'ava'
import type { ServerConfig } from '../../src/server/config/config.js'
import { ConfigError, readConfig } from '../../src/server/config/read-config.js'

const read = (...lines: string[]) => readConfig(['dataDir=/d', ...lines].join('\n'), 'zoo.cfg')

test('an invalid value that restricts nothing is warned about, and the default is used', (t) => {
  const lines: Record<string, Partial<ServerConfig>> = {
    'snapCount=2s': { snapCount: 100_000 },
    'jute.maxbuffer=10MB': { juteMaxBuffer: 1_048_575 },
    'globalOutstandingLimit=1000 # requests': { globalOutstandingLimit: 1000 },
    'maxCnxns=-1': { maxCnxns: 0 },
    'metricsProvider.className=org.example.StatsdProvider': { prometheus: false },
    'metricsProvider.httpPort="7000"': { metricsPort: 7000 },
    'snapshot.compression.method=lz4': { snapshotCompression: 'checked' },
    'admin.serverPort=': { adminPort: -1 },
    'audit.enable=yes': { auditEnabled: false },
    'jvm.pause.monitor=on': { pauseMonitor: false },
    'preAllocSize=64M': { preAllocSizeInKb: 65_536 },
    'connection_throttle_drop_increase=2%': { connectionThrottleDropIncrease: 0.02 },
    'leaderServes=true': { leaderServes: true },
  }
  for (const [line, expected] of Object.entries(lines)) {
    const { config, warnings } = read(line)
    t.like(config, expected, line)
    t.is(warnings.length, 1, line)
    t.true(warnings[0]!.startsWith(`zoo.cfg:2: ${line.split('=')[0]} is "`), warnings[0])
  }
})

test('any value that Apache reads as `false` is false, so that no empty disk is accepted', (t) => {
  const { config, warnings } = read('datadir.autocreate=no', 'db.autocreate=off', 'digest.enabled=0')
  t.like(config, { dataDirAutocreate: false, dbAutocreate: false, digestEnabled: false })
  t.regex(
    warnings[0]!,
    /^zoo\.cfg:2: datadir\.autocreate is "no"; expected true or false\. It counts as false$/,
  )
})

test('only the exact `no` turns off the sync of the log', (t) => {
  for (const value of ['No', 'NO', 'false', '0', '', 'no.'])
    t.true(read(`forceSync=${value}`).config.forceSync)
  t.false(read('forceSync=no ').config.forceSync)
})

test('ACL-20: only the exact `yes` skips access control lists', (t) => {
  for (const value of ['true', 'Yes', 'YES', '1', 'on', '"yes"', 'yes # for now', '']) {
    const { config, warnings } = read(`skipACL=${value}`)
    t.false(config.skipAcl, value)
    t.is(warnings.length, 1, value)
  }
  t.true(read('skipACL= yes  ').config.skipAcl)
})

test('an invalid line gives nobody rights', (t) => {
  const { config, warnings } = read(
    ...['DigestAuthenticationProvider.superDigest=super', 'superUser=', 'letAnySaslUserDoX='],
    ...['SASLAuthenticationProvider.superPassword=', 'X509AuthenticationProvider.superUser='],
    ...['allowSaslFailedClients=yes', 'kerberos.removeRealmFromPrincipal=1'],
  )
  t.like(config, { superDigest: null, saslSuperUsers: [], anySaslUser: null, saslSuperPassword: null })
  t.like(config, { x509SuperUser: null, allowSaslFailedClients: false, removeRealmFromPrincipal: false })
  t.is(warnings.length, 7)
  t.false(read('kerberos.removeRealmFromPrincipal=TRUE').config.removeRealmFromPrincipal)
  t.true(read('allowSaslFailedClients=TRUE').config.allowSaslFailedClients)
})

test('an invalid restriction stops the server, unless it can only mean that nothing is restricted', (t) => {
  for (const line of [
    ...['enforce.auth.enabled=yes', 'sessionRequireClientSASLAuth=1', 'admin.needClientAuth=on'],
    ...['ssl.clientAuth=required', 'ssl.crl=yes', 'sslQuorum=yes', 'admin.enableServer=never'],
    'admin.enableServer=yes',
    ...['clientPortAddress=', 'admin.serverAddress=127.0.0.1 # local', 'ssl.ocsp=yes', 'enforceQuota=yes'],
  ])
    t.throws(() => read(line), { instanceOf: ConfigError, message: /^zoo\.cfg:2: .*; expected / }, line)
  for (const line of [
    ...['enforce.auth.enabled=no', 'enforce.auth.enabled=', 'admin.forceHttps=0', 'ssl.crl=off'],
    ...['ssl.hostnameVerification=yes', 'java.security.auth.login.config='],
    ...['sslQuorum=false # later', 'portUnification="false"'],
  ])
    t.regex(read(line).warnings[0]!, /^zoo\.cfg:2: .*; expected /, line)
  t.false(read('admin.enableServer=no').config.adminEnabled)
  t.deepEqual(read('ssl.ocsp=no', 'fips-mode=', 'ssl.quorum.ocsp=false # later').warnings, [])
})

test('TLS for metrics is only demanded where Prometheus would get them without it', (t) => {
  const provider =
    'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider'
  const secure = 'metricsProvider.httpsPort=7443'
  t.regex(read(secure).warnings[0]!, /^zoo\.cfg:2: metricsProvider\.httpsPort is ignored: /)
  t.regex(
    read('metricsProvider.httpHost=').warnings[0]!,
    /^zoo\.cfg:2: metricsProvider\.httpHost is ignored: /,
  )
  t.is(read(secure, provider, 'metricsProvider.httpPort=7000').warnings.length, 1)
  t.throws(() => read(secure, provider), {
    instanceOf: ConfigError,
    message: /^zoo\.cfg:2: .*not support TLS/,
  })
})

test('a port for both TLS and plain text needs a certificate only for TLS', (t) => {
  const { config, warnings } = read('client.portUnification=true')
  t.false(config.clientPortUnification)
  t.regex(warnings[0]!, /^zoo\.cfg:2: .* only plain text, because ssl\.keyStore\.location is missing$/)
  t.true(read('client.portUnification=true', 'ssl.keyStore.location=/k.pem').config.clientPortUnification)
})

test('an invalid standaloneEnabled leaves a server standalone', (t) => {
  t.is(read('standaloneEnabled=no').ensemble, undefined)
  t.is(read('standaloneEnabled=no', 'server.1=a:1:2').ensemble, undefined)
})

test('the last line for a key counts, and earlier ones cause a warning', (t) => {
  const { config, warnings } = read(
    'superUser=ann',
    'superUser=bob',
    'superUser.2=carl',
    'skipACL=yes',
    'skipACL=no',
  )
  t.deepEqual(config.saslSuperUsers, ['bob', 'carl'])
  t.false(config.skipAcl)
  t.deepEqual(warnings, [
    'zoo.cfg:2: superUser has no effect: zoo.cfg:3 sets it again',
    'zoo.cfg:5: skipACL has no effect: zoo.cfg:6 sets it again',
  ])
  const enforced = ['enforce.auth.schemes=digest', 'enforce.auth.enabled=true', 'enforce.auth.enabled=false']
  t.false(read(...enforced).config.enforceAuth)
  t.deepEqual(read('tickTime=2000', 'tickTime=2000').warnings, [])
})

test('the last line for a member counts, unless no other member is left', (t) => {
  const limits = ['initLimit=5', 'syncLimit=2']
  const { ensemble, warnings } = read(...limits, 'server.1=a:1:2', 'server.2=b:1:2', 'server.2=c:1:2')
  t.deepEqual(
    [...ensemble!.members.values()].map(({ quorum }) => quorum[0]!.host),
    ['a', 'c'],
  )
  t.deepEqual(warnings, ['zoo.cfg:5: server.2 has no effect: zoo.cfg:6 sets it again'])
  t.throws(() => read(...limits, 'server.1=a:1:2', 'server.1=b:1:2', 'server.1=c:1:2'), {
    instanceOf: ConfigError,
    message: /^zoo\.cfg:6: server\.1 is in several lines, /,
  })
})

test('a key with the prefix `zookeeper.` gives no rights, and counts only without another line', (t) => {
  const keys = {
    'skipACL=yes': { skipAcl: false },
    'superUser=ann': { saslSuperUsers: [] },
    'superUser.1=ann': { saslSuperUsers: [] },
    'X509AuthenticationProvider.superUser=CN=ann': { x509SuperUser: null },
    'DigestAuthenticationProvider.superDigest=super:abc=': { superDigest: null },
  }
  for (const [line, expected] of Object.entries(keys)) {
    const { config, warnings } = read(`zookeeper.${line}`)
    t.like(config, expected, line)
    t.regex(warnings[0]!, /^zoo\.cfg:2: zookeeper\..* is ignored, as in Apache ZooKeeper: the key is /)
  }
  t.is(read('snapCount=5', 'zookeeper.snapCount=6').config.snapCount, 5)
  t.is(read('zookeeper.snapCount=6').config.snapCount, 6)
})
