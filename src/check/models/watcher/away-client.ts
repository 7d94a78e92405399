/** Disconnected clients in the checker's model `watcher`: the changes that they miss, and the `setWatches` that they send on return. */
import type { Change } from '../../../../spec/tree/tree-types.js'
import { waitsFor } from '../../../../spec/watcher/watcher-invariants.js'
import type { Modes } from '../../../../spec/watcher/watch-tables.js'
import type { DisconnectedWatches, PlainWatch } from './plain-watch.js'
import { paths, type WatchAction, type WatcherAction, type WatcherStep } from './watcher-steps.js'

/**
 * Whether a client is disconnected. `own` has its entry for each path; `awaited` holds the one-time watches that it remembers.
 */
export const isAway = (own: readonly PlainWatch[]): boolean =>
  own.some(({ awaited }) => awaited !== undefined)

/**
 * Updates what a disconnected client remembers of a path (an index into `paths`). A disconnect records its one-time watches, a
 * matching change becomes `missed`, and `back` clears both. `modes` are the watches left on the server.
 */
export function awaitedAfter(
  action: WatcherAction,
  connection: number,
  path: number,
  { data, child, awaited }: PlainWatch,
  modes: Modes,
): DisconnectedWatches | undefined {
  if (action.kind === 'change')
    return awaited && action.path === path && isAwaited(awaited, action)
      ? { ...awaited, missed: action.type }
      : awaited
  if (action.connection !== connection || action.kind === 'deed') return awaited
  if (action.kind === 'back' || (data !== 'standard' && child !== 'standard')) return undefined
  const isKept = modes.data !== 'none' || modes.child !== 'none'
  return { data: data === 'standard', child: child === 'standard', missed: null, isKept }
}

const isAwaited = (watches: DisconnectedWatches, change: Pick<Change, 'type'>): boolean =>
  (['data', 'child'] as const).some((table) => watches[table] && waitsFor(table, change))

/** The changes that a client missed, of those it watches. */
export const missedBy = (own: readonly PlainWatch[]): readonly Change[] =>
  own.flatMap(({ awaited }, path) => (awaited?.missed ? [{ type: awaited.missed, path: paths[path]! }] : []))

/** The znode after each kind of missed change. The client last saw zxid 1, and the change has zxid 2. */
const nodeAfter = {
  created: { mzxid: 2, pzxid: 1 },
  deleted: null,
  dataChanged: { mzxid: 2, pzxid: 1 },
  childrenChanged: { mzxid: 1, pzxid: 2 },
} as const

/** WATCHER-60: the entries of the `setWatches` that a returning client sends. */
export function setAgain(own: readonly PlainWatch[], connection: number): readonly WatcherStep[] {
  return own.flatMap(({ awaited }, path) => {
    if (awaited === undefined || awaited.isKept) return []
    const { data, child, missed } = awaited
    const node = missed === null ? { mzxid: 1, pzxid: 1 } : nodeAfter[missed]
    const lists: readonly Extract<WatchAction, { kind: 'set' }>['list'][] = [
      ...(data ? [missed === 'created' ? ('exist' as const) : ('data' as const)] : []),
      ...(child ? ['child' as const] : []),
    ]
    return lists.map((list) => ({ kind: 'deed', connection, path, deed: { kind: 'set', list, node } }))
  })
}
