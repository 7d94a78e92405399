/** Locks that a client takes only if they are free, and the list of those who have or want them. */
import test from 'ava'
import { type Client, connect, ZooKeeperError } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

test('LOCK-32: tryLock takes a free lock, and leaves nothing behind if it is taken', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using other = await connect(server.address)
  const lock = (await client.tryLock('/jobs/lock'))!
  t.true(lock.isHeld)
  t.is(await other.tryLock('/jobs/lock'), null)
  t.is(await client.tryLock('/jobs/lock'), null)
  t.is((await client.getChildren('/jobs/lock')).children.length, 1)
  await lock.release()
  const outcomes = await Promise.all([client, other, client, other].map((each) => each.tryLock('/jobs/lock')))
  t.is(outcomes.filter((each) => each !== null).length, 1)
  for (const each of [client, other]) await each.sync()
  t.is((await other.getChildren('/jobs/lock')).children.length, 1)
})

test('LOCK-15, LOCK-32: tryReadLock shares the lock with readers, and tryWriteLock takes it alone', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const reader = (await client.tryReadLock('/book'))!
  const second = (await client.tryReadLock('/book'))!
  t.is(await client.tryWriteLock('/book'), null)
  await Promise.all([reader.release(), second.release()])
  const writer = (await client.tryWriteLock('/book'))!
  t.is(await client.tryReadLock('/book'), null)
  await writer.release()
})

const waitFor = async (client: Client, path: string, count: number): Promise<void> => {
  for await (const children of client.watchChildren(path)) if (children?.length === count) return
}

test('LOCK-51: contenders lists holders and waiting clients with their names, those of other libraries too', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  t.deepEqual(await client.contenders('/book'), [])
  const first = await client.readLock('/book', { name: 'ann' })
  await first.multi([{ create: '/read' }])
  const second = await client.readLock('/book', { name: 'bob' })
  const waiting = client.writeLock('/book', { name: 'carl' })
  await waitFor(client, '/book', 3)
  const own = { ephemeral: true, sequential: true }
  await client.create('/book/4c1b__lock__', 'kazoo', own)
  await client.create('/book/_c_4c1b-lock-', '10.0.0.7', own)
  const found = await client.contenders('/book')
  t.deepEqual(
    found.map(({ name, isHolder }) => [name, isHolder]),
    [['ann', true], ['bob', true], ['carl', false], ['kazoo', false], ['10.0.0.7', false]], // prettier-ignore
  )
  t.deepEqual([found[0]!.token, found[1]!.token], [first.token, second.token])
  await Promise.all([first.release(), second.release()])
  await (await waiting).release()
  await client.lead('/group', 'http://10.0.0.7')
  t.is((await client.contenders('/group'))[0]!.name, 'http://10.0.0.7')
})

test('a name that is no text is refused', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await t.throwsAsync(client.lock('/lock', { name: 7 as unknown as string }), {
    instanceOf: ZooKeeperError,
    message: /name is a text, not 7/,
  })
})
