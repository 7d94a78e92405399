/**
 * Remembers the steps of one part of the world's steps by the fields of the processes' views that it reads. It finds these
 * fields by itself: when another one is read, it begins anew.
 */
import type { Part } from '../model/in-parts.js'
import type { WorldStep } from '../model/network.js'
import { Column, TupleTable } from '../values/int-tables.js'
import { readOf, watched } from '../values/watched.js'
import type { NetworkValues } from './network-values.js'

export type AnyPart = Part<unknown, unknown, WorldStep<unknown, unknown>>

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
