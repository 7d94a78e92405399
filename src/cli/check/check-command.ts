/** `zoospec check`: plans the checks for its flags, and runs each with a printer. `src/check/run/run-plan.ts` has their stages. */
import { Console } from 'node:console'
import { join } from 'node:path'
import { exitCodeOf, worstOf } from '../../check/engine/verdict.js'
import { engine } from '../../check/io/engine.js'
import { createHost } from '../../check/io/host.js'
import { type CheckPlan, planChecks } from '../../check/plan/check-plan.js'
import { Printer } from '../../check/print/printer.js'
import type { Engine } from '../../check/run/context.js'
import type { CheckReport } from '../../check/run/evidence.js'
import { runPlan } from '../../check/run/run-plan.js'
import { failUnlessWritten } from '../arguments/output-files.js'
import { parseArguments } from '../arguments/syntax.js'
import { partOf } from '../part/part-flags.js'
import { untilInterrupted } from '../terminal/interrupt.js'
import { terminal, type Output } from '../terminal/output.js'
import { clusterEngine, clusterPlan, helpCluster } from './check-cluster.js'
import { checkPart } from './check-part.js'
import { checkSyntax } from './check-syntax.js'
import { withUsageErrors } from './model-flags.js'
import { readOptions } from './read-options.js'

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
  const host = createHost()
  const plans = await withUsageErrors(() => planChecks(readOptions(flags, on.models), on, host))
  const part = partOf(flags)
  const { cluster, out, json } = flags
  const reports: { readonly plan: CheckPlan; readonly report?: CheckReport }[] = []
  const verdicts: string[] = []

  async function run(plan: CheckPlan, engine = on): Promise<CheckReport> {
    const printer = new Printer(plan, { ...output, platform: process.platform, now: host.now })
    const ticker = setInterval(() => printer.tick(), 1000).unref()
    try {
      const report = await runPlan(plan, { engine, host, signal, emit: (event) => printer.print(event) })
      reports.push({ plan, report })
      verdicts.push(printer.formatVerdict(report, args, on.models))
      return report
    } finally {
      clearInterval(ticker)
      printer.clear()
    }
  }

  /** If writing fails, the verdict is still printed. @returns the exit code */
  async function writeReport(name: string, code: number): Promise<number> {
    if (out === undefined || reports.length === 0) return code
    const file = join(out, name)
    try {
      await host.writeReport(file, reports)
    } catch (error) {
      output.aside.write(`${file} is not written: ${(error as Error).message}\n`)
      return failUnlessWritten(code, false)
    }
    if (!json) output.write(`report: ${file}\n`)
    return code
  }

  async function conclude(code: number): Promise<number> {
    const last = await writeReport('report.md', code)
    output.write(verdicts.join(''))
    return last
  }

  if (cluster !== undefined && part !== undefined) {
    const plan = clusterPlan(plans)
    if (part.shard.number > 1) return helpCluster(plan, host, cluster, part, output, signal)
    return conclude((await run(plan, clusterEngine(on, cluster, part, output))).exitCode)
  }
  // Parts may share the folder, and none has the whole verdict.
  if (part !== undefined)
    return writeReport(
      `report-part-${part.shard.number}.md`,
      await checkPart(plans, part, flags, output, run),
    )
  const codes: number[] = []
  for (const plan of plans) {
    if (signal.aborted) {
      reports.push({ plan })
      codes.push(exitCodeOf(['unfinished']))
      continue
    }
    if (plans.length > 1 && !json) output.write(`\n${plan.requests[0]?.variant}\n`)
    codes.push((await run(plan)).exitCode)
  }
  return conclude(worstOf(codes))
}
