/** The client does the same on zoospec's server and on Apache's. */
import test from 'ava'
import { connect, type Client } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { isApacheInstalled, startApache } from '../interop/apache.js'
import { skipMissing } from '../support/skips.js'

const servers: Readonly<Record<string, () => Promise<{ address: string; stop(): Promise<unknown> }>>> = {
  zoospec: async () => startServer({ config: { extendedTypesEnabled: true } }),
  'Apache ZooKeeper': async () => {
    const { port, stop } = await startApache(undefined, [], ['-Dzookeeper.extendedTypesEnabled=true'])
    return { address: `127.0.0.1:${port}`, stop }
  },
}

/** Every operation once, with what it answers. */
async function useAll(client: Client, other: Client): Promise<unknown[]> {
  const app = client.at('/app')
  const said: unknown[] = []
  await client.create('/app')
  const events = app.watch('/', { recursive: true })
  const first = events.next()
  const children = app.watchChildren('/jobs')
  said.push((await children.next()).value)
  said.push((await app.create('/jobs', '', { container: true })).path)
  said.push((await first).value)
  said.push((await children.next()).value)
  said.push((await app.create('/jobs/j-', 'Größe', { sequential: true })).path)
  said.push((await children.next()).value)
  said.push((await app.getData('/jobs/j-0000000000')).data.toString())
  said.push((await app.create('/short', '', { ttl: 60_000 })).path)
  const readOnly = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }]
  said.push((await app.setACL('/short', readOnly, { version: 0 })).aversion)
  said.push((await app.getACL('/short')).acl, await app.setACL('/short', readOnly).catch(String))
  said.push((await app.create('/mine', '', { ephemeral: true })).stat.ephemeralOwner === client.session.id)
  await other.sync()
  said.push(await other.exists('/app/short').then((stat) => stat?.version))
  const together = await app.multi([
    { create: '/a', data: new Uint8Array(3) },
    { setData: '/a', data: 'x', version: 0 },
    { check: '/a', version: 1 },
    { create: '/a/b-', options: { sequential: true } },
    { delete: '/a/b-0000000000' },
  ])
  said.push(together.map((part) => (part === null ? null : 'path' in part ? part.path : part.version)))
  for (const failing of [
    app.multi([{ delete: '/a' }, { delete: '/none' }, { delete: '/jobs' }]),
    app.delete('/jobs'),
    app.create('/none/below'),
    other.at('/app').create('/mine/below'),
  ])
    said.push(await failing.catch(String))
  for (let count = 0; count < 6; count++) said.push((await events.next()).value)
  await Promise.all([events.return(), children.return()])

  // One path watched in both ways.
  const list = app.watchChildren('/a')
  said.push((await list.next()).value)
  const all = app.watch('/a', { recursive: true })
  const change = all.next()
  await app.sync()
  await app.create('/a/c')
  said.push((await change).value, (await list.next()).value)
  await app.delete('/a/c')
  await Promise.all([list.return(), all.return()])
  await client.close()
  await other.sync()
  said.push((await other.getChildren('/app')).children)
  return said
}

const expected = [
  null,
  '/jobs',
  { type: 'NodeCreated', path: '/jobs' },
  [],
  '/jobs/j-0000000000',
  ['j-0000000000'],
  'Größe',
  '/short',
  1,
  [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }],
  'ZooKeeperError: setACL /short: NoAuth',
  true,
  0,
  ['/a', 1, null, '/a/b-0000000000', null],
  'ZooKeeperError: multi: delete /none: NoNode',
  'ZooKeeperError: delete /jobs: NotEmpty',
  'ZooKeeperError: create /none/below: NoNode',
  'ZooKeeperError: create /mine/below: NoChildrenForEphemerals',
  { type: 'NodeCreated', path: '/jobs/j-0000000000' },
  { type: 'NodeCreated', path: '/short' },
  { type: 'NodeCreated', path: '/mine' },
  { type: 'NodeCreated', path: '/a' },
  { type: 'NodeDataChanged', path: '/a' },
  { type: 'NodeCreated', path: '/a/b-0000000000' },
  [],
  { type: 'NodeCreated', path: '/a/c' },
  ['c'],
  ['a', 'jobs', 'short'],
]

for (const [name, start] of Object.entries(servers))
  if (name === 'zoospec' || isApacheInstalled)
    test(`every operation, on ${name}`, async (t) => {
      const server = await start()
      t.teardown(() => server.stop())
      const [client, other] = await Promise.all([connect(server.address), connect(server.address)])
      t.teardown(() => other.close())
      t.deepEqual(await useAll(client, other), expected)
    })
  else skipMissing(`every operation, on ${name}`, 'zookeeper')
