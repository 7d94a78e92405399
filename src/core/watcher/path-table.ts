/**
 * This class is one table of watches that all have the same mode (standard, persistent or recursive). It stores the watchers
 * of each path, and the paths of each watcher.
 *
 * Every change to a watch goes through `watchEntryMachine`, which calls `enter`, `leave` and `hit`. No state of that machine
 * is stored per watch, because all watches in one table are in the same state.
 * A watch that isn't in the table counts as `absent`.
 */
import { TextMap } from '../../base/collections/text-map.js'
import { compile, type StateNumber } from '../machine/compile.js'
import { anyOf, intern, hasValue, type SmallSet, valuesOf, withoutValue, withValue } from './small-set.js'
import { type WatchContext, type WatchEvent, watchEntryMachine } from './watch-entry-machine.js'

/** A watcher is a client connection, identified by its number. */
export type Watcher = number

const watch = compile(watchEntryMachine)
const absent = watch.stateOf('absent')

const setting = {
  standard: { type: 'SET_STANDARD' },
  persistent: { type: 'SET_PERSISTENT' },
  recursive: { type: 'SET_RECURSIVE' },
} as const
const REMOVE: WatchEvent = { type: 'REMOVE' }

export class PathTable implements WatchContext {
  /**
   * `watchers` maps each path to the connections that watch it, and `paths` is the reverse map. To save memory, their values
   * are `SmallSet`s, which store a single value without a collection around it.
   */
  readonly watchers = new TextMap<SmallSet<Watcher>>()
  readonly paths = new Map<Watcher, SmallSet<string>>()
  /**
   * Counts the watched paths of each length. The search for recursive watches uses this to skip an ancestor if no watched
   * path has that ancestor's length.
   */
  private readonly lengths = new Map<number, number>()
  /**
   * The one state of `watchEntryMachine` that all watches in this table share: `standard`, `persistent` or `recursive`,
   * according to the constructor's `mode`. It is `absent` until the first call of `set` stores that state here.
   */
  private presentState = absent
  private readonly setting: WatchEvent
  /**
   * The actions of `watchEntryMachine` take no arguments. They read the watch being handled from `path` and `watcher`, and
   * collect the watchers to notify in `found`.
   */
  private path = ''
  private watcher: Watcher = 0
  private found: Set<Watcher> | undefined

  constructor(mode: keyof typeof setting) {
    this.setting = setting[mode]
  }

  has(path: string, watcher: Watcher): boolean {
    return hasValue(this.watchers.get(path), watcher)
  }

  /** Whether the given watcher watches a path. If `watcher` is omitted, a watch of any watcher counts. */
  isWatched(path: string, watcher?: Watcher): boolean {
    return watcher === undefined ? this.watchers.has(path) : this.has(path, watcher)
  }

  hasPathOfLength(length: number): boolean {
    return this.lengths.has(length)
  }

  set(path: string, watcher: Watcher): void {
    this.presentState = this.step(
      this.has(path, watcher) ? this.presentState : absent,
      path,
      watcher,
      this.setting,
    ) // WATCHER-12
  }

  /** Removes a watch; false if there was none. */
  drop(path: string, watcher: Watcher): boolean {
    if (!this.has(path, watcher)) return false
    this.step(this.presentState, path, watcher, REMOVE)
    return true
  }

  forget(watcher: Watcher): void {
    for (const path of valuesOf(this.paths.get(watcher))) this.step(this.presentState, path, watcher, REMOVE)
  }

  /**
   * Applies a change to each watch on `path`. If a watch fires, its watcher is added to `found`, which is then returned.
   * One-shot watches are removed when they fire (WATCHER-36, WATCHER-80).
   */
  trigger(path: string, change: WatchEvent, found: Set<Watcher> | undefined): Set<Watcher> | undefined {
    if (this.watchers.size === 0) return found
    const watchers = this.watchers.get(path)
    if (watchers === undefined) return found
    this.found = found
    if (typeof watchers === 'number') this.step(this.presentState, path, watchers, change)
    else for (const watcher of valuesOf(watchers)) this.step(this.presentState, path, watcher, change)
    return this.found
  }

  /**
   * An action of `watchEntryMachine`, which adds the watch of `this.watcher` on `this.path` to the maps `watchers` and
   * `paths`.
   */
  enter(): void {
    const { path, watcher } = this
    const watchers = this.watchers.get(path)
    if (watchers === undefined) this.countLength(1)
    // Each request brings its own copy of the path. To save memory, `intern` finds the copy that another watcher has
    // stored.
    const shared = intern(this.paths.get(anyOf(watchers)!), path)
    this.watchers.set(shared, withValue(watchers, watcher))
    this.paths.set(watcher, withValue(this.paths.get(watcher), shared))
  }

  /**
   * An action of `watchEntryMachine`, which removes the watch of `this.watcher` on `this.path` from the maps `watchers` and
   * `paths`.
   */
  leave(): void {
    const { path, watcher } = this
    const paths = withoutValue(this.paths.get(watcher), path)
    if (paths === undefined) this.paths.delete(watcher)
    else this.paths.set(watcher, paths)
    const left = withoutValue(this.watchers.get(path), watcher)
    if (left === undefined) {
      this.watchers.delete(path) // WATCHER-82
      this.countLength(-1)
    } else {
      this.watchers.set(path, left)
    }
  }

  /** An action of `watchEntryMachine`, which fires a watch by adding its watcher to the set of watchers to notify. */
  hit(): void {
    this.found ??= new Set()
    this.found.add(this.watcher) // WATCHER-35
  }

  private countLength(change: 1 | -1): void {
    const { length } = this.path
    const count = (this.lengths.get(length) ?? 0) + change
    if (count === 0) this.lengths.delete(length)
    else this.lengths.set(length, count)
  }

  private step(from: StateNumber, path: string, watcher: Watcher, event: WatchEvent): StateNumber {
    this.path = path
    this.watcher = watcher
    return watch.step(from, this, event)
  }
}
