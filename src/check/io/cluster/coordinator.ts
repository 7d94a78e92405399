/** The coordinator of `check --cluster`: drives a level-synchronous breadth-first search, restarts it on failures, and merges results. */
import { randomUUID } from 'node:crypto'
import type {
  ClusterMessage,
  Mailboxes,
  ClusterTask,
  TaskResult,
  PartProgress,
} from '../../cluster/cluster-messages.js'
import { ClusterPaths } from '../../cluster/cluster-paths.js'
import { whyOtherStart } from '../../cluster/other-run.js'
import { coveredByAll } from '../../coverage/coverage.js'
import {
  type CheckResult,
  collisionProbability,
  type Progress,
  progressOf,
} from '../../engine/check-result.js'
import type { Identity } from '../../engine/checkpoint-format.js'
import { growthOnPath } from '../../engine/endless-growth.js'
import type { Fingerprint } from '../../engine/explorer.js'
import { verdictOf } from '../../engine/verdict.js'
import type { Counterexample, ModelRequest } from '../../model/counterexample.js'
import { type Finding, keyOf } from '../../model/findings.js'
import type { Space } from '../../model/space.js'
import { rateMeter } from '../memory.js'

export interface CoordinatorOptions {
  /** The number of processes. Each owns one "part" of the states. */
  readonly of: number
  readonly request: ModelRequest
  readonly identity: Identity
  /** A space to describe violations with. */
  readonly space: Space
  readonly maxViolations: number
  readonly maxDepth?: number | undefined
  readonly maxStates?: number | undefined
  /** Whether the processes write checkpoints. */
  readonly saves: boolean
  readonly signal?: AbortSignal
  onProgress?(progress: Progress): void
  /** Prints what the run is waiting for. */
  tell?(text: string): void
}

/** Milliseconds until the first checkpoint, and the most between two. */
const [firstSave, maxSaveInterval] = [5000, 60_000]

/** Milliseconds in which an interrupted run may finish its level. */
const interruptGraceMs = 5000

/** A process has lost messages, or was started again: all begin again from the last checkpoint. */
class Restart extends Error {}
/** The run was interrupted while a process doesn't answer. */
class RunAbandonedError extends Error {}

type Hello = Extract<ClusterMessage, { kind: 'hello' }>

export class Coordinator {
  private readonly started = performance.now()
  /** The id of the latest roll call. Only a `hello` with this id makes a process a member. */
  private call = ''
  /** The id of the current attempt; '' during a roll call. `step` numbers the attempt's tasks. */
  private run = ''
  private step = 0
  private readonly members = new Map<number, Hello>()
  private readonly results = new Map<number, TaskResult>()
  private readonly progress = new RunProgress()
  /** Why all must begin again. */
  private mustRestart: string | null = null
  private failure: Error | null = null
  private wake: () => void = () => {}
  /** The number of new states at each depth. */
  private levels: number[] = []
  private generated = 0
  private distinct = 0
  private savedAt = performance.now()
  private readonly paths: ClusterPaths

  constructor(
    private readonly mail: Mailboxes,
    private readonly options: CoordinatorOptions,
  ) {
    this.paths = new ClusterPaths((task) => this.ask(task), options)
  }

  async coordinate(): Promise<CheckResult> {
    const stop = await this.mail.receive('coordinator', (message) => this.take(message))
    this.mail.onLoss(() => this.restart('messages were lost'))
    const wakeUp = () => this.wake()
    this.options.signal?.addEventListener('abort', wakeUp)
    const timer = setInterval(() => this.tellProgress(), 1000)
    try {
      for (;;)
        try {
          await this.gather()
          return await this.attempt()
        } catch (error) {
          if (error instanceof RunAbandonedError)
            return this.result([], { covered: { transitions: [] } }, 'interrupted', [], false)
          if (!(error instanceof Restart)) throw error
          const from = this.options.saves ? 'the last checkpoint' : 'the initial states'
          this.options.tell?.(`${error.message}: all continue from ${from}`)
        }
    } finally {
      clearInterval(timer)
      this.options.signal?.removeEventListener('abort', wakeUp)
      stop()
    }
  }

  /** Ends the run, because the worker in the coordinator's own process has failed. */
  fail(error: Error): void {
    this.failure = error
    this.wake()
  }

  /** Tells the other processes that the run is over. */
  end(verdict: string, code: number): void {
    this.sendAll({ kind: 'over', run: this.run, verdict, code })
  }

  private sendAll(message: ClusterMessage): void {
    for (let to = 0; to < this.options.of; to++) this.mail.send(to, message)
  }

  private take(message: ClusterMessage): void {
    if (message.kind === 'hello') this.welcome(message)
    else if (message.kind === 'result' && message.run === this.run && message.step === this.step)
      this.results.set(message.part, message.result)
    else if (message.kind === 'progress' && message.run === this.run)
      this.progress.take(message.part, message.progress)
    this.wake()
  }

  private welcome(hello: Hello): void {
    const why = whyOtherStart(hello, this.options)
    if (why !== undefined) {
      const other =
        `part ${hello.part + 1} can't take part in the run of part 1: ${why}. ` +
        'All need the same flags, files and version of zoospec; another run needs another database'
      this.mail.send(hello.part, { kind: 'refused', process: hello.process, why: other })
    } else if (hello.call === this.call && this.call !== '') this.members.set(hello.part, hello)
    // The process has just started, or has lost messages. During a roll call it is enough to call it again.
    else if (this.run === '') this.mail.send(hello.part, { kind: 'join', call: this.call })
    else this.restart(`part ${hello.part + 1} was started again`)
  }

  private restart(why: string): void {
    this.mustRestart = why
    this.wake()
  }

  /** Calls all processes, and waits until each has answered. */
  private async gather(): Promise<void> {
    const { of } = this.options
    this.mustRestart = null
    this.run = ''
    this.call = randomUUID()
    this.members.clear()
    this.sendAll({ kind: 'join', call: this.call })
    while (this.members.size < of) {
      if (this.options.signal?.aborted) throw new RunAbandonedError()
      await this.waitForMessage(1000)
    }
  }

  private async attempt(): Promise<CheckResult> {
    const { of } = this.options
    const members = Array.from({ length: of }, (_, part) => this.members.get(part)!)
    // Resume from the deepest checkpoint that every process has.
    const common = members[0]!.saved.filter((depth) => members.every(({ saved }) => saved.includes(depth)))
    const from = common.length === 0 ? null : Math.max(...common)
    this.run = randomUUID()
    this.step = 0
    const processes = members.map(({ process }) => process)
    this.sendAll({ kind: 'begin', run: this.run, processes, from })
    return this.explore()
  }

  private async explore(): Promise<CheckResult> {
    const findings = new Map<string, Finding>()
    const bounds: string[] = []
    let stopped: string | null = null
    // At this depth, and at each doubling of it, a path is searched for a variable that grows without end.
    let growthAt = 150
    // Records a level's findings and failures, and returns the size of the next level.
    const keep = (results: readonly TaskResult[]): number => {
      for (const finding of results.flatMap((result) => result.findings)) {
        const key = keyOf(finding.violation)
        const other = findings.get(key)
        if (other === undefined || isBefore(finding, other)) findings.set(key, finding)
      }
      const failing = results.findIndex(({ failure }) => failure !== undefined)
      if (failing !== -1) stopped = `part ${failing + 1}: ${results[failing]!.failure}`
      return results.reduce((sum, { left }) => sum + left, 0)
    }
    const seeded = await this.ask({ do: 'seed' })
    let left = keep(seeded)
    this.levels = sumOf(seeded.map(({ levels }) => levels ?? []))
    if (this.levels.length === 0) this.levels.push(left)
    while (left > 0 && findings.size < this.options.maxViolations && stopped === null) {
      if (this.options.signal?.aborted) stopped = 'interrupted'
      const { maxDepth = Infinity, maxStates = Infinity } = this.options
      const depth = this.levels.length - 1
      if (depth >= maxDepth) bounds.push(`depth ${maxDepth}`)
      else if (this.distinct >= maxStates) bounds.push(`${maxStates} states`)
      if (bounds.length > 0 || stopped !== null) break
      const results = await this.ask({ do: 'level', depth, save: this.mustSave() })
      left = keep(results)
      if (left > 0) this.levels.push(left)
      const sample = results.find((result) => result.sample !== undefined)?.sample
      if (depth < growthAt || sample === undefined) continue
      growthAt *= 2
      const warning = growthOnPath(this.options.space, await this.paths.to(sample))
      if (warning === null) continue
      this.options.tell?.(`warning: ${warning}`)
      growthAt = Infinity
    }
    const violations: Counterexample[] = []
    for (const finding of findings.values())
      violations.push(await this.paths.explain(finding, () => finding.violation))
    const isExhausted = left === 0 && stopped === null
    if (isExhausted && violations.length === 0) violations.push(...(await this.paths.checkGoal()))
    return this.result(violations, await this.sums(), stopped, bounds, isExhausted)
  }

  /** Lets all processes carry out a task, and waits for their results. */
  private async ask(task: ClusterTask): Promise<readonly TaskResult[]> {
    const { of, signal } = this.options
    const { run, step } = this
    this.results.clear()
    this.sendAll({ kind: 'task', run, step, task })
    let interruptedAt = Infinity
    while (this.results.size < of) {
      await this.waitForMessage(1000)
      if (signal?.aborted) interruptedAt = Math.min(interruptedAt, performance.now())
      if (performance.now() - interruptedAt > interruptGraceMs) throw new RunAbandonedError()
    }
    this.step++
    const results = Array.from({ length: of }, (_, part) => this.results.get(part)!)
    this.generated = results.reduce((sum, { generated }) => sum + generated, 0)
    this.distinct = results.reduce((sum, { distinct }) => sum + distinct, 0)
    return results
  }

  private async sums(): Promise<Pick<CheckResult, 'covered' | 'cluster'>> {
    const results = await this.ask({ do: 'sum up' })
    const efforts = results.flatMap(({ effort }) => effort ?? [])
    const sum = (name: 'travelled' | 'bytes' | 'waiting') =>
      efforts.reduce((all, each) => all + each[name], 0)
    return {
      covered: coveredByAll(results.flatMap(({ covered }) => covered ?? [])),
      cluster: {
        processes: results.length,
        travelled: sum('travelled'),
        bytes: sum('bytes'),
        waiting: sum('waiting') / results.length,
      },
    }
  }

  private mustSave(): boolean {
    const now = performance.now()
    const wait = Math.min(maxSaveInterval, Math.max(firstSave, this.savedAt - this.started))
    if (!this.options.saves || now - this.savedAt < wait) return false
    this.savedAt = now
    return true
  }

  private async waitForMessage(milliseconds: number): Promise<void> {
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, milliseconds)
      this.wake = () => {
        clearTimeout(timer)
        resolve()
      }
    })
    if (this.failure !== null) throw this.failure
    if (this.mustRestart !== null) throw new Restart(this.mustRestart)
  }

  private tellProgress(): void {
    if (this.run === '') return
    const progress = this.progress.overall(this.levels)
    if (progress !== null) this.options.onProgress?.(progress)
  }

  private result(
    violations: readonly Counterexample[],
    sums: Pick<CheckResult, 'covered' | 'cluster'>,
    stopped: string | null,
    bounds: readonly string[],
    exhausted: boolean,
  ): CheckResult {
    const { generated, distinct, levels, options } = this
    return {
      verdict: verdictOf(violations, exhausted, sums.covered),
      generated,
      distinct,
      exhausted,
      bounds,
      stopped,
      levels,
      violations,
      ...sums,
      depth: Math.max(levels.length - 1, 0, ...violations.map(({ steps }) => steps.length)),
      seconds: (performance.now() - this.started) / 1000,
      reductions: options.space.reductions,
      collision: collisionProbability(distinct, generated, 64),
      memoryBytes: this.progress.bytes,
    }
  }
}

/** An order of states that doesn't depend on who finds them. */
const isBefore = (one: Fingerprint, other: Fingerprint): boolean =>
  one.high < other.high || (one.high === other.high && one.low < other.low)

/** The sum of lists, place by place. */
function sumOf(lists: readonly (readonly number[])[]): number[] {
  const longest = Math.max(...lists.map(({ length }) => length))
  return Array.from({ length: longest }, (_, at) => lists.reduce((sum, list) => sum + (list[at] ?? 0), 0))
}

/** Makes one line of progress of what the processes of a cluster say. */
class RunProgress {
  private readonly parts = new Map<number, PartProgress>()
  private readonly rate = rateMeter()

  /** The memory that all processes take. */
  get bytes(): number {
    return this.sum(({ bytes }) => bytes)
  }

  take(part: number, progress: PartProgress): void {
    this.parts.set(part, progress)
  }

  /** Null before any process has said something. @param levels new states at each depth so far */
  overall(levels: readonly number[]): Progress | null {
    if (this.parts.size === 0) return null
    const generated = this.sum((part) => part.generated)
    const distinct = this.sum((part) => part.distinct)
    const [slowest] = [...this.parts].reduce((min, each) => (each[1].waiting < min[1].waiting ? each : min))
    return {
      ...progressOf(levels, distinct),
      generated,
      ratePerSecond: this.rate(generated),
      memoryBytes: this.bytes,
      cluster: { waiting: this.sum(({ waiting }) => waiting) / this.parts.size, slowest: slowest + 1 },
    }
  }

  private sum(of: (part: PartProgress) => number): number {
    return [...this.parts.values()].reduce((total, part) => total + of(part), 0)
  }
}
