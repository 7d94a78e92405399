/** Compatibility shim for the old imports `zoospec/spec/{acl/model,tree/checks,watcher/tables,watcher/watch-tables}`. */
import { fixup as fixupOrError } from '../../spec/acl/acl-model.js'
import type { Acl, Id } from '../../spec/vocabulary/index.js'
import {
  type ConnectionId,
  type Mode,
  noModes,
  noWatches,
  type WatchTable,
  withModes,
} from '../../spec/watcher/watch-tables.js'
import { fire, forget } from '../../spec/watcher/watcher-model.js'

export * from '../../spec/acl/acl-model.js'
export * from '../../spec/tree/checks.js'
export * from '../../spec/tree/multi-checks.js'
export * from '../../spec/watcher/watch-tables.js'

/** Returns undefined for an invalid ACL. */
export function fixup(asked: readonly Acl[] | null, identities: readonly Id[]): readonly Acl[] | undefined {
  const fixed = fixupOrError(asked, identities)
  return 'acl' in fixed ? fixed.acl : undefined
}

// These functions take one watch table, while the spec's take both.

const alone = (data: WatchTable) => ({ ...noWatches, data })

export const set = (table: WatchTable, path: string, connection: ConnectionId, mode: Mode): WatchTable =>
  withModes(alone(table), path, connection, { ...noModes, data: mode }).data

export const drop = (table: WatchTable, path: string, connection: ConnectionId): WatchTable =>
  withModes(alone(table), path, connection, noModes).data

export const forgetIn = (table: WatchTable, connection: ConnectionId): WatchTable =>
  forget(alone(table), connection).data

/** The connections in a table that an event at a path reaches, and the table without the watches that it uses up. */
export function trigger(
  table: WatchTable,
  path: string,
  reachesRecursive: boolean,
): { readonly table: WatchTable; readonly hit: ReadonlySet<ConnectionId> } {
  const { watches, notifications } = reachesRecursive
    ? fire(alone(table), { type: 'dataChanged', path })
    : fire({ ...noWatches, child: table }, { type: 'childrenChanged', path })
  return {
    table: reachesRecursive ? watches.data : watches.child,
    hit: new Set(notifications.map(({ connection }) => connection)),
  }
}
