/** Cases of watches over several connections, and of the identities that come before them. */
import type { Client } from '../../../client/io/connect.js'
import { defaultMaxBuffer } from '../../../core/wire/index.js'
import type { Call } from '../io/adapter.js'
import { SkippedCase } from '../../suite/played-cases.js'
import { clientCases } from '../client-case.js'
import type { ClientStage } from '../client-stage.js'

/** What the application watches, what changes, and the events that report it. */
interface Watched {
  readonly call: Call
  readonly change: (other: Client) => Promise<unknown>
  readonly events: readonly string[]
}

const dataWatch: Watched = {
  call: { op: 'getData', path: '/a', watch: true },
  change: (other) => other.setData('/a', 'two'),
  events: ['NodeDataChanged'],
}
const deletion: Watched = { ...dataWatch, change: (other) => other.delete('/a'), events: ['NodeDeleted'] }
const existWatch: Watched = {
  call: { op: 'exists', path: '/b', watch: true },
  change: (other) => other.create('/b'),
  events: ['NodeCreated'],
}
const childWatch: Watched = {
  call: { op: 'getChildren', path: '/a', watch: true },
  change: (other) => other.create('/a/child'),
  events: ['NodeChildrenChanged'],
}

/** Milliseconds after the client's next answer in which an event must have come. */
const moment = 1000

/** The application hears of the change, or knows that its watches are gone. */
async function expectEvent(
  stage: ClientStage,
  { events }: Watched,
  isOver: () => Promise<unknown>,
): Promise<void> {
  const isTold = () =>
    stage.adapter.told.some((each) => each.type === 'event' && events.includes(each.event)) || undefined
  await isOver()
  if (await stage.soon(isTold, moment)) return
  if (stage.toldStates('Disconnected') === 0)
    stage.deviates('CLIENT-82', 'neither the event nor the lost connection is reported', [
      events.join(' or '),
    ])
  stage.chooses('CLIENT-82', 'watches end with the connection')
}

/** The change happens when the client has connected again. @param rule the one that it violates if it doesn't connect */
async function expectWatchToWork(stage: ClientStage, rule = 'CLIENT-66'): Promise<void> {
  await stage.eventually({ op: 'exists', path: '/', watch: false }, rule)
  await expectEvent(stage, dataWatch, async () => dataWatch.change(await stage.other()))
}

/** The change happens while the client has no connection. */
const missed = (watched: Watched) => async (stage: ClientStage) => {
  const door = await stage.door()
  await stage.start(door)
  const other = await stage.other()
  await stage.expect(watched.call, 'CLIENT-66')
  door.refuse()
  door.cut()
  await watched.change(other)
  await door.open()
  await expectEvent(stage, watched, () =>
    stage.eventually({ op: 'exists', path: '/', watch: false }, 'CLIENT-66'),
  )
}

export const watchCases = clientCases('watch-cases.ts', {
  'CLIENT-41, WATCHER-60: a watch still works on the next connection': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    await stage.expect(dataWatch.call, 'CLIENT-66')
    door.cut()
    await expectWatchToWork(stage)
  },

  'CLIENT-41, WATCHER-60: a watch still works on another server': async (stage) => {
    const server = await stage.server()
    await stage.start(await stage.door(true, server), await stage.door(true, server))
    await stage.expect(dataWatch.call, 'CLIENT-66')
    stage.latest.door.close()
    await expectWatchToWork(stage, 'CLIENT-10')
  },

  'CLIENT-41, WATCHER-60: a watch still works after a restart of the server': async (stage) => {
    await stage.start(await stage.door())
    await stage.expect(dataWatch.call, 'CLIENT-66')
    await stage.restart()
    await expectWatchToWork(stage)
  },

  'CLIENT-42, WATCHER-61: new data that the client has missed is reported': missed(dataWatch),
  'CLIENT-42, WATCHER-61: a deletion that the client has missed is reported': missed(deletion),
  'CLIENT-42, WATCHER-62: a creation that the client has missed is reported': missed(existWatch),
  'CLIENT-42, WATCHER-63: a new child that the client has missed is reported': missed(childWatch),

  'CLIENT-41, WATCHER-60: watches with 1.2 MB of paths are set again': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    const paths = Array.from({ length: 1200 }, (_, at) => `/${String(at).padStart(1000, 'n')}`)
    const calls = paths.map((path) => stage.adapter.call({ op: 'exists', path, watch: true }))
    for (const call of calls) await stage.answer(call)
    let isTooLong = false
    door.decide = (_, frame) => {
      isTooLong ||= frame.length - 4 > defaultMaxBuffer
      return undefined
    }
    const before = stage.welcomes.length
    door.cut()
    await stage.until('CLIENT-66', 'the client connects again', () => stage.welcomes[before])
    // Two answers: some clients set their watches behind the requests that have waited.
    for (let answers = 0; answers < 2 && !isTooLong; answers++) {
      const id = stage.adapter.call({ op: 'exists', path: '/', watch: false })
      await stage.until('CLIENT-66', 'the call is answered', () => isTooLong || stage.adapter.answerTo(id))
    }
    if (isTooLong)
      stage.deviates('WATCHER-60', 'the client sends a request that is longer than jute.maxbuffer', [
        'several shorter ones: a server closes the connection at this one',
      ])
  },

  'CLIENT-43: events are reported in their order, and before a later answer': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    // So many that threads which race are seen to do so.
    const paths = Array.from({ length: 500 }, (_, at) => `/n${at}`)
    const calls = paths.map((path) => stage.adapter.call({ op: 'exists', path, watch: true }))
    for (const call of calls) await stage.answer(call)
    const { latest } = stage
    const before = stage.seen('reply').length
    door.next('notification', () => 'hold')
    await (await stage.other()).multi(paths.map((create) => ({ create })))
    const id = stage.adapter.call({ op: 'getData', path: '/a', watch: false })
    const isRead = () =>
      stage
        .seen('reply')
        .slice(before)
        .find(({ message: { reply } }) => reply.result?.op === 'getData')
    await stage.until('CLIENT-66', 'the client sends the request', isRead)
    latest.release()
    await stage.answer(id)
    const { told } = stage.adapter
    const answered = told.findIndex((each) => each.type === 'answer' && each.id === id)
    const early = told.slice(0, answered).flatMap((each) => (each.type === 'event' ? [each.path] : []))
    if (early.some((path, at) => path !== paths[at]))
      stage.deviates('CLIENT-43', 'the events come in another order', ['the order in which they arrive'])
    if (early.length < paths.length)
      stage.deviates('CLIENT-43', 'the answer overtakes events', ['all events first'])
  },

  'CLIENT-41: each connection begins with the client’s identities': async (stage) => {
    const door = await stage.door()
    await stage.start(door)
    await stage.expect(dataWatch.call, 'CLIENT-66')
    door.cut()
    await stage.eventually({ op: 'exists', path: '/', watch: false }, 'CLIENT-66')
    if (stage.requests('auth').length === 0) throw new SkippedCase('the adapter gives the client no identity')
    for (const connection of stage.connections) {
      const [first] = stage.seen('request', connection)
      if (first === undefined || first.message.request?.op === 'auth') continue
      const name = first.message.request?.op ?? `operation ${first.message.opcode}`
      stage.deviates('CLIENT-41', `connection ${connection.number} begins with ${name}`, ['auth'])
    }
  },
})
