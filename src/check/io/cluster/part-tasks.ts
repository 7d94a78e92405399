/** Executes the coordinator's tasks in a worker process of `check --cluster`, such as expanding one level of the breadth-first search. */
import { join } from 'node:path'
import { BackwardSearch, type Ints } from '../../cluster/backward-search.js'
import type { ClusterMessage, Mailboxes, ClusterTask, TaskResult } from '../../cluster/cluster-messages.js'
import { ClusterPart, type PartOptions, restoredPart, savedPart } from '../../cluster/cluster-part.js'
import { type CoverageSummary, coveredByAll } from '../../coverage/coverage.js'
import {
  CheckpointError,
  type Identity,
  type SavedRun,
  type RunTotals,
} from '../../engine/checkpoint-format.js'
import type { Report } from '../../engine/explorer.js'
import { InputError } from '../../model/input-error.js'
import type { Space } from '../../model/space.js'
import { readCheckpoint, standingIn, writeCheckpoint } from '../checkpoint-files.js'
import { memoryTaken, thisThread } from '../memory.js'

export interface ProcessOptions {
  /** This process, from 0, and how many there are. */
  readonly number: number
  readonly of: number
  readonly identity: Identity
  readonly maxViolations: number
  /** The most bytes that it may take. */
  readonly memoryLimit: number
  /** The folder of its checkpoints, if it writes any. */
  readonly checkpoint?: string | undefined
  makeSpace(): Promise<Space>
  /** Aborting it ends the process; the others wait for one that takes its place. */
  readonly signal?: AbortSignal
  /** Called about once a second. */
  onProgress?(progress: { readonly distinct: number; readonly waiting: number }): void
}

/** The messages of one task. Here a `step` is a task's sequence number, and a `part` is one process's shard. */
export type TaskMessage = Extract<ClusterMessage, { kind: 'task' | 'states' | 'ints' | 'end' }>

/** One try of the search, between two restarts. Its waiting methods throw when it ends. */
export interface Attempt {
  readonly run: string
  readonly mail: Mailboxes
  /** The messages of a step that were not looked at yet. */
  arrived(step: number): readonly TaskMessage[]
  /** Waits for a message or a timeout. */
  woken(milliseconds?: number): Promise<void>
  /** Milliseconds that the process has waited in this attempt. */
  waited(): number
  /** Call it after each time slice, so that messages can arrive. */
  worked(): Promise<void>
}

/** Milliseconds of work between two looks at the mailbox. */
const timeSliceMs = 25
/** Ints in a message. */
const maxInts = 1 << 16

const nothingBefore = { seconds: 0, covered: { transitions: [] } }

/** The folders of a process's checkpoints: the last one and the one before; none without `--checkpoint`. */
export function checkpointFolders({ checkpoint, number }: ProcessOptions): readonly string[] {
  return checkpoint === undefined
    ? []
    : ['0', '1'].map((which) => join(checkpoint, `part-${number + 1}`, which))
}

export class PartTasks {
  private readonly startedAt = performance.now()
  private search: BackwardSearch | null = null

  private constructor(
    readonly part: ClusterPart,
    private readonly options: ProcessOptions,
    private readonly levels: number[],
    /** The totals of the attempt that this one continues. */
    private readonly before: Pick<RunTotals, 'seconds' | 'covered'>,
  ) {}

  /** @param depth that of the checkpoint to continue from */
  static async begin(options: ProcessOptions, depth: number | null): Promise<PartTasks> {
    const { number, of, maxViolations, memoryLimit, identity } = options
    const settings: PartOptions = {
      number,
      of,
      maxViolations,
      thread: thisThread,
      mayTake: (bytes) => memoryTaken() + bytes <= memoryLimit,
    }
    const space = await options.makeSpace()
    if (depth === null) return new PartTasks(new ClusterPart(space, settings), options, [], nothingBefore)
    const folder = checkpointFolders(options).find((each) => standingIn(each)?.levels.length === depth)!
    const run = checkpointIn(folder, identity)
    const { standing } = run
    return new PartTasks(restoredPart(space, settings, run), options, [...standing.levels], standing)
  }

  async carryOut(task: ClusterTask, step: number, attempt: Attempt): Promise<Partial<TaskResult>> {
    const { part } = this
    switch (task.do) {
      case 'seed': {
        if (this.levels.length > 0) return { left: this.levels.at(-1)!, levels: this.levels }
        const { found, findings } = part.seed()
        this.levels.push(found)
        return { left: found, findings }
      }
      case 'level':
        return this.level(task, step, attempt)
      case 'ask': {
        const search = (this.search = new BackwardSearch(part))
        await this.sendInts(search.questions(), attempt, step, (ints, from) =>
          search.takeQuestions(ints, from),
        )
        return {}
      }
      case 'spread': {
        const search = this.search!
        const marked = search.spread(task.aim)
        await this.sendInts(marked, attempt, step, (ints) => search.arrive(ints))
        return { left: marked.reduce((sum, [, { length }]) => sum + length, 0) }
      }
      case 'lost':
        return { lost: { ...this.search!.lost(), isDone: this.search!.isDone } }
      case 'trail':
        return { trail: part.trail(task.of) }
      case 'sum up': {
        const waiting = attempt.waited() / (performance.now() - this.startedAt)
        const effort = { travelled: part.elsewhere.length, bytes: attempt.mail.sent(), waiting }
        return { covered: this.covered(), effort }
      }
    }
  }

  private async level(
    { depth, save }: Extract<ClusterTask, { do: 'level' }>,
    step: number,
    attempt: Attempt,
  ): Promise<Partial<TaskResult>> {
    const { part, options } = this
    const { mail, run } = attempt
    if (save) this.save()
    part.advance()
    const findings: Report['findings'][number][] = []
    let isFull = false
    const explore = (): boolean => {
      const report = part.explore(timeSliceMs)
      findings.push(...report.findings)
      isFull ||= report.status === 'full' || report.status === 'heap' || !part.options.mayTake(0)
      const isDone = report.status !== 'paused' || isFull
      for (const { to, parcel } of part.parcels(isDone))
        mail.send(to, { kind: 'states', run, step, part: options.number, parcel })
      return !isDone
    }
    await this.exchange(attempt, step, explore, (message) => {
      if (message.kind === 'states') isFull ||= !part.arrive(message.parcel, message.part, depth)
    })
    const { found, findings: late } = part.explorer.explore(0)
    this.levels.push(found)
    const sample = part.sample()
    return {
      left: found,
      findings: [...findings, ...late],
      ...(sample === undefined ? {} : { sample }),
      ...(isFull ? { failure: 'its memory is full' } : {}),
    }
  }

  /** Sends ints to others, and takes theirs. */
  private async sendInts(
    all: Iterable<Ints>,
    attempt: Attempt,
    step: number,
    take: (ints: Int32Array, from: number) => void,
  ): Promise<void> {
    const { mail, run } = attempt
    const slices = inSlices(all)
    const sendNext = (): boolean => {
      const { done, value } = slices.next()
      if (done) return false
      const [to, ints] = value
      mail.send(to, { kind: 'ints', run, step, part: this.options.number, ints })
      return true
    }
    await this.exchange(attempt, step, sendNext, (message) => {
      if (message.kind === 'ints') take(message.ints, message.part)
    })
  }

  /** Works while there is more to do, and takes what the others send, until they have sent everything. */
  private async exchange(
    attempt: Attempt,
    step: number,
    work: () => boolean,
    take: (message: TaskMessage) => void,
  ): Promise<void> {
    let ends = 0
    const takeArrived = () => {
      for (const message of attempt.arrived(step))
        if (message.kind === 'end') ends++
        else take(message)
    }
    for (let isMore = true; isMore;) {
      takeArrived()
      if (attempt.mail.isCrowded()) await attempt.woken(timeSliceMs)
      else {
        isMore = work()
        await attempt.worked()
      }
    }
    this.sayEnd(attempt, step)
    for (takeArrived(); ends < this.options.of - 1; takeArrived()) await attempt.woken()
  }

  private sayEnd({ run, mail }: Pick<Attempt, 'run' | 'mail'>, step: number): void {
    const { number, of } = this.options
    for (let to = 0; to < of; to++) if (to !== number) mail.send(to, { kind: 'end', run, step, part: number })
  }

  private save(): void {
    const { part, options, levels } = this
    // Two folders alternate, so the previous checkpoint survives until all processes have written the new one.
    const folder = checkpointFolders(options)[levels.length % 2]
    if (folder === undefined) return
    const run = savedPart(part, options.identity, {
      generated: part.generated,
      distinct: part.distinct,
      seconds: this.before.seconds + (performance.now() - this.startedAt) / 1000,
      levels,
      findings: [],
      covered: this.covered(),
    })
    try {
      writeCheckpoint(folder, run)
    } catch (error) {
      throw new InputError(`--checkpoint: ${folder} can't be written: ${(error as Error).message}`)
    }
  }

  private covered(): CoverageSummary {
    return coveredByAll([this.before.covered, this.part.covered()])
  }
}

/** Reads a checkpoint. A cluster resumes automatically, so an error also explains how to start afresh. */
function checkpointIn(folder: string, identity: Identity): SavedRun {
  try {
    return readCheckpoint(folder, identity, false)
  } catch (error) {
    if (!(error instanceof CheckpointError)) throw error
    throw new InputError(
      `${error.message}\nTo start over, choose another folder for --checkpoint, or remove this one`,
    )
  }
}

/** Long arrays in several messages. */
function* inSlices(all: Iterable<Ints>): Generator<Ints> {
  for (const [to, ints] of all)
    for (let at = 0; at < ints.length; at += maxInts) yield [to, ints.subarray(at, at + maxInts)]
}
