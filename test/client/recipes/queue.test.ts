/** Clients of a queue on a server. */
// runner: large
import { channel } from 'node:diagnostics_channel'
import test from 'ava'
import { connect, Perms, ZooKeeperError } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

test('QUEUE-20, QUEUE-22: each item is handled once, in its order', async (t) => {
  await using server = await startServer()
  const [producer, one, two] = await Promise.all([1, 2, 3].map(() => connect(server.address)))
  const jobs = Array.from({ length: 30 }, (_, at) => at)
  let untaken = jobs.length
  const consuming = [one!, two!].map(async (client) => {
    const queue = client.queue('/jobs')
    const handled: number[] = []
    while (untaken-- > 0) {
      const item = await queue.take()
      handled.push(Number(item.data.toString()))
      await item.finish()
    }
    return handled
  })
  const queue = producer!.queue('/jobs')
  await Promise.all(jobs.map((job) => queue.put(String(job))))
  const shares = await Promise.all(consuming)
  // Two connections deliver in any order, so only each consumer's own share has one.
  for (const share of shares)
    t.deepEqual(
      share,
      jobs.filter((job) => share.includes(job)),
    )
  t.deepEqual(
    shares.flat().toSorted((a, b) => a - b),
    jobs,
  )
  await Promise.all([producer!, one!, two!].map((client) => client.close()))
})

test('QUEUE-23, QUEUE-24: an item that isn’t finished goes to another client', async (t) => {
  await using server = await startServer()
  const [one, two] = await Promise.all([1, 2].map(() => connect(server.address)))
  await one!.queue('/jobs').put('job')
  const released = await one!.queue('/jobs').take()
  await released.release()
  const lost = await one!.queue('/jobs').take()
  const next = two!.queue('/jobs').take()
  await one!.close()
  t.true(lost.signal.aborted)
  await t.throwsAsync(lost.finish(), {
    instanceOf: ZooKeeperError,
    message: /another client may handle the item/,
  })
  t.is((await next).data.toString(), 'job')
  await (await next).finish()
  t.deepEqual((await two!.getChildren('/jobs')).children, [])
  await two!.close()
})

// Serial, because the channel reports the requests of all clients.
test.serial('a hundred that take at once ask a few times for each item', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  let requests = 0
  const count = (): void => void requests++
  const started = channel('tracing:zookeeper:request:start')
  started.subscribe(count)
  const times = Array.from({ length: 100 }, (_, at) => `job ${at}`)
  const handled: string[] = []
  const taking = Promise.all(
    times.map(async () => {
      const item = await client.queue('/jobs').take()
      handled.push(item.data.toString())
      await item.finish()
    }),
  )
  for (const job of times) await client.queue('/jobs').put(job)
  await taking
  started.unsubscribe(count)
  t.deepEqual(handled.toSorted(), times.toSorted())
  t.true(requests <= 1000, `${requests} requests for 100 items`)
})

test('a consumer that gives up releases its item at once', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const queue = client.queue('/jobs')
  for (let turns = 0; turns < 30; turns++) {
    const stop = new AbortController()
    const [first, second] = [queue.take({ signal: stop.signal }), queue.take()]
    const put = queue.put(`${turns}`)
    for (let turn = 0; turn < turns; turn++) await new Promise(setImmediate)
    stop.abort(new Error('enough'))
    const early = await first.catch(() => undefined)
    await early?.release()
    await put
    const item = await second
    t.is(item.data.toString(), `${turns}`)
    await item.finish()
  }
})

test.serial(
  'QUEUE-23: an aborted take that may not delete its claim leaves no unhandled rejection',
  async (t) => {
    await using server = await startServer()
    await using client = await connect(server.address)
    await client.queue('/undeletable').put('job')
    await client.setACL('/undeletable', [
      { perms: Perms.READ | Perms.CREATE, id: { scheme: 'world', id: 'anyone' } },
    ])
    const call = new AbortController()
    const deleting = new Promise<void>((resolve) => {
      const started = channel('tracing:zookeeper:request:start')
      const onRequest = (request: unknown) => {
        const { operation, path } = request as { operation: string; path?: string }
        if (path?.startsWith('/undeletable/') !== true) return
        if (operation === 'getData') queueMicrotask(() => call.abort())
        if (operation === 'delete') resolve()
      }
      started.subscribe(onRequest)
      t.teardown(() => started.unsubscribe(onRequest))
    })
    await t.throwsAsync(client.queue('/undeletable').take({ signal: call.signal }), { any: true })
    await deleting
    t.regex((await client.getChildren('/undeletable')).children.join(), /claim-/)
  },
)

test.serial(
  'QUEUE-26: emptying a long queue lists few names for each item, and keeps the order',
  async (t) => {
    await using server = await startServer()
    await using client = await connect(server.address)
    await client.create('/jobs')
    const jobs = Array.from({ length: 640 }, (_, at) => `${at}`)
    await client.multi(jobs.map((data) => ({ create: '/jobs/item-', data, options: { sequential: true } })))
    const queue = client.queue('/jobs')
    await (await queue.take()).release()
    let listings = 0
    const count = (call: unknown): void =>
      void (listings += Number((call as { operation: string }).operation === 'getChildren'))
    const started = channel('tracing:zookeeper:request:start')
    started.subscribe(count)
    for (const job of jobs.slice(0, 100)) {
      await using item = await queue.take()
      t.is(item.data.toString(), job)
      await item.finish()
    }
    started.unsubscribe(count)
    t.true(listings <= 11, `${listings} listings`)
  },
)
