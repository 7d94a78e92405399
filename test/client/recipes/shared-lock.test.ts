/** Clients that read and write under a lock on a server. */
import test from 'ava'
import { connect } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

test('LOCK-15: readers share a lock, and a writer has it alone', async (t) => {
  await using server = await startServer()
  const [one, two, writer, late] = await Promise.all([1, 2, 3, 4].map(() => connect(server.address)))
  const readers = [await one!.readLock('/book'), await two!.readLock('/book')]
  const order: string[] = []
  const writing = writer!.writeLock('/book').then((lock) => {
    order.push('writer')
    return lock
  })
  while ((await one!.getChildren('/book')).children.length < 3);
  const reading = late!.readLock('/book').then((lock) => {
    order.push('late reader')
    return lock
  })
  while ((await one!.getChildren('/book')).children.length < 4);
  t.deepEqual(order, [])
  for (const reader of readers) await reader.release()
  await (await writing).release()
  await (await reading).release()
  t.deepEqual(order, ['writer', 'late reader'])
  await Promise.all([one!, two!, writer!, late!].map((client) => client.close()))
})
