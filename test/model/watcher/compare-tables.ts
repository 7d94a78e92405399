/** Compares the server's tables of watches with the spec's. A leftover watch notifies nobody, so only they show it (WATCHER-81, WATCHER-82). */
import assert from 'node:assert/strict'
import { EventType } from '../../../spec/vocabulary/index.js'
import { type Half, halfOf, waitsFor } from '../../../spec/watcher/watch-halves.js'
import {
  tableIn,
  type TableName,
  tableNames,
  type Watches,
  withAncestors,
} from '../../../spec/watcher/watch-tables.js'
import { isSameValue } from '../../../src/core/machine/same-value.js'
import type { WatchTable } from '../../../src/core/watcher/watchers-by-path.js'

interface Watch {
  readonly table: TableName
  readonly path: string
  readonly watcher: number
  readonly halves: readonly Half[]
}

/** Compares what operators see of the tables. */
export function compareStatistics(found: WatchTable, expected: Watches): void {
  const watches = listWatches(expected)
  const pairsWith = (half: Half, among: readonly Watch[]) => [
    ...new Set(
      among.filter(({ halves }) => halves.includes(half)).map(({ watcher, path }) => `${watcher} ${path}`),
    ),
  ]
  const pairs = pairsWith('data', watches).sort()
  const childPairs = pairsWith(
    'child',
    watches.filter(({ table }) => table !== 'recursive'),
  )
  const byPath = Map.groupBy(pairs, (pair) => pair.split(' ')[1]!)
  const counts = [...byPath.values()].map(({ length }) => length).sort((a, b) => b - a)
  assertSame(
    {
      byWatcher: [...found.byWatcher()]
        .flatMap(([watcher, paths]) => paths.map((path) => `${watcher} ${path}`))
        .sort(),
      byPath: [...found.byPath()]
        .flatMap(([path, watchers]) => watchers.map((watcher) => `${watcher} ${path}`))
        .sort(),
      summary: found.summary(),
      total: found.total,
      busiest: [1, 2, 3].map((max) =>
        found.busiestPaths(max).map(([path, count]) => [count, byPath.get(path)?.length]),
      ),
    },
    {
      byWatcher: pairs,
      byPath: pairs,
      summary: {
        connections: new Set(pairs.map((pair) => pair.split(' ')[0])).size,
        paths: byPath.size,
        total: pairs.length,
      },
      total: pairs.length + childPairs.length,
      busiest: [1, 2, 3].map((max) => counts.slice(0, max).map((count) => [count, count])),
    },
  )
}

export const eventTypes = {
  created: EventType.NodeCreated,
  dataChanged: EventType.NodeDataChanged,
  deleted: EventType.NodeDeleted,
  childrenChanged: EventType.NodeChildrenChanged,
} as const

export type ChangeType = keyof typeof eventTypes

/** Compares the counts by which the server postpones notifications, and later finds a connection's share of them. */
export function compareLasting(
  found: WatchTable,
  expected: Watches,
  type: ChangeType,
  path: string,
  watcher: number,
): void {
  const lasting = listWatches(expected).filter(({ table }) => table === 'persistent' || table === 'recursive')
  const firing = lasting.filter(
    (watch) =>
      watch.halves.some((half) => waitsFor(half, { type })) &&
      (watch.table === 'persistent'
        ? watch.path === path
        : type !== 'childrenChanged' && withAncestors(path).includes(watch.path)),
  )
  const own = (watches: readonly Watch[]) => watches.filter((watch) => watch.watcher === watcher).length
  assertSame(
    [
      found.countLasting(eventTypes[type], path),
      found.countLasting(eventTypes[type], path, watcher),
      found.hasLasting(watcher),
    ],
    [firing.length, own(firing), own(lasting) > 0],
  )
}

/** `deepEqual` is slow, so it only explains a difference. */
function assertSame(found: object, expected: object): void {
  if (!isSameValue(found, expected)) assert.deepEqual(found, expected)
}

function listWatches(watches: Watches): readonly Watch[] {
  return tableNames.flatMap((table) =>
    [...tableIn(watches, table)].flatMap(([path, watchers]) =>
      [...watchers.keys()].map((watcher): Watch => {
        const half = table === 'data' || table === 'child' ? table : halfOf(watches, table, path, watcher)
        return { table, path, watcher, halves: half === undefined ? ['data', 'child'] : [half] }
      }),
    ),
  )
}
