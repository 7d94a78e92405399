/** The servers of a client, as people write them. */
import test from 'ava'
import { readServers } from '../../src/client/connection-string.js'
import { type Client, connect, ZooKeeperError } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'

test('a connection string may begin with zk:// or zookeeper://', (t) => {
  const expected = readServers('a:2181,[::1]:2182/app')
  t.deepEqual(expected.addresses, [
    { host: 'a', port: 2181 },
    { host: '::1', port: 2182 },
  ])
  for (const scheme of ['zk://', 'zookeeper://', 'ZooKeeper://', ' zk://'])
    t.deepEqual(readServers(`${scheme}a:2181,[::1]:2182/app`), expected)
  t.deepEqual(readServers('zk://a'), { addresses: [{ host: 'a', port: 2181 }], chroot: '' })
  t.deepEqual(readServers('zk://a/'), readServers('a'))
  t.is(readServers('a:2181/app@home?').chroot, '/app@home?')
})

test('an error about a connection string names the part, after zk:// too', (t) => {
  const wrong: readonly (readonly [string, string])[] = [
    [
      'zk://a:2181,b:x/app',
      '"zk://a:2181,b:x/app": "b:x" is not a server address; expected HOST:PORT, or [ADDRESS]:PORT for an IPv6 address',
    ],
    ['zk://a:99999', '"zk://a:99999": port 99999 is not between 1 and 65535'],
    ['zk://', '"zk://" names no server; expected HOST:PORT,...'],
    ['zk://a/app/', '"zk://a/app/": the chroot /app/ is not a valid path: a path does not end with /'],
    ['zk://a/x,b/x', '"zk://a/x,b/x": the chroot comes once, after the last server: a,.../x'],
    ['zk://a,zk://b', '"zk://a,zk://b": zk:// comes once, before the first server'],
    ['http://a:2181', '"http://a:2181": http:// is unknown; expected zk://, zookeeper:// or HOST:PORT,...'],
    [
      'zk://a/app?auth=secret',
      '"zk://a/app": there are no options after "?"; connect takes them as its second argument',
    ],
  ]
  for (const [text, message] of wrong) t.throws(() => readServers(text), { instanceOf: TypeError, message })
})

test('credentials in a connection string are refused, and not shown', (t) => {
  for (const text of [
    'zk://ann:secret@a:2181',
    'zookeeper://ann:secret@a:2181,b:2181/app',
    'ZK://ann:secret@a',
    'zk://a:2181,ann:secret@b:2181',
    'zk://ann:se/secret@a:2181',
    'zk://ann:123/secret@a:2181',
    'zk://ann:secret%40@a:2181',
    'http://ann:secret@a:2181',
    'ann:secret@a:2181',
    'ann:secret/secret@a:2181',
    'zk://ann:secret@',
  ]) {
    const error = t.throws(() => readServers(text), { instanceOf: TypeError })
    t.regex(error.message, /can't have credentials.* the option auth: \[{ scheme: 'digest'/)
    t.notRegex(`${error.stack} ${JSON.stringify(error.cause)}`, /secret|ann|123/)
  }
})

test('CLIENT-27: no call leaves its root', async (t) => {
  await using server = await startServer()
  await using outside = await connect(server.address)
  await outside.create('/app')
  await using rooted = await connect(`${server.address}/app`)
  const sequential = { sequential: true }
  const calls: readonly ((client: Client, path: string) => Promise<unknown>)[] = [
    (client, path) => client.create(path),
    (client, path) => client.create(path, '', sequential),
    (client, path) => client.create(path, '', { ...sequential, ephemeral: true, parents: true }),
    (client, path) => client.multi([{ create: path, options: sequential }]),
    async (client, path) => client.at(path).create('/', '', sequential),
    (client, path) => client.setData(path, 'x'),
    (client, path) => client.counter(path).add(),
    (client, path) => client.queue(path).put('x'),
    (client, path) => client.topic(path).publish('x'),
    async (client, path) => (await client.join(path, 'one')).leave(),
    async (client, path) => (await client.semaphore(path, 1)).release(),
    (client, path) => client.barrier(path, 1),
    async (client, path) => {
      await using lock = await client.lead(path)
      await lock.multi([{ create: path, options: sequential }])
    },
  ]
  const before = await outside.getChildren('/')
  for (const client of [rooted, outside.at('/app')])
    for (const call of calls)
      for (const path of ['/', '/a', '/a/', '/a/b', 'a', '//', '/..', '/../b', '/.']) {
        await call(client, path).catch((error: unknown) => t.true(error instanceof ZooKeeperError))
        t.deepEqual(await outside.getChildren('/'), before, `${path}: ${String(call)}`)
      }
  t.regex((await rooted.create('/', '', sequential)).path, /^\/\d{10}$/)
})
