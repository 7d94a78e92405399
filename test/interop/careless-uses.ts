/** Uses of the client, one for each thing that it can do. */
import type { Random } from '../../src/base/random/random.js'
import type { Client } from '../../src/client/io/connect.js'

export type Use = (client: Client, call: { readonly signal: AbortSignal }, random: Random) => Promise<unknown>

const entry = { create: '/log/', data: '', options: { sequential: true } } as const

/** Begins a loop, and leaves it. */
async function first(loop: AsyncGenerator): Promise<void> {
  await loop.next()
  await loop.return(undefined)
}

async function all(loop: AsyncGenerator): Promise<void> {
  while ((await loop.next()).done !== true);
}

/** Each makes an object of its own, as careless applications do. Some wait until they are given up. */
export const carelessUses: Readonly<Record<string, Use>> = {
  add: (client, call) => client.counter('/hits').add(1, call),
  set: (client, call, random) => client.counter(`/users/${random.below(20)}`).set(7, call),
  put: (client, call) => client.queue('/jobs').put('', call),
  async take(client, call, random) {
    const item = await client.queue('/jobs').take(call)
    if (random.below(8) > 0) await item.finish(call)
    await item.release(call)
  },
  publish: (client, call) => client.topic('/news').publish('', call),
  subscribe: async (client, call) => first(await client.topic('/news').subscribe(call)),
  clean: (client, call) => client.topic('/news').clean(call),
  async lock(client, call) {
    const lock = await client.lock('/lock', call)
    try {
      await lock.multi([entry], call)
    } finally {
      await lock.release(call)
    }
  },
  tryLock: async (client, call) => (await client.tryLock('/lock', call))?.release(call),
  readLock: async (client, call) => (await client.readLock('/shared', call)).release(call),
  writeLock: async (client, call) => (await client.writeLock('/shared', call)).release(call),
  async lead(client, call) {
    const lead = await client.lead('/leader', 'me', call)
    try {
      await client.queue('/jobs').put('', { ...call, lock: lead })
    } finally {
      await lead.release(call)
    }
  },
  semaphore: async (client, call) => (await client.semaphore('/places', 2, call)).release(call),
  barrier: async (client, call) => (await client.barrier('/barrier', 2, call)).release(call),
  async join(client, call, random) {
    const member = await client.join('/group', `${process.pid}-${random.word()}`, '', call)
    await member.leave(call)
  },
  members: (client, call) => first(client.members('/group', call)),
  leader: (client, call) => first(client.leader('/leader', call)),
  watchData: (client, call) => first(client.watchData('/hits', call)),
  watchChildren: (client, call) => all(client.watchChildren('/jobs', call)),
  watch: (client, call) => all(client.watch('/', { ...call, recursive: true })),
  tree: async (client, call) => (await client.tree('/group', call)).close(),
  retry: (client, call) =>
    client.retry(
      (options) => client.create(entry.create, '', { ...options, ephemeral: false, sequential: true }),
      call,
    ),
  'delete all': (client, call) => client.delete('/log', { ...call, recursive: true }),
  create: (client, call) => client.create(`/log/${process.pid}/a/b`, '', { ...call, parents: true }),
}
