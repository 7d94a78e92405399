/** `zoospec/spec/watcher/watches-by-mode`: the watches of Apache 3.9, as two tables for each mode. */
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
type Watched = Omit<WatchedIn, 'watches'> & { readonly watches: WatchesByMode }

const forEachMode = <Each>(make: (mode: Mode) => Each): Readonly<Record<Mode, Each>> => ({
  standard: make('standard'),
  persistent: make('persistent'),
  persistentRecursive: make('persistentRecursive'),
})

export const noWatchesByMode: WatchesByMode = forEachMode(() => noWatches)

/** WATCHER-90: an event that sets a watch in another mode leaves those in this one. */
const effectIn = forEachMode((mode): EffectOf => (modes, event) => {
  const effect = effectOf(modes, event)
  const kept = (table: 'data' | 'child') =>
    effect.modes[table] === mode || effect.modes[table] === 'none' ? effect.modes[table] : modes[table]
  return { ...effect, modes: { data: kept('data'), child: kept('child') } }
})

/** The watches of all modes, with the first outcome that decides. */
const joined = (by: Readonly<Record<Mode, WatchedIn>>, decides: (each: WatchedIn) => boolean): Watched => ({
  ...(Object.values(by).find(decides) ?? by.standard),
  watches: forEachMode((mode) => by[mode].watches),
})

/** An event uses up the standard watch that it reaches, and keeps the others; the connection is notified once (WATCHER-35). */
export function fireByMode(watches: WatchesByMode, change: Change): Watched {
  const fired = forEachMode((mode) => fire(watches[mode], change))
  const all = Object.values(fired).flatMap(({ notifications }) => notifications)
  const told = new Map(all.map((each) => [each.connection, each]))
  return {
    ...joined(fired, ({ notifications }) => notifications.length > 0),
    notifications: [...told.values()].sort((a, b) => a.connection - b.connection),
  }
}

/** A request's effect on watches, by the request's result. */
export function watchByMode(
  watches: WatchesByMode,
  connection: ConnectionId,
  request: Request,
  err: number,
  zxidsOf: ZxidsOf,
): Watched {
  const done = forEachMode((mode): WatchedIn => {
    const own = watches[mode]
    if (request.op !== 'checkWatches' && request.op !== 'removeWatches')
      return watch(own, connection, request, err, zxidsOf, effectIn[mode])
    const type = typeIn(mode, request.type)
    if (type === undefined)
      return { watches: own, notifications: [], err: ErrorCode.NoWatcher, rule: 'WATCHER-91' }
    return (request.op === 'checkWatches' ? checkOwn : removeWatches)(own, connection, request.path, type)
  })
  return joined(done, (each) => each.err === ErrorCode.Ok)
}

/** What a type names among the watches of a mode (WATCHER-91). */
function typeIn(mode: Mode, type: number): number | undefined {
  const { any, persistent, persistentRecursive } = WatcherType
  if (mode !== 'standard') return type === any || type === WatcherType[mode] ? any : undefined
  return type === persistent || type === persistentRecursive ? undefined : type
}

export const forgetByMode = (watches: WatchesByMode, connection: ConnectionId): WatchesByMode =>
  forEachMode((mode) => forget(watches[mode], connection))
