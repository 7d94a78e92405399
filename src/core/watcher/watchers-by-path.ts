/**
 * The watches of all connections by path, in a data and a child table (WATCHER-13, WATCHER-14). Carries the rules of
 * `spec/watcher`.
 */
import { EventType } from '../../../spec/vocabulary/index.js'
import { compile, type StateNumber } from '../machine/compile.js'
import {
  anyOf,
  asKnown,
  countOf,
  type SmallSet,
  hasValue,
  valuesOf,
  withoutValue,
  withValue,
} from './small-set.js'
import { type WatchContext, type WatchEvent, watchMachine } from './watch-machine.js'

/** A connection's number. */
type Watcher = number

/** WATCHER-11: whether a watch remains after it has fired. */
export const Mode = { standard: 0, persistent: 1, recursive: 2 } as const
export type Mode = (typeof Mode)[keyof typeof Mode]

export type Table = 'data' | 'child'

const watch = compile(watchMachine)
const absent = watch.stateOf('absent')
const standard = watch.stateOf('standard')

const setIn: Readonly<Record<Mode, WatchEvent>> = {
  [Mode.standard]: { type: 'SET_STANDARD' },
  [Mode.persistent]: { type: 'SET_PERSISTENT' },
  [Mode.recursive]: { type: 'SET_RECURSIVE' },
}
const CHANGED: WatchEvent = { type: 'CHANGED' }
const CHILDREN_CHANGED: WatchEvent = { type: 'CHILDREN_CHANGED' }
const CHANGED_BELOW: WatchEvent = { type: 'CHANGED_BELOW' }
const REMOVE: WatchEvent = { type: 'REMOVE' }

/** One table of WATCHER-10's two: the watchers of each path, the paths of each watcher, and the watches that aren't one-shot. */
class PathTable implements WatchContext {
  private readonly watchers = new Map<string, SmallSet<Watcher>>()
  private readonly paths = new Map<Watcher, SmallSet<string>>()
  /** The states of watches that are there and not `standard`, by watcher and path. */
  private readonly others = new Map<Watcher, Map<string, StateNumber>>()
  private recursive = 0
  /** The watch that takes a step, and the watchers to notify, for the machine's actions. */
  private path = ''
  private watcher: Watcher = 0
  private found: Set<Watcher> | undefined

  set(path: string, watcher: Watcher, mode: Mode): void {
    this.step(path, watcher, setIn[mode]) // WATCHER-12
  }

  isWatched(path: string): boolean {
    return this.watchers.has(path)
  }

  /** Removes a watch; false if there was none. */
  drop(path: string, watcher: Watcher): boolean {
    return this.step(path, watcher, REMOVE) !== absent
  }

  forget(watcher: Watcher): void {
    for (const path of valuesOf(this.paths.get(watcher))) this.step(path, watcher, REMOVE)
  }

  /** Adds the watchers of a path to `found`, and removes one-shot watches (WATCHER-36, WATCHER-80). */
  trigger(
    path: string,
    reachesRecursive: boolean,
    found: Set<Watcher> | undefined,
  ): Set<Watcher> | undefined {
    this.found = found
    this.stepAll(path, reachesRecursive ? CHANGED : CHILDREN_CHANGED)
    if (!reachesRecursive || this.recursive === 0) return this.found // WATCHER-34
    for (let at = parent(path); at !== undefined; at = parent(at)) this.stepAll(at, CHANGED_BELOW)
    return this.found
  }

  get pathCount(): number {
    return this.watchers.size
  }

  get total(): number {
    let total = 0
    for (const paths of this.paths.values()) total += countOf(paths)
    return total
  }

  /** The paths with the most watchers, and how many each has. */
  mostWatched(most: number): [string, number][] {
    let found: [string, number][] = []
    let least = 0
    for (const [path, watchers] of this.watchers) {
      const count = countOf(watchers)
      if (count <= least) continue
      found.push([path, count])
      if (found.length < 2 * most) continue
      found = found.sort((a, b) => b[1] - a[1]).slice(0, most)
      least = found.at(-1)![1]
    }
    return found.sort((a, b) => b[1] - a[1]).slice(0, most)
  }

  get byWatcher(): ReadonlyMap<Watcher, SmallSet<string>> {
    return this.paths
  }

  /** For {@link watchMachine}. */
  enter(): void {
    const { path, watcher } = this
    const there = this.watchers.get(path)
    const other = anyOf(there)
    // Equal paths share one string, because each request brings its own.
    const shared = other === undefined ? path : asKnown(this.paths.get(other), path)
    this.watchers.set(shared, withValue(there, watcher))
    this.paths.set(watcher, withValue(this.paths.get(watcher), shared))
  }

  /** For {@link watchMachine}. */
  leave(): void {
    const { path, watcher } = this
    const paths = withoutValue(this.paths.get(watcher), path)
    if (paths === undefined) this.paths.delete(watcher)
    else this.paths.set(watcher, paths)
    const left = withoutValue(this.watchers.get(path), watcher)
    if (left === undefined) {
      this.watchers.delete(path) // WATCHER-82
    } else {
      this.watchers.set(path, left)
    }
  }

  /** For {@link watchMachine}. */
  reachBelow(): void {
    this.recursive++
  }

  /** For {@link watchMachine}. */
  reachNoMore(): void {
    this.recursive--
  }

  /** For {@link watchMachine}. */
  hit(): void {
    this.found ??= new Set()
    this.found.add(this.watcher) // WATCHER-35
  }

  private stepAll(path: string, event: WatchEvent): void {
    const there = this.watchers.get(path)
    if (there === undefined) return
    if (typeof there === 'number') this.step(path, there, event)
    else for (const watcher of valuesOf(there)) this.step(path, watcher, event)
  }

  /** Takes a step of a watch's machine. @returns its state before */
  private step(path: string, watcher: Watcher, event: WatchEvent): StateNumber {
    const before = this.stateOf(path, watcher)
    this.path = path
    this.watcher = watcher
    const after = watch.step(before, this, event)
    if (after !== before) this.setState(path, watcher, after)
    return before
  }

  private stateOf(path: string, watcher: Watcher): StateNumber {
    const other = this.others.get(watcher)?.get(path)
    if (other !== undefined) return other
    return hasValue(this.watchers.get(path), watcher) ? standard : absent
  }

  private setState(path: string, watcher: Watcher, state: StateNumber): void {
    let others = this.others.get(watcher)
    if (state !== standard && state !== absent) {
      if (others === undefined) this.others.set(watcher, (others = new Map()))
      others.set(path, state)
    } else if (others?.delete(path) && others.size === 0) {
      this.others.delete(watcher)
    }
  }
}

/** The watches of a server. */
export class WatchTable {
  private readonly tables = { data: new PathTable(), child: new PathTable() }

  /** WATCHER-12: sets a watch. An existing one of the watcher on the path changes its mode. */
  add(table: Table, path: string, watcher: Watcher, mode: Mode = Mode.standard): void {
    this.tables[table].set(path, watcher, mode)
  }

  isWatched(table: Table, path: string): boolean {
    return this.tables[table].isWatched(path)
  }

  /** Removes a watch; false if there was none. */
  remove(table: Table, path: string, watcher: Watcher): boolean {
    return this.tables[table].drop(path, watcher)
  }

  /** WATCHER-70, WATCHER-81: a connection's watches end with it. */
  forget(watcher: Watcher): void {
    this.tables.data.forget(watcher)
    this.tables.child.forget(watcher)
  }

  /**
   * WATCHER-35: the watchers to notify of a change, each once, and no others (SERVICE-47), in no particular order
   * (WATCHER-38). Permissions are not checked here.
   */
  fire(type: EventType, path: string): ReadonlySet<Watcher> | undefined {
    const { data, child } = this.tables
    let hit: Set<Watcher> | undefined
    if (type === EventType.NodeChildrenChanged) hit = child.trigger(path, false, hit) // WATCHER-33
    else hit = data.trigger(path, true, hit)
    if (type === EventType.NodeDeleted) hit = child.trigger(path, true, hit) // WATCHER-32
    return hit
  }

  /** How many connections watch how many paths, and the watches in all, of the data table as Apache's `wchs` counts. */
  summary(): { connections: number; paths: number; total: number } {
    const { data } = this.tables
    return { connections: data.byWatcher.size, paths: data.pathCount, total: data.total }
  }

  /** Watches in both tables. */
  get total(): number {
    return this.tables.data.total + this.tables.child.total
  }

  /** The paths with the most watchers in the data table, and how many each has. */
  mostWatched(most: number): readonly (readonly [string, number])[] {
    return this.tables.data.mostWatched(most)
  }

  /** The paths that each connection watches in the data table. */
  byWatcher(): [Watcher, string[]][] {
    return [...this.tables.data.byWatcher].map(([watcher, paths]) => [watcher, valuesOf(paths)])
  }
}

function parent(path: string): string | undefined {
  if (path === '/') return undefined
  return path.slice(0, path.lastIndexOf('/')) || '/'
}
