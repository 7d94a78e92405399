/** Test cases of `zoospec conform client` for watches, also across reconnections. After each case, `fire-watches.ts` triggers the remaining ones. */
import type { Client } from '../../../client/io/connect.js'
import { SkippedCase } from '../../suite/scripted-cases.js'
import { type Call, create, exists, getChildren, getData } from '../calls.js'
import { clientCases } from '../client-case.js'
import type { ClientStage } from '../client-stage.js'
import type { FaultProxy } from '../io/fault-proxy.js'

const probe = exists('/')

/** Sets a watch of each kind, and one by `exists` on a znode that exists. */
export async function watchAll(stage: ClientStage): Promise<void> {
  await stage.perform('CLIENT-66', create('/parent'), create('/there'))
  await stage.perform(
    'CLIENT-66',
    getData('/a', true),
    exists('/b', true),
    getChildren('/parent', true),
    exists('/there', true),
  )
}

/** The change happens while the client has no connection. */
const missed = (watch: Call, change: (other: Client) => Promise<unknown>) => async (stage: ClientStage) => {
  const proxy = await stage.proxy()
  await stage.start(proxy)
  const other = await stage.other()
  await stage.expect(watch, 'CLIENT-66')
  proxy.close()
  await change(other)
  await proxy.open()
  await stage.reconnected()
}

export const watchCases = clientCases('watch-cases.ts', {
  'CLIENT-45: each kind of watch reports the first change that reaches it, once': async (stage) => {
    await stage.start(await stage.proxy())
    const other = await stage.other()
    const changes = [
      () => other.create('/b'),
      () => other.create('/b/c'),
      () => other.setData('/b', 'two'),
      () => other.setData('/b', 'three'),
      () => other.delete('/b/c'),
      () => other.delete('/b'),
    ]
    // Each round has the same changes, so a watch that stays after its event fires again in the next one.
    for (const watch of [exists, getData, getChildren])
      for (const change of changes) {
        await stage.perform('CLIENT-66', watch('/b', true))
        await change()
        await stage.perform('CLIENT-66', probe)
      }
  },

  'CLIENT-45: a change fires only the watches that it reaches': async (stage) => {
    await stage.start(await stage.proxy())
    const other = await stage.other()
    const both = [getData('/a', true), getChildren('/a', true)]
    await stage.perform(
      'CLIENT-66',
      ...both,
      exists('/ab', true),
      getData('/b', true),
      getChildren('/b', true),
    )
    await other.setData('/a', 'two')
    await stage.perform('CLIENT-66', probe, ...both)
    await other.create('/a/c')
    // The failed reads of /b have set no watch.
    await stage.perform(
      'CLIENT-66',
      exists('/b', true),
      create('/b'),
      getChildren('/b', true),
      create('/b/c'),
    )
  },

  'CLIENT-41, WATCHER-60: a watch still works on the next connection': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    await watchAll(stage)
    for (let times = 0; times < 2; times++) {
      proxy.cut()
      await stage.reconnected()
    }
  },

  'CLIENT-41, WATCHER-60: a watch still works on another server': async (stage) => {
    const server = await stage.server()
    await stage.start(await stage.proxy(true, server), await stage.proxy(true, server))
    await watchAll(stage)
    stage.latest.proxy.close()
    await stage.reconnected('CLIENT-10')
  },

  'CLIENT-41, WATCHER-60: a watch still works after a restart of the server': async (stage) => {
    await stage.start(await stage.proxy())
    await watchAll(stage)
    await stage.restart()
    await stage.reconnected()
  },

  'WATCHER-60: only the watches that have not fired are set again': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    await watchAll(stage)
    await stage.perform(
      'CLIENT-66',
      getData('/none', true),
      getChildren('/none', true),
      getChildren('/there', true),
    )
    await stage.perform('CLIENT-66', create('/b'), { op: 'delete', path: '/there' })
    // The last frame is a notification, whose zxid is none that the client has seen.
    await (await stage.other()).create('/parent/c')
    await stage.pause(200)
    proxy.cut()
    await stage.reconnected()
  },

  'CLIENT-41, CLIENT-82: a watch that is not set again never fires': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    await stage.expect(getData('/a', true), 'CLIENT-66')
    proxy.cut()
    await stage.reconnected()
    await stage.expect(getData('/a', true), 'CLIENT-66')
  },

  'CLIENT-42, WATCHER-61: new data that the client has missed is reported': missed(
    getData('/a', true),
    (other) => other.setData('/a', 'two'),
  ),
  'CLIENT-42, WATCHER-61: a deletion that the client has missed is reported': missed(
    getData('/a', true),
    (other) => other.delete('/a'),
  ),
  'CLIENT-42, WATCHER-62: a creation that the client has missed is reported': missed(
    exists('/b', true),
    (other) => other.create('/b'),
  ),
  'CLIENT-42, WATCHER-63: a new child that the client has missed is reported': missed(
    getChildren('/a', true),
    (other) => other.create('/a/child'),
  ),

  'CLIENT-41, WATCHER-60: watches with 1.2 MB of paths are set again': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    const paths = Array.from({ length: 1200 }, (_, at) => `/${String(at).padEnd(1000, 'n')}`)
    const calls = paths.map((path) => stage.adapter.call(exists(path, true)))
    for (const call of calls) await stage.answer(call)
    proxy.cut()
    await stage.reconnected()
  },

  'CLIENT-43: events are reported in their order, and before a later answer': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    // With this many paths, a race between threads shows.
    const paths = Array.from({ length: 500 }, (_, at) => `/n${at}`)
    const calls = paths.map((path) => stage.adapter.call(exists(path, true)))
    for (const call of calls) await stage.answer(call)
    const { latest } = stage
    const before = stage.seen('reply').length
    proxy.next('notification', () => 'hold')
    await (await stage.other()).multi(paths.map((create) => ({ create })))
    const id = stage.adapter.call(getData('/a'))
    const isRead = () =>
      stage
        .seen('reply')
        .slice(before)
        .find(({ message: { reply } }) => reply.result?.op === 'getData')
    await stage.until('CLIENT-66', 'no-request', 'the client sends the request', isRead)
    latest.release()
    await stage.answer(id)
    const { told } = stage.adapter
    const answered = told.findIndex((each) => each.type === 'answer' && each.id === id)
    const early = told.slice(0, answered).flatMap((each) => (each.type === 'event' ? [each.path] : []))
    if (early.some((path, at) => path !== paths[at]))
      stage.deviates('CLIENT-43', 'events-reordered', 'the events come in another order', [
        'the order in which they arrive',
      ])
    if (early.length < paths.length)
      stage.deviates('CLIENT-43', 'answer-overtakes-events', 'the answer overtakes events', [
        'all events first',
      ])
  },

  'CLIENT-41: each connection begins with the client’s identities': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    if (stage.requests('auth').length === 0) throw new SkippedCase('the adapter gives the client no identity')
    await reconnectWithCall(stage, proxy)
  },

  'CLIENT-41: watches are set again before the calls that have waited': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    await watchAll(stage)
    await reconnectWithCall(stage, proxy)
  },
})

/** One call waits for the handshake, and one for the TCP connection: clients prepare a connection at either moment. */
async function reconnectWithCall(stage: ClientStage, proxy: FaultProxy): Promise<void> {
  await stage.duringHandshake(proxy, () => stage.adapter.call(getData('/a')))
  await stage.reconnected()
  proxy.close()
  await stage.pause(200)
  stage.adapter.call(getData('/a'))
  await stage.pause(200)
  await proxy.open()
  await stage.reconnected()
}
