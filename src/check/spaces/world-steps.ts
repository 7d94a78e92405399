/**
 * Memoizes the steps of a model's environment (the world), such as requests and crashes, for `NetworkSpace`. The cache key is an
 * "overview": the interned tuple of the world and its view of each process.
 */
import { worldActionName } from '../values/canonical.js'
import type { Exemption } from '../model/model.js'
import { excuses } from '../coverage/exemptions.js'
import { expenses, type WorldStep } from '../model/network.js'
import { Column, Pool, TupleTable } from '../values/int-tables.js'
import type { Part } from '../model/in-parts.js'
import { readOf, watched } from '../values/watched.js'
import type { NetworkValues } from './network-values.js'

/**
 * A state's flags for the liveness check. `goal`: the goal holds. `end`: having no successor is no deadlock.
 * `done`: all requests are served. `endures`: no repair may be needed. The higher bits hold the number of its excuse.
 */
export const goalFlag = 1
export const endFlag = 2
export const doneFlag = 4
export const enduresFlag = 8
const excuseShift = 4

export const excuseIn = (flags: number): Exemption | null => excuses[flags >> excuseShift] ?? null

/** A step of the world, with interned ids for its values. */
export interface NumberedWorldStep {
  readonly code: number
  readonly kind: number
  readonly fault: boolean
  readonly repair: boolean
  /** Its index in `expenses`, or -1. */
  readonly expense: number
  readonly world: number
  readonly crashed: readonly number[]
  readonly cut: readonly (readonly [number, number])[]
  readonly events: readonly { readonly process: number; readonly event: number }[]
}

export class CachedWorldSteps {
  /** One entry for each overview: the number of its steps, then their indexes in `steps`. */
  readonly entries = new Pool()
  readonly steps: NumberedWorldStep[] = []
  private knownFlags = new Column()
  private readonly entryAt = new Column()
  private readonly stepNumbers = new Map<string, number>()
  private readonly parts: readonly RememberedPart[]

  constructor(private readonly tables: NetworkValues) {
    const { worldSteps } = tables.network
    const whole: AnyPart = { steps: worldSteps }
    const number = (step: WorldStep<unknown, unknown>) => this.numberOf(step)
    this.parts = (worldSteps.parts ?? [whole]).map((part) => new RememberedPart(part, tables, number))
  }

  /** The index of an overview's entry in `entries` (see `NetworkValues.overviewOf`). */
  of(overview: number): number {
    const known = this.entryAt.get(overview)
    if (known !== -1) return known
    const at = this.make(overview)
    this.entryAt.set(overview, at)
    return at
  }

  /** Forgets the flags, because a goal depends on the budget with which the model has started. */
  forgetFlags(): void {
    this.knownFlags = new Column()
  }

  /** @param isSpent whether the search has used up the expenses that it counts */
  flags(overview: number, isSpent = false): number {
    const { knownFlags, tables } = this
    const at = 2 * overview + Number(isSpent)
    if (knownFlags.get(at) !== -1) return knownFlags.get(at)
    const world = tables.worldIn(overview)
    const flags = this.flagsOf(
      isSpent ? tables.network.expenses!.spent(world as object) : world,
      tables.viewsIn(overview),
    )
    knownFlags.set(at, flags)
    return flags
  }

  kindOf({ action, isFault }: WorldStep<unknown, unknown>): number {
    return this.tables.kinds.of(worldActionName(action, isFault ? 'fault' : 'world'))
  }

  private make(overview: number): number {
    const { entries } = this
    const at = entries.length
    entries.push(0)
    for (const part of this.parts) for (const step of part.of(overview)) entries.push(step)
    entries.words[at] = entries.length - at - 1
    return at
  }

  private flagsOf(world: unknown, views: readonly unknown[]): number {
    const { goal, mayEnd } = this.tables.network
    const excuse = goal?.excuse?.(world, views) ?? null
    return (
      (goal?.holds(world, views) ? goalFlag : 0) |
      (goal?.isDone?.(world, views) ? doneFlag : 0) |
      (mayEnd?.(world, views) ? endFlag : 0) |
      (goal?.endures?.(world, views) ? enduresFlag : 0) |
      (Math.max(0, excuses.indexOf(excuse)) << excuseShift)
    )
  }

  intern(step: WorldStep<unknown, unknown>): NumberedWorldStep {
    const { tables } = this
    return {
      code: tables.worldActions.intern(step.action),
      kind: this.kindOf(step),
      fault: step.isFault,
      repair: step.isRepair ?? false,
      expense: expenses.indexOf(step.expense!),
      world: tables.worlds.intern(step.world),
      crashed: step.crashed,
      cut: step.cut,
      events: step.events.map(({ process, event }) => ({ process, event: tables.events.intern(event) })),
    }
  }

  private numberOf(step: WorldStep<unknown, unknown>): number {
    const numbered = this.intern(step)
    const text = JSON.stringify(numbered)
    const known = this.stepNumbers.get(text)
    if (known !== undefined) return known
    this.stepNumbers.set(text, this.steps.length)
    return this.steps.push(numbered) - 1
  }
}

export type AnyPart = Part<unknown, unknown, WorldStep<unknown, unknown>>

/**
 * Memoizes one step function with dynamic dependency tracking. The key has only the fields of the views that the function has
 * read so far. When it reads a new field, the cache is cleared.
 */
export class RememberedPart {
  /** For each process, the fields that are read of its view; null for all. */
  private readonly fields: (Set<string> | null)[]
  private readonly key: Int32Array
  private cache: Cache

  constructor(
    private readonly part: AnyPart,
    private readonly tables: NetworkValues,
    private readonly numberOf: (step: WorldStep<unknown, unknown>) => number,
  ) {
    const { n } = tables
    this.fields = Array.from({ length: n }, () => new Set<string>())
    this.key = new Int32Array(n + 1)
    this.cache = emptyCache(n)
  }

  /** The steps in an overview (see `NetworkValues.overviewOf`). */
  of(overview: number): readonly number[] {
    const known = this.cache.results[this.keyOf(overview)]
    if (known !== undefined) return known
    const result = this.compute(overview)
    // The call may have cleared the cache, so the key is computed again.
    this.cache.results[this.keyOf(overview)] = result
    return result
  }

  /** The cache key: the id of an overview's projection to the tracked fields. */
  private keyOf(overview: number): number {
    const { key, tables } = this
    const { n, overviews } = tables
    for (let process = 0; process < n; process++)
      key[process] = this.readOf(overviews.at(overview, process), process)
    key[n] = overviews.at(overview, n)
    return this.cache.keys.intern(key)
  }

  private readOf(view: number, process: number): number {
    const { views, n } = this.tables
    const { read } = this.cache
    const at = view * n + process
    const known = read.get(at)
    if (known !== -1) return known
    const number = views.intern(readOf(views.value(view), this.fields[process]!))
    read.set(at, number)
    return number
  }

  private compute(overview: number): readonly number[] {
    const { tables } = this
    const views = tables
      .viewsIn(overview)
      .map((view, process) => watched(view, (field) => this.trackRead(process, field)))
    return this.part.steps(tables.worldIn(overview), views).map(this.numberOf)
  }

  private trackRead(process: number, field: string | null): void {
    const fields = this.fields[process]!
    if (fields === null || (field !== null && fields.has(field))) return
    if (field === null) this.fields[process] = null
    else fields.add(field)
    this.cache = emptyCache(this.tables.n)
  }
}

interface Cache {
  /** For each view and process, the id of the view's projection. */
  readonly read: Column
  readonly keys: TupleTable
  readonly results: (readonly number[])[]
}

const emptyCache = (n: number): Cache => ({
  read: new Column(),
  keys: new TupleTable(n + 1),
  results: [],
})
