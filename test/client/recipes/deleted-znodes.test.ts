/** An operator deletes the znode by which a client holds something. */
import { once } from 'node:events'
import test from 'ava'
import { type Client, connect, type Held } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { Relay } from '../../support/relay.js'

async function deleteChild(
  operator: Client,
  folder: string,
  name = /^_c_.{36}-.*\d{10}$|^claim-/,
): Promise<void> {
  const { children } = await operator.getChildren(folder)
  await operator.delete(`${folder}/${children.find((child) => name.test(child))!}`)
}

async function taken(client: Client) {
  await client.queue('/held').put('tea')
  return client.queue('/held').take()
}

const holders: Readonly<Record<string, (client: Client) => Promise<Held | null>>> = {
  'LOCK-25: a lock': (client) => client.lock('/held'),
  'LOCK-25: a lock that was free': (client) => client.tryWriteLock('/held'),
  'LOCK-25: a reader’s lock': (client) => client.readLock('/held'),
  'LOCK-25: a leadership below a root': (client) => client.at('/held').lead('/'),
  'SEMAPHORE-16: a lease': (client) => client.semaphore('/held', 1),
  'BARRIER-14: a place': (client) => client.barrier('/held', 1),
  'QUEUE-25: an item': taken,
}

for (const [name, hold] of Object.entries(holders))
  test(`${name} ends with its znode, even if the notification is lost`, async (t) => {
    for (const isSilent of [false, true]) {
      await using server = await startServer()
      await using relay = await Relay.to(server.port)
      await using client = await connect(relay.address)
      await using operator = await connect(server.address)
      await operator.create('/held')
      const held = (await hold(client))!
      const aborted = once(held.signal, 'abort', { signal: AbortSignal.timeout(30_000) })
      await client.sync()
      relay.isSilent = isSilent
      await deleteChild(operator, name.startsWith('SEMAPHORE') ? '/held/leases' : '/held')
      if (isSilent) relay.cut()
      relay.isSilent = false
      await aborted
      t.like(held.signal.reason, { code: 'NoNode' })
      t.false(held.isHeld)
      await held.release()
    }
  })

test('QUEUE-25: a client whose claim is deleted leaves the item to the next one', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using other = await connect(server.address)
  const first = await taken(client)
  await deleteChild(other, '/held')
  const second = await other.queue('/held').take()
  await client.sync()
  await t.throwsAsync(first.finish(), { code: 'NoNode', message: /another client may handle the item/ })
  await first.release()
  await other.sync()
  t.true(second.isHeld)
  await second.finish()
  t.false(second.signal.aborted)
})

test('QUEUE-25: an item is no longer held if finish finds its claim deleted', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using other = await connect(server.address)
  const first = await taken(client)
  const deletion = client.delete(first.paths.claim)
  await t.throwsAsync(first.finish(), { code: 'NoNode' })
  await deletion
  t.false(first.isHeld)
  const second = await other.queue('/held').take()
  await first.release()
  t.truthy(await other.exists(second.paths.claim))
})

test('QUEUE-25: after a refused finish, an item is held until its claim is deleted', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const item = await taken(client)
  await client.create(`${item.paths.item}/child`)
  await t.throwsAsync(item.finish(), { code: 'NotEmpty' })
  t.true(item.isHeld)
  const aborted = once(item.signal, 'abort', { signal: AbortSignal.timeout(10_000) })
  await client.delete(item.paths.claim)
  await aborted
  t.false(item.isHeld)
})

test('MEMBERSHIP-15: a member whose znode is deleted joins again, with its newest data', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using operator = await connect(server.address)
  const member = await client.join('/group', 'one', 'first')
  await operator.delete('/group/one')
  for await (const znode of operator.watchData('/group/one', { signal: AbortSignal.timeout(30_000) }))
    if (znode !== null) break
  await Promise.all([client.delete('/group/one'), member.setData('second')])
  t.is((await operator.getData('/group/one')).data.toString(), 'second')
  await member.leave()
  await client.sync()
  t.is(await operator.exists('/group/one'), null)
})

test('TOPIC-24: a reader whose place is deleted joins again, and reports that it may have missed events', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const news = client.topic('/news')
  const events = await news.subscribe({ signal: AbortSignal.timeout(30_000) })
  await deleteChild(client, '/news', /-at-/)
  await news.publish('first')
  t.is((await events.next()).value, null)
  await news.publish('second')
  t.is((await events.next()).value?.toString(), 'second')
  await events.return()
})
