/** Each way by which a start script passes a setting: a restriction is obeyed, or the start is refused with its name. */
// runner: computes
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { mountedFile } from '../../src/cli/serve/container-files.js'
import { serverSettings } from '../../src/cli/serve/server-settings.js'
import { demandedSchemes } from '../../src/server/config/check-access.js'
import { ConfigError } from '../../src/server/config/config-error.js'
import { temporaryFolder } from '../support/folders.js'
import { withSlashes } from '../support/with-slashes.js'

const keys = 'enforce.auth.enabled=true enforce.auth.schemes=digest'
const options = keys.replace(/\S+/g, '-Dzookeeper.$&')

type Variables = Readonly<Record<string, string>>

/** The settings of `zoospec serve`. In the variables, `~` is a folder with some files. */
function read(t: ExecutionContext, file: string | undefined, variables: Variables, files: Variables = {}) {
  const folder = withSlashes(temporaryFolder(t))
  const all = {
    'zoo.cfg': 'dataDir=/d',
    'zookeeper.properties': 'dataDir=/d',
    'secure.cfg': `dataDir=/d\n${keys.replace(' ', '\n')}`,
    options: `# -Dzookeeper.skipACL=yes\n${options.replace(' ', '\r\n')}\n`,
    yes: 'yes\n',
    ...files,
  }
  for (const [name, text] of Object.entries(all)) writeFileSync(join(folder, name), text)
  const environment = Object.fromEntries(
    Object.entries(variables).map(([name, value]) => [name, value.replace('~', folder)]),
  )
  return serverSettings(file === undefined ? mountedFile(environment) : join(folder, file), environment)
}

const ofJava = ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', '_JAVA_OPTIONS', 'SERVER_JVMFLAGS', 'JVMFLAGS']
const ofKafka = [
  ...['KAFKA_HEAP_OPTS', 'KAFKA_JVM_PERFORMANCE_OPTS', 'KAFKA_GC_LOG_OPTS', 'KAFKA_JMX_OPTS'],
  ...['KAFKA_LOG4J_OPTS', 'JAVA_DEBUG_OPTS', 'KAFKA_OPTS', 'EXTRA_ARGS'],
]
const confluent = { ZOOKEEPER_CLIENT_PORT: '2181' }
const confluentKeys = {
  ...confluent,
  ZOOKEEPER_ENFORCE_AUTH_ENABLED: 'true',
  ZOOKEEPER_ENFORCE_AUTH_SCHEMES: 'digest',
}
const bitnamiKeys = { ZOO_CFG_enforce_auth_enabled: 'true', ZOO_CFG_enforce_auth_schemes: 'digest' }

type Way = readonly [file: string | undefined, variables: Variables, files?: Variables]

test('a restriction that a start script passes is obeyed', (t) => {
  const ways: readonly Way[] = [
    ...ofJava.flatMap((name): Way[] => ['zoo.cfg', undefined].map((file) => [file, { [name]: options }])),
    ...ofKafka.flatMap((name): Way[] => [
      ['zookeeper.properties', { [name]: options, KAFKA_DEBUG: '1' }],
      [undefined, { ...confluent, [name]: options, KAFKA_DEBUG: '1' }],
    ]),
    ['zoo.cfg', { JVMFLAGS_FILE: '~/options' }, { options }],
    ['zoo.cfg', { JDK_JAVA_OPTIONS: '-Xmx1g @~/options' }],
    ['zoo.cfg', { JVMFLAGS: '-XX:VMOptionsFile=~/options -Xmx1g' }],
    ['zookeeper.properties', { KAFKA_OPTS: '@~/options' }],
    ['zoo.cfg', {}, { 'java.env': `JVMFLAGS="${options}"` }],
    ['zoo.cfg', {}, { 'zookeeper-env.sh': `export SERVER_JVMFLAGS="${options}"` }],
    [undefined, { ZOOCFGDIR: '~', ZOOCFG: 'secure.cfg' }],
    [undefined, { ZOOCFG: '~/secure.cfg' }],
    ['secure.cfg', {}, { 'zookeeper-env.sh': 'ZOOCFG=secure.cfg; ZOOCFGDIR=$ZOOCFGDIR/' }],
    ['zoo.cfg', { _JAVA_OPTIONS: '' }, { 'java.env': `_JAVA_OPTIONS="${options}"` }],
    [undefined, { ZOO_CFG_EXTRA: keys }],
    [undefined, bitnamiKeys],
    [undefined, confluentKeys],
    [
      'secure.cfg',
      { ...bitnamiKeys, ZOO_ENABLE_AUTH: 'yes', ALLOW_ANONYMOUS_LOGIN: 'no', KAFKA_OPTS: options },
    ],
  ]
  for (const way of ways) {
    const { config } = read(t, ...way)
    t.deepEqual([demandedSchemes(config), config.skipAcl], [['digest'], false], JSON.stringify(way))
  }
})

test('a restriction that doesn’t count stops the start, and is named', (t) => {
  const switches = [
    'ZOO_ENABLE_AUTH',
    'ZOO_ENABLE_QUORUM_AUTH',
    'ZOO_TLS_CLIENT_ENABLE',
    'ZOO_TLS_QUORUM_ENABLE',
  ]
  const everywhere: readonly (readonly [string, Variables])[] = [
    ...ofKafka.map((name) => [name, { [name]: options, KAFKA_DEBUG: '1' }] as const),
    ...[...switches, 'ZOO_FIPS_MODE'].flatMap((name) => [
      [name, { [name]: 'yes' }] as const,
      [name, { [`${name}_FILE`]: '~/yes' }] as const,
    ]),
    ['ALLOW_ANONYMOUS_LOGIN', { ALLOW_ANONYMOUS_LOGIN: 'no' }],
    ['JVMFLAGS', { JVMFLAGS: '@~/missing' }],
  ]
  const ways: readonly (readonly [string, ...Way])[] = [
    ...everywhere.flatMap(([name, variables]) =>
      ['zoo.cfg', undefined].map((file) => [name, file, variables] as const),
    ),
    ['ZOO_CFG_EXTRA', 'zoo.cfg', { ZOO_CFG_EXTRA: keys }],
    ['ZOO_CFG_enforce_auth_enabled', 'zoo.cfg', bitnamiKeys],
    ['ZOOKEEPER_ENFORCE_AUTH_ENABLED', 'zookeeper.properties', confluentKeys],
    ['missing.cfg', undefined, { ZOOCFGDIR: '~', ZOOCFG: 'missing.cfg' }],
  ]
  for (const [name, ...way] of ways)
    t.throws(
      () => read(t, ...way),
      { instanceOf: ConfigError, message: new RegExp(name) },
      JSON.stringify(way),
    )
})

test('a script that steers Apache’s own script, or has an invisible fault, is refused with the cause', (t) => {
  for (const [message, files] of [
    [/changes ZOOCFGDIR to "\/site"/, { 'zookeeper-env.sh': 'ZOOCFGDIR=/site' }],
    [/changes ZOOCFG to "secure\.cfg"/, { 'zookeeper-env.sh': 'ZOOCFG=secure.cfg' }],
    [/java\.env: it changes ZOOCFG /, { 'java.env': 'ZOOCFG=$ZOOCFGDIR/secure.cfg' }],
    [/:1: JAVA_TOOL_OPTIONS is not exported/, { 'java.env': 'JAVA_TOOL_OPTIONS=-Dzookeeper.skipACL=yes' }],
    [/:1: ZK_SERVER_HEAP contains options/, { 'java.env': `ZK_SERVER_HEAP="9m ${options} -Xms9"` }],
    [/:1: the script has Windows line ends/, { 'java.env': 'JVMFLAGS="-Xmx1g"\r\n' }],
    [/:1: the script begins with a byte order mark/, { 'java.env': '\uFEFFJVMFLAGS="-Xmx1g"\n' }],
  ] as const)
    for (const file of ['zoo.cfg', undefined])
      t.throws(() => read(t, file, { ZOOCFGDIR: '~' }, files), { instanceOf: ConfigError, message })
})

test('an option of Java’s own TLS or SASL is obeyed, or refused where it would restrict access', (t) => {
  const tls = 'dataDir=/d\nsecureClientPort=2281\nssl.keyStore.location=/k\n'
  const quorum = 'dataDir=/d\nssl.quorum.keyStore.location=/k\n'
  const sasl = 'dataDir=/d\njava.security.auth.login.config=/j\n'
  const withOption = (option: string, settings: string, variable = 'JVMFLAGS') =>
    read(t, 'zoo.cfg', { [variable]: `-D${option}` }, { 'zoo.cfg': settings }).config
  const revocation = 'com.sun.net.ssl.checkRevocation=TRUE'
  t.like(withOption(revocation, tls), { tls: { crl: true }, quorumTls: { crl: true } })
  t.like(withOption(revocation, `${tls}ssl.crl=false`), { tls: { crl: false }, quorumTls: { crl: true } })
  t.throws(() => withOption(revocation, tls, 'KAFKA_OPTS'), { message: /in the key ssl\.crl$/ })
  for (const [option, refused, accepted] of [
    ['jdk.tls.server.protocols=TLSv1.3', tls, `${tls}ssl.enabledProtocols=TLSv1.3`],
    ['jdk.tls.client.protocols=TLSv1.3', quorum, tls],
    ['jdk.tls.server.cipherSuites=TLS_AES_256_GCM_SHA384', quorum, sasl],
    ['jdk.tls.namedGroups=secp384r1', tls, sasl],
    ['jdk.tls.maxCertificateChainLength=2', tls, sasl],
    ['jdk.tls.optionOfAFutureRelease=true', tls, sasl],
    ['ocsp.enable=true', tls, sasl],
    ['javax.security.sasl.qop=auth-conf', sasl, tls],
    ['java.security.properties=/strict', sasl, 'dataDir=/d'],
  ] as const) {
    t.throws(() => withOption(option, refused), {
      message: new RegExp(`-D${option.split('=')[0]} may restrict`),
    })
    t.notThrows(() => withOption(option, accepted), option)
  }
  t.throws(() => withOption('java.security.manager', 'dataDir=/d'), { message: /may restrict/ })
  for (const option of [
    ...['jdk.tls.ephemeralDHKeySize=2048', 'jdk.tls.server.protocols=TLSv1.3,TLSv1.2', 'ocsp.enable=false'],
    ...['com.sun.net.ssl.checkRevocation=false', 'javax.net.debug=all', 'sun.security.krb5.debug=true'],
  ])
    t.false(withOption(option, tls + sasl).tls.crl, option)
})

test('Java removes quotes within an option, but a shell doesn’t remove those in a variable', (t) => {
  const quoted = keys.replace(/\S+/g, '-D"zookeeper.$&"')
  const files = { quoted: `-Dname="rack #2" ${quoted}` }
  const ways = [{ JAVA_TOOL_OPTIONS: quoted }, { JVMFLAGS: '@~/quoted' }]
  for (const variables of ways)
    t.deepEqual(demandedSchemes(read(t, 'zoo.cfg', variables, files).config), ['digest'])
  t.throws(() => read(t, 'zoo.cfg', { JVMFLAGS: quoted }), { message: /contains quotes/ })
  t.throws(() => read(t, 'zoo.cfg', { JAVA_TOOL_OPTIONS: `-Da=' ${options}` }), { message: /never closed/ })
  t.throws(() => read(t, 'zoo.cfg', { JVMFLAGS: '@~/cut' }, { cut: `${options}#why` }), { message: /a # / })
  t.throws(() => read(t, 'zoo.cfg', { KAFKA_OPTS: '@~/options' }), { message: /^KAFKA_OPTS: / })
})

test('Bitnami’s list of servers can come from a file', (t) => {
  const files = { servers: 'a:2888:3888::1 b:2888:3888::2\n' }
  const { ensemble } = read(t, undefined, { ZOO_SERVERS_FILE: '~/servers' }, files)
  t.deepEqual([...ensemble!.members.keys()], [1n, 2n])
})

test('the refusal of a setting that zoospec can’t obey doesn’t advise to move it', (t) => {
  for (const variables of [{ ZOO_FIPS_MODE: 'yes' }, { KAFKA_OPTS: '-Dzookeeper.fips-mode=true' }])
    t.throws(() => read(t, 'zoo.cfg', variables), { message: /FIPS mode; remove/ })
})

test('variables that restrict nothing don’t stop a server with a zoo.cfg, and a broker’s options grant nothing', (t) => {
  const { config, warnings } = read(t, 'zoo.cfg', {
    ZOO_ADMINSERVER_ENABLED: 'true',
    ZOO_ENABLE_AUTH: 'no',
    ZOO_FIPS_MODE: 'no',
    ZOO_TICK_TIME: '1',
    KAFKA_OPTS: '-Djava.security.auth.login.config=/broker.jaas -Dzookeeper.skipACL=yes',
  })
  t.false(config.skipAcl)
  t.false(read(t, 'zoo.cfg', { ZOO_ADMINSERVER_ENABLED: 'false' }).config.adminEnabled)
  t.regex(warnings.join('\n'), /^KAFKA_OPTS is ignored: [^\n]*$/)
})

test('Bitnami’s defaults allow mntr and limit timeouts, and its variables open Prometheus', (t) => {
  const variables = { ZOO_SERVER_ID: '1', ZOO_TICK_TIME: '5000', ZOO_DATA_DIR: '/d' }
  const expected = { fourLetterWords: ['srvr', 'mntr'], maxSessionTimeout: 40_000, prometheus: false }
  t.like(read(t, undefined, variables).config, expected)
  const metrics = { ZOO_ENABLE_PROMETHEUS_METRICS: 'yes', ZOO_PROMETHEUS_METRICS_PORT_NUMBER: '9141' }
  t.like(read(t, undefined, { ...variables, ...metrics }), {
    config: { prometheus: true, metricsPort: 9141 },
    warnings: [],
  })
})
