/**
 * This file stores a server's watch tables as immutable maps from a path to the connections that watch it, and provides
 * functions to read and update them.
 */
import { changedMap } from '../notation/changed-map.js'

/** A client's connection, numbered by the caller. */
export type ConnectionId = number

/** How a watch behaves when it fires (WATCHER-11). */
export type Mode = 'standard' | 'persistent' | 'persistentRecursive'

/**
 * One watch table. It maps each watched path to the connections that watch it, and each of those to the mode of its watch.
 * Paths are compared byte by byte (WATCHER-14).
 */
export type WatchTable = ReadonlyMap<string, ReadonlyMap<ConnectionId, Mode>>

/**
 * A server's watch tables (WATCHER-10). They contain the watches of its own connections, and are part of neither the tree nor
 * the log (WATCHER-13). A missing table counts as empty. Apache 3.8 has only the first two tables, and stores watches of
 * every mode in them.
 */
export interface Watches {
  readonly data: WatchTable
  readonly child: WatchTable
  readonly persistent?: WatchTable
  readonly recursive?: WatchTable
}

export type TableName = keyof Watches

export const tableNames: readonly TableName[] = ['data', 'child', 'persistent', 'recursive']

export const noWatches: Watches = { data: new Map(), child: new Map() }

export const tableIn = (watches: Watches, name: TableName): WatchTable => watches[name] ?? noWatches.data

/** One connection's watches on one path. For each table, it holds the mode of the watch, or `none` if there is no watch. */
export type Modes = { readonly [Name in keyof Watches]: Mode | 'none' }

export const noModes: Modes = { data: 'none', child: 'none' }

/** Lists the tables in which `modes` has a watch, as pairs of the table's name and the watch's mode. */
export const setIn = (modes: Modes): readonly (readonly [TableName, Mode])[] =>
  tableNames.flatMap((name) => {
    const mode = modes[name] ?? 'none'
    return mode === 'none' ? [] : [[name, mode] as const]
  })

/** The mode in which a connection watches a path in a table. */
export function modeIn(table: WatchTable, path: string, connection: ConnectionId): Mode | undefined {
  return table.get(path)?.get(connection)
}

export function modesOf(watches: Watches, path: string, connection: ConnectionId): Modes {
  const modes = { ...noModes }
  for (const name of tableNames) {
    const mode = modeIn(tableIn(watches, name), path, connection)
    if (mode !== undefined) modes[name] = mode
  }
  return modes
}

/** Sets a connection's watches on a path in all tables. Returns the same object if nothing changes. */
export function withModes(watches: Watches, path: string, connection: ConnectionId, modes: Modes): Watches {
  let next = watches
  for (const name of tableNames) {
    const table = tableIn(watches, name)
    const mode = modes[name] === 'none' ? undefined : modes[name]
    if (modeIn(table, path, connection) === mode) continue
    const watchers = changedMap(table.get(path) ?? new Map<ConnectionId, Mode>(), [connection, mode])
    // WATCHER-82: a path without watchers is removed, or the table would grow with every path that was ever watched.
    next = { ...next, [name]: changedMap(table, [path, watchers.size === 0 ? undefined : watchers]) }
  }
  return next
}

/** The connections that watch a path in any table. */
export const watchersOf = (watches: Watches, path: string): readonly ConnectionId[] => [
  ...new Set(tableNames.flatMap((name) => [...(tableIn(watches, name).get(path)?.keys() ?? [])])),
]

/** Returns a path followed by each of its ancestors, ending with `/`. */
export function withAncestors(path: string): readonly string[] {
  const paths = [path]
  for (let at = path; at !== '/' && at.includes('/');) {
    at = at.slice(0, at.lastIndexOf('/')) || '/'
    paths.push(at)
  }
  return paths
}
