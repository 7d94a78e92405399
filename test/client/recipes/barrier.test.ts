/** Clients that pass a double barrier on a server. */
import test from 'ava'
import { enterBarrier } from '../../../src/client/recipes/barrier.js'
import type { RecipeClient } from '../../../src/client/recipes/recipe-client.js'
import { connect } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { Relay } from '../../support/relay.js'

test('BARRIER-11, BARRIER-21: clients get in and out together, three times', async (t) => {
  await using server = await startServer()
  const clients = await Promise.all([1, 2, 3].map(() => connect(server.address)))
  const story: string[] = []
  await Promise.all(
    clients.map(async (client) => {
      for (let round = 1; round <= 3; round++) {
        story.push(`come ${round}`)
        const place = await client.barrier('/start', 3)
        story.push(`in ${round}`)
        await place.release()
        story.push(`out ${round}`)
      }
    }),
  )
  const at = (what: string): readonly number[] => story.flatMap((line, turn) => (line === what ? [turn] : []))
  for (const round of [1, 2, 3]) {
    t.true(Math.min(...at(`in ${round}`)) > Math.max(...at(`come ${round}`)), story.join(', '))
    t.true(Math.min(...at(`out ${round}`)) > Math.max(...at(`in ${round}`)), story.join(', '))
  }
  t.deepEqual((await clients[0]!.getChildren('/start')).children, [])
  await Promise.all(clients.map((client) => client.close()))
})

test('BARRIER-13: a client that stops waiting is not counted', async (t) => {
  await using server = await startServer()
  const [one, two, three] = await Promise.all([1, 2, 3].map(() => connect(server.address)))
  await t.throwsAsync(one!.barrier('/start', 2, { signal: AbortSignal.timeout(50) }), { any: true })
  const place = two!.barrier('/start', 2)
  await t.throwsAsync(three!.barrier('/start', 0), { message: /a whole number from 1, not 0/ })
  t.truthy(await Promise.all([place, three!.barrier('/start', 2)]))
  await Promise.all([one!, two!, three!].map((client) => client.close()))
})

test('BARRIER-13: a client that stops waiting as the barrier opens leaves no gate', async (t) => {
  await using server = await startServer()
  const clients = await Promise.all([1, 2].map(() => connect(server.address)))
  const ending = new AbortController()
  const ids = ['a', 'b']
  const stopped = clients.map((client) => {
    const stopsAtOnce = new Proxy(client, {
      get(target, name) {
        if (name === 'multi') queueMicrotask(() => ending.abort())
        const value = Reflect.get(target, name) as unknown
        return typeof value === 'function' ? value.bind(target) : value
      },
    })
    return enterBarrier(stopsAtOnce as unknown as RecipeClient, '/start', 2, () => ids.pop()!, ending)
  })
  await Promise.all(stopped.map((each) => t.throwsAsync(each, { any: true })))
  for await (const children of clients[0]!.watchChildren('/start')) if (children?.length === 0) break
  const { stat } = await clients[0]!.getChildren('/start')
  t.is(stat.cversion, 6, 'two members and a gate came and went')
  await Promise.all(clients.map((client) => client.close()))
})

test('BARRIER-22: the gate of a group whose sessions have all ended goes with the next', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await client.multi([{ create: '/start' }, { create: '/start/gate-0000000000' }])
  await client.create('/start/x-member-', '', { ephemeral: true, sequential: true })
  await client.delete('/start/x-member-0000000001')
  await (await client.barrier('/start', 1)).release()
  t.deepEqual((await client.getChildren('/start')).children, [])
})

test('BARRIER-22, BARRIER-32: a client deletes the empty gate again if the request is lost', async (t) => {
  await using server = await startServer()
  await using relay = await Relay.to(server.port)
  await using client = await connect(relay.address)
  let gateDeletions = 0
  const losesFirstDeletion = new Proxy(client, {
    get(target, name) {
      if (name === 'delete')
        return (path: string) => {
          if (path.includes('/gate-') && ++gateDeletions === 1) void relay.lose('everything', 20)
          return target.delete(path)
        }
      const value = Reflect.get(target, name) as unknown
      return typeof value === 'function' ? value.bind(target) : value
    },
  })
  const place = await enterBarrier(losesFirstDeletion as unknown as RecipeClient, '/start', 1, () => 'a')
  await place.release({ signal: AbortSignal.timeout(10_000) })
  t.is(gateDeletions, 2)
  t.deepEqual((await client.getChildren('/start')).children, [])
})
