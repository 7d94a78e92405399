/** `zoospec check`: explores models one after the other, and prints verdicts and counterexamples. */
import { Console } from 'node:console'
import { join } from 'node:path'
import { besideSpec } from '../../check/io/beside-spec.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { engine, type Engine } from '../../check/io/engine.js'
import type { ModelRequest } from '../../check/model/counterexample.js'
import { duration } from '../../base/text/format-numbers.js'
import { progressLine } from '../../check/report/progress-line.js'
import { neverTests } from '../../check/variants/changed-events.js'
import { halfQuorums } from '../../check/variants/half-quorums.js'
import {
  alsoRunning,
  changedMachines,
  defaultsOf,
  elsewhere,
  type ModelOption,
} from '../../check/model/model-options.js'
import { type CheckResult, type Progress, violationsIn } from '../../check/engine/check-result.js'
import { exitCodeOf, type Verdict, verdictOf, worstOf } from '../../check/engine/verdict.js'
import { checkLargerBounds, largerBoundsOf } from './check-larger-bounds.js'
import { checkFlags, checkHelpFor } from './check-help.js'
import { type Checked, type CheckedPlan, checkPart } from './check-part.js'
import { clusterEngine, clusterPlan, helpCluster } from './check-cluster.js'
import { planChecks, type CheckPlan } from './check-plan.js'
import { untilInterrupted } from '../terminal/interrupt.js'
import { terminal, type Output } from '../terminal/output.js'
import { proofCodeOf, proofOf } from './check-proof.js'
import { ShownRuns } from './shown-runs.js'
import { warnOfKeys } from './warn-of-keys.js'
import type { PlanReport } from './write-report.js'
import { partOf } from '../part/part-flags.js'
import { parseArguments } from '../usage.js'

export function checkVerb(args: readonly string[]): Promise<number> {
  // What a user's file logs must not land in the JSON.
  if (args.includes('--json')) globalThis.console = new Console(process.stderr)
  return untilInterrupted((signal) => checkWith(engine, args, terminal(), signal), ['SIGINT', 'SIGTERM'])
}

export async function checkWith(
  on: Engine,
  args: readonly string[],
  output: Output,
  signal: AbortSignal,
): Promise<number> {
  const help = checkHelpFor(on.models)
  const { flags } = parseArguments(args, checkFlags(on.models), 0, help)
  const plans = await planChecks(flags, on.models)
  const part = partOf(flags, help)
  const cluster = flags.get('cluster')
  const reports: PlanReport[] = []
  const written = new Set<string>()
  const run = async (plan: CheckPlan, by = on): Promise<CheckedPlan> => {
    await warnOfKeys(plan, output)
    const shown = new ShownRuns(by, plan, written, output)
    const { verdict, missing, ...checked } = await checkPlan(by, plan, shown, output, signal)
    reports.push({ plan, verdict, missing, runs: shown.runs })
    return checked
  }
  const report = async (code: number, name = 'report.md'): Promise<number> => {
    const out = flags.get('out')
    if (typeof out !== 'string' || reports.length === 0) return code
    // Loaded on demand: it imports every machine.
    const { writeReport } = await import('./write-report.js')
    writeReport(join(out, name), reports, output)
    return code
  }
  if (typeof cluster === 'string') {
    const { plan, request, part: own } = clusterPlan(plans, part, flags, help)
    if (own.shard.number > 1) return helpCluster(request, plan, cluster, own, output, signal)
    return report((await run(plan, clusterEngine(on, cluster, own, output))).code)
  }
  // Parts may share the folder, and none has the whole verdict.
  if (part !== undefined)
    return report(await checkPart(plans, part, flags, output, run), `report-part-${part.shard.number}.md`)
  const codes: number[] = []
  for (const plan of plans) {
    if (signal.aborted) {
      reports.push({
        plan,
        verdict: 'unfinished',
        runs: [],
        missing: plan.requests.map(({ model }) => model),
      })
      codes.push(exitCodeOf(['unfinished']))
      continue
    }
    if (plans.length > 1 && !plan.json) output.write(`\n${plan.requests[0]?.variant}\n`)
    codes.push((await run(plan)).code)
  }
  return report(worstOf(codes))
}

async function checkPlan(
  on: Engine,
  plan: CheckPlan,
  shown: ShownRuns,
  output: Output,
  signal: AbortSignal,
): Promise<CheckedPlan & Pick<PlanReport, 'verdict' | 'missing'>> {
  const began = performance.now()
  const checked: Checked[] = []
  for (const request of plan.requests) {
    if (signal.aborted) break
    // Larger bounds can't change the verdict of a variant that is violated.
    const beyond = plan.beyond && checked.every(({ result }) => result.verdict !== 'violated')
    checked.push(await checkOne(on, request, { ...plan, beyond }, shown, output, signal))
  }
  const results = checked.map(({ result }) => result)
  if (!plan.json) showTotal(plan, results, (performance.now() - began) / 1000, output)
  const missing = plan.requests.slice(results.length).map(({ model }) => model)
  const verdicts = [...results.map(({ verdict }) => verdict), ...missing.map((): Verdict => 'unfinished')]
  const code = exitCodeOf(verdicts, changedBy(plan, on.models))
  const verdict = verdicts.find((each) => exitCodeOf([each]) === code)!
  return { checked, code: code === 0 ? proofCodeOf(plan, checked, output) : code, missing, verdict }
}

/** For each request, the machines of its model that the variant changes. */
function changedBy({ requests, variant }: CheckPlan, models: readonly ModelOption[]): (readonly string[])[] {
  const changed = variant === undefined ? [] : changedMachines(variant)
  return requests.map(({ model }) => {
    const machines = models.find(({ name }) => name === model)?.machines ?? []
    return changed.filter((id) => machines.includes(id))
  })
}

async function checkOne(
  given: Engine,
  asked: ModelRequest,
  plan: CheckPlan,
  shown: ShownRuns,
  output: Output,
  signal: AbortSignal,
): Promise<Checked> {
  const on = besideSpec(given)
  const { checkpoint, ...options } = plan.options
  const model = on.models.find(({ name }) => name === asked.model) ?? (await on.optionsOfFile(asked.model))
  const request =
    model === undefined ? asked : { ...asked, bounds: { ...defaultsOf(model), ...asked.bounds } }
  const line = progressLine(request.model, output.aside, () => performance.now())
  const onProgress = (progress: Progress) => line.show(progress)
  // Each model keeps a checkpoint of its own.
  const own = checkpoint === undefined ? options : { ...options, checkpoint: join(checkpoint, request.model) }
  try {
    const plain = model === undefined || on.models.includes(model) ? undefined : withoutFaults(request, model)
    const first =
      plain === undefined || options.walk || checkpoint !== undefined
        ? undefined
        : await on.runCheck(plain, own, onProgress, signal)
    const before = first && { withoutFaults: { verdict: first.verdict, distinct: first.distinct } }
    if (plain !== undefined && first !== undefined && violationsIn(first).length > 0) {
      line.clear()
      return {
        request: plain,
        result: first,
        kept: await shown.show(plain, first, { ...before }),
      }
    }
    const result = await on.runCheck(request, own, onProgress, signal)
    const whole =
      model !== undefined && result.exhausted && violationsIn(result).length === 0
        ? { request, model, result }
        : undefined
    const isSmall = isBeside(request, plan, model)
    const notRun = isSmall || !plan.variant ? [] : uncheckedIn(plan, plan.variant, on.models, 'not chosen')
    const untested = isSmall || !plan.variant ? [] : uncheckedIn(plan, plan.variant, on.models, 'no event')
    const left = model && plan.variant && elsewhere(plan.variant, model, on.models)
    const half = plan.variant && halfQuorums(plan.variant)
    if (whole && !isSmall && plan.variant && plan.beyond) line.say('exploring larger bounds')
    const beside = {
      ...(whole && !isSmall ? await largerBoundsOf(on, whole, plan, signal) : {}),
      ...(left ? { elsewhere: left } : {}),
      ...(half ? { halfQuorums: half } : {}),
      ...(notRun.length === 0 ? {} : { notRun }),
      ...(untested.length === 0 ? {} : { untested }),
      ...(model?.assumes === undefined ? {} : { assumes: model.assumes }),
      ...before,
    }
    const broken = beside.ahead?.broken
    // The corners may hide a violation, so a search of them that is interrupted is no all-clear.
    const stopped = {
      ...result,
      verdict: 'unfinished',
      exhausted: false,
      stopped: 'it was interrupted',
    } as const
    const standing = beside.ahead !== undefined && signal.aborted ? stopped : result
    const judged = broken
      ? { ...result, verdict: verdictOf([broken], false), violations: [broken] }
      : standing
    // A step of the unchanged spec that leaves the proof is no excuse, so this engine doesn't compare with the spec.
    const proof =
      model && (await proofOf(given, { request, model, result: judged }, plan, output, signal, onProgress))
    line.clear()
    const kept = [...(await shown.show(request, judged, proof ? { ...beside, proof } : beside))]
    if (broken) return { request: broken.request, result: judged, kept, proof }
    if (!whole || isSmall || plan.minutes === undefined) return { request, result: judged, kept, proof }
    const onBroken = async (above: ModelRequest, result: CheckResult) => {
      line.clear()
      kept.push(...(await shown.show(above, result, {})))
    }
    const onExplored = (above: ModelRequest, result: CheckResult) => shown.add(above, result)
    const larger = { plan, minutes: plan.minutes, signal, onProgress, onExplored, onBroken }
    return { request, result: await checkLargerBounds(on, whole, larger, output), kept, proof }
  } finally {
    line.clear()
  }
}

/** The same check without faults, so that a plain mistake gets a plain counterexample; undefined if there are none. */
function withoutFaults(request: ModelRequest, { bounds }: ModelOption): ModelRequest | undefined {
  const faults = Object.entries(bounds).filter(([name, { fault }]) => fault && request.bounds[name])
  if (faults.length === 0) return undefined
  const none = faults.map(([name, bound]) => [name, typeof bound.default === 'boolean' ? false : 0])
  return { ...request, bounds: { ...request.bounds, ...Object.fromEntries(none) } }
}

/** Whether a variant for other models is also checked by this one, within small bounds. */
const isBeside = ({ model }: ModelRequest, { requests, variant }: CheckPlan, option?: ModelOption): boolean =>
  variant !== undefined && option?.small !== undefined && requests[0]!.model !== model

/** Models that run the variant's machines too and don't check it: those that could, or those in which no changed event occurs. */
const uncheckedIn = (
  { requests }: CheckPlan,
  variant: Variant,
  models: readonly ModelOption[],
  because: 'not chosen' | 'no event',
): readonly string[] =>
  alsoRunning(
    variant,
    requests.map(({ model }) => model),
    models.filter((model) => neverTests(model, variant) === (because === 'no event')),
  ).map(({ name }) => name)

/** Prints a summary of all models. */
function showTotal(
  { requests, options }: CheckPlan,
  results: readonly CheckResult[],
  seconds: number,
  { write, look }: Output,
): void {
  const missing = requests.slice(results.length).map(({ model }) => model)
  if (missing.length > 0) write(`${look.paint.old('not checked:')} ${missing.join(', ')}\n`)
  if (requests.length < 2) return
  const count = (verdict: Verdict) => results.filter((result) => result.verdict === verdict).length
  const counts = [
    options.walk ? `${count('found nothing')} found nothing` : `${count('holds')} hold`,
    ...(['violated', 'failed', 'not exercised', 'unfinished'] as const)
      .filter((verdict) => count(verdict) > 0)
      .map((verdict) => `${count(verdict)} ${verdict}`),
  ]
  write(`${requests.length} models: ${counts.join(', ')}; ${duration(seconds)}\n`)
}
