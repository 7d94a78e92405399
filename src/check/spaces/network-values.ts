/**
 * The interning tables of a message-passing model. They map process states (`locals`), messages, events and states of the
 * environment (`worlds`) to small integer ids. `NetworkTables` extends this class, and memoizes steps by these ids.
 */
import type { Network } from '../model/network.js'
import { Column, TupleTable } from '../values/int-tables.js'
import { Interner, KindNumbers } from '../values/interner.js'
import { Channels } from './channels.js'

export type AnyNetwork = Network<unknown, unknown, unknown, unknown, unknown, unknown>

/** A `row` is an encoded state: the ids of the `n` processes, the channels and the world. A `key` is `local * n + process`. */
export class NetworkValues {
  readonly n: number
  readonly locals = new Interner<unknown>()
  readonly worlds = new Interner<unknown>()
  readonly messages = new Interner<unknown>()
  readonly channels = new Channels(this.messages)
  readonly events = new Interner<unknown>()
  readonly notes = new Interner<unknown>()
  readonly views = new Interner<unknown>()
  readonly worldActions = new Interner<unknown>()
  readonly kinds = new KindNumbers()
  /** An overview is the tuple of each process's view id, and the world's id. It is the cache key for the environment's steps. */
  readonly overviews: TupleTable
  private readonly overview: Int32Array
  private readonly viewIds = new Column()

  constructor(public network: AnyNetwork) {
    this.n = network.processes.length
    this.overviews = new TupleTable(this.n + 1)
    this.overview = new Int32Array(this.n + 1)
  }

  /** Decodes a row's processes and world, for invariants and goals that read all of them. */
  everythingIn(row: Int32Array): { readonly locals: readonly unknown[]; readonly world: unknown } {
    return {
      locals: Array.from(row.subarray(0, this.n), (local) => this.locals.value(local)),
      world: this.worlds.value(row[row.length - 1]!),
    }
  }

  /** Interns a row's overview, and returns its id. */
  overviewOf(row: Int32Array): number {
    const { n, overview } = this
    for (let process = 0; process < n; process++) overview[process] = this.view(row[process]! * n + process)
    overview[n] = row[row.length - 1]!
    return this.overviews.intern(overview)
  }

  /** Decodes the views of an overview. */
  viewsIn(overview: number): readonly unknown[] {
    const views: unknown[] = []
    for (let process = 0; process < this.n; process++)
      views.push(this.views.value(this.overviews.at(overview, process)))
    return views
  }

  worldIn(overview: number): unknown {
    return this.worlds.value(this.overviews.at(overview, this.n))
  }

  protected localOf(key: number): unknown {
    return this.locals.value(Math.floor(key / this.n))
  }

  /** The id of a process's view: the part of its state that the environment may read. Memoized. */
  view(key: number): number {
    const known = this.viewIds.get(key)
    if (known !== -1) return known
    const view = this.views.intern(this.network.view(key % this.n, this.localOf(key)))
    this.viewIds.set(key, view)
    return view
  }
}
