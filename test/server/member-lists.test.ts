/** Lists of servers in variables and in odd lines: each is understood, or refused by name. No server starts alone by mistake. */
// runner: computes
import test from 'ava'
import { ConfigError } from '../../src/server/config/config-error.js'
import {
  isConfigured,
  notesOnUnusedServers,
  readEnvironment,
} from '../../src/server/config/environment/environment.js'
import { memberText } from '../../src/server/config/members.js'
import { readConfig } from '../../src/server/config/read-config.js'

const noFile = (file: string): string => {
  throw new Error(`${file} is not there`)
}

/** The members that variables describe. */
function members(variables: Record<string, string>): string[] {
  const { ensemble } = readEnvironment(variables, noFile)
  return [...(ensemble?.members ?? [])].map(([sid, member]) => `${sid} ${memberText(member)}`)
}

const three = [1, 2, 3].map((sid) => `${sid} zk${sid}:2888:3888:participant;0.0.0.0:2181`)

test('ZOO_SERVERS is understood as the images write it, with any separator', (t) => {
  const official = [1, 2, 3].map((sid) => `server.${sid}=zk${sid}:2888:3888;2181`)
  const numbered = [1, 2, 3].map((sid) => `zk${sid}:2888:3888::${sid}`)
  const ordered = [1, 2, 3].map((sid) => `zk${sid}:2888:3888`)
  for (const servers of [official, numbered, numbered.toReversed(), ordered])
    for (const separator of [' ', ',', ', ', ';', '; ', '\n', ' \n ', ',,'])
      t.deepEqual(members({ ZOO_SERVERS: servers.join(separator) }), three, servers.join(separator))
  for (const quoted of [`"${official.join(' ')}"`, official.map((server) => `'${server}'`).join(' ')])
    t.deepEqual(members({ ZOO_SERVERS: quoted }), three, quoted)
  t.deepEqual(members({ ZOO_SERVERS: official.join(' ').replaceAll('=', ':') }), three)
})

test('ZOO_SERVERS keeps roles, client addresses, and numbers with gaps', (t) => {
  t.deepEqual(members({ ZOO_SERVERS: 'a:1:2:observer::7 b:1:2::9', ZOO_PORT_NUMBER: '2191' }), [
    '7 a:1:2:observer;0.0.0.0:2191',
    '9 b:1:2:participant;0.0.0.0:2191',
  ])
  t.deepEqual(members({ ZOO_SERVERS: 'server.1=a:1:2;[::1]:2181;server.2=b:1:2;;2281' }), [
    '1 a:1:2:participant;[::1]:2181',
    '2 b:1:2:participant;;0.0.0.0:2281',
  ])
})

test('ZOOKEEPER_SERVERS counts with no other variable, and a zoo.cfg without servers warns about either list', (t) => {
  const environment = { ZOOKEEPER_SERVERS: 'zk1:2888:3888;zk2:2888:3888;zk3:2888:3888' }
  t.true(isConfigured(environment))
  t.deepEqual(
    members(environment),
    three.map((member) => member.split(';')[0]),
  )
  const alone = readConfig('dataDir=/d', 'zoo.cfg')
  for (const variables of [environment, { ZOO_SERVERS: 'server.1=zk1:2888:3888;2181' }])
    t.regex(
      notesOnUnusedServers(variables, alone, 'zoo.cfg')[0]!,
      /^ZOO\w*_SERVERS is ignored, because zoo\.cfg has the settings, and the server is standalone; expected /,
    )
  t.deepEqual(notesOnUnusedServers({ ZOO_MY_ID: '1', ZOOKEEPER_SERVERS: 'zk1:2181' }, alone, 'zoo.cfg'), [])
})

test('a standalone server with the number of another one is warned', (t) => {
  const warnings = (variables: Record<string, string>) => readEnvironment(variables, noFile).warnings
  for (const name of ['ZOO_MY_ID', 'ZOO_SERVER_ID']) {
    t.deepEqual(warnings({ ZOO_DATA_DIR: '/d', [name]: '1' }), [])
    t.deepEqual(warnings({ ZOO_DATA_DIR: '/d', [name]: '2' }), [
      `${name} is 2, but ZOO_SERVERS has no such server: this one is standalone, with data of its own`,
    ])
  }
  t.deepEqual(warnings({ ZOO_DATA_DIR: '/d', ZOOKEEPER_CLIENT_PORT: '2181', ZOOKEEPER_SERVER_ID: '1' }), [])
})

test('a list that names no servers is refused with its variable', (t) => {
  for (const list of [
    ...[
      'zk1,zk2,zk3',
      'zk1:2181 zk2:2181',
      ...[',', ' ', '\n', '""', '#server.1=a:2888:3888', 'tickTime=2000', 'server.1= server.2='],
      '1=zk1:2888:3888 2=zk2:2888:3888',
      'zk1:2888:3888::1 zk2:2888:3888',
    ],
    ...['Server.1=a:2888:3888 Server.2=b:2888:3888', 'server1=a:2888:3888', 'server.1=a:2888'],
    ...['server.1=a:2888:3888 b:2888:3888', 'server.1=a:2888:3888 server.1=b:2888:3888'],
  ])
    t.throws(() => members({ ZOO_SERVERS: list }), { instanceOf: ConfigError, message: /ZOO_SERVERS/ }, list)
  for (const name of ['ZOO_SERVERS_FILE', 'ZOO_ENSEMBLE'])
    t.throws(() => members({ ZOO_MY_ID: '1', [name]: 'zk1:2888:3888' }), {
      message: new RegExp(`^the variable ${name} is unknown, and may list the servers`),
    })
})

test('zoo.cfg: an oddly spelled server is refused, and none gets lost', (t) => {
  const lines = ['dataDir=/d', 'initLimit=5', 'syncLimit=2']
  const read = (...others: string[]) => readConfig([...lines, ...others].join('\n'), 'zoo.cfg')
  for (const line of [
    ...['Server.1=a:2888:3888', 'server1=a:2888:3888', 'server_1=a:2888:3888', 'server.one=a:2888:3888'],
    ...['server.-1=a:2888:3888', '"server.1=a:2888:3888"', 'servers=a,b,c', 'zookeeper.server.1=a:2888:3888'],
    ...['a:2888:3888', 'a:2888:3888::1', 'member=a:2888:3888', 'server=a'],
  ])
    t.throws(() => read(line), { instanceOf: ConfigError, message: /^zoo\.cfg:4: .*server/ }, line)
  t.deepEqual([...read('server.01=a:1:2', 'server.002=b:1:2').ensemble!.members.keys()], [1n, 2n])
  t.throws(() => read('server.1=a:1:2', 'server.01=b:1:2'), {
    message: /^zoo\.cfg:5: server\.01 is in several lines, with different addresses/,
  })
})
