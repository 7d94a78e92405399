/** `zoospec check`: explores models one after the other, and prints verdicts and counterexamples. */
import { Console } from 'node:console'
import { join } from 'node:path'
import type { AnyStateMachine } from 'xstate'
import { varied } from '../../../spec/variants/variant.js'
import { wrapWords } from '../../base/text/wrap-lines.js'
import { coveredByAll } from '../../check/coverage/coverage.js'
import { exitCodeOf, jointVerdicts, type Verdict, worstOf } from '../../check/engine/verdict.js'
import { type CheckedModel, ModelChecks } from '../../check/io/check-models.js'
import { engine, type Engine } from '../../check/io/engine.js'
import { loadRecipeMachine, rejectUnreadBounds } from '../../check/io/model-file.js'
import { findSlips } from '../../check/io/variant-slips.js'
import { changedMachines, type ModelOption, runs } from '../../check/model/model-options.js'
import { findIgnoredKeys, formatIgnoredKey } from '../../check/variants/ignored-keys.js'
import { specMachines } from '../../check/variants/spec-machines.js'
import { failUnlessWritten } from '../arguments/output-files.js'
import { parseArguments } from '../arguments/syntax.js'
import { partOf } from '../part/part-flags.js'
import { untilInterrupted } from '../terminal/interrupt.js'
import { terminal, type Output } from '../terminal/output.js'
import { checkApache } from './check-apache.js'
import { clusterEngine, clusterPlan, helpCluster } from './check-cluster.js'
import { type CheckedPlan, checkPart } from './check-part.js'
import { planChecks, type CheckPlan } from './check-plan.js'
import { printingListener } from './check-listener.js'
import { checkSyntax } from './check-syntax.js'
import { checkUpgrade } from './check-upgrade.js'
import { refuseIgnoredFlags } from './ignored-flags.js'
import { formatVerdict, showTotal } from './last-lines.js'
import { adviseOnReplaces } from './missing-replaces.js'
import { ShownRuns } from './shown-runs.js'
import type { PlanReport } from './write-report.js'

export const syntax = checkSyntax(engine.models)

export function main(args: readonly string[]): Promise<number> {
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
  const { flags } = parseArguments(checkSyntax(on.models), args)
  const plans = await planChecks(flags, on.models)
  await refuseIgnoredFlags(on, flags, plans)
  const part = partOf(flags)
  const { cluster, out } = flags
  const reports: PlanReport[] = []
  const verdicts: string[] = []
  const written = new Set<string>()
  const run = async (plan: CheckPlan, by = on): Promise<CheckedPlan> => {
    await warnOfKeys(on, plan, output)
    await rejectUnreadBounds(plan.requests[0]!)
    const shown = new ShownRuns(by, plan, written, output)
    const { verdict, missing, ...checked } = await checkPlan(by, plan, shown, output, signal)
    warnOfSlips(plan, checked, output)
    reports.push({ plan, verdict, missing, runs: shown.runs })
    if (!plan.json) verdicts.push(formatVerdict({ ...checked, plan, verdict }, args, on.models, output.look))
    return checked
  }
  const report = async (code: number, name = 'report.md'): Promise<number> => {
    let isWritten = true
    if (out !== undefined && reports.length > 0) {
      // Loaded on demand: it imports every machine.
      const { writeReport } = await import('./write-report.js')
      isWritten = writeReport(join(out, name), reports, output)
    }
    // No part has the whole verdict.
    if (name === 'report.md') output.write(verdicts.join(''))
    return failUnlessWritten(code, isWritten)
  }
  if (cluster !== undefined && part !== undefined) {
    const { plan, request } = clusterPlan(plans)
    if (part.shard.number > 1) return helpCluster(request, plan, cluster, part, output, signal)
    return report((await run(plan, clusterEngine(on, cluster, part, output))).code)
  }
  // Parts may share the folder, and none has the whole verdict.
  if (part !== undefined)
    return report(await checkPart(plans, part, flags, output, run), `report-part-${part.shard.number}.md`)
  const codes: number[] = []
  for (const plan of plans) {
    if (signal.aborted) {
      const missing = plan.requests.map(({ model }) => model)
      reports.push({ plan, verdict: 'unfinished', runs: [], missing })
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
  const listener = printingListener(plan, shown, output, signal)
  const checked = await new ModelChecks(on, plan, listener, signal).checkAll().finally(() => listener.clear())
  const results = checked.map(({ result }) => result)
  const isRefuted = results.some(({ violations }) => violations.length > 0)
  const planned = [...plan.requests, ...(plan.remaining ?? [])]
  const requests = isRefuted ? planned.slice(0, Math.max(plan.requests.length, results.length)) : planned
  const missing = requests.slice(results.length).map(({ model }) => model)
  const verdicts = [...jointVerdicts(results), ...missing.map((): Verdict => 'unfinished')]
  const code = exitCodeOf(verdicts, changedBy(plan, on.models))
  const verdict = verdicts.find((each) => exitCodeOf([each]) === code)!
  shown.flush(verdict)
  if (!plan.json && !plan.isShared) {
    const advice = await adviseOnReplaces(on, checked, planned.slice(results.length), output, signal)
    if (advice !== undefined) output.write(`${wrapWords(advice, output.look.width).join('\n')}\n`)
  }
  if (!plan.json) showTotal({ ...plan, requests }, results, (performance.now() - began) / 1000, output)
  const { says: protocol, broken } =
    (await checkApache(on, plan, { checked, code }, shown, output, signal)) ?? {}
  if (broken !== undefined) {
    const { verdict } = broken.result
    shown.flush(verdict)
    return { checked: [...checked, broken], code: exitCodeOf([verdict]), missing, verdict, protocol }
  }
  if (code === 0 && signal.aborted && protocol !== undefined)
    return { checked, code: exitCodeOf(['unfinished']), missing, verdict: 'unfinished', protocol }
  // A change that only serves old servers shows no difference without them.
  if (plan.upgrade && (code === 0 || verdict === 'not exercised')) {
    const mixed = await checkUpgrade(on, plan, shown, output, signal)
    shown.flush(mixed.verdict)
    const scope =
      protocol && `mixed versions ran only on zoospec's protocol. The check of new servers alone ${protocol}`
    return { checked, missing, protocol: scope, ...mixed, code: exitCodeOf([mixed.verdict]) }
  }
  if (plan.upgrade)
    output.aside.write('no upgrade was checked: the variant must first hold without old servers\n')
  return { checked, code: code === 0 ? proofCodeOf(plan, checked, output) : code, missing, verdict, protocol }
}

/** The exit code of `--proof`: 0 if the machines stay within the proof and a variant's change was exercised, otherwise 3. */
function proofCodeOf(
  { proof, variant, json }: CheckPlan,
  models: readonly CheckedModel[],
  output: Output,
): number {
  if (!proof) return 0
  const isTested = variant === undefined || models.some(({ result }) => result.covered.exercised === true)
  if (!isTested && !json) output.write('--proof: the variant differs from the spec in no explored state\n')
  const verdicts = models.flatMap((each) => each.proof?.verdict ?? [])
  return isTested && verdicts.length > 0 && verdicts.every((each) => each === 'within') ? 0 : 3
}

/** For each request, the machines of its model that the variant changes. */
function changedBy({ requests, variant }: CheckPlan, models: readonly ModelOption[]): (readonly string[])[] {
  const changed = variant === undefined ? [] : changedMachines(variant)
  return requests.map(({ model }) => {
    const option = models.find(({ name }) => name === model)
    return changed.filter((id) => option !== undefined && runs(option, id))
  })
}

function warnOfSlips({ requests, variant }: CheckPlan, { checked }: CheckedPlan, { aside }: Output): void {
  const file = requests[0]?.variant
  if (variant === undefined || file === undefined) return
  const { added = [] } = coveredByAll(checked.map(({ result }) => result.covered))
  for (const slip of findSlips(file, variant, added)) aside.write(`warning: ${file}: ${slip}\n`)
}

const warningsOf = ({ root }: AnyStateMachine): readonly string[] =>
  findIgnoredKeys(root).map(formatIgnoredKey)

/** Warns of keys without an effect, in a variant's machines, or in a recipe of one's own. */
async function warnOfKeys(on: Engine, { requests, variant }: CheckPlan, { aside }: Output): Promise<void> {
  const request = requests[0]!
  const recipe = (await on.optionsOfFile(request.model)) && (await loadRecipeMachine(request))
  const warnings = recipe
    ? warningsOf(recipe)
    : specMachines
        .filter(({ id }) => variant?.machines[id] !== undefined)
        .flatMap((machine) => warningsOf(varied(machine, variant)))
  for (const warning of warnings) aside.write(`warning: ${request.variant ?? request.model}: ${warning}\n`)
}
