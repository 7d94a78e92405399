/** Variables of the official image, of Bitnami's and of Confluent's. */
// runner: computes
import test from 'ava'
import { demandedSchemes } from '../../src/server/config/check-access.js'
import { ConfigError } from '../../src/server/config/config-error.js'
import { isConfigured, readEnvironment } from '../../src/server/config/environment/environment.js'

const noFile = (file: string): string => {
  throw new Error(`${file} is not there`)
}
const read = (variables: Record<string, string>) =>
  readEnvironment({ ZOO_DATA_DIR: '/data', ...variables }, noFile)

test('without ZOO_SERVERS the official image has one, whose client port stays open beside TLS', (t) => {
  const alone = read({ ZOO_STANDALONE_ENABLED: 'false' })
  t.deepEqual([...alone.ensemble!.members.keys()], [1n])
  t.deepEqual(alone.ensemble!.members.get(1n)!.client, { host: undefined, port: 2181 })
  const secure = read({ ZOO_CFG_EXTRA: 'secureClientPort=2281 ssl.keyStore.location=/k.pem' })
  t.like(secure.config, { clientPort: 2181, secureClientPort: 2281 })
  t.deepEqual(secure.warnings, [])
  t.is(read({ ZOO_CFG_EXTRA: 'clientPort=2191' }).config.clientPort, 2191)
})

test('a later variable overrides an earlier one without a warning', (t) => {
  const { config, warnings } = read({ ZOO_TICK_TIME: '1000', ZOO_CFG_EXTRA: 'tickTime=4000' })
  t.is(config.tickTime, 4000)
  t.deepEqual(warnings, [])
})

test('Bitnami’s variables are keys, too', (t) => {
  const { config, warnings } = read({
    ZOO_PORT_NUMBER: '2191',
    ZOO_MAX_CNXNS: '7',
    ZOO_ENABLE_ADMIN_SERVER: 'no',
    ZOO_SERVER_ID: '1',
    ZOO_CFG_ssl_clientAuth: 'none',
    ZOO_CFG_secureClientPort: '2281',
    ALLOW_ANONYMOUS_LOGIN: 'yes',
  })
  t.like(config, { clientPort: 2191, maxCnxns: 7, adminEnabled: false, secureClientPort: 2281 })
  t.is(config.tls.clientAuth, 'none')
  t.deepEqual(warnings, [])
})

test('Bitnami’s variables that demand authentication are refused, unless a key demands it', (t) => {
  for (const variables of [
    ...[{ ZOO_ENABLE_AUTH: 'yes' }, { ZOO_SERVER_USERS: 'ann' }, { ZOO_CLIENT_USER: 'ann' }],
    ...[{ ZOO_ENABLE_QUORUM_AUTH: 'true' }, { ZOO_TLS_CLIENT_ENABLE: '1' }, { ALLOW_ANONYMOUS_LOGIN: 'no' }],
  ])
    t.throws(() => read(variables as Record<string, string>), {
      instanceOf: ConfigError,
      message: new RegExp(Object.keys(variables)[0]!),
    })
  t.true(isConfigured({ ALLOW_ANONYMOUS_LOGIN: 'no' }))
  const jaas = 'java.security.auth.login.config=jaas.conf'
  for (const [demand, schemes] of [
    ['enforce.auth.enabled=true enforce.auth.schemes=digest', ['digest']],
    [`sessionRequireClientSASLAuth=true ${jaas}`, ['sasl']],
    [`requireClientAuthScheme=sasl ${jaas}`, ['sasl']],
  ] as const) {
    const { config } = read({ ALLOW_ANONYMOUS_LOGIN: 'no', ZOO_CFG_EXTRA: demand })
    t.deepEqual(demandedSchemes(config), schemes)
  }
})

test('Confluent’s variables are the keys with the same letters', (t) => {
  const variables = {
    ZOOKEEPER_CLIENT_PORT: '32181',
    ZOOKEEPER_TICK_TIME: '1500',
    ZOOKEEPER_SERVER_ID: '2',
    ZOOKEEPER_SERVERS: 'zk1:22888:23888;zk2:32888:33888',
    ZOOKEEPER_JUTE_MAX_BUFFER: '2000000',
    ZOOKEEPER_SSL_CLIENT_AUTH: 'want',
    ZOOKEEPER_SECURE_CLIENT_PORT: '32281',
    ZOOKEEPER_HOME: '/opt',
  }
  t.true(isConfigured(variables))
  const { config, ensemble } = read(variables)
  t.like(config, { clientPort: 32_181, tickTime: 1500, juteMaxBuffer: 2_000_000, secureClientPort: 32_281 })
  t.is(config.tls.clientAuth, 'want')
  t.deepEqual([...ensemble!.members.keys()], [1n, 2n])
  const secureOnly = read({ ZOOKEEPER_SECURE_CLIENT_PORT: '32281' })
  t.is(secureOnly.config.clientPort, null)
  t.throws(() => read({ ...variables, ZOOKEEPER_SSL_OCPS: 'true' }), {
    message: /^ZOOKEEPER_SSL_OCPS: ssl\.ocsp is "true", but /,
  })
})

const servers = 'zk1:2888:3888;zk2:2888:3888;zk3:2888:3888'

test('Confluent’s servers have no client port, so a port for TLS alone opens no other', (t) => {
  for (const list of [servers, 'zk1:2888:3888', ''])
    for (const port of ['2281', '2281\r', ' 2281\n']) {
      const variables = { ZOOKEEPER_SERVERS: list, ZOOKEEPER_SECURE_CLIENT_PORT: port }
      const { config, text } = read(variables)
      t.like(config, { clientPort: null, secureClientPort: 2281 })
      t.notRegex(text, /;/)
      t.is(read({ ...variables, ZOOKEEPER_CLIENT_PORT: '2191' }).config.clientPort, 2191)
      t.is(read({ ...variables, ZOOKEEPER_CLIENT_PORT: 'tcp://10.0.0.1:2181' }).config.clientPort, null)
    }
  t.throws(() => read({ ZOOKEEPER_SECURE_CLIENT_PORT: '"2281"' }), {
    message: /^ZOOKEEPER_SECURE_CLIENT_PORT: /,
  })
})

test('Confluent’s groups and weights are numbered in their order', (t) => {
  for (const form of [(list: string) => list, (list: string) => `"${list};"\r`]) {
    const rules = { ZOOKEEPER_GROUPS: form('1:2; 3'), ZOOKEEPER_WEIGHTS: form('3;0;1') }
    const { ensemble, warnings } = read({ ZOOKEEPER_SERVERS: servers, ...rules })
    t.deepEqual(Object.fromEntries(ensemble!.groups), { 1: [1n, 2n], 2: [3n] })
    t.deepEqual(Object.fromEntries(ensemble!.weights), { 1: 3n, 2: 0n, 3: 1n })
    t.deepEqual(warnings, [])
  }
  for (const wrong of [{ ZOOKEEPER_GROUPS: '1,2,3' }, { ZOOKEEPER_WEIGHTS: '3;;1' }])
    t.throws(() => read({ ZOOKEEPER_SERVERS: servers, ...wrong }), {
      message: new RegExp(`^${Object.keys(wrong)[0]}: `),
    })
})

test('each variable of an image that has no effect gets a warning', (t) => {
  const { warnings } = read({
    ZOOKEEPER_CLIENT_PORT: '2181',
    ZOOKEEPER_SERVER_ID: '1',
    ZOOKEEPER_TIK_TIME: '1',
    ZOOKEEPER_ELECTION_ALG: '3',
    ZOOKEEPER_SSL_QUORUM_OCPS: 'false',
    ZOOKEEPER_AUTH_PROVIDER_SASL: 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
    ZOOKEEPER_TLS_SERVICE_HOST: '10.0.0.1',
    ZOOKEEPER_PORT_2181_TCP_PROTO: 'tcp',
  })
  t.deepEqual(warnings, [
    'ZOOKEEPER_ELECTION_ALG: electionAlg is ignored: fast leader election is the only algorithm',
    'the variable ZOOKEEPER_TIK_TIME is unknown, and ignored',
  ])
  t.throws(() => read({ ZOOKEEPER_CLIENT_PORT: '2181', ZOOKEEPER_SSL_CLIENTS: 'need' }), {
    message: /^the variable ZOOKEEPER_SSL_CLIENTS is unknown, and may restrict access/,
  })
})

test('each image has its own default times', (t) => {
  const times = (variables: Record<string, string>) => {
    const { tickTime, initLimit, syncLimit } = read(variables).config
    return [tickTime, initLimit, syncLimit]
  }
  const official = 'server.1=a:2888:3888;2181 server.2=b:2888:3888;2181'
  t.deepEqual(times({ ZOO_SERVERS: official, ZOO_CFG_EXTRA: 'snapCount=9' }), [2000, 5, 2])
  t.deepEqual(times({ ZOO_MY_ID: '1', ALLOW_ANONYMOUS_LOGIN: 'yes' }), [2000, 5, 2])
  for (const bitnami of [
    ...[{ ZOO_SERVER_ID: '1' }, { ALLOW_ANONYMOUS_LOGIN: 'yes' }, { ZOO_SERVERS: 'a:2888:3888,b:2888:3888' }],
    ...[{ ZOO_PORT_NUMBER: '2181' }, { ZOO_CFG_snapCount: '9' }],
  ])
    t.deepEqual(times(bitnami as Record<string, string>), [2000, 10, 5])
  t.deepEqual(times({ ZOO_SERVER_ID: '1', ZOO_SYNC_LIMIT: '3' }), [2000, 10, 3])
  t.deepEqual(times({ ZOOKEEPER_SERVERS: servers, ZOOKEEPER_INIT_LIMIT: '' }), [3000, 10, 5])
  t.deepEqual(times({ ZOOKEEPER_SERVERS: servers, ZOOKEEPER_INIT_LIMIT: '7' }), [3000, 7, 5])
})

test('variables that Kubernetes adds for a service named zookeeper configure nothing', (t) => {
  const added = {
    ZOOKEEPER_PORT: 'tcp://10.0.0.1:2181',
    ZOOKEEPER_CLIENT_PORT: 'tcp://10.0.0.1:2181',
    ZOOKEEPER_SERVICE_HOST: '10.0.0.1',
    ZOOKEEPER_SERVERS: 'zk1:2181',
  }
  t.false(isConfigured(added))
  t.deepEqual(read(added).warnings, [])
})
