/** Cases of requests: their order, and what becomes of those that the end of a connection leaves without an answer. */
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { errorOf } from '../io/adapter.js'
import { clientCases } from '../client-case.js'
import type { ClientStage } from '../client-stage.js'

const read = { op: 'getData', path: '/a', watch: false } as const

/** The requests that name a path, over all connections. */
const requestsOf = (stage: ClientStage, path: string) =>
  stage
    .seen('request')
    .filter(({ message: { request } }) => request && 'path' in request && request.path === path)

/** A read gets its result, or the client reports the lost connection. */
async function expectRead(stage: ClientStage, rule: string, call: number): Promise<void> {
  const answer = await stage.answer(call, 'CLIENT-66')
  if (answer.type === 'result') return
  if (answer.error !== ErrorCode.ConnectionLoss)
    stage.deviates(rule, `the call fails with ${errorOf(answer)}`, ['its result', 'ConnectionLoss'])
  stage.chooses('CLIENT-81', 'reads fail with ConnectionLoss')
}

export const requestCases = clientCases('request-cases.ts', {
  'CLIENT-30: requests are sent in the order of the calls, and answered in it': async (stage) => {
    await stage.start(await stage.door())
    const names = Array.from({ length: 30 }, (_, at) => `/n${at}`)
    const calls = names.map((path) => stage.adapter.call({ op: 'create', path, data: '', ephemeral: false }))
    for (const call of calls) await stage.answer(call, 'CLIENT-66')
    const sent = names.map((path) => requestsOf(stage, path)[0]!.at)
    if (!isSorted(sent))
      stage.deviates('CLIENT-30', 'the creates arrive in another order', ['the order of the calls'])
    const told = stage.adapter.told.flatMap((each) => (each.type === 'answer' ? [each.id] : []))
    if (!isSorted(told))
      stage.deviates('CLIENT-30', 'the results come in another order', ['the order of the calls'])
  },

  'CLIENT-32: a read without an answer is sent again, or fails with ConnectionLoss': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    const { latest } = stage
    door.next('reply', () => 'cut')
    const call = stage.adapter.call(read)
    await stage.until('CLIENT-66', 'the client sends the request', () => latest.endedAt)
    await expectRead(stage, 'CLIENT-32', call)
  },

  'CLIENT-31: a call without a connection waits for the next one, or fails with ConnectionLoss': async (
    stage,
  ) => {
    const door = await stage.door()
    await stage.start(door)
    door.refuse()
    door.cut()
    await stage.pause(500)
    const call = stage.adapter.call(read)
    await stage.pause(500)
    await door.open()
    await expectRead(stage, 'CLIENT-31', call)
  },

  'CLIENT-33: a write without an answer fails with ConnectionLoss, and is not repeated': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    const { latest } = stage
    door.next('reply', () => 'cut')
    const call = stage.adapter.call({ op: 'create', path: '/lost', data: '', ephemeral: false })
    await stage.until('CLIENT-66', 'the client sends the request', () => latest.endedAt)
    const answer = await stage.answer(call, 'CLIENT-33')
    await stage.eventually(read, 'CLIENT-66')
    if (requestsOf(stage, '/lost').length > 1)
      stage.deviates('CLIENT-33', 'the client sends the create again', ['it is sent once'])
    if (answer.type === 'result')
      return stage.deviates('CLIENT-33', 'the call succeeds, though its answer got lost', ['ConnectionLoss'])
    if (answer.error !== ErrorCode.ConnectionLoss)
      stage.deviates('CLIENT-33', `the call fails with ${errorOf(answer)}`, ['ConnectionLoss'])
  },

  'CLIENT-34: a write that waited while the session ended has no effect in the next one': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    door.refuse()
    door.cut()
    await stage.pause(500)
    const call = stage.adapter.call({ op: 'create', path: '/mine', data: '', ephemeral: true })
    await stage.expireSession()
    await door.open()
    const answer = await stage.answer(call, 'CLIENT-34')
    if (answer.type === 'result')
      stage.deviates('CLIENT-34', 'the create takes effect in the next session', ['SessionExpired'])
  },

  'CLIENT-37: xids continue on the next connection': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    await stage.expect(read, 'CLIENT-66')
    const last = Math.max(...stage.seen('request').map(({ message: { xid } }) => xid))
    door.cut()
    await stage.eventually(read, 'CLIENT-66')
    const next = requestsOf(stage, '/a').at(-1)!.message.xid
    if (next <= last) stage.deviates('CLIENT-37', `the next request has xid ${next}`, [`one above ${last}`])
  },
})

const isSorted = (numbers: readonly number[]): boolean =>
  numbers.every((each, at) => at === 0 || numbers[at - 1]! <= each)
