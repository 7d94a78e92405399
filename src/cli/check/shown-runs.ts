/** Prints the runs of one plan, saves their counterexamples, and keeps them for the report. */
import { type CheckResult, violationsIn } from '../../check/engine/check-result.js'
import type { Engine } from '../../check/io/engine.js'
import { cornerTable } from '../../check/larger-bounds/format-larger-bounds.js'
import type { Counterexample, ModelRequest } from '../../check/model/counterexample.js'
import { type Beside, formatResult, summaryJson, summaryRows } from '../../check/report/format-result.js'
import type { ReportedRun, ReportedViolation } from '../../check/report/report-page.js'
import type { Output } from '../terminal/output.js'
import type { CheckPlan } from './check-plan.js'
import { printViolations, saveViolations } from './write-violations.js'

export class ShownRuns {
  readonly runs: ReportedRun[] = []

  /** @param written the counterexamples' files that the command has written so far */
  constructor(
    private readonly on: Engine,
    private readonly plan: CheckPlan,
    private readonly written: Set<string>,
    private readonly output: Output,
  ) {}

  /** Prints the result of a run with its counterexamples, and writes their files. @returns the scenarios' names */
  async show(request: ModelRequest, result: CheckResult, beside: Beside): Promise<readonly string[]> {
    const { output } = this
    const departure = beside.proof?.departure
    const saved = await this.save([...violationsIn(result), ...(departure ? [departure] : [])])
    if (this.plan.json) output.write(`${summaryJson(request, result, beside)}\n`)
    else {
      output.write(`${formatResult(request, result, output.look, beside)}\n`)
      printViolations(saved, this.violations, output)
    }
    // The violations of the unchanged spec come after the variant's, and a departure from the proof comes last.
    const violations = saved.violations.map((each, at) => ({
      ...each,
      isInSpec: at >= result.violations.length && at < violationsIn(result).length,
    }))
    this.add(request, result, beside, violations)
    return saved.kept
  }

  /** Keeps a run without printing it. */
  add(
    request: ModelRequest,
    result: CheckResult,
    beside: Beside = {},
    violations: readonly ReportedViolation[] = [],
  ): void {
    this.runs.push({
      request: beside.ahead?.broken?.request ?? request,
      corners: cornerTable(beside.ahead?.corners ?? [], request),
      verdict: result.verdict,
      leavesProof: beside.proof?.verdict === 'leaves',
      rows: summaryRows(request, result, beside),
      violations,
    })
  }

  /** Those that the spec has too don't stand for one of the variant. */
  private get violations(): readonly ReportedViolation[] {
    return this.runs.flatMap(({ violations }) => violations).filter(({ isInSpec }) => !isInSpec)
  }

  private save(counterexamples: readonly Counterexample[]) {
    return saveViolations(this.on, counterexamples, { ...this.plan, written: this.written })
  }
}
