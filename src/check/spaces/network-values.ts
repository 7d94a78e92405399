/** Numbers a network's values: states, messages, events, and what the world sees of all processes. */
import type { Network } from '../model/network.js'
import { Column, TupleTable } from '../values/int-tables.js'
import { Interner, KindNumbers } from '../values/interner.js'
import { Channels } from './channels.js'

/** A network of any types. */
export type AnyNetwork = Network<unknown, unknown, unknown, unknown, unknown, unknown>

/** A process's state is keyed together with the process: `local * n + process`. */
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
  /** What the world sees of all processes, then the world, numbered. */
  readonly overviews: TupleTable
  private readonly overview: Int32Array
  private readonly viewOf = new Column()

  constructor(readonly network: AnyNetwork) {
    this.n = network.processes.length
    this.overviews = new TupleTable(this.n + 1)
    this.overview = new Int32Array(this.n + 1)
  }

  /** The whole state of a row, for invariants and goals that read everything. */
  everythingIn(row: Int32Array): { readonly locals: readonly unknown[]; readonly world: unknown } {
    return {
      locals: Array.from(row.subarray(0, this.n), (local) => this.locals.value(local)),
      world: this.worlds.value(row[row.length - 1]!),
    }
  }

  /** The number of the overview of a row: what the world sees of its processes, and the world. */
  overviewOf(row: Int32Array): number {
    const { n, overview } = this
    for (let process = 0; process < n; process++) overview[process] = this.view(row[process]! * n + process)
    overview[n] = row[row.length - 1]!
    return this.overviews.intern(overview)
  }

  /** The views behind the number of an overview. */
  viewsIn(overview: number): readonly unknown[] {
    return Array.from({ length: this.n }, (_, process) =>
      this.views.value(this.overviews.at(overview, process)),
    )
  }

  worldIn(overview: number): unknown {
    return this.worlds.value(this.overviews.at(overview, this.n))
  }

  protected localOf(key: number): unknown {
    return this.locals.value(Math.floor(key / this.n))
  }

  /** The number of what the world sees of a process in a state. */
  view(key: number): number {
    const known = this.viewOf.get(key)
    if (known !== -1) return known
    const view = this.views.intern(this.network.view(key % this.n, this.localOf(key)))
    this.viewOf.set(key, view)
    return view
  }
}
