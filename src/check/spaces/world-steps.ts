/**
 * Caches the world's possible steps. Each function is called once for the parts of the world that it reads; a state's steps
 * are combined from the results.
 */
import { canonical, deedOf } from '../values/canonical.js'
import type { WorldStep } from '../model/network.js'
import { Column, Pool, TupleTable } from '../values/int-tables.js'
import type { Part } from '../model/in-parts.js'
import { readOf, watched } from '../values/watched.js'
import type { NetworkValues } from './network-values.js'

/** Flags of a state: the goal holds, it may have no next step, and others. */
export const goalFlag = 1
export const endFlag = 2
export const overFlag = 4
export const lastTryFlag = 8
export const doneFlag = 16
export const enduresFlag = 32

/** A step of the world, with numbers for its values. */
export interface NumberedWorldStep {
  readonly code: number
  readonly kind: number
  readonly fault: boolean
  readonly repair: boolean
  readonly world: number
  readonly crashed: readonly number[]
  readonly cut: readonly (readonly [number, number])[]
  readonly events: readonly { readonly process: number; readonly event: number }[]
}

export class CachedWorldSteps {
  /** Flags ({@link goalFlag}, {@link endFlag}, {@link overFlag}, {@link lastTryFlag}, {@link doneFlag}, {@link enduresFlag}), count, then numbers in `steps`. */
  readonly entries = new Pool()
  readonly steps: NumberedWorldStep[] = []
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

  private make(overview: number): number {
    const { entries, tables } = this
    const steps = this.parts.flatMap((part) => part.of(overview))
    const at = entries.length
    entries.push(this.flagsOf(tables.worldIn(overview), tables.viewsIn(overview)))
    entries.push(steps.length)
    for (const step of steps) entries.push(step)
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
      (excuse === 'over' ? overFlag : excuse === 'last try' ? lastTryFlag : 0)
    )
  }

  private numberOf(step: WorldStep<unknown, unknown>): number {
    const { tables } = this
    const numbered = {
      code: tables.worldActions.intern(step.action),
      kind: tables.kinds.of(deedOf(step.action, step.isFault ? 'fault' : 'world')),
      fault: step.isFault,
      repair: step.isRepair ?? false,
      world: tables.worlds.intern(step.world),
      crashed: step.crashed,
      cut: step.cut,
      events: step.events.map(({ process, event }) => ({ process, event: tables.events.intern(event) })),
    }
    const text = canonical(numbered)
    const known = this.stepNumbers.get(text)
    if (known !== undefined) return known
    this.stepNumbers.set(text, this.steps.length)
    return this.steps.push(numbered) - 1
  }
}

export type AnyPart = Part<unknown, unknown, WorldStep<unknown, unknown>>

/**
 * Remembers the steps of one part of the world's steps by the fields of the processes' views that it reads. It finds these
 * fields by itself: when another one is read, it begins anew.
 */
export class RememberedPart {
  /** For each process, the fields that are read of its view; null for all. */
  private readonly fields: (Set<string> | null)[]
  private readonly question: Int32Array
  private memory: Memory

  constructor(
    private readonly part: AnyPart,
    private readonly tables: NetworkValues,
    private readonly numberOf: (step: WorldStep<unknown, unknown>) => number,
  ) {
    const { n } = tables
    this.fields = Array.from({ length: n }, () => new Set<string>())
    this.question = new Int32Array(n + 1)
    this.memory = emptyMemory(n)
  }

  /** The steps in an overview (see `NetworkValues.overviewOf`). */
  of(overview: number): readonly number[] {
    const known = this.memory.answers[this.questionOf(overview)]
    if (known !== undefined) return known
    const answer = this.ask(overview)
    // The memory may be a new one now, with another question.
    this.memory.answers[this.questionOf(overview)] = answer
    return answer
  }

  /** The number of what the part reads of an overview. */
  private questionOf(overview: number): number {
    const { question, tables } = this
    const { n, overviews } = tables
    for (let process = 0; process < n; process++)
      question[process] = this.readOf(overviews.at(overview, process), process)
    question[n] = overviews.at(overview, n)
    return this.memory.questions.intern(question)
  }

  private readOf(view: number, process: number): number {
    const { views, n } = this.tables
    const { read } = this.memory
    const at = view * n + process
    const known = read.get(at)
    if (known !== -1) return known
    const number = views.intern(readOf(views.value(view), this.fields[process]!))
    read.set(at, number)
    return number
  }

  private ask(overview: number): readonly number[] {
    const { tables } = this
    const views = tables
      .viewsIn(overview)
      .map((view, process) => watched(view, (field) => this.note(process, field)))
    return this.part.steps(tables.worldIn(overview), views).map(this.numberOf)
  }

  private note(process: number, field: string | null): void {
    const fields = this.fields[process]!
    if (fields === null || (field !== null && fields.has(field))) return
    if (field === null) this.fields[process] = null
    else fields.add(field)
    this.memory = emptyMemory(this.tables.n)
  }
}

/** Results, and the numbers that lead to them. */
interface Memory {
  /** For each view and process, the number of what is read of it. */
  readonly read: Column
  readonly questions: TupleTable
  readonly answers: (readonly number[])[]
}

const emptyMemory = (n: number): Memory => ({
  read: new Column(),
  questions: new TupleTable(n + 1),
  answers: [],
})
