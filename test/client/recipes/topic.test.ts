/** Clients that publish events on a server, and readers. */
import { channel } from 'node:diagnostics_channel'
import test from 'ava'
import { connect } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

test('TOPIC-21, TOPIC-22: readers see each event since they joined, in order', async (t) => {
  await using server = await startServer()
  const [publisher, one, two] = await Promise.all([1, 2, 3].map(() => connect(server.address)))
  const topic = publisher!.topic('/news')
  await topic.publish('before')
  const readers = await Promise.all([one!, two!].map((client) => client.topic('/news').subscribe()))
  const news = Array.from({ length: 20 }, (_, at) => `news ${at}`)
  await Promise.all(news.map((event) => topic.publish(event)))
  for (const events of readers) {
    const seen: string[] = []
    while (seen.length < news.length) seen.push((await events.next()).value!.toString())
    t.deepEqual(seen, news)
  }

  // TOPIC-23, TOPIC-25: what all have seen can go, and so can the readers.
  await Promise.all(readers.map((events) => events.return()))
  await topic.clean()
  const { children } = await publisher!.getChildren('/news')
  t.deepEqual(
    children.filter((name) => !name.startsWith('_c_')),
    [],
  )
  await Promise.all([publisher!, one!, two!].map((client) => client.close()))
})

test('TOPIC-25: a reader that never begins to read leaves no place behind', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const giveUp = new AbortController()
  await client.topic('/news').subscribe({ signal: giveUp.signal })
  await (await client.topic('/news').subscribe()).return()
  t.is((await client.getChildren('/news')).children.length, 1)
  giveUp.abort()
  while ((await client.getChildren('/news')).children.length > 0);
  t.pass()
})

test('TOPIC-24: a reader learns that it may have missed events', async (t) => {
  await using server = await startServer()
  const [publisher, reader] = await Promise.all([1, 2].map(() => connect(server.address)))
  const events = await reader!.topic('/news').subscribe()
  const next = events.next()
  const { id, password } = reader!.session
  await (await connect(server.address, { session: { id, password } })).close()
  t.is((await next).value, null)
  await publisher!.topic('/news').publish('more')
  t.is((await events.next()).value?.toString(), 'more')
  await publisher!.close()
  await reader!.close()
  t.true((await events.next()).done)
})

test.serial('TOPIC-11: clean deletes a backlog from one listing, and then looks once more', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await client.create('/news')
  await client.multi(
    Array.from({ length: 250 }, () => ({ create: '/news/event-', options: { sequential: true } })),
  )
  const operations: string[] = []
  const note = (call: unknown): void => void operations.push((call as { operation: string }).operation)
  const started = channel('tracing:zookeeper:request:start')
  started.subscribe(note)
  await client.topic('/news').clean()
  started.unsubscribe(note)
  t.deepEqual(operations, ['getChildren', 'multi', 'multi', 'multi', 'getChildren'])
  t.deepEqual((await client.getChildren('/news')).children, [])
})
