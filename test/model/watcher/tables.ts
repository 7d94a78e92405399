/**
 * Runs the server's tables of watches alone beside the spec's. Without a server around them, programs can afford crowds, which
 * make the tables change their representation, and can compare every statistic after each step.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { defaultSettings } from '../../../spec/tree/default-settings.js'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import {
  addWatch,
  checkWatches,
  effectFor,
  fire,
  forget,
  noWatches,
  register,
  removeWatches,
  type Watched,
} from '../../../spec/watcher/watcher-model.js'
import { WatchRequests } from '../../../src/core/watcher/watch-requests.js'
import { WatchTable } from '../../../src/core/watcher/watchers-by-path.js'
import { type ChangeType, compareLasting, compareStatistics, eventTypes } from './compare-tables.js'

type Action =
  | { readonly op: 'getData' | 'getChildren' | 'forget' }
  | { readonly op: 'addWatch' | 'removeWatches' | 'checkWatches'; readonly code: number }
  | { readonly op: 'change'; readonly type: ChangeType }

type TableCommand = Action & { readonly path: string; readonly watcher: number }

interface TableProgram {
  readonly release: object
  /** The commands of one block are followed by one comparison of the tables. */
  readonly commands: readonly (readonly TableCommand[])[]
}

const setting = fc.constantFrom<Action>(
  { op: 'getData' },
  { op: 'getChildren' },
  { op: 'addWatch', code: 0 },
  { op: 'addWatch', code: 1 },
)
const action = fc.oneof(
  { weight: 5, arbitrary: setting },
  {
    weight: 4,
    arbitrary: fc.record({
      op: fc.constantFrom('removeWatches', 'removeWatches', 'checkWatches'),
      code: fc.constantFrom(1, 1, 2, 2, 3, 4, 5),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      op: fc.constant('change'),
      type: fc.constantFrom(...(Object.keys(eventTypes) as ChangeType[])),
    }),
  },
  { weight: 1, arbitrary: fc.constant<Action>({ op: 'forget' }) },
)
/** Some paths have the same length, and `/pq` begins like `/p` without being below it. */
const path = fc.constantFrom('/', '/p', '/p', '/q', '/p/x', '/p/x', '/p/x/y', '/pq')
const single = fc
  .tuple(action, path, fc.constantFrom(1, 1, 2, 3))
  .map(([chosen, at, watcher]) => [{ ...chosen, path: at, watcher }])

/** Many connections watch one path, or one watches many paths. Then some of those watches are removed. */
const crowd = fc
  .tuple(setting, fc.boolean(), fc.constantFrom(3, 16, 17, 18), fc.constantFrom(0, 1, 17))
  .map(([chosen, isOnePath, size, removed]) => {
    const places = Array.from({ length: size }, (_, at) =>
      isOnePath ? { path: '/p', watcher: at + 1 } : { path: `/p/${at}`, watcher: 1 },
    )
    const removals = places
      .slice(0, removed)
      .map((place): TableCommand => ({ op: 'removeWatches', code: 3, ...place }))
    return [...places.map((place) => ({ ...chosen, ...place })), ...removals]
  })

/** WATCHER-54: a connection removes one half of a lasting watch, and then does something else on that path. */
const halved = fc
  .tuple(fc.nat(1), fc.constantFrom(1, 2), fc.array(action, { minLength: 2, maxLength: 3 }))
  .map(([mode, half, later]) =>
    [{ op: 'addWatch', code: mode } as const, { op: 'removeWatches', code: half } as const, ...later].map(
      (each) => ({ ...each, path: '/p', watcher: 1 }),
    ),
  )

export const tableCommands: fc.Arbitrary<TableProgram['commands']> = fc.array(
  fc.oneof(
    { weight: 30, arbitrary: single },
    { weight: 8, arbitrary: halved },
    { weight: 1, arbitrary: crowd },
  ),
  { minLength: 20, maxLength: 30 },
)

/** Throws at the first difference. */
export function compareTableProgram({ release, commands }: TableProgram): void {
  const settings = { ...defaultSettings, ...release }
  const effect = effectFor(settings)
  const table = new WatchTable()
  const requests = new WatchRequests(new Map(), table, settings.findsAnyWatch === true)
  let watches = noWatches
  const agree = (found: number | void, expected: Watched): void => {
    assert.equal(found ?? ErrorCode.Ok, expected.err)
    watches = expected.watches
  }
  const perform = (command: TableCommand): void => {
    const { op, path, watcher } = command
    switch (op) {
      case 'getData':
      case 'getChildren':
        return agree(
          requests.set(op, path, watcher),
          register(watches, watcher, { op, path, watch: true }, ErrorCode.Ok, effect),
        )
      case 'addWatch':
        return agree(
          requests.addWatch(path, command.code, watcher),
          addWatch(watches, watcher, path, command.code, effect),
        )
      case 'checkWatches':
        return agree(
          requests.checkWatches(path, command.code, watcher),
          checkWatches(watches, watcher, path, command.code, settings),
        )
      case 'removeWatches':
        return agree(
          requests.removeWatches(path, command.code, watcher),
          removeWatches(watches, watcher, path, command.code, effect, settings),
        )
      case 'forget':
        watches = forget(watches, watcher, effect)
        return table.forget(watcher)
      case 'change': {
        compareLasting(table, watches, command.type, path, watcher)
        const fired = fire(watches, command, effect)
        const type = eventTypes[command.type]
        const found = table.fireLasting(type, path, table.fireOneShot(type, path)) ?? []
        assert.deepEqual(
          [...found].sort((a, b) => a - b),
          fired.notifications.map(({ connection }) => connection),
        )
        watches = fired.watches
      }
    }
  }
  for (const block of commands) {
    // WIRE-85: watches change while a list of them is being read.
    const listing = Iterator.from(table.byPath())
    listing.next()
    block.forEach(perform)
    const current = new Map(table.byPath())
    for (const [path, watchers] of listing) assert.deepEqual(watchers, current.get(path))
    compareStatistics(table, watches)
  }
}
