/** Clients that add to a counter on a server. */
import test from 'ava'
import { connect, ZooKeeperError } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

test('COUNTER-10, COUNTER-20: additions of several clients all count', async (t) => {
  await using server = await startServer()
  const clients = await Promise.all([1, 2, 3].map(() => connect(server.address)))
  t.is(await clients[0]!.counter('/statistics/hits').get(), 0n)
  const additions = clients.flatMap((client) => {
    const counter = client.counter('/statistics/hits')
    return Array.from({ length: 20 }, () => counter.add())
  })
  const values = await Promise.all(additions)
  t.is(new Set(values).size, 60)
  const counter = clients[0]!.counter('/statistics/hits')
  t.is(await counter.get(), 60n)
  t.is(await counter.add(-70), -10n)
  await Promise.all(clients.map((client) => client.close()))
})

test('a number that is no counter, or no longer fits, is refused', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await client.create('/text', 'hello')
  await t.throwsAsync(client.counter('/text').add(), {
    instanceOf: ZooKeeperError,
    message: /the znode has 5 bytes, and a counter has 8/,
  })
  const counter = client.counter('/hits')
  await counter.add(2n ** 63n - 1n)
  await t.throwsAsync(counter.add(), { message: /doesn't fit into 64 bits/ })
  t.is(await counter.get(), 2n ** 63n - 1n)
})
