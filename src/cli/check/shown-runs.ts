/** Prints each model's result for `zoospec check`, saves its counterexamples, and collects both for `report.md`. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { CoverageSummary } from '../../check/coverage/coverage.js'
import type { Verdict } from '../../check/engine/verdict.js'
import { type CheckResult, violationsIn } from '../../check/engine/check-result.js'
import { counterexampleFiles, counterexampleName, isModelFile } from '../../check/io/counterexample-files.js'
import type { Engine } from '../../check/io/engine.js'
import { retrace, type RetracedPath } from '../../check/io/retrace.js'
import { cornerTable } from '../../check/larger-bounds/format-larger-bounds.js'
import type { Counterexample, ModelRequest } from '../../check/model/counterexample.js'
import { keyOf } from '../../check/model/findings.js'
import { withEveryStep } from '../../check/replay/opening.js'
import { fitsDiagram } from '../../check/report/format-brief.js'
import { formatCounterexample, formatHead } from '../../check/report/format-counterexample.js'
import {
  type ResultAdditions,
  formatResult,
  formatUnexercised,
  summaryJson,
  type SummaryRow,
  summaryRows,
} from '../../check/report/format-result.js'
import type { ReportedRun, ReportedViolation } from '../../check/report/report-page.js'
import { formatSequence } from '../../diagram/sequence/sequence-text.js'
import { sequenceOf } from '../../diagram/sequence/sequence.js'
import type { Output } from '../terminal/output.js'
import { BriefOutput, formatSaved } from './brief-output.js'
import type { CheckPlan } from './check-plan.js'

export class ShownRuns {
  readonly runs: ReportedRun[] = []
  private readonly brief: BriefOutput

  /** @param written the counterexamples' files that the command has written so far: a later variant must not overwrite them */
  constructor(
    private readonly on: Engine,
    private readonly plan: CheckPlan,
    private readonly written: Set<string>,
    private readonly output: Output,
  ) {
    this.brief = new BriefOutput(plan, output)
  }

  /**
   * Prints the result of a run with its counterexamples, and writes their files.
   * @param given further results for the model, such as those at larger bounds (`ahead`) and the comparison with the proof
   * @param searched the coverage at larger bounds
   * @returns the paths of the scenario files
   */
  async show(
    request: ModelRequest,
    result: CheckResult,
    given: ResultAdditions,
    searched?: CoverageSummary,
  ): Promise<readonly string[]> {
    const { output } = this
    const undecided = await findUndecided(this.on, request, result)
    const additions = undecided.length === 0 ? given : { ...given, undecided }
    const departure = additions.proof?.departure
    const counterexamples = [...violationsIn(result), ...(departure ? [departure] : [])]
    const saved = await saveViolations(this.on, counterexamples, this.plan, this.written)
    // The violations of the unchanged spec come after the variant's, and a departure from the proof comes last.
    const violations = saved.violations.map((each, at) => ({
      ...each,
      isInSpec: at >= result.violations.length && at < violationsIn(result).length,
    }))
    if (this.plan.json) {
      // Programs expect one line for each of the variant's own models, so another model gets one only if it objects.
      const isRemaining = this.plan.remaining?.some(({ model }) => model === request.model)
      const passes = result.verdict === 'holds' || result.verdict === 'not exercised'
      if (!isRemaining || !passes) output.write(`${summaryJson(request, result, additions)}\n`)
    } else if (!this.plan.verbose) {
      this.brief.add({ request, result, additions, violations, kept: saved.kept, searched })
    } else if (counterexamples.length === 0 && this.needsOneLine(result)) {
      output.write(`${formatUnexercised(request, output.look, additions)}\n`)
    } else {
      output.write(`${formatResult(request, result, output.look, additions)}\n`)
      printViolations(saved, this.violations, output)
    }
    if (saved.lost !== undefined) output.aside.write(`${saved.lost}\n`)
    this.add(request, result, additions, violations)
    return saved.kept
  }

  /** Prints the results that wait for the verdict of all models. */
  flush(verdict: Verdict): void {
    this.brief.flush(verdict)
  }

  /** A model that has tested nothing must not bury the others. Excused differences and a demanded proof are results. */
  private needsOneLine({ verdict, covered }: CheckResult): boolean {
    const { requests, remaining = [], proof } = this.plan
    return verdict === 'not exercised' && requests.length + remaining.length > 1 && !covered.excused && !proof
  }

  /** Keeps a run without printing it. */
  add(
    request: ModelRequest,
    result: CheckResult,
    additions: ResultAdditions = {},
    violations: readonly ReportedViolation[] = [],
  ): void {
    this.runs.push({
      request: additions.ahead?.broken?.request ?? request,
      corners: cornerTable(additions.ahead?.corners ?? [], request),
      verdict: result.verdict,
      leavesProof: additions.proof?.verdict === 'leaves',
      rows: summaryRows(request, result, additions),
      violations,
    })
  }

  /** Adds a row to the report's summary of the run that decides the verdict. */
  qualify(row: SummaryRow): void {
    const at = Math.max(
      0,
      this.runs.findIndex(({ verdict }) => verdict === 'violated'),
    )
    const run = this.runs[at]!
    this.runs[at] = { ...run, rows: [...run.rows, row] }
  }

  /** Violations that the spec has too don't count against the variant. */
  private get violations(): readonly ReportedViolation[] {
    return this.runs.flatMap(({ violations }) => violations).filter(({ isInSpec }) => !isInSpec)
  }
}

/** The rules of a user's model about which a run that stopped at a violation says nothing. */
async function findUndecided(
  on: Engine,
  request: ModelRequest,
  result: CheckResult,
): Promise<readonly string[]> {
  if (result.verdict !== 'violated' || result.exhausted) return []
  if (!isModelFile(request.model) || (await on.optionsOfFile(request.model))) return []
  const { invariants, goal } = (await on.replayable(request)).plain
  const rules = new Set([...invariants, ...(goal ? [goal] : [])].map(({ rule }) => rule))
  for (const { violation } of result.violations) rules.delete(violation.rule)
  return [...rules]
}

interface SavedViolations {
  readonly violations: readonly ReportedViolation[]
  /** The scenario files. */
  readonly kept: readonly string[]
  /** Why they could not be written. */
  readonly lost?: string
}

/** Replays and saves counterexamples, before anything is printed, since the terminal may be gone. */
async function saveViolations(
  on: Engine,
  counterexamples: readonly Counterexample[],
  { all, out }: CheckPlan,
  written: Set<string>,
): Promise<SavedViolations> {
  const found = await Promise.all(counterexamples.map((each) => retrace(on, each)))
  const violations = found.map((each) =>
    all ? { ...each, counterexample: withEveryStep(each.counterexample) } : each,
  )
  if (out === undefined || violations.length === 0) return { violations, kept: [] }
  try {
    const kept = violations.map((each) => keep(each, out, written))
    return { violations: violations.map((each, at) => ({ ...each, file: basename(kept[at]!) })), kept }
  } catch (error) {
    const lost = `the counterexamples could not be written to ${out}: ${(error as Error).message}`
    return { violations, kept: [], lost }
  }
}

/** @param earlier violations that were printed for other models or bounds; they get one line */
function printViolations(
  { violations, kept }: SavedViolations,
  earlier: readonly ReportedViolation[],
  output: Output,
): void {
  const printed = earlier.map(({ counterexample }) => keyOf(counterexample.violation))
  for (const { counterexample } of violations) {
    if (!printed.includes(keyOf(counterexample.violation))) write(counterexample, output)
    else
      output.write(
        `${formatHead(counterexample)}, as above${kept.length === 0 ? '; --out saves these steps' : ''}\n\n`,
      )
  }
  for (const scenario of kept) output.write(formatSaved(scenario))
}

function write(counterexample: Counterexample, output: Output): void {
  output.write(`${formatCounterexample(counterexample, output.look)}\n`)
  if (!fitsDiagram(counterexample)) return
  output.write(`${formatSequence(sequenceOf(counterexample), output.look)}\n`)
}

/** Writes the files, with the first number that is free. @returns the scenario's name */
function keep({ counterexample, trace }: RetracedPath, folder: string, written: Set<string>): string {
  mkdirSync(folder, { recursive: true })
  for (let number = 1; ; number++) {
    const path = join(folder, counterexampleName(counterexample, number))
    if (written.has(path)) continue
    written.add(path)
    for (const { name, text } of counterexampleFiles(counterexample, { folder, number, trace }))
      writeFileSync(join(folder, name), text)
    return `${path}.txt`
  }
}
