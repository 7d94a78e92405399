/**
 * Incremental invariant checking for `NetworkSpace`. A state is a row of interned ids. Each group of invariants is memoized by
 * the ids that it reads: the environment (`world`), one process (`each`), a `pair`, or a process and the world (`known`).
 */
import type { Invariant } from '../model/model.js'
import type { NetworkTables } from './network-tables.js'
import { Column, PairTable } from '../values/int-tables.js'

/** The cached verdicts. A table returns -1 for one that isn't computed yet. */
const holds = 0
const broken = 1

export class NetworkVerdicts {
  private readonly worlds = new Column()
  private readonly each = new Column()
  private readonly pairs = new PairTable()
  private readonly known = new PairTable()
  private readonly checksEach: boolean
  private readonly checksPairs: boolean
  private readonly checksKnown: boolean
  private readonly views = new Column()
  private readonly checksViews: boolean
  private readonly checksAll: boolean

  constructor(private readonly tables: NetworkTables) {
    const { invariants } = tables.network
    this.checksEach = invariants.each.length > 0
    this.checksPairs = invariants.pair.length > 0
    this.checksKnown = invariants.known.length > 0
    this.checksViews = invariants.views.length > 0
    this.checksAll = invariants.all.length > 0
  }

  /** Whether `row` violates an invariant. Only what differs from `before` is checked; everything if that is null. */
  broken(row: Int32Array, before: Int32Array | null): boolean {
    const { n } = this.tables
    const last = row.length - 1
    const world = row[last]!
    const otherWorld = before === null || before[last] !== world
    let changed = otherWorld
    if (otherWorld && this.worldVerdict(world) === broken) return true
    for (let process = 0; process < n; process++) {
      const differs = before === null || before[process] !== row[process]
      const key = row[process]! * n + process
      if (this.checksKnown && (differs || otherWorld) && this.knownVerdict(key, world) === broken) return true
      if (!differs) continue
      changed = true
      if (this.checksEach && this.eachVerdict(key) === broken) return true
      if (this.checksPairs && this.brokenPair(row, process)) return true
    }
    if (!changed) return false
    if (this.checksViews && this.viewsVerdict(this.tables.overviewOf(row)) === broken) return true
    return this.checksAll && this.brokenAll(row)
  }

  private brokenPair(row: Int32Array, process: number): boolean {
    const { n } = this.tables
    const key = row[process]! * n + process
    for (let other = 0; other < n; other++) {
      if (other === process) continue
      const otherKey = row[other]! * n + other
      const verdict = process < other ? this.pairVerdict(key, otherKey) : this.pairVerdict(otherKey, key)
      if (verdict === broken) return true
    }
    return false
  }

  private worldVerdict(world: number): number {
    const known = this.worlds.get(world)
    if (known !== -1) return known
    const verdict = evaluate(this.tables.network.invariants.world, this.tables.worlds.value(world))
    this.worlds.set(world, verdict)
    return verdict
  }

  private eachVerdict(key: number): number {
    const known = this.each.get(key)
    if (known !== -1) return known
    const verdict = evaluate(this.tables.network.invariants.each, this.subject(key))
    this.each.set(key, verdict)
    return verdict
  }

  private pairVerdict(first: number, second: number): number {
    const known = this.pairs.get(first, second)
    if (known !== -1) return known
    const [a, b] = [this.subject(first), this.subject(second)]
    const subject = { a: a.process, b: b.process, first: a.local, second: b.local }
    const verdict = evaluate(this.tables.network.invariants.pair, subject)
    this.pairs.add(first, second, verdict)
    return verdict
  }

  private knownVerdict(key: number, world: number): number {
    const known = this.known.get(key, world)
    if (known !== -1) return known
    const subject = { ...this.subject(key), world: this.tables.worlds.value(world) }
    const verdict = evaluate(this.tables.network.invariants.known, subject)
    this.known.add(key, world, verdict)
    return verdict
  }

  /** `overview` is the id of the world together with each process's view, the part of its state that the world reads. */
  private viewsVerdict(overview: number): number {
    const known = this.views.get(overview)
    if (known !== -1) return known
    const subject = { views: this.tables.viewsIn(overview), world: this.tables.worldIn(overview) }
    const verdict = evaluate(this.tables.network.invariants.views, subject)
    this.views.set(overview, verdict)
    return verdict
  }

  private brokenAll(row: Int32Array): boolean {
    return evaluate(this.tables.network.invariants.all, this.tables.everythingIn(row)) === broken
  }

  private subject(key: number): { readonly process: number; readonly local: unknown } {
    const { n, locals } = this.tables
    return { process: key % n, local: locals.value(Math.floor(key / n)) }
  }
}

function evaluate<Subject>(invariants: readonly Invariant<Subject>[], subject: Subject): number {
  return invariants.some((invariant) => invariant.broken(subject) !== null) ? broken : holds
}
