/** Requests that set, check and remove watches. */
import {
  AddWatchMode,
  ErrorCode,
  EventType,
  KeeperState,
  WatcherType,
  type WatcherEvent,
  type WatchesToSet,
} from '../../../spec/vocabulary/index.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import { Mode, type Table, type WatchTable } from '../../core/watcher/watchers-by-path.js'
import type { ConnectionNumber } from '../effects.js'
import { done, type Outcome } from './outcome.js'

export class WatchRequests {
  constructor(
    private readonly tree: DataTree,
    private readonly watches: WatchTable,
  ) {}

  /** WATCHER-20, WATCHER-22, WATCHER-23: the watch that a read sets. */
  set(
    op: 'exists' | 'getData' | 'getChildren' | 'getChildren2',
    path: string,
    connection: ConnectionNumber,
  ): void {
    this.watches.add(op === 'exists' || op === 'getData' ? 'data' : 'child', path, connection)
  }

  addWatch(path: string, number: number, connection: ConnectionNumber): Outcome {
    const mode = modes.get(number)
    if (mode === undefined) return { err: ErrorCode.MarshallingError } // WATCHER-26
    this.addToBoth(path, connection, mode)
    return done.addWatch
  }

  // WATCHER-25
  private addToBoth(path: string, connection: ConnectionNumber, mode: Mode): void {
    this.watches.add('child', path, connection, mode)
    this.watches.add('data', path, connection, mode)
  }

  // WATCHER-50, WATCHER-52
  checkWatches(path: string, type: number): Outcome {
    const tables = tablesOf(type)
    if (tables === undefined) return { err: ErrorCode.MarshallingError }
    return tables.some((table) => this.watches.isWatched(table, path))
      ? done.checkWatches
      : { err: ErrorCode.NoWatcher }
  }

  // WATCHER-50, WATCHER-51
  removeWatches(path: string, type: number, connection: ConnectionNumber): Outcome {
    const tables = tablesOf(type)
    if (tables === undefined) return { err: ErrorCode.MarshallingError }
    const removed = tables.filter((table) => this.watches.remove(table, path, connection))
    return removed.length > 0 ? done.removeWatches : { err: ErrorCode.NoWatcher }
  }

  /** WATCHER-60, WATCHER-65, WATCHER-83, SERVICE-43: sets a reconnected client's watches again, or sends the events that it has missed. */
  setWatches(
    request: WatchesToSet & {
      readonly persistentWatches?: readonly string[]
      readonly persistentRecursiveWatches?: readonly string[]
    },
    connection: ConnectionNumber,
    send: (event: WatcherEvent) => void,
  ): void {
    const { relativeZxid, dataWatches, existWatches, childWatches } = request
    const { persistentWatches = [], persistentRecursiveWatches = [] } = request
    const notify = (type: EventType, path: string) => send(eventOf(type, path))
    for (const path of dataWatches) {
      const node = this.tree.get(path)
      if (node === undefined) notify(EventType.NodeDeleted, path)
      else if (node.mzxid > relativeZxid) notify(EventType.NodeDataChanged, path) // WATCHER-61
      else this.watches.add('data', path, connection)
    }
    for (const path of existWatches) {
      if (this.tree.get(path) !== undefined) notify(EventType.NodeCreated, path) // WATCHER-62
      else this.watches.add('data', path, connection)
    }
    for (const path of childWatches) {
      const node = this.tree.get(path)
      if (node === undefined) notify(EventType.NodeDeleted, path)
      else if (node.pzxid > relativeZxid) notify(EventType.NodeChildrenChanged, path) // WATCHER-63
      else this.watches.add('child', path, connection)
    }
    for (const path of persistentWatches) this.addToBoth(path, connection, Mode.persistent) // WATCHER-64
    for (const path of persistentRecursiveWatches) this.addToBoth(path, connection, Mode.recursive)
  }
}

const modes: ReadonlyMap<number, Mode> = new Map([
  [AddWatchMode.persistent, Mode.persistent],
  [AddWatchMode.persistentRecursive, Mode.recursive],
])

function tablesOf(type: number): readonly Table[] | undefined {
  if (type === WatcherType.children) return ['child']
  if (type === WatcherType.data) return ['data']
  return type === WatcherType.any ? ['child', 'data'] : undefined
}

export function eventOf(type: EventType, path: string): WatcherEvent {
  return { type, state: KeeperState.SyncConnected, path } // WATCHER-37, SERVICE-46
}
