/** Watches as Apache's releases from 3.9.0 on keep them: what differs from `watcher-model.ts`, and nothing else. */
// runner: computes
import test from 'ava'
import { AddWatchMode, ErrorCode, type Request, WatcherType } from '../../spec/vocabulary/index.js'
import {
  fireByMode,
  forgetByMode,
  noWatchesByMode,
  watchByMode,
  type WatchesByMode,
} from '../../src/earlier/watches-by-mode.js'

const path = '/a'
const ask = (watches: WatchesByMode, request: Request, connection = 1) =>
  watchByMode(watches, connection, request, ErrorCode.Ok, () => undefined)
const read: Request = { op: 'getData', path, watch: true }
const add = (mode: number): Request => ({ op: 'addWatch', path, mode })
const remove = (type: number): Request => ({ op: 'removeWatches', path, type })
const after = (...requests: readonly Request[]) =>
  requests.reduce((watches, request) => ask(watches, request).watches, noWatchesByMode)
/** How many of so many changes a connection is told of. */
function told(watches: WatchesByMode, changes = 3): number {
  let count = 0
  let left = watches
  for (let change = 0; change < changes; change++) {
    const fired = fireByMode(left, { type: 'dataChanged', path })
    count += fired.notifications.length
    left = fired.watches
  }
  return count
}

test('WATCHER-12: a read leaves a persistent watch where it is, and its own is used up beside it', (t) => {
  t.is(told(after(read)), 1)
  t.is(told(after(add(AddWatchMode.persistent), read)), 3)
  t.is(told(after(read, add(AddWatchMode.persistentRecursive), add(AddWatchMode.persistent))), 3)
  t.is(told(forgetByMode(after(add(AddWatchMode.persistent), read), 1)), 0)
})

test('WATCHER-50: types 1 and 2 name standard watches, 4 and 5 the others by mode, 3 all', (t) => {
  const both = after(add(AddWatchMode.persistent), read)
  t.is(told(ask(both, remove(WatcherType.data)).watches), 3)
  t.is(told(ask(both, remove(4)).watches), 1)
  t.is(told(ask(both, remove(WatcherType.any)).watches), 0)
  t.is(ask(both, remove(5)).err, ErrorCode.NoWatcher)
  t.is(ask(after(add(AddWatchMode.persistent)), remove(WatcherType.data)).err, ErrorCode.NoWatcher)
})

test('WATCHER-50: nobody sees the watches of another connection', (t) => {
  const check: Request = { op: 'checkWatches', path, type: WatcherType.any }
  t.is(ask(after(read), check).err, ErrorCode.Ok)
  t.is(ask(after(read), check, 2).err, ErrorCode.NoWatcher)
})
