/** LOCK-23: a leader that puts jobs into a queue, publishes and counts, as long as it leads. */
import test from 'ava'
import { connect, ZooKeeperError } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

test('queues, topics and counters change only under the lock that a call names', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using other = await connect(server.address)
  const lock = await client.lead('/app/leader', 'me')
  await client.at('/app').create('/here')
  const events = await other.topic('/news').subscribe()
  const calls = [
    () => client.queue('/jobs').put('job', { lock }),
    () => client.topic('/news').publish('event', { lock }),
    () => client.counter('/hits').add(2, { lock }),
    () => client.counter('/hits').set(7, { lock }),
  ]
  for (const call of calls) await call()
  t.is((await events.next()).value?.toString(), 'event')
  t.is(await other.counter('/hits').get(), 7n)

  // The session ends behind the client's back, and another client leads.
  const { id, password } = client.session
  await (await connect(server.address, { session: { id, password } })).close()
  await other.lead('/app/leader', 'you')
  for (const call of [...calls, () => client.queue('/new/jobs').put('job', { lock })]) {
    // NoNode, or SessionExpired if the client learns of that first.
    const { effect } = (await t.throwsAsync(call, { instanceOf: ZooKeeperError }))!
    t.is(effect, 'none')
  }
  t.is(await other.counter('/hits').get(), 7n)
  const items = (await other.getChildren('/jobs')).children.filter((name) => name.startsWith('item-'))
  t.is(items.length, 1)
  t.is(await other.exists('/new/jobs/item-0000000000'), null)
})

test('a lock counts for clients of the session with another root, and is refused where it can’t be checked', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await client.create('/app')
  await client.create('/other')
  const lock = await client.at('/app').lock('/lock')
  await client.queue('/jobs').put('x', { lock })
  await client.at('/app').queue('/jobs').put('x', { lock })
  const message = /lock \/app\/lock.*BadArguments; the lock is outside of \/other/
  await t.throwsAsync(client.at('/other').queue('/jobs').put('x', { lock }), { message })
  await t.throwsAsync(client.queue('/jobs').put('x', { lock: {} as never }), { message: /lock is what lock/ })
})

test('COUNTER-14: a counter is set, or only if it has the expected number', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const hits = client.counter('/hits')
  t.false(await hits.set(1, { expected: 5 }))
  t.is(await client.exists('/hits'), null)
  t.true(await hits.set(3n, { expected: 0 }))
  t.true(await hits.set(-4))
  t.false(await hits.set(9, { expected: 3 }))
  const winners = await Promise.all([1, 2, 3].map((next) => hits.set(next, { expected: -4 })))
  t.is(winners.filter(Boolean).length, 1)
  for (const wrong of [0.5, NaN, '1', 2n ** 63n])
    await t.throwsAsync(hits.set(wrong as number), { instanceOf: ZooKeeperError })
  await t.throwsAsync(hits.set(1, { expected: '1' as never }), { message: /expects whole numbers, not "1"/ })
})
