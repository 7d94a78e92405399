/** The client's recipes with 100 and with 10,000 items or members. */
import { CreateMode } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/io/connect.js'
import { create, inMultis, type Row, send, type Size, type Step, times } from './sizes.js'

type Work = (client: Client, n: number) => Promise<unknown>

/** Replaces `/r` by a folder with these znodes. They stand for clients that hold or wait. */
const fill =
  (prefix: string, folder = '/r', mode: number = CreateMode.persistentSequential): Step =>
  async (server, n) => {
    const client = await server.client()
    if ((await client.exists('/r')) !== null) await client.delete('/r', { recursive: true })
    await client.create(folder, '', { parents: true })
    await send(() => inMultis(n, () => create(`${folder}/${prefix}`, mode)))(server, n)
  }

const row = (name: string, detail: string, before: Step, work: Work): Row => ({
  subject: `recipe ${name}`,
  detail,
  before,
  work: async (server, n) => work(await server.client(), n),
})

const empty: Step = (server) => fill('')(server, 0)

async function repeat(n: number, call: () => Promise<unknown>): Promise<void> {
  for (let at = 0; at < n; at++) await call()
}

async function firstOf(loop: AsyncGenerator<unknown, void>): Promise<void> {
  await loop.next()
  await loop.return()
}

export const recipeSizes: readonly Size[] = [
  {
    name: 'items',
    n: 100,
    factor: 100,
    includesClient: true,
    rows: [
      row('queue.put', 'all', empty, (client, n) => repeat(n, () => client.queue('/r').put('x'))),
      row('queue.take', 'all', fill('item-'), (client, n) =>
        repeat(n, async () => (await client.queue('/r').take()).finish()),
      ),
      row('topic.publish', 'all, then read', empty, async (client, n) => {
        const events = await client.topic('/r').subscribe()
        await repeat(n, () => client.topic('/r').publish('x'))
        await repeat(n, () => events.next())
        await events.return()
      }),
      row('topic.clean', 'all', fill('event-'), (client) => client.topic('/r').clean()),
      row('counter.add', 'all', empty, (client, n) => repeat(n, () => client.counter('/r/n').add())),
      row('tree', 'load', fill('znode-'), async (client) => (await client.tree('/r')).close()),
    ],
  },
  {
    name: 'members',
    n: 100,
    factor: 100,
    includesClient: true,
    rows: [
      row('join', 'all, then leave', empty, async (client, n) => {
        const members = await Promise.all(times(n, (at) => client.join('/r', `m${at}`)))
        await Promise.all(members.map((member) => member.leave()))
      }),
      row('members', 'load', fill('m-', '/r', CreateMode.ephemeralSequential), (client) =>
        firstOf(client.members('/r')),
      ),
      row('readLock', 'one more', fill('__READ__'), async (client) =>
        (await client.readLock('/r')).release(),
      ),
      row('tryLock', 'one more', fill('lock-'), (client) => client.tryLock('/r')),
      row('contenders', 'list', fill('lock-'), (client) => client.contenders('/r')),
      row('leader', 'find', fill('latch-'), (client) => firstOf(client.leader('/r'))),
      row('semaphore', 'one more', fill('lease-', '/r/leases'), async (client, n) =>
        (await client.semaphore('/r', n + 1)).release(),
      ),
      row('barrier', 'the last one', fill('_c_m-member-'), (client, n) => client.barrier('/r', n + 1)),
    ],
  },
  {
    name: 'watching clients',
    n: 20,
    includesClient: true,
    rows: [
      {
        subject: 'recipe watchData',
        detail: 'each creates a child',
        before: empty,
        async work(server, n) {
          const clients = await Promise.all(times(n, () => server.connectClient()))
          await Promise.all(clients.map((client) => client.watchData('/r').next()))
          await Promise.all(clients.map((client, at) => client.create(`/r/${at}`)))
          await Promise.all(clients.map((client) => client.close()))
        },
      },
    ],
  },
]
