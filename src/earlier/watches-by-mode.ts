/**
 * A compatibility shim for the old import `zoospec/spec/watcher/watches-by-mode`. The live spec is in `spec/watcher`. Apache 3.9
 * keeps watches of several modes on one path. This API has a data table and a child table for each mode. So each function runs
 * the spec's function once for each mode, and merges the results.
 */
import { ErrorCode, type Request, WatcherType } from '../../spec/vocabulary/index.js'
import type { Change } from '../../spec/tree/tree-types.js'
import { type Mode, noWatches, type Watches } from '../../spec/watcher/watch-tables.js'
import { effectOf, type EffectOf } from '../../spec/watcher/watch-transitions.js'
import {
  checkOwn,
  fire,
  forget,
  removeWatches,
  watch,
  type ConnectionId,
  type Watched as WatchedIn,
  type ZxidsOf,
} from '../../spec/watcher/watcher-model.js'

export type WatchesByMode = Readonly<Record<Mode, Watches>>
type WatchedState = Omit<WatchedIn, 'watches'> & { readonly watches: WatchesByMode }

const forEachMode = <Each>(make: (mode: Mode) => Each): Readonly<Record<Mode, Each>> => ({
  standard: make('standard'),
  persistent: make('persistent'),
  persistentRecursive: make('persistentRecursive'),
})

export const noWatchesByMode: WatchesByMode = forEachMode(() => noWatches)

/** WATCHER-90: the spec's transition function, restricted to one mode. It ignores a change to any other mode. */
const effectIn = forEachMode((mode): EffectOf => (modes, event) => {
  const effect = effectOf(modes, event)
  const kept = (table: 'data' | 'child') =>
    effect.modes[table] === mode || effect.modes[table] === 'none' ? effect.modes[table] : modes[table]
  return { ...effect, modes: { data: kept('data'), child: kept('child') } }
})

/** Merges the watches of all modes. The other fields come from the first result for which `decides` holds. */
const mergeResults = (
  by: Readonly<Record<Mode, WatchedIn>>,
  decides: (each: WatchedIn) => boolean,
): WatchedState => ({
  ...(Object.values(by).find(decides) ?? by.standard),
  watches: forEachMode((mode) => by[mode].watches),
})

/** An event uses up the standard watch that it reaches, and keeps the others; the connection is notified once (WATCHER-35). */
export function fireByMode(watches: WatchesByMode, change: Change): WatchedState {
  const fired = forEachMode((mode) => fire(watches[mode], change))
  const all = Object.values(fired).flatMap(({ notifications }) => notifications)
  const byConnection = new Map(all.map((each) => [each.connection, each]))
  return {
    ...mergeResults(fired, ({ notifications }) => notifications.length > 0),
    notifications: [...byConnection.values()].sort((a, b) => a.connection - b.connection),
  }
}

/** A request's effect on watches, by the request's result. */
export function watchByMode(
  watches: WatchesByMode,
  connection: ConnectionId,
  request: Request,
  err: number,
  zxidsOf: ZxidsOf,
): WatchedState {
  const done = forEachMode((mode): WatchedIn => {
    const own = watches[mode]
    if (request.op !== 'checkWatches' && request.op !== 'removeWatches')
      return watch(own, connection, request, err, zxidsOf, effectIn[mode])
    const type = typeIn(mode, request.type)
    if (type === undefined)
      return { watches: own, notifications: [], err: ErrorCode.NoWatcher, rule: 'WATCHER-91' }
    return (request.op === 'checkWatches' ? checkOwn : removeWatches)(own, connection, request.path, type)
  })
  return mergeResults(done, (each) => each.err === ErrorCode.Ok)
}

/** WATCHER-91: translates a request's `WatcherType` for one mode's tables; undefined if it doesn't apply to that mode. */
function typeIn(mode: Mode, type: number): number | undefined {
  const { any, persistent, persistentRecursive } = WatcherType
  if (mode !== 'standard') return type === any || type === WatcherType[mode] ? any : undefined
  return type === persistent || type === persistentRecursive ? undefined : type
}

export const forgetByMode = (watches: WatchesByMode, connection: ConnectionId): WatchesByMode =>
  forEachMode((mode) => forget(watches[mode], connection))
