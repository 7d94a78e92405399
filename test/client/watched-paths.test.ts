/** The table of a client's watches, and what it asks the server for. */
// runner: computes
import test from 'ava'
import { EventType, type Request } from '../../spec/vocabulary/index.js'
import { WatchedPaths } from '../../src/client/watches/watched-paths.js'

const event = (type: keyof typeof EventType, path: string) => ({ type: EventType[type], state: 3, path })

test('CLIENT-40: one watch at the server, from the first part that watches a path to the last', async (t) => {
  const sent: Request['op'][] = []
  const watched = new WatchedPaths(async (_, { op }) => void sent.push(op))
  const heard: string[] = []
  const listen = (who: string) => () => void heard.push(who)
  const [removeOne, removeOther] = await Promise.all([
    watched.add('/a', 'persistent', listen('one')),
    watched.add('/a', 'persistent', listen('other')),
  ])
  watched.notify(event('NodeDataChanged', '/a'))
  removeOne()
  watched.notify(event('NodeDataChanged', '/a'))
  t.deepEqual(heard, ['one', 'other', 'other'])
  t.deepEqual(sent, ['addWatch'])
  removeOther()
  removeOther()
  t.deepEqual(sent, ['addWatch', 'removeWatches'])
  t.deepEqual(watched.paths(), { persistent: [], recursive: [] })
})

test('a watch that the server refuses fails for everyone who asked, and is asked for again', async (t) => {
  let isRefused = true
  const watched = new WatchedPaths(async () => {
    if (isRefused) throw new Error('refused')
  })
  const added = () => watched.add('/a', 'persistent', () => {})
  for (const { status } of await Promise.allSettled([added(), added()])) t.is(status, 'rejected')
  isRefused = false
  await t.notThrowsAsync(added())
})

test('WATCHER-12: a watch on children still fires when the client also watches recursively', async (t) => {
  const sent: string[] = []
  const watched = new WatchedPaths(async (_, request) => {
    sent.push(`${request.op} ${'mode' in request ? request.mode : 'type' in request ? request.type : ''}`)
  })
  const heard: string[] = []
  const note = (who: string) => (told: { path: string } | null) => void heard.push(`${who} ${told?.path}`)
  await watched.add('/a', 'persistent', note('list'))
  const remove = await watched.add('/a', 'recursive', note('all'))
  t.deepEqual(watched.paths(), { persistent: [], recursive: ['/a'] })
  watched.notify(event('NodeCreated', '/a/b'))
  watched.notify(event('NodeDataChanged', '/a/b'))
  t.deepEqual(heard, ['all /a/b', 'list /a', 'all /a/b'])
  remove()
  t.deepEqual(sent, ['addWatch 0', 'addWatch 1', 'removeWatches 4'])
})

test('a recursive watch hears of every znode below, once', async (t) => {
  const watched = new WatchedPaths(async () => {})
  const heard: string[] = []
  for (const path of ['/', '/a', '/b'])
    await watched.add(path, 'recursive', (told) => void heard.push(`${path} ${told?.path ?? 'missed'}`))
  watched.notify(event('NodeCreated', '/a/c'))
  watched.notify(event('NodeChildrenChanged', '/a'))
  t.deepEqual(heard, ['/a /a/c', '/ /a/c'])
  heard.length = 0
  watched.missed()
  t.deepEqual(heard, ['/ missed', '/a missed', '/b missed'])
})

test('CLIENT-40: a refused recursive watch leaves the path’s other watch in place, and is asked for again', async (t) => {
  const sent: string[] = []
  const watched = new WatchedPaths(async (_, { op }) => {
    if (sent.push(op) === 2) throw new Error('throttled')
  })
  let heard = 0
  await watched.add('/a', 'persistent', () => heard++)
  await t.throwsAsync(watched.add('/a', 'recursive', () => t.fail()))
  await watched.add('/a', 'persistent', () => heard++)
  watched.notify(event('NodeDataChanged', '/a'))
  t.is(heard, 2)
  await watched.add('/a', 'recursive', () => {})
  t.deepEqual(sent, ['addWatch', 'addWatch', 'addWatch', 'removeWatches'])
})
