/**
 * This file contains the invariants of the watch tables, which must hold in every reachable state and for every transition.
 * Each `statement` consists of a rule's id, a name, and a predicate that must hold. A standard watch is a one-time watch.
 *
 * `waitsFor` tells which table a change fires. A deletion fires both tables, a change of children fires the child table, and
 * any other change fires the data table. A `Fired` is a notification together with the connection that receives it.
 */
import { type Invariant, statement } from '../notation/invariant.js'
import { EventType } from '../vocabulary/index.js'
import type { Change } from '../tree/tree-types.js'
import { eventTypes } from './watch-events.js'
import { waitsFor } from './watch-halves.js'
import { plainMode, type WatchLives } from './watch-lives.js'
import { type Mode, type Modes, setIn, tableIn, tableNames } from './watch-tables.js'
import { modeIn, type ConnectionId, type Fired, type Watches } from './watcher-model.js'

/** An invariant of a server's watch tables. `alive` holds the connections that are open. */
export type WatcherInvariant = Invariant<[watches: Watches, alive: ReadonlySet<ConnectionId>]>

/** An invariant of a change and its notifications. */
export type FiringInvariant = Invariant<
  [before: Watches, change: Change, after: Watches, told: readonly Fired[]]
>

/**
 * An invariant of a client that has reconnected. It compares the changes that the client's watches missed with the
 * notifications that the client received.
 */
export type ReturnInvariant = Invariant<[missed: readonly Change[], told: readonly Fired[]]>

const tables = (watches: Watches) => tableNames.map((name) => tableIn(watches, name))

export { waitsFor }

export const watcherInvariants: readonly WatcherInvariant[] = [
  statement('WATCHER-81', 'a connection that is gone has no watches', (watches, alive) =>
    tables(watches).every((table) =>
      [...table.values()].every((watchers) =>
        [...watchers.keys()].every((connection) => alive.has(connection)),
      ),
    ),
  ),
  statement('WATCHER-82', 'no table keeps an empty entry', (watches) =>
    tables(watches).every((table) => [...table.values()].every((watchers) => watchers.size > 0)),
  ),
]

export const firingInvariants: readonly FiringInvariant[] = [
  statement(
    'WATCHER-80',
    'after an event no standard watch on its path that waited for it is left',
    (_before, change, after) =>
      (['data', 'child'] as const).every(
        (table) =>
          !waitsFor(table, change) ||
          ![...(after[table].get(change.path) ?? [])].some(([, mode]) => mode === 'standard'),
      ),
  ),
  statement(
    'WATCHER-35',
    'one event is told to one connection once',
    (_before, _change, _after, notified) =>
      new Set(notified.map(({ connection }) => connection)).size === notified.length,
  ),
  statement('WATCHER-11', 'persistent watches stay', (before, _change, after) =>
    tableNames.every((table) =>
      [...tableIn(before, table)].every(([path, watchers]) =>
        [...watchers].every(
          ([connection, mode]) =>
            mode === 'standard' || modeIn(tableIn(after, table), path, connection) === mode,
        ),
      ),
    ),
  ),
  statement(
    'WATCHER-34',
    'a recursive watch alone never hears that children changed',
    (before, _change, _after, notified) =>
      notified.every(({ connection, event }) => {
        if (event.type !== EventType.NodeChildrenChanged) return true
        return [before.child, tableIn(before, 'persistent')].some((table) => {
          const mode = modeIn(table, event.path, connection)
          return mode === 'standard' || mode === 'persistent'
        })
      }),
  ),
]

/**
 * This invariant applies to every transition of one connection's watches on one path, whichever event caused the
 * notification.
 */
export const usedUpByNotifying = statement<[before: Modes, after: Modes, told: readonly number[]]>(
  'WATCHER-80',
  'a standard watch that has notified is gone',
  (before, after, told) => {
    const [had, has] = [setIn(before), setIn(after)]
    const areStandard = [...had, ...has].every(([, mode]) => mode === 'standard')
    return told.length === 0 || !areStandard || has.length === 0 || has.length < had.length
  },
)

/**
 * These invariants apply when the server has dropped a watch that the client, according to the machine `watchLife`, still
 * has. `told` lists the notifications about that path which the client received in the same transition.
 */
export const dropInvariants: readonly Invariant<[mode: Mode, told: readonly number[]]>[] = [
  statement(
    'WATCHER-11',
    'no persistent watch is dropped silently',
    (mode, told) =>
      !plainMode(mode).startsWith('persistent') || told.includes(EventType.PersistentWatchRemoved),
  ),
  statement(
    'SERVICE-47',
    'no one-time watch is dropped silently',
    (mode, told) => plainMode(mode).startsWith('persistent') || told.length > 0,
  ),
]

export const endsWithSession = statement<[lives: WatchLives, modes: Modes]>(
  'WATCHER-71',
  'a watch ends with its session, without a notification',
  (lives, modes) =>
    lives.endsSilently(modes, { type: 'CLOSE' }) &&
    lives.endsSilently(modes, { type: 'CONNECTION_LOST' }, { type: 'EXPIRED' }),
)

export const returnInvariants: readonly ReturnInvariant[] = [
  statement(
    'WATCHER-83',
    'a client that reconnects is notified of the changes it missed',
    (missed, notified) =>
      missed.every(({ type, path }) =>
        notified.some(({ event }) => event.type === eventTypes[type] && event.path === path),
      ),
  ),
]
