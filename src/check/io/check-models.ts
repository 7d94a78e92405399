/**
 * The course of a check: each model within its own bounds, then a variant at larger bounds, and last the remaining models.
 * Bounds limit a model's size, such as its servers, writes and crashes. A variant is a change of the protocol.
 */
import { join } from 'node:path'
import type { CoverageSummary } from '../coverage/coverage.js'
import { type CheckResult, type Progress, violationsIn } from '../engine/check-result.js'
import { verdictOf } from '../engine/verdict.js'
import { testsMoreThan } from '../larger-bounds/demanded-bounds.js'
import { ModelSearch } from '../larger-bounds/model-search.js'
import type { CompleteRun } from '../larger-bounds/probe.js'
import { flagsBeyond, isIncluded } from '../larger-bounds/raise-bounds.js'
import type { LargerBounds, LargerBoundsResult } from '../larger-bounds/reached-bounds.js'
import { adviseOnBounds } from '../larger-bounds/summarize-search.js'
import type { ModelRequest } from '../model/counterexample.js'
import { isFinalPass } from '../model/final-pass.js'
import { defaultsOf, type ModelOption, runsAllOf } from '../model/model-options.js'
import type { ProofComparison } from '../proof/within-proof.js'
import type { ResultAdditions } from '../report/format-result.js'
import { unflaggedBounds } from '../variants/unflagged-bounds.js'
import { besideSpec } from './beside-spec.js'
import { compareEarly, type ComparisonOptions, proofOf } from './compare-with-proof.js'
import type { Engine } from './engine.js'
import { isFurtherModel, type PlannedCheck, withFixedServers, withinOwnFaults } from './planned-check.js'
import { sampleUpgrade } from './sample-upgrade.js'
import { Search, type SearchOptions } from './search-models.js'
import { limitsOf } from './verdict-limits.js'

/** The result for a model, and the scenarios of its counterexamples. */
export interface CheckedModel {
  readonly request: ModelRequest
  readonly result: CheckResult
  readonly kept: readonly string[]
  /** The flags that repeat a violation beyond the variant's bounds. */
  readonly repeat?: string | undefined
  /** Larger bounds at which a variant that was not exercised differs from the spec. */
  readonly differsAt?: ModelRequest['bounds'] | undefined
  readonly proof?: ProofComparison | undefined
}

/** Receives what a check finds, as soon as it is known. */
export interface CheckListener extends Pick<ComparisonOptions, 'prove'> {
  progress(model: string, progress: Progress): void
  say(model: string, doing: string): void
  /** A model has no violation within its own bounds, and larger ones will follow. */
  passed(run: CompleteRun): void
  leavesProof(found: ProofComparison): void
  /**
   * A model's final result.
   * @param searched the coverage at larger bounds
   * @returns the files in which its counterexamples were saved
   */
  conclude(
    request: ModelRequest,
    result: CheckResult,
    additions: ResultAdditions,
    searched?: CoverageSummary,
  ): Promise<readonly string[]>
}

/** A model's run within its own bounds. */
interface OwnRun extends Omit<CompleteRun, 'model'> {
  /** Undefined if only a file knows the bounds. */
  readonly model: ModelOption | undefined
  /** The result of the preliminary run without faults, if there was one. */
  readonly before: Pick<ResultAdditions, 'withoutFaults'>
}

type Searched = LargerBounds & { readonly covered: CoverageSummary }

const isComplete = (run: OwnRun): run is OwnRun & CompleteRun =>
  run.model !== undefined && run.result.exhausted && violationsIn(run.result).length === 0

export class ModelChecks {
  /** The engine `given`, wrapped so that it compares a variant's violations with the unchanged spec. */
  private readonly on: Engine
  private readonly checked: CheckedModel[] = []
  /** Larger bounds can't change the verdict of a variant that is violated. */
  private isViolated = false
  /** The comparisons with the proof that were made during the search. */
  private readonly compared = new Map<ModelRequest, ProofComparison>()

  constructor(
    private readonly given: Engine,
    private readonly plan: PlannedCheck,
    private readonly listener: CheckListener,
    private readonly signal: AbortSignal,
  ) {
    this.on = besideSpec(given)
  }

  async checkAll(): Promise<readonly CheckedModel[]> {
    const { plan, signal } = this
    const searches = (plan.variant !== undefined && plan.beyond) || plan.minutes !== undefined
    /** The runs whose verdict waits for the search, and those behind them. */
    const waiting: OwnRun[] = []
    for (const request of plan.requests) {
      if (signal.aborted || this.isSuperfluous(request)) break
      const run = await this.explore(request)
      waiting.push(run)
      this.isViolated ||= run.result.verdict === 'violated'
      if (!searches || this.isViolated || !waiting.some(isComplete))
        for (const each of waiting.splice(0)) await this.conclude(each)
      else if (isComplete(run)) this.listener.passed(run)
    }
    const searched = await this.search(waiting.filter(isComplete))
    this.isViolated ||= [...searched.values()].some(({ ahead }) => ahead?.broken)
    for (const run of waiting) await this.conclude(run, searched.get(run.request))
    for (const request of plan.remaining ?? []) {
      if (signal.aborted || this.checked.some(({ result }) => result.violations.length > 0)) break
      await this.conclude(await this.explore(request))
    }
    return this.checked
  }

  /** A variant that a smaller model has refuted needs no final pass. */
  private isSuperfluous({ model, variant }: ModelRequest): boolean {
    const isRefuted = this.checked.some(
      ({ request, result }) => request.model !== model && result.violations.length > 0,
    )
    return isRefuted && variant !== undefined && !this.plan.isShared && isFinalPass(model, this.on.models)
  }

  private async explore(asked: ModelRequest): Promise<OwnRun> {
    const { on } = this
    const { checkpoint, ...options } = this.plan.options
    const model = on.models.find(({ name }) => name === asked.model) ?? (await on.optionsOfFile(asked.model))
    const request =
      model === undefined ? asked : { ...asked, bounds: { ...defaultsOf(model), ...asked.bounds } }
    // Each model keeps a checkpoint of its own.
    const own =
      checkpoint === undefined ? options : { ...options, checkpoint: join(checkpoint, request.model) }
    const onProgress = (progress: Progress) => this.listener.progress(request.model, progress)
    const run = (each: ModelRequest) => on.runCheck(each, own, onProgress, this.signal)
    // Only a model from the user's own file gets a preliminary run without faults.
    const plain = model === undefined || on.models.includes(model) ? undefined : withoutFaults(request, model)
    if (plain === undefined || options.walk || checkpoint !== undefined)
      return { request, model, result: await run(request), before: {} }
    const first = await run(plain)
    const before = { withoutFaults: { verdict: first.verdict, distinct: first.distinct } }
    return violationsIn(first).length > 0
      ? { request: plain, model: undefined, result: first, before }
      : { request, model, result: await run(request), before }
  }

  private async search(runs: readonly CompleteRun[]): Promise<ReadonlyMap<ModelRequest, Searched>> {
    const { plan, on, signal, listener } = this
    const began = performance.now()
    const main = runs.filter((run) => !isFurtherModel(run, plan))
    const coveredBy = (some: readonly CompleteRun[]) => some.map(({ result }) => result.covered)
    // A variant's quorums are written for one number of servers, so the search keeps it, unless they made no difference there.
    const isOneSize = (run: CompleteRun) =>
      plan.variant?.quorums !== undefined &&
      'servers' in run.model.bounds &&
      (run.result.verdict === 'holds' || isFurtherModel(run, plan))
    const searchOf = (run: CompleteRun) =>
      new ModelSearch(withinOwnFaults(isOneSize(run) ? withFixedServers(run) : run, plan), {
        isBrief: !main.includes(run) && !testsMoreThan(run.result.covered, coveredBy(main)),
        isThorough: plan.variant?.invariants !== undefined,
        elsewhere: coveredBy(runs.filter((other) => other !== run)),
      })
    // Models in which the variant differs come first.
    const rankOf = ({ scope, run }: ModelSearch) =>
      scope.isBrief ? 2 : Number(run.result.verdict !== 'holds')
    const models = (plan.minutes === undefined ? runs : main)
      .map(searchOf)
      .sort((a, b) => rankOf(a) - rankOf(b))
    const { findDeparture } = this
    const say = listener.say.bind(listener)
    const search = new Search(models, { on, workers: plan.options.workers, signal, say, findDeparture })
    await (plan.minutes === undefined ? search.run() : search.raise(plan.minutes * models.length))
    const found = new Map<ModelRequest, Searched>()
    for (const [{ run }, { ahead, ...rest }] of await search.finish()) {
      const fixed = `${run.request.bounds['servers']} servers, since the variant's quorums are for one size; --servers checks another`
      found.set(run.request, {
        beyond: adviseOnBounds(run, { ahead, ...rest }),
        ahead: withModelNamed(ahead, run, plan),
        ...rest,
        ...(isOneSize(run) && { fixed }),
        secondsBeyond: (performance.now() - began) / 1000,
      })
    }
    return found
  }

  /** Compares a run with the proof, which often shows a bug long before the search does. */
  private readonly findDeparture: NonNullable<SearchOptions['findDeparture']> = async (run, scope) => {
    const { request } = run
    if (!this.compared.has(request) && !isFurtherModel(run, this.plan)) {
      const found = await compareEarly(run, scope, this.comparing(request, this.plan))
      if (found) this.compared.set(request, found)
      if (found?.verdict === 'leaves') this.listener.leavesProof(found)
    }
    const bounds = this.compared.get(request)?.departure?.request.bounds
    // Random walks turn symmetry off, but the explorations that follow need it.
    return bounds && { ...bounds, symmetry: request.bounds['symmetry']! }
  }

  /** The plain engine compares with the proof, because a step outside it counts even if the unchanged spec takes it too. */
  private comparing({ model }: ModelRequest, plan: PlannedCheck): ComparisonOptions {
    const { given: on, listener, signal } = this
    const onProbe = (doing: string) => listener.say(model, `comparing with the proof, ${doing}`)
    const onProgress = (progress: Progress) => listener.progress(model, progress)
    return { on, plan, signal, prove: listener.prove, onProbe, onProgress }
  }

  private async conclude(run: OwnRun, search?: Searched): Promise<void> {
    const { covered, ...found } = search ?? {}
    const searched: LargerBounds | undefined = search && found
    const { request, model } = run
    const plan = { ...this.plan, beyond: this.plan.beyond && !this.isViolated }
    const isMain = !isFurtherModel(run, plan)
    const result = searched === undefined ? run.result : this.afterSearch(run.result, searched)
    const comparing = { ...this.comparing(request, plan), known: this.compared.get(request) }
    const proof = model && isMain ? await proofOf({ request, model, result }, comparing) : undefined
    const upgrade = result.verdict === 'holds' && (await sampleUpgrade(this.on, plan, request, this.signal))
    const additions = {
      ...(searched ?? (isMain && isComplete(run) && { beyond: adviseOnBounds(withinOwnFaults(run, plan)) })),
      ...limitsOf(run, plan, this.on.models),
      ...run.before,
      ...(proof && { proof }),
      ...(upgrade && { upgrade }),
    }
    const kept = await this.listener.conclude(request, result, additions, covered)
    const { broken, repeat } = searched?.ahead ?? {}
    const differsAt = searched?.exercise?.bounds
    this.checked.push({ request: broken?.request ?? request, result, kept, proof, repeat, differsAt })
  }

  private afterSearch(result: CheckResult, { ahead, exercise }: LargerBounds): CheckResult {
    if (ahead?.broken)
      return { ...result, verdict: verdictOf([ahead.broken], false), violations: [ahead.broken] }
    // The larger bounds may still hide a violation, so an interrupted search leaves the verdict unfinished.
    if (this.signal.aborted)
      return { ...result, verdict: 'unfinished', exhausted: false, stopped: 'it was interrupted' }
    // `--raise-bounds` has tested the variant if it has explored all states at bounds where it differs.
    const complete = this.plan.minutes === undefined ? [] : [...ahead!.small, ...ahead!.explored]
    return complete.some((bounds) => exercise && isIncluded(exercise.bounds, bounds))
      ? { ...result, verdict: 'holds' }
      : result
  }
}

/** Adds `--model` to the flags that repeat a violation. Other models may lack those bounds, or never finish at them. */
function withModelNamed(
  result: LargerBoundsResult,
  run: CompleteRun,
  plan: PlannedCheck,
): LargerBoundsResult {
  const { request, model } = run
  const isAlone = plan.requests.every((other) => other.model === request.model)
  if (result.broken === null || isAlone || (plan.variant && !runsAllOf(model, plan.variant))) return result
  // With `--model`, a further model would get the variant's bounds, so its small ones have to be spelled out.
  const unchanged = Object.entries(result.broken.request.bounds).filter(
    ([name, value]) => isFurtherModel(run, plan) && name in model.bounds && value === request.bounds[name],
  )
  const small = flagsBeyond(Object.fromEntries(unchanged), unflaggedBounds(model, plan.variant))
  return { ...result, repeat: [`--model ${request.model}`, small, result.repeat].filter(Boolean).join(' ') }
}

/** The same check without faults, so that a plain mistake gets a plain counterexample; undefined if there are none. */
function withoutFaults(request: ModelRequest, { bounds }: ModelOption): ModelRequest | undefined {
  const faults = Object.entries(bounds).filter(([name, { fault }]) => fault && request.bounds[name])
  if (faults.length === 0) return undefined
  const none = faults.map(([name, bound]) => [name, typeof bound.default === 'boolean' ? false : 0])
  return { ...request, bounds: { ...request.bounds, ...Object.fromEntries(none) } }
}
