/** The environment variables of the official image `zookeeper`, and the files that common Helm charts and operators write. */
import { type ChildProcess, spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { statusOf } from '../../src/base/io/four-letter-words.js'
import { freePorts } from '../../src/base/io/free-ports.js'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import {
  isConfigured,
  linesOfJavaOptions,
  readEnvironment,
} from '../../src/server/config/environment/environment.js'
import { readConfig } from '../../src/server/config/read-config.js'
import { cliPath } from '../support/cli.js'
import { until } from '../support/until.js'
import { withSlashes } from '../support/with-slashes.js'

const noFile = (file: string): string => {
  throw new Error(`${file} is not there`)
}
const read = (variables: Record<string, string>) => readEnvironment(variables, noFile)

test('the variables of the official image are the keys of its zoo.cfg', (t) => {
  const { config, ensemble, warnings } = read({
    ZOO_DATA_DIR: '/data',
    ZOO_DATA_LOG_DIR: '/datalog',
    ZOO_LOG_DIR: '/logs',
    ZOO_TICK_TIME: '1500',
    ZOO_INIT_LIMIT: '7',
    ZOO_SYNC_LIMIT: '4',
    ZOO_AUTOPURGE_SNAPRETAINCOUNT: '9',
    ZOO_AUTOPURGE_PURGEINTERVAL: '12',
    ZOO_MAX_CLIENT_CNXNS: '33',
    ZOO_STANDALONE_ENABLED: 'false',
    ZOO_ADMINSERVER_ENABLED: 'false',
    ZOO_4LW_COMMANDS_WHITELIST: 'srvr, ruok',
    ZOO_SERVERS: 'server.1=a:2888:3888;2181 server.2=b:2888:3888;2181',
    ZOO_CFG_EXTRA: 'snapCount=77 preAllocSize=128',
    JVMFLAGS: '-Xmx1g -Dzookeeper.snapCount=5 -Djute.maxbuffer=2000000',
    SERVER_JVMFLAGS: '"-Dzookeeper.extendedTypesEnabled=true"',
  })
  t.like(config, {
    dataDir: '/data',
    dataLogDir: '/datalog',
    tickTime: 1500,
    initLimit: 7,
    syncLimit: 4,
    snapRetainCount: 9,
    purgeInterval: 12,
    maxClientCnxns: 33,
    fourLetterWords: ['srvr', 'ruok'],
    snapCount: 77,
    preAllocSizeInKb: 128,
    juteMaxBuffer: 2_000_000,
    extendedTypes: true,
    clientPortAddress: null,
  })
  t.deepEqual([...ensemble!.members.keys()], [1n, 2n])
  t.deepEqual(warnings, [])
})

test('without ZOO_SERVERS it is a standalone server with the image’s defaults', (t) => {
  const { config, ensemble } = read({ ZOO_MY_ID: '1', ZOO_DATA_DIR: '/data' })
  t.is(ensemble, undefined)
  t.like(config, { clientPort: 2181, tickTime: 2000, initLimit: 5, syncLimit: 2 })
})

test('messages name the variable', (t) => {
  t.throws(() => read({ ZOO_TICK_TIME: '2s' }), {
    message: 'ZOO_TICK_TIME: tickTime is "2s"; expected a whole number of at least 1',
  })
  t.regex(
    read({ ZOO_MY_ID: '1', JVMFLAGS: '-Dzookeeper.snapCount=many' }).warnings[0]!,
    /^JVMFLAGS: snapCount/,
  )
  const { warnings } = read({ ZOO_DATA_DIR: '/data', ZOO_HEAP: '512', ZOO_ENABLE_AUTH: 'no' })
  t.deepEqual(warnings, [
    'the variable ZOO_HEAP is unknown, and ignored',
    'the variable ZOO_ENABLE_AUTH is unknown, and ignored',
  ])
})

test('an unknown variable that may restrict access is refused', (t) => {
  for (const name of ['ZOO_ENABLE_AUTH', 'ZOO_TLS_CLIENT_ENABLE'])
    t.throws(() => read({ ZOO_MY_ID: '1', [name]: 'yes' }), {
      message: new RegExp(`^the variable ${name} is unknown`),
    })
})

test('variables that Kubernetes adds for a service named zoo configure nothing', (t) => {
  const added = {
    ZOO_PORT: 'tcp://10.0.0.1:2181',
    ZOO_PORT_2181_TCP: 'tcp://10.0.0.1:2181',
    ZOO_SERVICE_HOST: '10.0.0.1',
  }
  t.false(isConfigured({ ...added, PATH: '/bin', JVMFLAGS: '-Xmx1g' }))
  t.deepEqual(read({ ...added, ZOO_DATA_DIR: '/data' }).warnings, [])
})

test('zoo.cfg overrides Java’s options', (t) => {
  const options = linesOfJavaOptions({ JVMFLAGS: '-Dzookeeper.snapCount=5 -Dzookeeper.skipACL=yes' })
  const { config } = readConfig('dataDir=/data\nsnapCount=6', 'zoo.cfg', noFile, options)
  t.like(config, { snapCount: 6, skipAcl: true })
})

/** The keys and the style of each, with our own values. */
const charts: Readonly<Record<string, readonly string[]>> = {
  bitnami: [
    ...['tickTime=2000', 'initLimit=10', 'syncLimit=5', 'dataDir=/bitnami/zookeeper/data', 'clientPort=2181'],
    ...[
      'maxClientCnxns=60',
      'autopurge.snapRetainCount=3',
      'autopurge.purgeInterval=0',
      'preAllocSize=65536',
    ],
    ...['snapCount=100000', 'maxCnxns=0', 'reconfigEnabled=false', 'quorumListenOnAllIPs=false'],
    ...['4lw.commands.whitelist=srvr, mntr, ruok', 'maxSessionTimeout=40000', 'admin.serverPort=8080'],
    ...['admin.enableServer=true'],
    ...[0, 1, 2].map((at) => `server.${at + 1}=zk-${at}.zk-headless.x.svc.cluster.local:2888:3888;2181`),
  ],
  kubeblocks: [
    ...[
      'tickTime=2000',
      'initLimit=10',
      'syncLimit=30',
      'dataDir=/data',
      'dataLogDir=/log',
      'clientPort=2181',
    ],
    ...['maxClientCnxns=500', '4lw.commands.whitelist=srvr, mntr, ruok, conf', 'audit.enable=true'],
    ...[0, 1, 2].map((at) => `server.${at}=zk-${at}.zk.x.svc:2888:3888:participant;0.0.0.0:2181`),
  ],
  // The Solr operator lets pravega's write the file, and adds to it.
  strimzi: [
    ...['dataDir=/var/lib/zookeeper/data', '4lw.commands.whitelist=*', 'standaloneEnabled=false'],
    ...['reconfigEnabled=true', 'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory'],
    ...['ssl.', 'ssl.quorum.'].flatMap((prefix) => [
      ...[`${prefix}clientAuth=need`, `${prefix}trustStore.location=/tmp/zk/trust.p12`],
      ...[`${prefix}trustStore.password=secret`, `${prefix}trustStore.type=PKCS12`],
      ...[`${prefix}keyStore.location=/tmp/zk/keys.p12`, `${prefix}keyStore.password=secret`],
      `${prefix}keyStore.type=PKCS12`,
    ]),
    ...['secureClientPort=2182', 'sslQuorum=true', 'tickTime=2000', 'initLimit=5', 'syncLimit=2'],
    ...['autopurge.purgeInterval=1', 'clientPort=2181'],
    'server.1=0.0.0.0:2888:3888:participant;127.0.0.1:2181',
    ...[1, 2].map((at) => `server.${at + 1}=zk-${at}.zk-nodes.x.svc:2888:3888:participant;127.0.0.1:2181`),
  ],
  confluent: [
    ...[
      'clientPort=2181',
      'dataDir=/var/lib/zookeeper/data',
      'dataLogDir=/var/lib/zookeeper/log',
      'tickTime=2000',
    ],
    ...['initLimit=5', 'syncLimit=2', 'maxClientCnxns=0', 'autopurge.snapRetainCount=3'],
    ...['autopurge.purgeInterval=24', 'quorumListenOnAllIPs=true'],
    ...[1, 2, 3].map((sid) => `server.${sid}=zk-${sid - 1}.zk.x:2888:3888`),
  ],
}

for (const [name, lines] of Object.entries(charts))
  test(`a zoo.cfg as ${name} writes it is read, with every key known`, (t) => {
    const { config, ensemble, warnings } = readConfig(lines.join('\n'), 'zoo.cfg', noFile)
    t.is(ensemble!.members.size, 3)
    t.like(config, { tickTime: 2000, clientPort: 2181 })
    t.deepEqual(
      warnings.filter((warning) => warning.includes('unknown')),
      [],
    )
  })

test('a zoo.cfg as pravega’s operator writes it is read, with its list of servers in another file', (t) => {
  const lines = ['4lw.commands.whitelist=cons, envi, conf, crst, srvr, stat, mntr, ruok', 'dataDir=/data']
  lines.push('standaloneEnabled=false', 'reconfigEnabled=true', 'skipACL=yes', 'initLimit=10', 'syncLimit=2')
  lines.push('tickTime=2000', 'globalOutstandingLimit=1000', 'preAllocSize=65536', 'snapCount=10000')
  lines.push('commitLogCount=500', 'snapSizeLimitInKb=4194304', 'maxCnxns=0', 'maxClientCnxns=60')
  lines.push('minSessionTimeout=4000', 'maxSessionTimeout=40000', 'autopurge.snapRetainCount=3')
  lines.push('autopurge.purgeInterval=1', 'quorumListenOnAllIPs=false', 'admin.serverPort=8080')
  lines.push('dynamicConfigFile=/data/zoo.cfg.dynamic')
  const member = 'server.1=zk-0.zk-headless.x.svc.cluster.local:2888:3888:participant;0.0.0.0:2181'
  const { ensemble, warnings } = readConfig(lines.join('\n'), '/data/conf/zoo.cfg', () => member)
  t.is(ensemble!.members.size, 1)
  t.deepEqual(warnings, [])
})

test('`zoospec serve` starts a member from variables only', async (t) => {
  const folder = new ScratchFolder('environment')
  const [client, quorum, election] = await freePorts(3)
  const dataDir = join(folder.path, 'data')
  const server: ChildProcess = spawn(process.execPath, [cliPath, 'serve'], {
    cwd: folder.path,
    stdio: 'ignore',
    env: {
      PATH: process.env['PATH'],
      ZOO_DATA_DIR: withSlashes(dataDir),
      ZOO_MY_ID: '7',
      ZOO_STANDALONE_ENABLED: 'false',
      ZOO_ADMINSERVER_ENABLED: 'false',
      ZOO_SERVERS: `server.7=127.0.0.1:${quorum}:${election};127.0.0.1:${client}`,
    },
  })
  t.teardown(() => {
    server.kill('SIGKILL')
    folder.remove()
  })
  let mode: string | undefined
  const ask = setInterval(() => void statusOf(client!).then((status) => (mode = status?.mode)), 50)
  await until('it leads', () => mode === 'leader')
  clearInterval(ask)
  t.is(readFileSync(join(dataDir, 'myid'), 'utf8'), '7\n')
})
