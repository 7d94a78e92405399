/** Recipes at the end of a folder's counter. */
import { setTimeout as sleep } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { openAcl } from '../../../spec/vocabulary/index.js'
import { type Client, connect } from '../../../src/client/io/connect.js'
import { contendersIn } from '../../../src/client/recipes/contenders.js'
import { start } from '../../support/data-directory.js'
import { temporaryFolder } from '../../support/folders.js'
import { Relay } from '../../support/relay.js'

test('TREE-42, LOCK-12: the order survives the overflow of the numbers', (t) => {
  const numbers = ['-2147483647', '2147483646', '-2147483648', '2147483647']
  const names = numbers.map((number) => `_c_id-lock-${number}`)
  t.deepEqual(contendersIn([...names, 'other', 'lock-1']), [names[1], names[3], names[2], names[0]])
})

test('LOCK-16: a negative number comes after the oldest holder', (t) => {
  const names = ['a-lock-0000000001', 'b-lock--2147483640']
  t.deepEqual(contendersIn(names.toReversed()), names)
})

const usedUp = { code: 'BadArguments', message: /used up its 2147483647 sequence numbers.*delete/ }

/** A server with a folder that has one ordered number left. */
async function withOldFolder(t: ExecutionContext, folder = '/old') {
  const server = await start(temporaryFolder(t), { digestEnabled: false })
  t.teardown(() => server.stop())
  const relay = await Relay.to(server.port)
  t.teardown(() => relay.close())
  const client = await connect(relay.address, { recipeAcl: openAcl })
  t.teardown(() => client.close())
  for (const path of new Set(['/old', folder])) await client.create(path)
  const { tree } = server.core.state
  tree.get(folder)!.creations = 2 ** 31 - 2
  return { client, relay, tree, list: async () => (await client.getChildren(folder)).children }
}

const contenders: Readonly<Record<string, (client: Client) => Promise<unknown>>> = {
  'LOCK-16: a lock': (client) => client.lock('/old'),
  'LOCK-16: a reader’s lock': (client) => client.readLock('/old'),
  'LOCK-16: a leadership': (client) => client.lead('/old'),
  'SEMAPHORE-17: a lease': (client) => client.semaphore('/old', 2),
  'BARRIER-15: a place': (client) => client.barrier('/old', 1),
}

for (const [name, contend] of Object.entries(contenders))
  test(`${name} is refused with the last number or a negative one, and no znode stays`, async (t) => {
    const { client, list } = await withOldFolder(t, name.includes('lease') ? '/old/leases' : '/old')
    await contend(client)
    const before = await list()
    await Promise.all([1, 2, 3].map(() => t.throwsAsync(contend(client), usedUp)))
    t.deepEqual(await list(), before)
  })

test('QUEUE-12, TOPIC-12: the last ordered item is delivered, and later writes fail and leave nothing', async (t) => {
  const { client, list } = await withOldFolder(t)
  const queue = client.queue('/old')
  await queue.put('last')
  t.like(await t.throwsAsync(queue.put('late'), usedUp), { effect: 'none' })
  await client.create('/old/event-', 'of a crashed publisher', { sequential: true })
  t.like(await t.throwsAsync(client.topic('/old').publish('late'), usedUp), { effect: 'none' })
  const item = await queue.take()
  t.is(item.data.toString(), 'last')
  await item.finish()
  t.deepEqual(await list(), [])
})

test('QUEUE-12: a lost answer does not hide that the numbers are used up', async (t) => {
  const { client, relay, tree, list } = await withOldFolder(t)
  await client.queue('/old').put('last')
  relay.isSilent = 'answers'
  const failed = t.throwsAsync(client.queue('/old').put('late'), usedUp)
  while (tree.get('/old/item-2147483647') === undefined) await sleep(5)
  relay.isSilent = false
  relay.cut()
  t.like(await failed, { effect: 'unknown' })
  t.deepEqual(await list(), ['item-2147483646'])
})
