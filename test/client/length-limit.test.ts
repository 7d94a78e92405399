/** CLIENT-38: no `multi` becomes a transaction above the limit. CLIENT-28: no request ends connections for ever. */
import { createServer } from 'node:net'
import test from 'ava'
import { type Client, connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { Relay } from '../support/relay.js'

test('a multi that is too long with the names of its client is refused, and its half is not', async (t) => {
  await using server = await startServer()
  const auth = [{ scheme: 'digest', credentials: `${'a'.repeat(100)}:secret` }]
  await using client = await connect(server.address, { auth, maxBuffer: 20_000 })
  const acl = [{ perms: 31, id: { scheme: 'auth', id: '' } }]
  const creations = (count: number) =>
    Array.from({ length: count }, () => ({ create: '/n-', options: { acl, sequential: true } }) as const)
  const error = await t.throwsAsync(client.multi(creations(140)), { message: /names .* divide it/ })
  t.like(error, { effect: 'none' })
  t.is((await client.multi(creations(70))).length, 70)
  // Lists that name nobody's `auth` stay as they are.
  const open = Array.from({ length: 300 }, () => ({ create: '/n-', options: { sequential: true } }) as const)
  t.is((await client.multi(open)).length, 300)
})

const small = { config: { 'jute.maxbuffer': 4096 } }
const long = 'x'.repeat(5000)

const repeatingCalls: Readonly<Record<string, (client: Client) => Promise<unknown>>> = {
  'queue.put': (client) => client.queue('/jobs').put(long),
  'topic.publish': (client) => client.topic('/news').publish(long),
  join: (client) => client.join('/group', 'one', long),
  'member.setData': async (client) => (await client.join('/group', 'one')).setData(long),
  lead: (client) => client.lead('/leader', long),
  'lock.multi': async (client) => (await client.lock('/lock')).multi([{ create: '/a', data: long }]),
  retry: (client) => client.retry((options) => client.setData('/', long, options), { idempotent: true }),
  exists: (client) => client.exists(`/${long}`),
  watchData: (client) => client.watchData(`/${long}`).next(),
}

for (const [name, call] of Object.entries(repeatingCalls))
  test(`CLIENT-28: ${name} above the server’s limit fails after a few connections, and names the cause`, async (t) => {
    await using server = await startServer(small)
    let connections = 0
    await using relay = await Relay.to(server.port, { listener: createServer(() => connections++) })
    await using client = await connect(relay.address)
    await t.throwsAsync(call(client), { code: 'BadArguments', message: /jute\.maxbuffer is probably lower/ })
    await client.create('/shorter', long.slice(2000))
    t.is(connections, 4)
  })

test('CLIENT-28: a long request that is answered in between is not blamed for lost connections', async (t) => {
  await using server = await startServer()
  await using relay = await Relay.to(server.port)
  await using client = await connect(relay.address)
  for (let count = 0; count < 4; count++) {
    const lost = client.setData('/', long)
    relay.cut()
    await t.throwsAsync(lost, { code: 'ConnectionLoss' })
    await client.setData('/', long)
  }
})

test('CLIENT-28: watches that are too long for one request are set again in several', async (t) => {
  await using server = await startServer(small)
  await using relay = await Relay.to(server.port)
  await using client = await connect(relay.address)
  const paths = Array.from({ length: 10 }, (_, at) => `/${at}${long.slice(4500)}`)
  const loops = paths.map((path) => client.watchData(path))
  await Promise.all(loops.map((loop) => loop.next()))
  relay.cut()
  await client.sync()
  await client.create(paths[9]!, 'new')
  t.is((await loops[9]!.next()).value?.data.toString(), 'new')
})
