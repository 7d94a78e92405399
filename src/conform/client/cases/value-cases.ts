/** Test cases of `zoospec conform client` for each call on a healthy server, and for boundary values such as zxids above 2^53. */
import { ErrorCode, Perms } from '../../../../spec/vocabulary/index.js'
import { SkippedCase } from '../../suite/scripted-cases.js'
import { type Call, create, exists, getChildren, getData } from '../calls.js'
import { clientCases } from '../client-case.js'
import type { ClientStage } from '../client-stage.js'
import { isAdapterAtNull } from '../oracle/call-meaning.js'
import { watchAll } from './watch-cases.js'

const setData = (path: string, data: string): Call => ({ op: 'setData', path, data })
const remove = (path: string): Call => ({ op: 'delete', path })

/** Far above 2^53, where a double has no odd numbers. Each half has its highest usable bit set. */
export const highZxids = 0x7654_3210_8765_4321n

/** The client sets watches, and connects again twice: with and without a change in between. */
async function continueSession(stage: ClientStage): Promise<void> {
  const proxy = await stage.proxy()
  await stage.start(proxy)
  await watchAll(stage)
  const other = await stage.other()
  proxy.cut()
  await stage.eventually(exists('/'), 'CLIENT-66')
  proxy.close()
  await other.setData('/a', 'two')
  await proxy.open()
  await stage.eventually(getData('/a'), 'CLIENT-66')
}

export const valueCases = clientCases('value-cases.ts', {
  'CLIENT-29, CLIENT-44: each call is sent with its arguments, and gets the result of its reply': async (
    stage,
  ) => {
    await stage.start(await stage.proxy())
    const reads = [exists('/a/b'), getData('/a/b'), getChildren('/a'), getChildren('/')]
    await stage.perform('CLIENT-44', create('/a/b', 'two'), create('/a/c', 'three', true), ...reads)
    await stage.perform('CLIENT-44', setData('/a/b', 'four'), setData('/a/b', 'five'), ...reads)
    await stage.perform('CLIENT-44', remove('/a/b'), remove('/a/c'), ...reads)
  },

  'CLIENT-44: each common error reaches the application': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    const acl = [{ perms: Perms.ALL, id: { scheme: 'ip', id: '192.0.2.1' } }]
    await (await stage.other()).create('/locked', '', { acl })
    const calls = (path: string) => [
      getData(path),
      getChildren(path),
      setData(path, 'x'),
      create(`${path}/c`),
    ]
    await stage.perform('CLIENT-44', ...calls('/none'), remove('/none'), ...calls('/locked'), create('/a'))
    await stage.perform('CLIENT-44', create('/a/own', '', true), create('/a/own/c'), remove('/a'))
    // These take another configuration or another release. The calls fail anyway, so the tree agrees with the errors.
    const { NoAuth, BadVersion, InvalidACL, BadArguments } = ErrorCode
    const others = [
      [exists('/locked'), NoAuth],
      [setData('/none', 'y'), BadVersion],
      [create('/locked'), InvalidACL],
      [create('/a'), BadArguments],
    ] as const
    for (const [call, err] of others) {
      proxy.nextOfCall('reply', ({ message: { reply } }) => ({ xid: reply.xid, zxid: reply.zxid, err }))
      await stage.perform('CLIENT-44', call)
    }
  },

  'WIRE-10, CLIENT-29: names and data outside ASCII are UTF-8': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    const path = '/a/größe 日本'
    await stage.perform(
      'WIRE-10',
      create(path, 'é 語 🐘'),
      getData(path),
      getChildren('/a'),
      setData(path, ' ü '),
    )
    await stage.perform('WIRE-10', getData(path, true), create('/a/€'), exists('/a/€', true), remove('/a/€'))
    proxy.cut()
    await stage.eventually(getData(path), 'WIRE-10')
  },

  'WIRE-10, CLIENT-29: empty data stays empty': async (stage) => {
    await stage.start(await stage.proxy())
    await stage.perform(
      'WIRE-10',
      create('/b', ''),
      getData('/b'),
      setData('/a', ''),
      getData('/a'),
      getChildren('/a'),
    )
  },

  'WIRE-10, CLIENT-44: null data is read': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    await stage.perform('CLIENT-66', create('/b', ''))
    proxy.nextOfCall('reply', ({ message: { reply } }) =>
      reply.result?.op === 'getData' ? { ...reply, result: { ...reply.result, data: null } } : 'pass',
    )
    const { latest } = stage
    const call = stage.adapter.call(getData('/b'))
    await stage.perform('WIRE-10', exists('/b'))
    if (latest.endedAt !== undefined)
      stage.deviates('WIRE-10', 'closed', 'the client ends the connection', ['a buffer of length -1 is null'])
    await stage.soon(() => stage.adapter.answerTo(call) && true, 1000)
    const answer = stage.adapter.answerTo(call)
    if (answer === undefined || isAdapterAtNull(answer))
      throw new SkippedCase('the adapter has no result for null data')
  },

  'WIRE-16, CLIENT-29: data of a million bytes is written and read': async (stage) => {
    await stage.start(await stage.proxy())
    const data = Array.from({ length: 125_000 }, (_, at) => String(at).padStart(8, '.')).join('')
    const padding = stage.adapter.call({ op: 'padding', padding: data })
    await stage.soon(
      () => ((stage.adapter.answerTo(padding) ?? stage.adapter.ending) === undefined ? undefined : true),
      stage.options.replyTimeout,
    )
    if (stage.adapter.answerTo(padding) === undefined || stage.adapter.garbledLine !== undefined)
      throw new SkippedCase("the adapter doesn't read long lines")
    await stage.perform('WIRE-16', create('/b', data), getData('/b'), setData('/a', data), getData('/a'))
  },

  'CLIENT-13, WATCHER-60: zxids above 2^53 are kept exactly': async (stage) => {
    stage.values.zxidOffset = highZxids
    await continueSession(stage)
  },

  'CLIENT-13, CLIENT-14: a negative, odd session id and a password with zero bytes are kept exactly': async (
    stage,
  ) => {
    stage.values.hasAwkwardSessions = true
    await continueSession(stage)
  },
})
