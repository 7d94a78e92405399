/** Collects the results of `run-suite.ts`, and merges those of its phases and repeats. */
import { UnusableTarget } from '../../io/unusable-target.js'
import type { Case } from '../case.js'
import { mergeRepeats } from '../merge-repeats.js'
import { findMissingFeatures } from '../missing-features.js'
import { reusesZxid } from '../oracle/deviation.js'
import { qualifyLateExpiries } from '../oracle/ended-sessions.js'
import { findUnblamedOutages, lostServer } from '../outage-results.js'
import { findingsOf, type Result, skipped } from '../result.js'
import { interrupted, notReached } from '../skip.js'
import { outage } from '../target/target-servers.js'
import type { Target } from '../target/target.js'
import { Interrupted } from './open-target.js'
import type { SuiteOptions } from './options.js'
import type { Phase } from './plan-queue.js'
import type { Outage } from './supervisor.js'

/** The suite's results, in the order of its cases. */
export interface SuiteRun {
  readonly target: Target
  /** Operations that fail when tried alone, and the loss of the server. The cases that they prevent are skipped. */
  readonly faults: readonly Result[]
  readonly results: readonly Result[]
  /** @internal How often the first phase has run. */
  readonly repeats?: number
}

type Findings = Pick<SuiteRun, 'faults' | 'results'>

/** The results of one pass through a phase. */
export class RepeatResults {
  /** What the latest probe has found. */
  probed: Pick<SuiteRun, 'target' | 'faults'> | undefined
  readonly outages: Outage[] = []
  private readonly results = new Map<Case, Result>()
  private hasProbedAll = false
  private isClosed = false

  constructor(
    readonly phase: Phase,
    private readonly options: SuiteOptions,
    private readonly isEnsemble: boolean,
  ) {}

  get hasReusedZxid(): boolean {
    const findings = [...this.results.values()].flatMap(findingsOf)
    return findings.some(({ deviation }) => reusesZxid(deviation, 'write'))
  }

  has(each: Case): boolean {
    return this.results.has(each)
  }

  addProbes(probed: Pick<SuiteRun, 'target' | 'faults'>, operations: 'ordinary' | 'all'): void {
    this.probed = probed
    this.hasProbedAll = operations === 'all'
    if (this.hasProbedAll) for (const each of probed.faults) this.options.ended?.(each)
  }

  add(each: Case, result: Result): void {
    if (this.isClosed || this.options.signal?.aborted === true) return
    // The reason of a skip names all faulty operations, which only the full probe knows.
    if (!this.hasProbedAll && result.outcome === 'skipped' && result.outage === undefined) return
    this.results.set(each, result)
    this.options.ended?.(result)
  }

  addOutage(found: Outage): void {
    // Ctrl-C ends the servers too.
    if (this.options.signal?.aborted === true) return
    this.outages.push(found)
    this.options.onOutage?.(found)
  }

  /** Cases that are still running no longer count. */
  close(): Findings {
    this.isClosed = true
    const { cases, untried = [], mayCrash } = this.phase
    const results = cases.map((each) => this.results.get(each) ?? skipped(each, interrupted))
    const missing = findMissingFeatures(results, [...(this.options.without ?? []), ...untried])
    const probes = [...(this.probed?.faults ?? []), ...missing]
    const unblamed = findUnblamedOutages([...probes, ...results], this.outages, this.isEnsemble)
    const suspect = (each: Result) => (mayCrash && each.suspects ? { ...each, suspects: cases } : each)
    return { faults: [...probes, ...unblamed].map(suspect), results: qualifyLateExpiries(results) }
  }
}

export class SuiteResults {
  private readonly byPhase = new Map<Phase, Findings[]>()
  private target: Target | undefined
  private lost: Outage | undefined

  constructor(private readonly cases: readonly Case[]) {}

  get isTargetLost(): boolean {
    return this.lost !== undefined
  }

  add(repeat: RepeatResults): void {
    this.target ??= repeat.probed!.target
    this.lost = repeat.outages.find(({ isPermanent }) => isPermanent)
    this.store(repeat.phase, repeat.close())
  }

  /** A server that was reachable for an earlier repeat, and isn't now, has crashed in between. */
  loseTargetOrThrow(repeat: RepeatResults, error: unknown): void {
    const { phase } = repeat
    const found = repeat.close()
    if (error instanceof Interrupted) {
      this.store(phase, found)
      const { faults, results } = this.join()
      throw new Interrupted(error.message, [...faults, ...results])
    }
    if (!(error instanceof UnusableTarget) || this.target === undefined) throw error
    this.lost = { ...outage('down', true), cases: [] }
    const fault = lostServer({ ...this.lost, cases: phase.mayCrash === true ? phase.cases : [] })
    this.store(phase, { faults: [fault], results: [] })
  }

  merge(): SuiteRun {
    const [first] = this.byPhase.values()
    return { target: this.target!, ...this.join(), repeats: first!.length }
  }

  private store(phase: Phase, found: Findings): void {
    this.byPhase.set(phase, [...(this.byPhase.get(phase) ?? []), found])
  }

  /** Each phase repeats the probes, so a failed one is kept only once, as the first phase has found it. */
  private join(): Findings {
    const phases = [...this.byPhase.values()].map((repeats) => ({
      faults: mergeRepeats(repeats.map(({ faults }) => faults)),
      results: mergeRepeats(repeats.map(({ results }) => results)),
    }))
    if (phases.length === 1 && phases[0]!.results.length === this.cases.length) return phases[0]!
    const byName = (all: readonly Result[]) => new Map(all.map((each) => [each.case.name, each]))
    const results = byName(phases.flatMap((each) => each.results))
    const why = this.lost === undefined ? interrupted : notReached(`the server ${this.lost.text}`)
    return {
      faults: [...byName(phases.toReversed().flatMap((each) => each.faults)).values()],
      results: this.cases.map((each) => results.get(each.name) ?? skipped(each, why)),
    }
  }
}
