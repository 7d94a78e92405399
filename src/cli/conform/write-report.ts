/** Validates a run's results, and writes its report to the terminal and to the files that the flags name. */
import { hidesEssential, markOtherClasses } from '../../conform/suite/essential-run.js'
import type { Baseline, ComparedRun } from '../../conform/suite/baseline/baseline.js'
import { findStatuses } from '../../conform/suite/report/case-counts.js'
import { scoreClasses } from '../../conform/suite/report/class-scores.js'
import { htmlReport } from '../../conform/suite/report/html-report.js'
import { jsonReport } from '../../conform/suite/report/json-report.js'
import { junitReport } from '../../conform/suite/report/junit-report.js'
import { adviseNextRun } from '../../conform/suite/report/lost-server.js'
import { findNotTested } from '../../conform/suite/report/not-tested.js'
import { exitCodeOf, type Report } from '../../conform/suite/report/report.js'
import { countPairs } from '../../conform/suite/report/pair-coverage.js'
import { tapReport } from '../../conform/suite/report/tap-report.js'
import { formatReport } from '../../conform/suite/report/terminal-report.js'
import { isUnexercised } from '../../conform/suite/report/variant-summary.js'
import { withholdDetails } from '../../conform/suite/report/withhold-details.js'
import { findingsOf, type Result, type Suite } from '../../conform/suite/result.js'
import { isWorse, shareWaivers, verdictOf, withWorstFirst } from '../../conform/suite/verdict.js'
import * as flag from '../arguments/flag.js'
import { failUnlessWritten, writeOrReport } from '../arguments/output-files.js'
import type { Values } from '../arguments/syntax.js'
import type { Output } from '../terminal/output.js'
import { readFindings } from './waivers-argument.js'
import { updateBaseline } from './baseline-argument.js'

/** Flags of all commands that print a report. */
export const reportFlags = {
  waive: {
    ...flag.repeated(
      'FILE',
      'accept the failures that FILE lists. To list one, copy the line that a report prints after "to waive". Pass apache-3.9.6 in place of a file to accept the known failures of that release; repeatable',
    ),
    isInput: true as const,
  },
  baseline: flag.repeated(
    'FILE',
    'fail only if a case does not pass that FILE expects to pass, the server crashes where FILE does not expect it, or a behaviour has changed. Repeat the flag to accept the failures of several files',
  ),
  update: flag.toggle('write the results of this run to the file of --baseline, and keep its comments'),
  repeat: flag.whole('N', 'run the cases N times, to find those that fail only at times', {
    max: 100,
    default: 1,
  }),
  details: flag.toggle(
    'show every problem in full, including those that --waive or --baseline accepts, and list what was not tested',
  ),
  json: flag.toggle('print the report as JSON'),
  junit: flag.outputFile('also write the report as JUnit XML'),
  tap: flag.outputFile('also write the report as TAP'),
  html: flag.outputFile('also write the report as an HTML page'),
}

export type ReportFlags = Values<typeof reportFlags>

/** A run before it is validated. */
export interface Run extends Pick<
  Report,
  | 'subject'
  | 'args'
  | 'target'
  | 'variant'
  | 'behaviours'
  | 'results'
  | 'unselected'
  | 'leftOut'
  | 'without'
  | 'waivers'
  | 'seconds'
  | 'isPartial'
  | 'outages'
  | 'repeats'
> {
  /** The suite of all results; undefined if each names its own. */
  readonly suite?: Suite
  readonly baseline?: Baseline | undefined
  /** Whether the user asks if the server is Essential. Other classes then don't count. */
  readonly isOfEssential?: boolean
}

type RunResults = Pick<Run, 'results' | 'waivers' | 'suite' | 'baseline' | 'isOfEssential'>

/** The results with their suite, their class and their waivers. */
function classify({ suite, results, waivers, isOfEssential }: RunResults): readonly Result[] {
  const inSuite = suite === undefined ? results : results.map((each) => ({ ...each, suite }))
  return shareWaivers(isOfEssential === true ? inSuite.map(markOtherClasses) : inSuite, waivers)
}

/** The results with their suite, and their standing against the baseline. */
export function compared(run: RunResults): readonly Result[] {
  const { baseline, waivers } = run
  const results = classify(run)
  return (baseline?.compare({ results, waivers }).results.slice(0, results.length) ?? results).map((each) =>
    withWorstFirst(each, waivers),
  )
}

const prepareComparison = (run: Run): ComparedRun => ({
  ...run,
  results: classify(run),
  isComplete: run.isPartial !== true && run.unselected?.isNarrowed !== true,
})

export function validateRun(run: Run): Report {
  const { subject, target, variant, behaviours, waivers, seconds, baseline, isPartial = false } = run
  const comparison = baseline?.compare(prepareComparison(run))
  const results = (comparison?.results ?? classify(run)).map((each) => withWorstFirst(each, waivers))
  const cases = results.slice(0, run.results.length)
  const isIncomplete =
    isPartial ||
    (variant !== undefined && isUnexercised(variant)) ||
    cases.flatMap(findingsOf).some((each) => hidesEssential(each, waivers))
  let verdict: Report['verdict'] = verdictOf(results, waivers)
  if (verdict !== 'not conformant' && results.flatMap(findingsOf).some(isWorse))
    verdict = 'worse than the baseline'
  // The cases that were not run might have failed.
  else if (verdict !== 'not conformant' && isIncomplete) verdict = 'incomplete'
  const report: Report = {
    subject,
    args: run.args,
    unselected: run.unselected,
    leftOut: run.leftOut,
    without: run.without,
    target,
    variant,
    behaviours,
    results,
    waivers,
    seconds,
    verdict,
    isPartial,
    outages: run.outages,
    notTested: findNotTested(cases),
    pairs: countPairs(cases),
    repeats: run.repeats,
    ...(comparison && { fixed: comparison.fixed }),
    ...(results.some(({ deviation }) => deviation) && { findings: readFindings() }),
  }
  const counted = { ...report, statuses: findStatuses(report) }
  return { ...counted, classes: scoreClasses(counted) }
}

/** With `--update`, writes the baseline first, and compares the run with that. A run that ended early records nothing. */
export function validateOrRecord(run: Run, flags: ReportFlags, output: Output): Report {
  if (!flags.update) return validateRun(run)
  const [file] = flags.baseline as [string]
  const hasResults = run.isPartial !== true && run.results.some(({ outcome }) => outcome !== 'skipped')
  if (!hasResults) output.aside.write(`${file} is not written, because the run is incomplete\n`)
  const baseline =
    hasResults && updateBaseline(file, run.baseline!, prepareComparison(run), run.variant?.id, output)
  return baseline ? validateRun({ ...run, baseline }) : { ...validateRun(run), verdict: 'incomplete' }
}

/** @returns whether all were written */
export function writeReportFiles(report: Report, flags: ReportFlags, output: Output): boolean {
  const formats = { junit: junitReport, tap: tapReport, html: htmlReport }
  const written = (['junit', 'tap', 'html'] as const).map((name) => {
    const file = flags[name]
    return (
      file === undefined ||
      writeOrReport(file, formats[name](withSuitesInFiles(withholdDetails(report))), output)
    )
  })
  return !written.includes(false)
}

/** @returns the exit code */
export function printReport(run: Run, flags: ReportFlags, output: Output): number {
  const report = validateOrRecord(run, flags, output)
  const isWritten = writeReportFiles(report, flags, output)
  if (flags.json) output.write(jsonReport(withholdDetails(report)))
  else output.write(formatReport(withSuitesInFiles(report), output.look, flags.details))
  for (const line of flags.json ? adviseNextRun(report) : []) output.aside.write(`${line}\n`)
  return failUnlessWritten(exitCodeOf(report), isWritten)
}

/** Two suites run the same files of cases, so a report of several names the suite before the file. */
function withSuitesInFiles(report: Report): Report {
  if (new Set(report.results.map(({ suite }) => suite)).size < 2) return report
  const placed = (each: Result) => ({
    ...each,
    case: { ...each.case, file: `${each.suite!}: ${each.case.file}` },
  })
  return { ...report, results: report.results.map(placed) }
}
