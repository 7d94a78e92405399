/** Writes through a lock whose answer gets lost. */
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import test from 'ava'
import { openAcl } from '../../../spec/vocabulary/index.js'
import { type Client, connect, type ConnectOptions, ZooKeeperError } from '../../../src/client/io/connect.js'
import { type EmbeddedServer, startServer } from '../../../src/server/io/embedded-server.js'
import { Relay } from '../../support/relay.js'

interface Lossy extends AsyncDisposable {
  readonly client: Client
  /** Runs a call whose request takes effect, and whose answer gets lost. */
  losingAnswer<T>(call: () => Promise<T>, took: () => Promise<boolean>): Promise<T>
}

async function lossyClient(server: EmbeddedServer, options?: ConnectOptions): Promise<Lossy> {
  const relay = await Relay.to(Number(server.address.split(':')[1]))
  const client = await connect(relay.address, options)
  return {
    client,
    async losingAnswer(call, took) {
      relay.isSilent = 'answers'
      const outcome = call()
      outcome.catch(() => {})
      while (!(await took()));
      relay.isSilent = false
      relay.cut()
      return outcome
    },
    async [Symbol.asyncDispose]() {
      await client.close()
      await relay[Symbol.asyncDispose]()
    },
  }
}

test('LOCK-23: a write through a lock takes effect once and has its results, though the answer is lost', async (t) => {
  await using server = await startServer()
  await using other = await connect(server.address)
  await using lossy = await lossyClient(server)
  const { client } = lossy
  for (const path of ['/value', '/old']) await other.create(path)
  const lock = await client.lock('/lock')
  const isThere = async (path: string) => (await other.exists(path)) !== null
  const job = { create: '/job-', options: { sequential: true } } as const
  const first = await lossy.losingAnswer(
    () => lock.multi([job, { setData: '/value', data: 'new' }, job, { delete: '/old' }, { create: '/new' }]),
    () => isThere('/new'),
  )
  t.deepEqual([first[0].path, first[2].path, first[4].path], ['/job-0000000003', '/job-0000000004', '/new'])
  t.deepEqual([first[1], first[3]], [(await other.exists('/value'))!, null])
  const [created, more] = await lossy.losingAnswer(
    () => Promise.all([lock.multi([job]), lock.multi([{ setData: '/value', data: 'newer' }])]),
    () => isThere('/job-0000000006'),
  )
  t.is(created[0].path, '/job-0000000006')
  t.is(more[0].version, 2)
  t.is((await other.getChildren('/')).children.filter((name) => name.startsWith('job-')).length, 3)
  await lock.release()
  t.deepEqual((await other.getChildren('/lock')).children, [])
})

test('LOCK-23: a result that somebody has overwritten is lost, and the write is reported as done', async (t) => {
  await using server = await startServer()
  await using other = await connect(server.address)
  await using lossy = await lossyClient(server)
  await other.create('/value')
  const lock = await lossy.client.lock('/lock')
  const isOverwritten = async () => {
    const { data } = await other.getData('/value')
    return data.toString() === 'mine' && (await other.setData('/value', 'yours')) !== null
  }
  const write = lossy.losingAnswer(() => lock.multi([{ setData: '/value', data: 'mine' }]), isOverwritten)
  const { effect, message } = (await t.throwsAsync(write, { instanceOf: ZooKeeperError }))!
  t.is(effect, 'done')
  t.regex(message, /^multi \/value: ConnectionLoss; it took effect/)
})

for (const isLost of [true, false])
  test(`COUNTER-13, COUNTER-15: if ${isLost ? 'a request' : 'an answer'} is lost, and the session too, a client finds out what can be known`, async (t) => {
    await using server = await startServer()
    await using relay = await Relay.to(server.port)
    // The write is the first request, because the client needn't read an ACL.
    await using client = await connect(relay.address, { recipeAcl: openAcl })
    await using other = await connect(server.address)
    for (const path of ['/value', '/jobs']) await other.create(path)
    const jobs = async (): Promise<number> =>
      (await other.getChildren('/jobs')).children.filter((name) => name.startsWith('item-')).length
    const lock = await client.lock('/lock')
    relay.isSilent = isLost || 'answers'
    const outcomes = Promise.allSettled([
      lock.multi([{ setData: '/value', data: 'new' }]),
      client.queue('/jobs').put('tea'),
    ])
    if (isLost) for (let turn = 0; turn < 20; turn++) await new Promise(setImmediate)
    else while ((await jobs()) === 0);
    relay.isSilent = true
    await (await connect(server.address, { session: client.session })).close()
    relay.isSilent = false
    relay.cut()
    const told = (await outcomes).map(
      (outcome) => 'reason' in outcome && (outcome.reason as ZooKeeperError).effect,
    )
    t.deepEqual(told, isLost ? ['none', false] : ['unknown', 'unknown'])
    t.is(await jobs(), 1)
  })

test('refused writes leave no marks, and a release waits for the writes before it', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const lock = await client.lock('/lock')
  for (let count = 0; count < 5; count++)
    await t.throwsAsync(lock.multi([{ delete: '/nothing' }]), { message: /NoNode/ })
  const writes = ['/a', '/b', '/c'].map((create) => lock.multi([{ create }]))
  await lock.release()
  t.is((await Promise.all(writes)).length, 3)
  await client.delete('/lock')
  const late = (await t.throwsAsync(lock.multi([{ create: '/d' }]), { instanceOf: ZooKeeperError }))!
  t.deepEqual([late.code, late.effect], ['NoNode', 'none'])
})

test('LOCK-23: writes through a lock leave no znode, beside the lock or in its folder', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await client.create('/jobs/a', '', { parents: true })
  for (const take of ['lock', 'readLock', 'writeLock', 'lead'] as const) {
    const lock = await client[take]('/jobs/a')
    await lock.multi([{ setData: '/jobs/a', data: take }])
    t.is((await client.getChildren('/jobs/a')).children.length, 1)
    const giveUp = new AbortController()
    const aborted = lock.multi([{ setData: '/jobs/a', data: '' }], { signal: giveUp.signal })
    giveUp.abort()
    await t.throwsAsync(aborted, { any: true })
    await lock.release()
    t.deepEqual((await client.getChildren('/jobs/a')).children, [])
    t.deepEqual((await client.getChildren('/jobs')).children, ['a'])
  }
})

/** Its thread stops for longer than its session lives, and then writes at once. */
const pausing = `
  const { parentPort, workerData } = require('node:worker_threads')
  import(workerData.module).then(async ({ connect }) => {
    const client = await connect(workerData.address, { sessionTimeout: 400 })
    const lock = await client.lock('/lock')
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1200)
    const outcomes = await Promise.allSettled([lock.multi([{ create: '/late' }]), client.queue('/jobs').put('x')])
    parentPort.postMessage(outcomes.map(({ reason }) => [reason?.code, reason?.effect]))
    await client.close()
  })
`

test('LOCK-23, COUNTER-13: after a pause longer than the session, no write is left unsure', async (t) => {
  await using server = await startServer({ config: { tickTime: 200 } })
  const module = new URL('../../../src/client/io/connect.js', import.meta.url).href
  const worker = new Worker(pausing, { eval: true, workerData: { module, address: server.address } })
  const [outcomes] = (await once(worker, 'message')) as [unknown]
  t.deepEqual(outcomes, [
    ['NoNode', 'none'],
    [undefined, undefined],
  ])
  await once(worker, 'exit')
})
