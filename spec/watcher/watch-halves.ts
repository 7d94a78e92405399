/**
 * This file imitates `removeWatches` of Apache 3.8 (WATCHER-54). That release stores a persistent or recursive watch twice,
 * in the data table and in the child table. A client can remove one of these "halves", and the other keeps firing. The tables
 * of 3.9 store such a watch only once, so this module records which half is left.
 */
import { changedMap } from '../notation/changed-map.js'
import type { Change } from '../tree/tree-types.js'
import { type ConnectionId, type Modes, modesOf, type Watches, withModes } from './watch-tables.js'

export type Half = 'data' | 'child'

const persistentTables = ['persistent', 'recursive'] as const
type PersistentTable = (typeof persistentTables)[number]

interface HalvedWatches extends Watches {
  /** For each persistent or recursive watch from which a client has removed one half (data or child), the half that remains. */
  readonly halves?: ReadonlyMap<string, Half>
}

const keyOf = (table: PersistentTable, path: string, connection: ConnectionId) =>
  `${table} ${connection} ${path}`

/**
 * Whether a table's watches react to a kind of change (WATCHER-30 to WATCHER-33). A deletion fires both tables. A change of
 * children fires the child table, and any other change fires the data table.
 */
export const waitsFor = (table: Half, change: Pick<Change, 'type'>): boolean =>
  change.type === 'deleted' || (change.type === 'childrenChanged') === (table === 'child')

/** Returns the half (data or child) that remains of a persistent or recursive watch, or undefined if neither half was removed. */
export const halfOf = (
  { halves }: HalvedWatches,
  table: PersistentTable,
  path: string,
  connection: ConnectionId,
): Half | undefined => halves?.get(keyOf(table, path, connection))

function withHalf(watches: HalvedWatches, key: string, half: Half | undefined): HalvedWatches {
  const { halves = new Map<string, Half>() } = watches
  return halves.get(key) === half ? watches : { ...watches, halves: changedMap(halves, [key, half]) }
}

/**
 * Removes the data half or the child half of a connection's persistent and recursive watches on a path. Returns the same
 * object if no watch has that half.
 */
export function removeHalf(watches: Watches, path: string, connection: ConnectionId, half: Half): Watches {
  let next = watches
  for (const table of persistentTables) {
    const modes = modesOf(next, path, connection)
    if (modes[table] === undefined) continue
    // Removing a watch's only half ends the watch. Otherwise the opposite half is what remains.
    if (halfOf(next, table, path, connection) === half)
      next = withModes(next, path, connection, { ...modes, [table]: 'none' })
    else next = withHalf(next, keyOf(table, path, connection), half === 'data' ? 'child' : 'data')
  }
  return resetHalves(next, path, connection)
}

/**
 * Forgets that a half was removed from a connection's persistent or recursive watch on a path, if that watch has ended. It
 * does the same for the watch in the table `setAgain`, which the client has just set again, restoring both halves.
 */
export function resetHalves(
  watches: Watches,
  path: string,
  connection: ConnectionId,
  setAgain?: PersistentTable,
): Watches {
  if (!('halves' in watches)) return watches
  const modes = modesOf(watches, path, connection)
  return persistentTables
    .filter((table) => table === setAgain || modes[table] === undefined)
    .reduce<Watches>((next, table) => withHalf(next, keyOf(table, path, connection), undefined), watches)
}

/**
 * Separates the watches that a change can fire (`reached`) from those that have lost the half which this change would fire
 * (`skipped`). The caller fires the first group, and puts the second back unchanged.
 */
export function splitModes(
  watches: Watches,
  path: string,
  connection: ConnectionId,
  change: Pick<Change, 'type'>,
): { readonly reached: Modes; readonly skipped: Partial<Modes> } {
  const reached = { ...modesOf(watches, path, connection) }
  const skipped: Partial<typeof reached> = {}
  for (const table of persistentTables) {
    const half = halfOf(watches, table, path, connection)
    if (half === undefined || waitsFor(half, change)) continue
    skipped[table] = reached[table]!
    reached[table] = 'none'
  }
  return { reached, skipped }
}
