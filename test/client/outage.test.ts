/** No call waits for ZooKeeper without end: its signal ends it at every moment, and what gives something back ends with the session. */
// runner: large
import test from 'ava'
import { type Call, type Client, connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'

const calls: Readonly<Record<string, (client: Client, call: Call) => Promise<unknown>>> = {
  exists: (client, call) => client.exists('/a', call),
  getData: (client, call) => client.getData('/a', call),
  getChildren: (client, call) => client.getChildren('/a', call),
  create: (client, call) => client.create('/b', '', call),
  setData: (client, call) => client.setData('/a', '', call),
  delete: (client, call) => client.delete('/a', call),
  multi: (client, call) => client.multi([{ create: '/c' }], call),
  getACL: (client, call) => client.getACL('/a', call),
  setACL: (client, call) => client.setACL('/a', [], call),
  sync: (client, call) => client.sync('/a', call),
  watchData: (client, call) => client.watchData('/new', call).next(),
  watchChildren: (client, call) => client.watchChildren('/new', call).next(),
  watch: (client, call) => client.watch('/new', call).next(),
  lock: (client, call) => client.lock('/taken', call),
  readLock: (client, call) => client.readLock('/taken', call),
  writeLock: (client, call) => client.writeLock('/taken', call),
  tryLock: (client, call) => client.tryLock('/free', call),
  contenders: (client, call) => client.contenders('/taken', call),
  lead: (client, call) => client.lead('/taken', '', call),
  leader: (client, call) => client.leader('/group', call).next(),
  semaphore: (client, call) => client.semaphore('/leases', 1, call),
  barrier: (client, call) => client.barrier('/barrier', 2, call),
  join: (client, call) => client.join('/group', 'me', '', call),
  members: (client, call) => client.members('/group', call).next(),
  'counter.get': (client, call) => client.counter('/hits').get(call),
  'counter.add': (client, call) => client.counter('/hits').add(1n, call),
  'counter.set': (client, call) => client.counter('/hits').set(1n, call),
  'queue.put': (client, call) => client.queue('/jobs').put('', call),
  'queue.take': (client, call) => client.queue('/none').take(call),
  'topic.publish': (client, call) => client.topic('/news').publish('', call),
  'topic.subscribe': (client, call) => client.topic('/news').subscribe(call),
  'topic.clean': (client, call) => client.topic('/news').clean(call),
  getConfiguration: (client, call) => client.getConfiguration(call),
}

const reason = new Error('the application gives up')

for (const [name, call] of Object.entries(calls))
  test(`${name} ends with its signal while the connection is lost`, async (t) => {
    await using server = await startServer()
    await using other = await connect(server.address)
    await other.create('/a')
    await Promise.all([other.lock('/taken'), other.semaphore('/leases', 1)])
    for (const turnsBefore of [0, 1, 5, 20]) {
      await using client = await connect(server.address)
      const stop = new AbortController()
      const outcome = call(client, { signal: stop.signal }).then(
        () => 'done',
        (error: unknown) => error,
      )
      for (let turn = 0; turn < turnsBefore; turn++) await new Promise(setImmediate)
      await server.kill()
      stop.abort(reason)
      // Without an end, the test's own timeout ends it. A write may have failed with the connection.
      const ended = await outcome
      t.true(ended === 'done' || ended === reason || ended instanceof Error, name)
      await server.start()
    }
  })

// Serial, because taking a lock needs a reply within a fifth of the session timeout, and the other tests' servers share this process.
test.serial('CLIENT-25: a release during an outage completes when the session ends', async (t) => {
  await using server = await startServer({ config: { tickTime: 500 } })
  const client = await connect(server.address, { sessionTimeout: 3000 })
  await client.queue('/jobs').put('x')
  const [lock, lease, member, item, events] = await Promise.all([
    client.lock('/lock'),
    client.semaphore('/leases', 1),
    client.join('/group', 'me'),
    client.queue('/jobs').take(),
    client.topic('/news').subscribe(),
  ])
  await server.kill()
  const giveUp = { signal: AbortSignal.timeout(10) }
  await t.throwsAsync(client.counter('/hits').get(giveUp), { any: true })
  const [finished] = await Promise.allSettled([
    item.finish(),
    lock.release(),
    lease.release(),
    member.leave(),
    events.return(),
  ])
  t.like(finished, { status: 'rejected', reason: { code: 'SessionExpired' } })
  t.true(client.session.gone.aborted)
  await client.close()
})

test('CLIENT-55: with quorumLease: false, tryLock waits for more than four timeouts', async (t) => {
  await using server = await startServer({ config: { tickTime: 500 } })
  await using client = await connect(server.address, { sessionTimeout: 1000, quorumLease: false })
  await server.kill()
  const call = { signal: AbortSignal.timeout(4500) }
  await t.throwsAsync(client.tryLock('/free', call), { any: true, name: 'TimeoutError' })
})

test('a signal ends a release, which runs on', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const lock = await client.lock('/lock')
  await server.kill()
  await t.throwsAsync(lock.release({ signal: AbortSignal.abort(reason) }), { is: reason })
  await server.start()
  while ((await client.getChildren('/lock')).children.length > 0);
  t.false(lock.isHeld)
})

test('a loop over events that is left in an outage ends with its signal', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const stop = new AbortController()
  const events = await client.topic('/news').subscribe({ signal: stop.signal })
  await server.kill()
  const ended = events.return()
  stop.abort(reason)
  await t.throwsAsync(ended, { is: reason })
})
