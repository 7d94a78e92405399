/**
 * This class stores the watches of all connections in four tables, indexed by path (WATCHER-10, WATCHER-11, WATCHER-13,
 * WATCHER-14). It implements the rules of `spec/watcher`.
 *
 * A watcher is a connection. Data and child watches are one-shot. Persistent and recursive watches are "lasting", which means
 * that they stay after they fire. A lasting watch has a data "half" and a child "half", which clients of Apache 3.8 can
 * remove separately.
 *
 * Firing the watches for a change takes two calls. `fireOneShot` removes watches, so it must run when the change is applied.
 * `fireLasting` only reads the tables, so the caller may postpone it. Both return undefined if there are no watchers, which
 * saves allocating a set.
 */
import { EventType } from '../../../spec/vocabulary/index.js'
import { JointIndex } from './joint-index.js'
import { type Half, LastingTable } from './lasting-table.js'
import { PathTable, type Watcher } from './path-table.js'
import { countOf } from './small-set.js'
import type { WatchEvent } from './watch-entry-machine.js'

export type Table = 'data' | 'child' | 'persistent' | 'recursive'

const CHANGED: WatchEvent = { type: 'CHANGED' }
const CHILDREN_CHANGED: WatchEvent = { type: 'CHILDREN_CHANGED' }
const CHANGED_BELOW: WatchEvent = { type: 'CHANGED_BELOW' }

/** The watches of a server. */
export class WatchTable {
  private readonly tables = {
    data: new PathTable('standard'),
    child: new PathTable('standard'),
    persistent: new LastingTable('persistent'),
    recursive: new LastingTable('recursive'),
  }
  private readonly lasting = [this.tables.persistent, this.tables.recursive]
  /**
   * `ofData` lists the tables whose watches Apache counts as data watches, and `ofChildren` those that it counts as child
   * watches. Within each list, the statistics count a pair of watcher and path only once.
   */
  private readonly ofData = [this.tables.data, ...this.lasting.flatMap(({ withHalf }) => withHalf.data)]
  private readonly ofChildren = [this.tables.child, ...this.tables.persistent.withHalf.child]

  /** WATCHER-12: sets a watch. The watcher keeps any watches that it has on the same path in other tables. */
  add(table: Table, path: string, watcher: Watcher): void {
    this.tables[table].set(path, watcher)
  }

  /** Whether the given watcher watches a path in a table. If `watcher` is omitted, a watch of any watcher counts. */
  isWatched(table: Table, path: string, watcher?: Watcher): boolean {
    return this.tables[table].isWatched(path, watcher)
  }

  /**
   * Whether any persistent or recursive watch on a path still has the given half, so that it also counts as a data or child
   * watch.
   */
  hasHalf(half: Half, path: string): boolean {
    return this.lasting.some(({ withHalf }) => withHalf[half].some((table) => table.isWatched(path)))
  }

  /** Removes a watch; false if there was none. */
  remove(table: Table, path: string, watcher: Watcher): boolean {
    return this.tables[table].drop(path, watcher)
  }

  /**
   * WATCHER-54: removes the data half or the child half from both the persistent and the recursive watch that a watcher has
   * on a path. Returns false if there is no watch with that half.
   */
  removeHalf(half: Half, path: string, watcher: Watcher): boolean {
    return this.lasting.map((table) => table.dropHalf(half, path, watcher)).includes(true)
  }

  /** WATCHER-70, WATCHER-81: a connection's watches end with it. */
  forget(watcher: Watcher): void {
    for (const table of Object.values(this.tables)) table.forget(watcher)
  }

  /** WATCHER-36: removes the one-shot watches that a change fires. @returns their watchers */
  fireOneShot(type: EventType, path: string): Set<Watcher> | undefined {
    const { data, child } = this.tables
    if (type === EventType.NodeChildrenChanged) return child.trigger(path, CHILDREN_CHANGED, undefined) // WATCHER-33
    let hit = data.trigger(path, CHANGED, undefined)
    if (type === EventType.NodeDeleted) hit = child.trigger(path, CHANGED, hit) // WATCHER-32
    return hit
  }

  /**
   * WATCHER-35: returns exactly the watchers to notify of a change (SERVICE-47). Each appears once, in no particular order
   * (WATCHER-38). Permissions are not checked here.
   * @param oneShot the result of {@link fireOneShot}. The watchers of persistent and recursive watches are added to this set
   */
  fireLasting(
    type: EventType,
    path: string,
    oneShot: Set<Watcher> | undefined,
  ): ReadonlySet<Watcher> | undefined {
    let hit = oneShot
    this.eachLasting(type, path, (table, at, change) => (hit = table.trigger(at, change, hit)))
    return hit
  }

  /** Counts the persistent and recursive watches that a change fires. If `watcher` is given, only its watches are counted. */
  countLasting(type: EventType, path: string, watcher?: Watcher): number {
    const { persistent, recursive } = this.tables
    if (persistent.isEmpty && recursive.isEmpty) return 0
    let count = 0
    this.eachLasting(type, path, (table, at) => {
      count += watcher === undefined ? countOf(table.watchers.get(at)) : Number(table.has(at, watcher))
    })
    return count
  }

  hasLasting(watcher: Watcher): boolean {
    return this.lasting.some(({ all }) => all.some(({ paths }) => paths.has(watcher)))
  }

  /**
   * Visits each table and path at which a persistent or recursive watch could fire. That is the changed path itself and, for
   * recursive watches, also its ancestors.
   */
  private eachLasting(
    type: EventType,
    path: string,
    visit: (table: PathTable, at: string, change: WatchEvent) => void,
  ): void {
    const change = type === EventType.NodeChildrenChanged ? CHILDREN_CHANGED : CHANGED
    for (const persistent of this.tables.persistent.firing(type)) visit(persistent, path, change)
    if (change === CHILDREN_CHANGED) return // WATCHER-33
    for (const recursive of this.tables.recursive.firing(type)) {
      if (recursive.watchers.size === 0) continue
      // WATCHER-34
      visit(recursive, path, CHANGED)
      if (path !== '/') visit(recursive, '/', CHANGED_BELOW)
      // Check the length first, because looking up every ancestor would take time quadratic in the path's length.
      for (let end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1))
        if (recursive.hasPathOfLength(end)) visit(recursive, path.slice(0, end), CHANGED_BELOW)
    }
  }

  /** The numbers of watching connections, watched paths and watches. Child watches are left out, as in Apache's `wchs`. */
  summary(): { connections: number; paths: number; total: number } {
    return {
      connections: pathsByWatcher(this.ofData).countKeys(),
      paths: watchersByPath(this.ofData).countKeys(),
      total: totalIn(this.ofData),
    }
  }

  /** The number of all watches. As in Apache's `watch_count`, a persistent watch counts twice. */
  get total(): number {
    return totalIn(this.ofData) + totalIn(this.ofChildren)
  }

  /** The `max` paths with the most watchers, each with its number of watchers. Child watches are left out. */
  busiestPaths(max: number): readonly (readonly [string, number])[] {
    // To avoid sorting all paths, only the best `max` so far are kept, in descending order.
    const found: (readonly [string, number])[] = []
    const isWanted = (count: number): boolean => count > (found[max - 1]?.[1] ?? 0)
    watchersByPath(this.ofData).eachCount((path, count) => {
      found.splice(found.findLastIndex(([, other]) => other >= count) + 1, 0, [path, count])
      found.splice(max)
    }, isWanted)
    return found
  }

  /** The paths that each connection watches. Child watches are left out. */
  byWatcher(): Iterable<[Watcher, string[]]> {
    return pathsByWatcher(this.ofData).entries()
  }

  /** The connections that watch each path. Child watches are left out. */
  byPath(): Iterable<[string, Watcher[]]> {
    return watchersByPath(this.ofData).entries()
  }
}

const pathsByWatcher = (tables: readonly PathTable[]) =>
  new JointIndex<Watcher, string>(tables.map(({ paths }) => paths))
const watchersByPath = (tables: readonly PathTable[]) =>
  new JointIndex<string, Watcher>(tables.map(({ watchers }) => watchers))
const totalIn = (tables: readonly PathTable[]): number => pathsByWatcher(tables).countValues()
