/** Collects the results of `run-suite.ts`, and merges those of its phases and repeats. */
import { UnusableTarget } from '../../io/unusable-target.js'
import { type Case, hasRace } from '../case.js'
import type { Confirmation, Observation } from '../confirm-failures.js'
import { type Measurements, mergeBehaviours } from '../target/behaviours.js'
import { isProbe } from '../target/failed-probe.js'
import { mergeRepeats } from '../merge-repeats.js'
import { findMissingFeatures } from '../missing-features.js'
import { isCrash, reusesZxid } from '../oracle/deviation.js'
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
  /** @internal */
  readonly measured?: Measurements
  /** @internal The keys in the baseline of what has failed, but not again. */
  readonly unconfirmed?: readonly string[]
}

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
    readonly measured: Measurements,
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
  close(): Observation {
    this.isClosed = true
    const { cases, untried = [], mayCrash } = this.phase
    const results = cases.map((each) => this.results.get(each) ?? skipped(each, interrupted))
    const missing = findMissingFeatures(results, [...(this.options.without ?? []), ...untried])
    const probes = [...(this.probed?.faults ?? []), ...missing]
    const unblamed = findUnblamedOutages([...probes, ...results], this.outages, this.isEnsemble)
    const suspect = (each: Result) => (mayCrash && each.suspects ? { ...each, suspects: cases } : each)
    return {
      results: [...[...probes, ...unblamed].map(suspect), ...qualifyLateExpiries(results)],
      behaviours: this.measured.behaviours,
      isLost: this.outages.some(({ isPermanent }) => isPermanent),
    }
  }
}

export class SuiteResults {
  private readonly repeats = new Map<Phase, Observation[]>()
  private readonly confirmations = new Map<Phase, Confirmation>()
  private target: Target | undefined
  private lost: Outage | undefined
  private notificationDelay = 0

  constructor(
    private readonly cases: readonly Case[],
    private readonly isEnsemble: boolean,
  ) {}

  get isTargetLost(): boolean {
    return this.lost !== undefined
  }

  /** Whether the repeats have shown a race outside the cases that were written to provoke one. It may hit any case. */
  get hasShownRace(): boolean {
    const results = [...this.repeats.keys()].flatMap((phase) => this.of(phase).results)
    return results.some((each) => each.isIntermittent === true && !hasRace(each.case))
  }

  begin(phase: Phase, options: SuiteOptions): RepeatResults {
    return new RepeatResults(phase, options, this.isEnsemble, {
      behaviours: {},
      notificationDelay: this.notificationDelay,
    })
  }

  end(repeat: RepeatResults): Observation {
    this.target ??= repeat.probed!.target
    this.lost = repeat.outages.find(({ isPermanent }) => isPermanent)
    this.notificationDelay = repeat.measured.notificationDelay
    return repeat.close()
  }

  /** A server that was reachable for an earlier repeat, and isn't now, has crashed in between. */
  loseTargetOrThrow(repeat: RepeatResults, error: unknown): Observation {
    const { phase } = repeat
    const found = repeat.close()
    if (error instanceof Interrupted) {
      this.add(phase, { ...found, isLost: true })
      const { faults, results } = this.join()
      throw new Interrupted(error.message, [...faults, ...results])
    }
    if (!(error instanceof UnusableTarget) || this.target === undefined) throw error
    this.lost = { ...outage('down', true), cases: [] }
    return {
      results: [lostServer({ ...this.lost, cases: phase.mayCrash === true ? phase.cases : [] })],
      isLost: true,
    }
  }

  add(phase: Phase, found: Observation): void {
    this.repeats.set(phase, [...(this.repeats.get(phase) ?? []), found])
  }

  /** The merged repeats of a phase. */
  of(phase: Phase): Observation {
    const repeats = this.repeats.get(phase)!
    // A probe has a result only if it fails.
    const passesAtTimes = ({ name }: Case) =>
      repeats.some(({ results, isLost }) => !isLost && results.every((each) => each.case.name !== name))
    return {
      results: mergeRepeats(repeats.map(({ results }) => results)).map((each) =>
        isProbe(each.case) && !isCrash(each.deviation!) && passesAtTimes(each.case)
          ? { ...each, isIntermittent: true }
          : each,
      ),
      behaviours: mergeBehaviours(repeats.map(({ behaviours = {} }) => behaviours)),
      isLost: this.isTargetLost,
    }
  }

  confirm(phase: Phase, confirmation: Confirmation): void {
    this.confirmations.set(phase, confirmation)
  }

  merge(): SuiteRun {
    const repeats = [...this.repeats.values()]
    const behaviours = mergeBehaviours(repeats.flat().map((each) => each.behaviours ?? {}))
    const confirmations = [...this.confirmations.values()]
    const confirmed = new Set(confirmations.flatMap((each) => each.confirmed))
    return {
      target: this.target!,
      ...this.join(),
      repeats: repeats[0]!.length,
      measured: { behaviours, notificationDelay: this.notificationDelay },
      unconfirmed: [...new Set(confirmations.flatMap((each) => each.unconfirmed)).difference(confirmed)],
    }
  }

  private join(): Pick<SuiteRun, 'faults' | 'results'> {
    const phases = [...this.repeats.keys()].map(
      (phase) => (this.confirmations.get(phase) ?? this.of(phase)).results,
    )
    const { faults = [], results = [] } = Object.groupBy(phases.flat(), (each) =>
      isProbe(each.case) ? 'faults' : 'results',
    )
    if (phases.length === 1 && results.length === this.cases.length) return { faults, results }
    const byName = new Map(results.map((each) => [each.case.name, each]))
    const why = this.lost === undefined ? interrupted : notReached(`the server ${this.lost.text}`)
    return {
      // Each phase repeats the probes, so a failed one is kept only once, as the first phase has found it.
      faults: [...Map.groupBy(faults, (each) => each.case.name).values()].map(([first]) => first!),
      results: this.cases.map((each) => byName.get(each.name) ?? skipped(each, why)),
    }
  }
}
