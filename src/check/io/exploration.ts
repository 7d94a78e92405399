/**
 * The main loop of the model checker's parallel breadth-first search; `explore-space.ts` sets it up. Workers expand one level
 * (the frontier) at a time. This class grows the table of visited states, writes checkpoints, and collects the result.
 */
import { balanceWorkers } from '../engine/balance-workers.js'
import { type CoverageSummary, coveredByAll, withWaived } from '../coverage/coverage.js'
import type { PoolWorker } from '../engine/worker.js'
import type { Counterexample } from '../model/counterexample.js'
import { writeCheckpoint } from './checkpoint-files.js'
import type { Identity, SavedRun } from '../engine/checkpoint-format.js'
import { type ExplorerOptions, type Report, maskOfBits } from '../engine/explorer.js'
import { explain, type SearchData, findUnreachableGoal } from '../engine/explain-findings.js'
import { type Finding, isOutOfMemory, keyOf } from '../model/findings.js'
import type { LateWorkers } from './late-workers.js'
import { endlessGrowth } from '../engine/endless-growth.js'
import { isModelFile } from '../model/model-options.js'
import { watchThreads } from './stuck-threads.js'
import { memoryLimitOfMachine, memoryTaken, rateMeter } from './memory.js'
import {
  type ExploreOptions,
  type CheckResult,
  collisionProbability,
  progressOf,
} from '../engine/check-result.js'
import {
  type Counter,
  counterAt,
  distinctStates,
  generatedStates,
  type SharedCounters,
  stopAll,
  total,
} from '../engine/shared-counters.js'
import { verdictOf } from '../engine/verdict.js'
import type { Space } from '../model/space.js'
import type { VisitedSet } from '../engine/visited.js'

const outOfMemory = 'the memory is full'
const interrupted = 'interrupted'

/** Milliseconds until the first checkpoint. */
const firstCheckpoint = 5000

export class Exploration {
  private started = performance.now()
  private savedAt = performance.now()
  private readonly findings = new Map<string, Finding>()
  /** A function that never returns. */
  private endless: Counterexample | null = null
  /** The next depth at which to search for a variable that grows without end. */
  private growthAt = 150
  private hasWarned = false
  /** The number of new states at each depth. `waiting` is the size of the current level. */
  private readonly levels: number[] = []
  private waiting = 0
  private readonly reachedLimits: string[] = []
  private stopped: string | null = null
  private coveredBefore: CoverageSummary = { transitions: [] }
  private readonly rate = rateMeter()
  /** The most memory that the process used. */
  private maxMemory = 0

  constructor(
    private readonly space: Space,
    /** The active workers; others join later. */
    private readonly workers: PoolWorker[],
    private readonly others: LateWorkers,
    private visited: VisitedSet,
    private readonly shared: SharedCounters,
    private readonly settings: ExplorerOptions,
    private readonly options: ExploreOptions,
    private readonly identity: Identity,
  ) {}

  /**
   * Runs until every state is explored, or until a limit, a violation or an abort. Continues from a checkpoint if there
   * is one.
   */
  async run(savedRun: SavedRun | null): Promise<CheckResult> {
    const { signal, progress, progressEvery = 1 } = this.options
    const abort = () => this.stop(interrupted)
    if (signal?.aborted) abort()
    signal?.addEventListener('abort', abort)
    const timer = progress && setInterval(() => this.reportProgress(), progressEvery * 1000)
    const endWatch = watchThreads(
      this.shared,
      () => this.explored(),
      (found) => this.breakOff(found),
      this.options.callTimeout,
    )
    try {
      await (savedRun === null ? this.begin() : this.resumeFrom(savedRun))
      while (this.waiting > 0 && !this.isOver()) await this.level()
      if (this.endless !== null) return this.result([this.endless], this.coveredBefore)
      if (this.stopped === null || this.stopped === interrupted) await this.save()
      // Rebuilding a path takes transitions too, which must not count.
      const summary = await this.covered()
      const violations = [...this.findings.values()].map((finding) => explain(this.explored(), finding))
      violations.push(...(await this.checkGoal()))
      return this.result(violations, withWaived(summary, (await this.covered()).waived ?? []))
    } finally {
      endWatch()
      clearInterval(timer)
      signal?.removeEventListener('abort', abort)
      await Promise.all([...this.workers, this.others].map((each) => each.end()))
    }
  }

  /** Ends a run that would never end, with threads that no longer answer. */
  private breakOff(found: Counterexample): void {
    this.endless = found
    stopAll(this.shared)
    for (const worker of this.workers) void worker.end()
  }

  private async begin(): Promise<void> {
    for (;;) {
      const report = await this.workers[0]!.seed()
      this.keep(report)
      if (report.status !== 'full' || !(await this.grow())) break
    }
    await this.nextLevel()
  }

  private async resumeFrom({ standing, waiting, found, edges }: SavedRun): Promise<void> {
    const { workers, shared } = this
    this.started -= standing.seconds * 1000
    this.levels.push(...standing.levels)
    shared.counts[counterAt(0, generatedStates)] = standing.generated
    shared.counts[counterAt(0, distinctStates)] = standing.distinct
    for (const finding of standing.findings) this.findings.set(keyOf(finding.violation), finding)
    for (const [which, batches] of [
      ['waiting', waiting],
      ['found', found],
    ] as const)
      for (const [at, batch] of batches.entries()) await workers[at % workers.length]!.restore(batch, which)
    await workers[0]!.takeEdges(edges)
    this.waiting = standing.levels.at(-1) ?? 0
    this.coveredBefore = standing.covered
  }

  /** The transitions taken by this run and those that it continues. */
  private async covered(): Promise<CoverageSummary> {
    return coveredByAll([
      this.coveredBefore,
      ...(await Promise.all(this.workers.map((worker) => worker.covered()))),
    ])
  }

  /** Writes a checkpoint if requested. No worker may explore meanwhile. */
  private async save(): Promise<void> {
    const { checkpoint } = this.options
    if (checkpoint === undefined) return
    const ask = <T>(of: (worker: PoolWorker) => Promise<T>) => Promise.all(this.workers.map(of))
    writeCheckpoint(checkpoint.directory, {
      identity: this.identity,
      standing: {
        generated: this.count(generatedStates),
        distinct: this.count(distinctStates),
        seconds: this.seconds(),
        levels: this.levels,
        findings: [...this.findings.values()],
        covered: await this.covered(),
      },
      visited: this.visited,
      waiting: await ask((worker) => worker.copy('waiting')),
      found: await ask((worker) => worker.copy('found')),
      edges: (await ask((worker) => worker.edges())).flat(),
    })
    this.savedAt = performance.now()
  }

  /** Milliseconds until the next checkpoint: soon at first, then each time that the run has become twice as long. */
  private untilSave(): number {
    const { checkpoint } = this.options
    if (checkpoint === undefined) return Infinity
    const gone = this.savedAt - this.started
    const wait = Math.min((checkpoint.every ?? 60) * 1000, Math.max(firstCheckpoint, gone))
    return Math.max(0, this.savedAt + wait - performance.now())
  }

  private seconds(): number {
    return (performance.now() - this.started) / 1000
  }

  /** Expands all states of a level. */
  private async level(): Promise<void> {
    let busy = [...this.workers]
    while (busy.length > 0) {
      this.shared.needsWork[0] = 0
      const reports = await Promise.all(busy.map((worker) => this.explore(worker)))
      for (const report of reports) this.keep(report)
      if (reports.some(({ status }) => status === 'full') && !(await this.grow())) return
      if (this.isOver() || reports.some(({ status }) => this.isEnd(status))) return
      const sizes = this.workers.map((worker) => reports[busy.indexOf(worker)]?.waiting ?? 0)
      busy = await balanceWorkers(this.workers, sizes)
      if (this.untilSave() === 0) await this.save()
    }
    await this.nextLevel()
  }

  private async explore(worker: PoolWorker): Promise<Report> {
    try {
      return await worker.explore(this.untilSave())
    } catch (error) {
      if (this.endless !== null) return { status: 'stopped', waiting: 0, found: 0, findings: [] }
      if (!isOutOfMemory(error)) throw error
      return { status: 'heap', waiting: 0, found: 0, findings: [] }
    }
  }

  /** Whether a report ends the run. Records the reason. */
  private isEnd(status: Report['status']): boolean {
    if (status === 'limit') this.recordLimit(`${this.options.maxStates} states`)
    if (status === 'heap')
      this.stop(`${outOfMemory}: the heap of a thread is; give node --max-old-space-size`)
    return status === 'limit' || status === 'heap' || status === 'stopped'
  }

  private async nextLevel(): Promise<void> {
    this.workers.push(...(await this.others.joining(this.count(distinctStates), this.visited)))
    const sizes = await Promise.all(this.workers.map((worker) => worker.advance()))
    await balanceWorkers(this.workers, sizes)
    this.waiting = sizes.reduce((sum, size) => sum + size, 0)
    if (this.waiting > 0) this.levels.push(this.waiting)
    if (this.depth() < this.growthAt) return
    this.growthAt *= 2
    this.lookForGrowth()
  }

  private isOver(): boolean {
    const { maxDepth = Infinity, maxStates = Infinity } = this.options
    if (this.endless !== null || this.stopped !== null) return true
    if (this.findings.size >= this.settings.maxViolations) return true
    if (this.depth() >= maxDepth) return this.recordLimit(`depth ${maxDepth}`)
    if (this.waiting > 0 && this.count(distinctStates) >= maxStates)
      return this.recordLimit(`${maxStates} states`)
    return false
  }

  private recordLimit(bound: string): true {
    if (!this.reachedLimits.includes(bound)) this.reachedLimits.push(bound)
    return true
  }

  private keep({ findings }: Report): void {
    for (const finding of findings) {
      const key = keyOf(finding.violation)
      if (!this.findings.has(key)) this.findings.set(key, finding)
    }
    if (this.findings.size >= this.settings.maxViolations) stopAll(this.shared)
  }

  /** Doubles the table. @returns false without memory for it */
  private async grow(): Promise<boolean> {
    const limit = this.options.memoryLimit ?? memoryLimitOfMachine()
    // Growing also allocates a map of old to new indexes, which is a sixth of the new table's size.
    const needed = memoryTaken() + this.visited.bytesGrown * 1.2
    try {
      if (needed > limit) throw new RangeError('allocation failed')
      const { visited, moved } = this.visited.grow()
      this.visited = visited
      await Promise.all(this.workers.map((worker) => worker.regrow(visited.buffer, moved)))
      this.lookAtMemory()
      this.lookForGrowth()
      return true
    } catch (error) {
      if (!isOutOfMemory(error)) throw error
      this.stop(
        `${outOfMemory}: a larger table of states would take ${gibibytes(needed)} of ${gibibytes(limit)}`,
      )
      return false
    }
  }

  /** Variants and models of users may have variables that grow without end. Checked now and then in long runs. */
  private lookForGrowth(): void {
    const { request } = this.options
    if (this.hasWarned || (request.variant === undefined && !isModelFile(request.model))) return
    const warning = endlessGrowth(this.explored())
    this.hasWarned = warning !== null
    if (warning !== null) this.reportProgress({ warning })
  }

  private stop(why: string): void {
    this.stopped ??= why
    stopAll(this.shared)
  }

  private reportProgress(more: { readonly warning?: string } = {}): void {
    const [generated, distinct] = [this.count(generatedStates), this.count(distinctStates)]
    this.options.progress?.({
      ...progressOf(this.levels, distinct),
      generated,
      ratePerSecond: this.rate(generated),
      memoryBytes: memoryTaken(),
      ...more,
    })
  }

  private count(counter: Counter): number {
    return total(this.shared, counter)
  }

  private depth(): number {
    return Math.max(0, this.levels.length - 1)
  }

  /** The counterexample if the goal is unreachable from some state. Needs a complete run. */
  private async checkGoal(): Promise<Counterexample[]> {
    const { space } = this
    if (space.plain.goal === undefined || !this.isExhausted()) return []
    const found = await findUnreachableGoal(this.explored(), this.workers)
    return found === null ? [] : [found]
  }

  /** Whether every state was expanded. A level that ends early leaves `waiting` above 0. */
  private isExhausted(): boolean {
    return this.waiting === 0
  }

  private lookAtMemory(): void {
    this.maxMemory = Math.max(this.maxMemory, memoryTaken())
  }

  private result(violations: readonly Counterexample[], covered: CoverageSummary): CheckResult {
    this.lookAtMemory()
    const [generated, distinct] = [this.count(generatedStates), this.count(distinctStates)]
    const exhausted = this.isExhausted()
    return {
      verdict: verdictOf(violations, exhausted && this.stopped === null, covered),
      generated,
      distinct,
      depth: Math.max(this.depth(), ...violations.map(({ steps }) => steps.length)),
      seconds: this.seconds(),
      exhausted,
      bounds: this.reachedLimits,
      stopped: this.stopped,
      reductions: this.space.reductions,
      collision: collisionProbability(distinct, generated, 2 * this.settings.fingerprintBits),
      memoryBytes: this.maxMemory,
      levels: this.levels,
      violations,
      covered,
    }
  }

  private explored(): SearchData {
    const { space, visited, settings, options } = this
    return { space, visited, fingerprintMask: maskOfBits(settings.fingerprintBits), request: options.request }
  }
}

function gibibytes(bytes: number): string {
  return `${(bytes / 2 ** 30).toFixed(1)} GiB`
}
