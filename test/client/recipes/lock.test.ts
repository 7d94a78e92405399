/** Clients that share a lock on a server. */
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { connect, ZooKeeperError } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

test('LOCK-12, LOCK-20: clients hold a lock in turn, with growing tokens', async (t) => {
  await using server = await startServer()
  const clients = await Promise.all(Array.from({ length: 5 }, () => connect(server.address)))
  const tokens: bigint[] = []
  let holders = 0
  await Promise.all(
    clients.map(async (client) => {
      for (let turn = 0; turn < 5; turn++) {
        const lock = await client.lock('/jobs/nightly')
        t.is(++holders, 1)
        tokens.push(lock.token)
        await sleep(1)
        holders--
        await lock.release()
        await lock.release()
      }
    }),
  )
  t.is(tokens.length, 25)
  t.deepEqual(
    tokens,
    tokens.toSorted((a, b) => (a < b ? -1 : 1)),
  )
  t.deepEqual((await clients[0]!.getChildren('/jobs/nightly')).children, [])
  await Promise.all(clients.map((client) => client.close()))
})

test('LOCK-31: a client that stops waiting leaves nothing behind', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using other = await connect(server.address)
  const lock = await client.lock('/lock')
  for (const ms of [0, 1, 2, 5, 50])
    await t.throwsAsync(other.lock('/lock', { signal: AbortSignal.timeout(ms) }), { any: true })
  await lock.release()
  const next = await other.lock('/lock')
  t.is((await other.getChildren('/lock')).children.length, 1)
  await next.release()
})

test('LOCK-21, LOCK-23: a holder learns that its session has ended, and its late writes have no effect', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using other = await connect(server.address)
  const lock = await client.lock('/lock')
  await lock.multi([{ create: '/report', data: 'first' }])
  // The session ends behind the client's back.
  const { id, password } = client.session
  const thief = await connect(server.address, { session: { id, password } })
  await thief.close()
  const next = await other.lock('/lock')
  t.true(next.token > lock.token)
  await next.multi([{ setData: '/report', data: 'second' }])
  const late = await t.throwsAsync(lock.multi([{ setData: '/report', data: 'late' }]), {
    instanceOf: ZooKeeperError,
  })
  t.is(late.effect, 'none')
  t.true(lock.signal.aborted)
  t.is((await other.getData('/report')).data.toString(), 'second')
})
