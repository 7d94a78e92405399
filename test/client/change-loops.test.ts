/** Loops over changes without a server: what they cost while they wait, and how they end. */
// runner: computes, alone
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import test from 'ava'
import { EventType, type Request } from '../../spec/vocabulary/index.js'
import { ChangeLoops } from '../../src/client/watches/change-loops.js'
import type { Call, Znode } from '../../src/client/client-types.js'
import { orAborted } from '../../src/client/or-aborted.js'
import type { SharedSession } from '../../src/client/shared-session.js'
import { WatchedPaths } from '../../src/client/watches/watched-paths.js'
import { ZooKeeperError } from '../../src/client/zookeeper-error.js'

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))
const changed = (path: string) => ({ type: EventType.NodeDataChanged, state: 3, path })

/** Loops of a client whose server is this object. */
function world(read?: (path: string, call: Call) => Promise<Znode>) {
  const sent: Request['op'][] = []
  const watched = new WatchedPaths(async (_, { op }) => void sent.push(op))
  const connection = { isClosed: false }
  const holding = { count: 0 }
  const session = {
    connection,
    watched,
    states: new Set(),
    async holding<T>(promise: Promise<T>): Promise<T> {
      holding.count++
      return promise.finally(() => holding.count--)
    },
  } as unknown as SharedSession
  const server = { mzxid: 1n, reads: 0 }
  const getData = async (): Promise<Znode> => {
    server.reads++
    const { mzxid } = server
    await turn()
    return { data: Buffer.from(String(mzxid)), stat: { czxid: 1n, mzxid } as Znode['stat'] }
  }
  const unused = () => Promise.reject(new Error('not used'))
  const reader = { getData: read ?? getData, getChildren: unused, exists: unused }
  return { loops: new ChangeLoops(session, '', reader), watched, server, sent, connection, holding }
}

test.serial('a loop that waits takes about a kilobyte', async (t) => {
  const { loops } = world()
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  const many = 5000
  let shown = 0
  const follow = async (path: string): Promise<void> => {
    for await (const znode of loops.data(path, {})) if (znode !== null) shown++
  }
  collect()
  const before = process.memoryUsage().heapUsed
  for (let at = 0; at < many; at++) void follow(`/${at}`)
  while (shown < many) await turn()
  await turn()
  collect()
  const each = (process.memoryUsage().heapUsed - before) / many
  t.true(each < 1300, `${each} bytes`)
})

test('VALUE-13: thousands of loops read again after a reconnection, not all at once', async (t) => {
  const outstanding = { now: 0, max: 0 }
  let mzxid = 1n
  const { loops, watched } = world(async () => {
    outstanding.max = Math.max(outstanding.max, ++outstanding.now)
    await turn()
    outstanding.now--
    return { data: Buffer.alloc(0), stat: { czxid: 1n, mzxid } as Znode['stat'] }
  })
  const all = Array.from({ length: 5000 }, (_, at) => loops.data(`/${at}`, {}))
  await Promise.all(all.map((values) => values.next()))
  mzxid++
  const next = all.map((values) => values.next())
  watched.missed()
  t.is((await Promise.all(next)).filter(({ done }) => done === false).length, 5000)
  t.is(outstanding.max, 200)
})

test('VALUE-12: changes that arrive together are read once, and an old value is not shown again', async (t) => {
  const { loops, watched, server } = world()
  const values = loops.data('/a', {})
  await values.next()
  const next = values.next()
  for (let times = 0; times < 3; times++) watched.notify(changed('/a'))
  while (server.reads < 2) await turn()
  for (let times = 0; times < 5; times++) await turn()
  t.is(server.reads, 2)
  server.mzxid = 7n
  watched.notify(changed('/a'))
  t.is((await next).value!.data.toString(), '7')
})

test('a signal ends loops that wait for a change, for an answer or for their turn', async (t) => {
  const { loops, sent, holding } = world((path, { signal }) =>
    path === '/quick'
      ? Promise.resolve({ data: Buffer.alloc(0), stat: { czxid: 1n, mzxid: 1n } as Znode['stat'] })
      : orAborted(new Promise(() => {}), signal),
  )
  const [first, others] = [new AbortController(), new AbortController()]
  const quick = loops.data('/quick', { signal: first.signal })
  await quick.next()
  const events = loops.events('/quick', { signal: first.signal })
  const waiting = [quick.next(), events.next()]
  const slow = Array.from({ length: 200 }, (_, at) => loops.data(`/${at}`, { signal: others.signal }).next())
  const late = loops.data('/late', { signal: first.signal }).next()
  await turn()
  const reason = new Error('enough')
  first.abort(reason)
  for (const call of [...waiting, late]) t.is(await t.throwsAsync(call), reason)
  t.true(sent.includes('removeWatches'))
  t.is(holding.count, 1)
  others.abort(reason)
  t.true((await Promise.allSettled(slow)).every(({ status }) => status === 'rejected'))
  await turn()
  t.is(holding.count, 0)
  t.is((await quick.next()).done, true)
})

test('loops end with the client, and hold the process only while someone waits', async (t) => {
  const { loops, watched, connection, holding } = world()
  const [values, events] = [loops.data('/a', {}), loops.events('/a', {})]
  t.is(holding.count, 0)
  const first = values.next()
  t.is(holding.count, 1)
  await first
  await turn()
  t.is(holding.count, 0)
  const waiting = [values.next(), events.next()]
  await turn()
  connection.isClosed = true
  watched.missed()
  for (const call of waiting) t.deepEqual(await call, { value: undefined, done: true })
})

test('CLIENT-40: a loop that gives up while its watch is being set leaves the others of the path', async (t) => {
  const { loops, watched, sent } = world()
  const giveUp = new AbortController()
  const leaving = loops.events('/a', { signal: giveUp.signal }).next()
  const staying = loops.events('/a', {}).next()
  giveUp.abort(new Error('enough'))
  await t.throwsAsync(leaving, { message: 'enough' })
  await turn()
  watched.notify(changed('/a'))
  t.deepEqual((await staying).value, { type: 'NodeDataChanged', path: '/a' })
  t.deepEqual(sent, ['addWatch'])
})

test('a slow loop over events sees the newest ones, and that it has missed some', async (t) => {
  const { loops, watched } = world()
  const events = loops.events('/a', {})
  const first = events.next()
  await turn()
  for (let times = 0; times < 1002; times++) watched.notify(changed('/a'))
  t.deepEqual((await first).value, { type: 'missed' })
  t.deepEqual((await events.next()).value, { type: 'NodeDataChanged', path: '/a' })
  const next = events.next()
  await turn()
  watched.missed()
  t.deepEqual((await next).value, { type: 'missed' })
})

test('an error’s stack shows which loop has failed, later too', async (t) => {
  let isAllowed = true
  const { loops, watched } = world(async (path) => {
    if (!isAllowed) throw new ZooKeeperError('NoAuth', 'getData', { path })
    return { data: Buffer.alloc(0), stat: { czxid: 1n, mzxid: 1n } as Znode['stat'] }
  })
  const followSettings = async (): Promise<void> => {
    for await (const znode of loops.data('/settings', {})) t.truthy(znode)
  }
  const following = followSettings()
  for (let times = 0; times < 3; times++) await turn()
  isAllowed = false
  watched.notify(changed('/settings'))
  const { stack } = (await t.throwsAsync(following))!
  t.regex(stack!, /followSettings/)
})
