/**
 * Executes the requests that set, check and remove watches, and `setWatches`, which restores them after a reconnection.
 *
 * With `findsAnyWatch`, the server is "lenient": it behaves like Apache 3.8 for the watcher types that 3.8 knows (children,
 * data, any). A persistent or recursive watch then consists of a data "half" and a child "half", which count as a data watch
 * and a child watch.
 */
import {
  AddWatchMode,
  ErrorCode,
  EventType,
  KeeperState,
  WatcherType,
  type WatcherEvent,
  type WatchesToSet,
  type Zxid,
} from '../../../spec/vocabulary/index.js'
import type { Watcher } from './path-table.js'
import type { Table, WatchTable } from './watchers-by-path.js'

/** The part of the tree that `setWatches` reads, which is the zxids at which a znode's data and its children last changed. */
interface WatchedTree {
  get(path: string): { readonly mzxid: Zxid; readonly pzxid: Zxid } | undefined
}

export class WatchRequests {
  constructor(
    private readonly tree: WatchedTree,
    private readonly watches: WatchTable,
    /** WATCHER-53: whether `checkWatches` and `removeWatches` behave as in Apache 3.8. */
    private readonly findsAnyWatch: boolean,
  ) {}

  /** WATCHER-20, WATCHER-22, WATCHER-23: sets the data watch or child watch that a read has asked for. */
  set(op: 'exists' | 'getData' | 'getChildren' | 'getChildren2', path: string, connection: Watcher): void {
    this.watches.add(op === 'exists' || op === 'getData' ? 'data' : 'child', path, connection)
  }

  addWatch(path: string, mode: number, connection: Watcher): ErrorCode {
    const table = tableByMode.get(mode)
    if (table === undefined) return ErrorCode.MarshallingError // WATCHER-26
    this.watches.add(table, path, connection) // WATCHER-25
    return ErrorCode.Ok
  }

  // WATCHER-50, WATCHER-52
  checkWatches(path: string, type: number, connection: Watcher): ErrorCode {
    const tables = tablesByType.get(type)
    if (tables === undefined) return ErrorCode.MarshallingError
    // When the server imitates Apache 3.8 (`isLenient`), the look-up ignores the connection, so a watch of any client counts.
    const isFound = this.isLenient(type)
      ? tables.some((table) => this.watches.isWatched(table, path)) ||
        this.watches.hasHalf(halfOf(type), path)
      : tables.some((table) => this.watches.isWatched(table, path, connection))
    return isFound ? ErrorCode.Ok : ErrorCode.NoWatcher
  }

  // WATCHER-50, WATCHER-51, WATCHER-54
  removeWatches(path: string, type: number, connection: Watcher): ErrorCode {
    const tables = tablesByType.get(type)
    if (tables === undefined) return ErrorCode.MarshallingError
    const removed = tables.filter((table) => this.watches.remove(table, path, connection))
    const isRemoved =
      removed.length > 0 || (this.isLenient(type) && this.watches.removeHalf(halfOf(type), path, connection))
    return isRemoved ? ErrorCode.Ok : ErrorCode.NoWatcher
  }

  /** WATCHER-53: whether a request gets the behaviour of 3.8, where `checkWatches` also finds other connections' watches. */
  private isLenient(type: number): boolean {
    return this.findsAnyWatch && type <= WatcherType.any
  }

  /**
   * WATCHER-60, WATCHER-65, WATCHER-83, SERVICE-43: restores a reconnected client's watches, or sends the events that it has
   * missed.
   *
   * `relativeZxid` is the last zxid that the client has seen. If a znode has changed since then, its watch fires at once.
   * Otherwise the client would keep waiting for a change that has already happened.
   */
  setWatches(
    request: WatchesToSet & {
      readonly persistentWatches?: readonly string[]
      readonly persistentRecursiveWatches?: readonly string[]
    },
    connection: Watcher,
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
    for (const path of persistentWatches) this.watches.add('persistent', path, connection) // WATCHER-64
    for (const path of persistentRecursiveWatches) this.watches.add('recursive', path, connection)
  }
}

const tableByMode = new Map<number, Table>([
  [AddWatchMode.persistent, 'persistent'],
  [AddWatchMode.persistentRecursive, 'recursive'],
])

const lasting: readonly Table[] = ['persistent', 'recursive']

/**
 * Apache 3.8 stores a persistent or recursive watch as a data half and a child half. Returns the half that a watcher type
 * refers to. For `any` the result doesn't matter, because that type already matches all persistent and recursive watches.
 */
const halfOf = (type: number) => (type === WatcherType.data ? 'data' : 'child')

const tablesByType = new Map<number, readonly Table[]>([
  [WatcherType.children, ['child']],
  [WatcherType.data, ['data']],
  [WatcherType.any, ['child', 'data', ...lasting]],
  [WatcherType.persistent, ['persistent']],
  [WatcherType.persistentRecursive, ['recursive']],
])

export function eventOf(type: EventType, path: string): WatcherEvent {
  return { type, state: KeeperState.SyncConnected, path } // WATCHER-37, SERVICE-46
}
