/** The faulty server has exactly the chosen mistakes. */
import test from 'ava'
import { connectClient } from '../../src/client/io/client-socket.js'
import { type Faults, mistakes, startFaultyServer } from './faulty-server.js'

async function askedOf(faults: Faults) {
  const server = await startFaultyServer(faults)
  const client = await connectClient({ port: server.port })
  return { server, client, exists: () => client.request({ op: 'exists', path: '/', watch: false }) }
}

test('a reply that can’t be read ends the connection, and its request hears why', async (t) => {
  const { server, client, exists } = await askedOf({ alter: mistakes.shortStat })
  t.teardown(() => server.stop())
  t.is((await client.ping()).err, 0)
  await t.throwsAsync(exists(), { message: /the reply to exists can't be read: at byte 76: expected a long/ })
})

test('an operation that it lacks is refused, and others are answered', async (t) => {
  const { server, client, exists } = await askedOf({ operations: ['ping'] })
  t.teardown(() => server.stop())
  t.is((await client.ping()).err, 0)
  t.is((await exists()).err, -6)
  await client.closed
})

test('it ends when it is asked for what ends it, and starts again', async (t) => {
  const { server, exists } = await askedOf({ endsAt: (op) => op === 'exists' })
  t.teardown(() => server.stop())
  await t.throwsAsync(exists())
  t.true(server.hasEnded())
  await server.start()
  t.is((await (await connectClient({ port: server.port })).ping()).err, 0)
})
