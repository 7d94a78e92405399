/** Test cases of `zoospec conform client` for the order of requests, and for requests in flight when a connection is lost. */
import { create, exists, getChildren, getData, isLost } from '../calls.js'
import { clientCases } from '../client-case.js'
import type { ClientStage } from '../client-stage.js'

const read = getData('/a')

/** A read gets its result, or the client reports the lost connection. */
async function expectRead(stage: ClientStage, call: number): Promise<void> {
  const answer = await stage.answer(call, 'CLIENT-66')
  if (isLost(answer)) stage.chooses('CLIENT-81', 'reads fail with ConnectionLoss')
}

export const requestCases = clientCases('request-cases.ts', {
  'CLIENT-30: requests are sent in the order of the calls, and answered in it': async (stage) => {
    await stage.start(await stage.proxy())
    const names = Array.from({ length: 30 }, (_, at) => `/n${at}`)
    const calls = names.map((path) => stage.adapter.call(create(path)))
    for (const call of calls) await stage.answer(call, 'CLIENT-66')
    const told = stage.adapter.told.flatMap((each) => (each.type === 'answer' ? [each.id] : []))
    if (told.some((id, at) => at > 0 && id < told[at - 1]!))
      stage.deviates('CLIENT-30', 'results-reordered', 'the results come in another order', [
        'the order of the calls',
      ])
  },

  'CLIENT-30: calls that have waited for a connection are sent in their order': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    proxy.nextOfCall('reply', () => 'hold')
    const calls = [getData('/a'), getChildren('/a'), exists('/b')].map((call) => stage.adapter.call(call))
    await stage.until(
      'CLIENT-66',
      'no-request',
      'the client sends the request',
      () => stage.latest.isHolding || undefined,
    )
    await stage.duringHandshake(proxy, () => {
      for (const call of [create('/b'), exists('/b'), create('/b/c'), getChildren('/b')])
        calls.push(stage.adapter.call(call))
    })
    for (const call of calls) await stage.answer(call)
  },

  'CLIENT-32: a read without an answer is sent again, or fails with ConnectionLoss': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    for (const each of [read, exists('/a'), getChildren('/')]) {
      await stage.eventually(exists('/'), 'CLIENT-66')
      const { latest } = stage
      proxy.nextOfCall('reply', () => 'cut')
      const call = stage.adapter.call(each)
      await stage.until('CLIENT-66', 'no-request', 'the client sends the request', () => latest.endedAt)
      await expectRead(stage, call)
    }
  },

  'CLIENT-31: a call without a connection waits for the next one, or fails with ConnectionLoss': async (
    stage,
  ) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    proxy.refuse()
    proxy.cut()
    await stage.pause(500)
    const call = stage.adapter.call(read)
    await stage.pause(500)
    await proxy.open()
    await expectRead(stage, call)
  },

  'CLIENT-33: a write without an answer fails with ConnectionLoss, and is not repeated': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    const { latest } = stage
    proxy.nextOfCall('reply', () => 'cut')
    const call = stage.adapter.call(create('/lost'))
    await stage.until('CLIENT-66', 'no-request', 'the client sends the request', () => latest.endedAt)
    await stage.answer(call, 'CLIENT-33')
    await stage.eventually(read, 'CLIENT-66')
    for (const write of [
      { op: 'setData', path: '/a', data: 'two' },
      { op: 'delete', path: '/lost' },
    ] as const) {
      proxy.nextOfCall('reply', () => 'cut')
      await stage.ask(write, 'CLIENT-33')
      await stage.eventually(read, 'CLIENT-66')
    }
  },

  'CLIENT-34: a write that waited while the session ended has no effect in the next one': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    proxy.refuse()
    proxy.cut()
    await stage.pause(500)
    const call = stage.adapter.call(create('/mine', '', true))
    await stage.expireSession()
    await proxy.open()
    const answer = await stage.answer(call, 'CLIENT-34')
    if (answer.type === 'result')
      stage.deviates('CLIENT-34', 'write-in-next-session', 'the create takes effect in the next session', [
        'SessionExpired',
      ])
  },

  'CLIENT-37: xids continue on the next connection': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    await stage.expect(read, 'CLIENT-66')
    proxy.cut()
    await stage.eventually(exists('/'), 'CLIENT-66')
  },
})
