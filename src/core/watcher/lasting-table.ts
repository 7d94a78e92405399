/**
 * This class is a table of "lasting" watches, which stay after they fire. It holds either persistent or recursive watches.
 *
 * Apache 3.8 stores such a watch twice, as a data watch and as a child watch, and `removeWatches` can remove either "half"
 * alone (WATCHER-54). To behave the same way, this class stores intact watches separately from watches that have only one
 * half left.
 */
import { EventType } from '../../../spec/vocabulary/index.js'
import { PathTable, type Watcher } from './path-table.js'

export type Half = 'data' | 'child'

export class LastingTable {
  /**
   * The three tables of this class: for intact watches, for those with only a data half, and for those with only a child
   * half. Each watch is in exactly one of them.
   */
  readonly all: readonly PathTable[]
  /**
   * For each half (data or child), the two tables whose watches have it: the intact watches, and those with only that half
   * left.
   */
  readonly withHalf: Readonly<Record<Half, readonly PathTable[]>>
  private readonly whole: PathTable
  private readonly only: Readonly<Record<Half, PathTable>>

  constructor(mode: 'persistent' | 'recursive') {
    const [whole, data, child] = [new PathTable(mode), new PathTable(mode), new PathTable(mode)]
    this.whole = whole
    this.only = { data, child }
    this.all = [whole, data, child]
    this.withHalf = { data: [whole, data], child: [whole, child] }
  }

  get isEmpty(): boolean {
    return this.all.every(({ paths }) => paths.size === 0)
  }

  isWatched(path: string, watcher?: Watcher): boolean {
    return this.all.some((table) => table.isWatched(path, watcher))
  }

  /** The tables whose watches fire for a type of event. */
  firing(type: EventType): readonly PathTable[] {
    if (type === EventType.NodeDeleted) return this.all
    return type === EventType.NodeChildrenChanged ? this.withHalf.child : this.withHalf.data
  }

  set(path: string, watcher: Watcher): void {
    this.only.data.drop(path, watcher)
    this.only.child.drop(path, watcher)
    this.whole.set(path, watcher)
  }

  /** Removes a watch; false if there was none. */
  drop(path: string, watcher: Watcher): boolean {
    return this.all.some((table) => table.drop(path, watcher))
  }

  /** Removes the data half or the child half of a watch. Returns false if there is no watch with that half. */
  dropHalf(half: Half, path: string, watcher: Watcher): boolean {
    if (!this.whole.drop(path, watcher)) return this.only[half].drop(path, watcher)
    this.only[half === 'data' ? 'child' : 'data'].set(path, watcher)
    return true
  }

  forget(watcher: Watcher): void {
    for (const table of this.all) table.forget(watcher)
  }
}
