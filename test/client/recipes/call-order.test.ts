/** CLIENT-30, CLIENT-62: random programs make calls of all recipes without waiting, and they take effect in their order. */
import test from 'ava'
import * as fc from 'fast-check'
import { type Client, connect, type Held, ZooKeeperError } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { Relay } from '../../support/relay.js'

const entry = (data: string) => ({ create: '/log/n-', data, options: { sequential: true } })

/** A call, and a read that shows its effect. */
interface PreparedCall {
  call(data: string): Promise<unknown>
  isDone(data: string): Promise<boolean>
}

/** The data of a folder's sequential znodes in their order, as they are when it is called. */
async function entriesIn(client: Client, folder: string): Promise<readonly string[]> {
  const names = (await client.getChildren(folder)).children.filter((name) => /^(n|item|event)-/.test(name))
  return Promise.all(names.map(async (name) => (await client.getData(`${folder}/${name}`)).data.toString()))
}

const logging = (client: Client, call: PreparedCall['call']): PreparedCall => ({
  call,
  isDone: async (data) => (await entriesIn(client, '/log')).includes(data),
})

const through =
  (take: 'lock' | 'readLock' | 'writeLock' | 'lead') => async (client: Client, path: string) => {
    const lock = await client[take](path)
    return logging(client, (data) => lock.multi([entry(data)]))
  }

const ending = (client: Client, folder: string, name: RegExp, call: () => Promise<void>): PreparedCall => ({
  call,
  isDone: async () => !(await client.getChildren(folder)).children.some((child) => name.test(child)),
})

const released = (client: Client, folder: string, held: Held): PreparedCall =>
  ending(client, folder, /-(lock|latch|lease|member)-|^claim-/, () => held.release())

async function taken(client: Client, path: string) {
  await client.queue(path).put('')
  return client.queue(path).take()
}

const writes = [
  async (client: Client) => logging(client, (data) => client.multi([entry(data)])),
  ...(['lock', 'readLock', 'writeLock', 'lead'] as const).map(through),
]

const singleRequests: readonly ((client: Client, path: string) => Promise<PreparedCall>)[] = [
  ...writes,
  async (client, path) => released(client, path, await client.lock(path)),
  async (client, path) => released(client, path, await client.lead(path)),
  async (client, path) => released(client, `${path}/leases`, await client.semaphore(path, 1)),
  async (client, path) => released(client, path, await client.barrier(path, 1)),
  async (client, path) => released(client, path, await taken(client, path)),
  async (client, path) => {
    const item = await taken(client, path)
    return ending(client, path, /^item-/, () => item.finish())
  },
]

let programs = 0

/** A client with a root of its own. */
async function newClient(address: string): Promise<Client> {
  const client = (await connect(address)).at(`/program-${++programs}`)
  await client.create('/log', '', { parents: true })
  return client
}

test('CLIENT-30: a read shows the calls before it and none after it, and close overtakes none', async (t) => {
  await using server = await startServer()
  await using other = await connect(server.address)
  const program = fc.array(fc.constantFrom(...singleRequests), { minLength: 1, maxLength: 8 })
  const property = fc.property(program, async (kinds) => {
    const client = await newClient(server.address)
    const steps = await Promise.all(kinds.map((prepare, at) => prepare(client, `/${at}`)))
    const lock = await client.lock('/last')
    const seen = steps.map((step, at) =>
      Promise.all([step.isDone(`${at}`), step.call(`${at}`), step.isDone(`${at}`)]),
    )
    for (const [before, , after] of await Promise.all(seen)) t.deepEqual([before, after], [false, true])
    await Promise.all([lock.multi([entry('last')]), client.close()])
    t.is((await entriesIn(other, `${client.chroot}/log`)).at(-1), 'last')
  })
  await fc.assert(property, { numRuns: 20 })
})

test('CLIENT-61, CLIENT-62: writes through locks keep their place when connections are lost', async (t) => {
  await using server = await startServer()
  await using relay = await Relay.to(server.port)
  const fault = fc.constantFrom(null, null, true, 'answers' as const)
  const program = fc.array(fc.tuple(fc.constantFrom(...writes), fault), { minLength: 2, maxLength: 6 })
  const property = fc.property(program, async (kinds) => {
    await using client = await newClient(relay.address)
    const steps = await Promise.all(kinds.map(([prepare], at) => prepare(client, `/${at}`)))
    const outcomes: Promise<string | null>[] = []
    for (const [at, [prepare, silence]] of kinds.entries()) {
      relay.isSilent = silence ?? false
      const unlessPlain = (error: unknown): null => {
        t.true(prepare === writes[0] && error instanceof ZooKeeperError, String(error))
        return null
      }
      outcomes.push(steps[at]!.call(`${at}`).then(() => `${at}`, unlessPlain))
      if (silence === null) continue
      for (let turn = 0; turn < 10; turn++) await new Promise(setImmediate)
      relay.cut()
      relay.isSilent = false
      for (let turn = 0; turn < 10; turn++) await new Promise(setImmediate)
    }
    const done = (await Promise.all(outcomes)).filter((data) => data !== null)
    const log = await entriesIn(client, '/log')
    t.deepEqual(log, [...new Set([...log, ...done])].sort())
  })
  await fc.assert(property, { numRuns: 12 })
})

test('calls of several requests keep their order for one queue, topic, counter or member', async (t) => {
  await using server = await startServer()
  const program = fc.array(fc.constantFrom('put', 'publish', 'set', 'setData'), { maxLength: 12 })
  const property = fc.property(program, async (kinds) => {
    await using client = await newClient(server.address)
    const member = await client.join('/group', 'one')
    const calls = {
      put: (at: number) => client.queue('/put').put(`${at}`),
      publish: (at: number) => client.topic('/publish').publish(`${at}`),
      set: (at: number) => client.counter('/set').set(at),
      setData: (at: number) => member.setData(`${at}`),
    }
    const all = [...kinds, ...(Object.keys(calls) as typeof kinds)]
    await Promise.all(all.map((kind, at) => calls[kind](at)))
    for (const name of ['put', 'publish'])
      t.deepEqual(
        await entriesIn(client, `/${name}`),
        all.flatMap((kind, at) => (kind === name ? [`${at}`] : [])),
      )
    t.is(await client.counter('/set').get(), BigInt(all.lastIndexOf('set')))
    t.is((await client.getData('/group/one')).data.toString(), `${all.lastIndexOf('setData')}`)
    // The release doesn't overtake a write that depends on the lock.
    const lock = await client.lock('/lock')
    await Promise.all([client.queue('/put').put('last', { lock }), lock.release()])
  })
  await fc.assert(property, { numRuns: 10 })
})
