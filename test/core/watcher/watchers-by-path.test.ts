/** The table of watches behaves like a plain list. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { EventType } from '../../../spec/vocabulary/index.js'
import { WatchTable, type Table } from '../../../src/core/watcher/watchers-by-path.js'

interface Watch {
  readonly table: Table
  readonly path: string
  readonly watcher: number
}

/** The same in the plainest way. */
class PlainWatches {
  watches: Watch[] = []

  add(table: Table, path: string, watcher: number): void {
    this.remove(table, path, watcher)
    this.watches.push({ table, path, watcher })
  }

  remove(table: Table, path: string, watcher: number): boolean {
    const before = this.watches.length
    this.watches = this.watches.filter(
      (each) => each.table !== table || each.path !== path || each.watcher !== watcher,
    )
    return this.watches.length < before
  }

  fire(type: EventType, path: string): Set<number> {
    const ofChildren = type === EventType.NodeChildrenChanged
    const isFor = {
      data: !ofChildren,
      child: ofChildren || type === EventType.NodeDeleted,
      persistent: true,
      recursive: !ofChildren,
    }
    const told = new Set<number>()
    this.watches = this.watches.filter(({ table, path: at, watcher }) => {
      const isAbove = table === 'recursive' && (at === '/' || path.startsWith(`${at}/`))
      if (!isFor[table] || (at !== path && !isAbove)) return true
      told.add(watcher)
      return table === 'persistent' || table === 'recursive'
    })
    return told
  }

  /** As Apache counts: in its two tables a watcher has a path once. */
  get total(): number {
    const sides = { data: ['data'], child: ['child'], persistent: ['data', 'child'], recursive: ['data'] }
    return new Set(
      this.watches.flatMap(({ table, path, watcher }) =>
        sides[table].map((side) => `${side} ${watcher} ${path}`),
      ),
    ).size
  }
}

const table = fc.constantFrom<Table>('data', 'child', 'persistent', 'recursive')
const fire = (watches: WatchTable, change: EventType, at: string) =>
  watches.fireLasting(change, at, watches.fireOneShot(change, at))

const path = fc.constantFrom('/', '/a', '/a/b', '/a/b/c', '/ab', '/d')
const watcher = fc.integer({ min: 1, max: 4 })

const type = fc.constantFrom(
  EventType.NodeCreated,
  EventType.NodeDeleted,
  EventType.NodeDataChanged,
  EventType.NodeChildrenChanged,
)
const command = fc.oneof(
  { weight: 4, arbitrary: fc.record({ do: fc.constant('add' as const), table, path, watcher }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('remove' as const), table, path, watcher }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('forget' as const), watcher }) },
  { weight: 3, arbitrary: fc.record({ do: fc.constant('fire' as const), type, path }) },
)

test('WATCHER-12, WATCHER-34, WATCHER-35, WATCHER-36: the table notifies the same watchers as a plain list, each once', async (t) => {
  await fc.assert(
    fc.property(fc.array(command, { maxLength: 60 }), (commands) => {
      const watches = new WatchTable()
      const plain = new PlainWatches()
      for (const each of commands) {
        if (each.do === 'add') {
          watches.add(each.table, each.path, each.watcher)
          plain.add(each.table, each.path, each.watcher)
        } else if (each.do === 'remove') {
          const removed = watches.remove(each.table, each.path, each.watcher)
          if (removed !== plain.remove(each.table, each.path, each.watcher)) return false
        } else if (each.do === 'forget') {
          watches.forget(each.watcher)
          plain.watches = plain.watches.filter((watch) => watch.watcher !== each.watcher)
        } else {
          const told = [...(fire(watches, each.type, each.path) ?? [])]
          const expected = plain.fire(each.type, each.path)
          if (told.length !== expected.size || told.some((who) => !expected.has(who))) return false
        }
        if (watches.total !== plain.total) return false
      }
      return plain.watches.every((watch) => watches.isWatched(watch.table, watch.path))
    }),
    { numRuns: 500 },
  )
  t.pass()
})

test('WATCHER-81, WATCHER-82: after all connections have closed, the table is empty', async (t) => {
  await fc.assert(
    fc.property(fc.array(command, { maxLength: 40 }), (commands) => {
      const watches = new WatchTable()
      for (const each of commands) if (each.do === 'add') watches.add(each.table, each.path, each.watcher)
      for (const gone of [1, 2, 3, 4]) watches.forget(gone)
      const { connections, paths, total } = watches.summary()
      const tables: Table[] = ['data', 'child', 'persistent', 'recursive']
      const isWatched = tables.some((each) => ['/', '/a', '/a/b'].some((at) => watches.isWatched(each, at)))
      return connections === 0 && paths === 0 && total === 0 && watches.total === 0 && !isWatched
    }),
  )
  t.pass()
})

test('WATCHER-34: a recursive watch fires for changes below until its connection removes it', (t) => {
  const watches = new WatchTable()
  watches.add('recursive', '/', 1)
  t.deepEqual(fire(watches, EventType.NodeCreated, '/a/b'), new Set([1]))
  t.is(fire(watches, EventType.NodeChildrenChanged, '/a'), undefined)
  watches.remove('recursive', '/', 1)
  t.is(fire(watches, EventType.NodeDeleted, '/a/b'), undefined)
})

test('the most watched paths are those with the most data watches, in descending order', async (t) => {
  await fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 1, max: 9 }), { maxLength: 30, size: 'max' }),
      fc.integer({ min: 1, max: 4 }),
      (counts, max) => {
        const watches = new WatchTable()
        counts.forEach((count, at) => {
          for (let each = 1; each <= count; each++) watches.add('data', `/${at}`, each)
        })
        const found = watches.busiestPaths(max)
        t.deepEqual(
          found.map(([, count]) => count),
          counts.toSorted((a, b) => b - a).slice(0, max),
        )
        for (const [at, count] of found) t.is(count, counts[Number(at.slice(1))]!)
      },
    ),
  )
})

test('WIRE-85: a list of watches has each path and watcher once, although watches change while it is read', (t) => {
  const watches = new WatchTable()
  for (const path of ['/a', '/b', '/c']) watches.add('data', path, 1)
  for (const table of ['persistent', 'recursive'] as const)
    for (const path of ['/a', '/d']) watches.add(table, path, 2)
  const listed = []
  for (const [path, watchers] of watches.byPath()) {
    listed.push(`${path} ${watchers.join()}`)
    for (const gone of ['/a', '/b']) watches.remove('data', gone, 1)
    watches.add('data', '/a', 1)
  }
  t.deepEqual(listed, ['/a 1,2', '/c 1', '/d 2'])
})
