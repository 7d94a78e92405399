/**
 * Runs the model checker for `check-command.ts`: each model within its bounds, then a variant at larger bounds. Results are printed
 * in a fixed order.
 *
 * Bounds limit a model's size, such as its servers, writes and crashes. A variant is a change of the protocol. The "search" tries
 * a variant beyond the bounds that were explored exhaustively, and `ahead.broken` is a violation that it finds there.
 */
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import type { Variant } from '../../../spec/variants/variant.js'
import { wrapWords } from '../../base/text/wrap-lines.js'
import { type CheckResult, type Progress, violationsIn } from '../../check/engine/check-result.js'
import { verdictOf } from '../../check/engine/verdict.js'
import { besideSpec } from '../../check/io/beside-spec.js'
import type { Engine } from '../../check/io/engine.js'
import type { CompleteRun } from '../../check/io/search-larger-bounds.js'
import type { Bounds } from '../../check/larger-bounds/raise-bounds.js'
import type { LargerBounds } from '../../check/larger-bounds/reached-bounds.js'
import type { ModelRequest } from '../../check/model/counterexample.js'
import { isFinalPass } from '../../check/model/final-pass.js'
import {
  alsoRunning,
  defaultsOf,
  elsewhere,
  type ModelOption,
  runsAllOf,
} from '../../check/model/model-options.js'
import type { ResultAdditions } from '../../check/report/format-result.js'
import { type ProgressLine, progressLine } from '../../check/report/progress-line.js'
import { neverTests } from '../../check/variants/changed-events.js'
import { halfQuorums } from '../../check/variants/half-quorums.js'
import { findCause } from '../../check/variants/unexercised-cause.js'
import type { ProofComparison } from '../../check/proof/within-proof.js'
import type { Output } from '../terminal/output.js'
import {
  beyondOf,
  checkLargerBounds,
  isFurtherModel,
  searchModels,
  type SearchResult,
} from './check-larger-bounds.js'
import type { CheckedModel } from './check-part.js'
import type { CheckPlan } from './check-plan.js'
import { compareEarly, proofOf } from './check-proof.js'
import { sampleUpgrade } from './check-upgrade.js'
import { unflaggedBounds } from './model-requests.js'
import type { ShownRuns } from './shown-runs.js'

/** A model's run within its own bounds. */
interface OwnRun extends Omit<CompleteRun, 'model'> {
  /** Undefined if only a file knows the bounds. */
  readonly model: ModelOption | undefined
  /** The result of the preliminary run without faults, if there was one. */
  readonly before: Pick<ResultAdditions, 'withoutFaults'>
}

const isComplete = (run: OwnRun): run is OwnRun & CompleteRun =>
  run.model !== undefined && run.result.exhausted && violationsIn(run.result).length === 0

export class ModelChecks {
  /** The engine `given`, wrapped so that it compares a variant's violations with the unchanged spec. */
  private readonly on: Engine
  private readonly checked: CheckedModel[] = []
  /** Larger bounds can't change the verdict of a variant that is violated. */
  private isViolated = false
  /** The comparisons with the proof that were made before or during the search. */
  private readonly compared = new Map<ModelRequest, ProofComparison>()
  private readonly line: ProgressLine
  /** Repeats the line of a long activity. */
  private ticker: NodeJS.Timeout | undefined

  constructor(
    private readonly given: Engine,
    private readonly plan: CheckPlan,
    private readonly shown: ShownRuns,
    private readonly output: Output,
    private readonly signal: AbortSignal,
  ) {
    this.on = besideSpec(given)
    this.line = progressLine(output.aside, () => performance.now())
  }

  async checkAll(): Promise<readonly CheckedModel[]> {
    const { plan, signal } = this
    const searches = plan.variant !== undefined && plan.beyond && plan.minutes === undefined
    /** The runs whose verdict waits for the search, and those behind them. */
    const waiting: OwnRun[] = []
    try {
      for (const request of plan.requests) {
        if (signal.aborted || this.isSuperfluous(request)) break
        const run = await this.explore(request)
        waiting.push(run)
        this.isViolated ||= run.result.verdict === 'violated'
        if (searches && !this.isViolated && waiting.some(isComplete)) await this.beginSearch(run)
        else for (const each of waiting.splice(0)) await this.conclude(each)
      }
      const compare = (run: CompleteRun) => this.compare(run, 'corners')
      const context = { plan, signal, say: this.say, compare, departureOf: this.departureOf }
      const searched = await searchModels(this.on, waiting.filter(isComplete), context)
      this.isViolated ||= [...searched.values()].some(({ ahead }) => ahead?.broken)
      for (const run of waiting) await this.conclude(run, searched.get(run.request))
      for (const request of plan.remaining ?? []) {
        if (signal.aborted || this.checked.some(({ result }) => result.violations.length > 0)) break
        await this.conclude(await this.explore(request))
      }
      return this.checked
    } finally {
      this.clearLine()
    }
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
    const run = (each: ModelRequest) => on.runCheck(each, own, this.progressOf(request), this.signal)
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

  /** Says that the verdict is still open, and asks the proof, which often shows a bug long before the search does. */
  private async beginSearch(run: OwnRun): Promise<void> {
    if (!isComplete(run) || isFurtherModel(run, this.plan)) return
    this.remark(`provisional: no violation within the bounds of ${run.request.model}; larger bounds follow`)
    await this.compare(run, 'failover')
  }

  /** Compares a run with the proof, and warns at once if it leaves it. */
  private async compare(run: CompleteRun, scope: 'failover' | 'corners'): Promise<void> {
    const { request } = run
    if (this.compared.has(request) || isFurtherModel(run, this.plan) || this.signal.aborted) return
    const found = await compareEarly(run, scope, this.comparing(request, this.plan))
    if (found) this.compared.set(request, found)
    if (found?.verdict === 'leaves')
      this.remark(
        `warning: the change may be unsafe, because it leaves the proof ${found.says}. The search continues from there`,
      )
  }

  private readonly departureOf = ({ request }: CompleteRun): Bounds | undefined => {
    const bounds = this.compared.get(request)?.departure?.request.bounds
    // Random walks turn symmetry off, but the explorations that follow need it.
    return bounds && { ...bounds, symmetry: request.bounds['symmetry']! }
  }

  /** The plain engine compares with the proof, because a step outside it counts even if the unchanged spec takes it too. */
  private comparing(request: ModelRequest, plan: CheckPlan) {
    const { given, output, signal } = this
    const onProbe = (doing: string) => this.say(request.model, `comparing with the proof, ${doing}`)
    return { on: given, plan, output, signal, onProbe, onProgress: this.progressOf(request) }
  }

  private remark(text: string): void {
    this.clearLine()
    this.output.aside.write(`${wrapWords(text, this.output.look.width - 2).join('\n  ')}\n`)
  }

  /** Compares a run with the proof, prints it, and raises its bounds if that is asked for. */
  private async conclude(run: OwnRun, search?: SearchResult): Promise<void> {
    const { covered, ...found } = search ?? {}
    const searched: LargerBounds | undefined = search && found
    const { request, model } = run
    const { output, signal, shown } = this
    const plan = { ...this.plan, beyond: this.plan.beyond && !this.isViolated }
    const onProgress = this.progressOf(request)
    const main = isComplete(run) && !isFurtherModel(run, plan) ? run : undefined
    const result = searched === undefined ? run.result : this.afterSearch(run.result, searched)
    const isCompared = !isFurtherModel(run, plan)
    const comparing = { ...this.comparing(request, plan), known: this.compared.get(request) }
    const proof = model && isCompared ? await proofOf({ request, model, result }, comparing) : undefined
    const upgrade = result.verdict === 'holds' && (await sampleUpgrade(this.on, plan, request, signal))
    this.clearLine()
    const larger = searched ?? (main && { beyond: beyondOf(main, plan) })
    const kept = [
      ...(await shown.show(
        request,
        result,
        {
          ...larger,
          ...this.limitsOf(run),
          ...(proof && { proof }),
          ...(upgrade && { upgrade }),
        },
        covered,
      )),
    ]
    const { broken, repeat } = searched?.ahead ?? {}
    const checked = {
      request: broken?.request ?? request,
      result,
      kept,
      proof,
      repeat,
      differsAt: searched?.exercise?.bounds,
    }
    if (main === undefined || plan.minutes === undefined) return void this.checked.push(checked)
    shown.flush(result.verdict)
    const onBroken = async (above: ModelRequest, result: CheckResult) => {
      this.clearLine()
      kept.push(...(await shown.show(above, result, {})))
    }
    const onExplored = (above: ModelRequest, result: CheckResult) => shown.add(above, result)
    const raising = { plan, minutes: plan.minutes, signal, onProgress, onExplored, onBroken }
    this.checked.push({ ...checked, result: await checkLargerBounds(this.on, main, raising, output) })
  }

  private afterSearch(result: CheckResult, { ahead }: LargerBounds): CheckResult {
    if (ahead?.broken)
      return { ...result, verdict: verdictOf([ahead.broken], false), violations: [ahead.broken] }
    // The larger bounds may still hide a violation, so an interrupted search leaves the verdict unfinished.
    return this.signal.aborted
      ? { ...result, verdict: 'unfinished', exhausted: false, stopped: 'it was interrupted' }
      : result
  }

  /** What a run's verdict doesn't cover. */
  private limitsOf(run: OwnRun): ResultAdditions {
    const { plan, on } = this
    const { variant } = plan
    const { model, before, request, result } = run
    const isMain = variant !== undefined && !isFurtherModel(run, plan)
    const notRun = isMain ? uncheckedIn(plan, variant, on.models, 'not chosen') : []
    const untested = isMain ? uncheckedIn(plan, variant, on.models, 'no event') : []
    const left = model && variant && elsewhere(variant, model, on.models)
    const runnable = on.models.find((each) => notRun.includes(each.name) && runsAllOf(each, variant!))
    // Flags of bounds don't reach a further model, and a final pass limits them.
    const isLater = !isMain || (model?.finalPass && plan.requests[0]!.model !== model.name)
    const needsName = model && variant && isLater && runsAllOf(model, variant)
    const half = variant && result.verdict !== 'failed' && sampleQuorums(variant)
    const isUntested = variant && result.verdict === 'not exercised'
    const cause = isUntested && findCause(variant, result.covered, request, model)
    return {
      ...(left ? { elsewhere: left } : {}),
      ...(cause ? { cause } : {}),
      ...(half ? { halfQuorums: half } : {}),
      ...(notRun.length === 0 ? {} : { notRun }),
      ...(runnable && { runnable: runnable.name }),
      ...(needsName && { byName: unflaggedBounds(model, variant) }),
      ...(untested.length === 0 ? {} : { untested }),
      ...(model?.assumes === undefined ? {} : { assumes: model.assumes }),
      ...before,
    }
  }

  private progressOf({ model }: ModelRequest): (progress: Progress) => void {
    return (progress) => {
      clearInterval(this.ticker)
      this.line.show(model, progress)
    }
  }

  private readonly say = (model: string, doing: string): void => {
    clearInterval(this.ticker)
    this.line.say(model, doing)
    if (this.output.aside.isTTY !== true) this.ticker = setInterval(() => this.line.say(model, doing), 1000)
  }

  private clearLine(): void {
    clearInterval(this.ticker)
    this.line.clear()
  }
}

/** The samples call the variant's functions on the main thread, where no watchdog ends one that never returns. */
function sampleQuorums(variant: Variant): ReturnType<typeof halfQuorums> {
  try {
    return runInNewContext('halfQuorums(variant)', { halfQuorums, variant }, { timeout: 10_000 })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return null
    throw error
  }
}

/** The same check without faults, so that a plain mistake gets a plain counterexample; undefined if there are none. */
function withoutFaults(request: ModelRequest, { bounds }: ModelOption): ModelRequest | undefined {
  const faults = Object.entries(bounds).filter(([name, { fault }]) => fault && request.bounds[name])
  if (faults.length === 0) return undefined
  const none = faults.map(([name, bound]) => [name, typeof bound.default === 'boolean' ? false : 0])
  return { ...request, bounds: { ...request.bounds, ...Object.fromEntries(none) } }
}

/** Models that run the variant's machines too and don't check it: those that could, or those in which no changed event occurs. */
const uncheckedIn = (
  { requests, remaining = [] }: CheckPlan,
  variant: Variant,
  models: readonly ModelOption[],
  because: 'not chosen' | 'no event',
): readonly string[] =>
  alsoRunning(
    variant,
    [...requests, ...remaining].map(({ model }) => model),
    models.filter((model) => neverTests(model, variant) === (because === 'no event')),
  ).map(({ name }) => name)
