/** Validates a run's results, and writes its report to the terminal and to the files that the flags name. */
import { hidesEssential, markOtherClasses } from '../../conform/suite/essential-run.js'
import type { Baseline } from '../../conform/suite/report/baseline.js'
import { findStatuses } from '../../conform/suite/report/case-counts.js'
import { findHiddenRules } from '../../conform/suite/report/changes.js'
import { scoreClasses } from '../../conform/suite/report/class-scores.js'
import { htmlReport } from '../../conform/suite/report/html-report.js'
import { jsonReport } from '../../conform/suite/report/json-report.js'
import { junitReport } from '../../conform/suite/report/junit-report.js'
import { adviseNextRun } from '../../conform/suite/report/lost-server.js'
import { findMissingFeatures } from '../../conform/suite/report/missing-features.js'
import { findNotTested } from '../../conform/suite/report/not-tested.js'
import { exitCodeOf, type Report } from '../../conform/suite/report/report.js'
import { countPairs } from '../../conform/suite/report/pair-coverage.js'
import { tapReport } from '../../conform/suite/report/tap-report.js'
import { formatReport } from '../../conform/suite/report/terminal-report.js'
import { isUnexercised } from '../../conform/suite/report/variant-summary.js'
import { withholdDetails } from '../../conform/suite/report/withhold-details.js'
import { findingsOf, type Result, type Suite } from '../../conform/suite/result.js'
import { isWorse, shareWaivers, verdictOf, withGravestFirst } from '../../conform/suite/verdict.js'
import * as flag from '../arguments/flag.js'
import { failUnlessWritten, writeOrReport } from '../arguments/output-files.js'
import type { Values } from '../arguments/syntax.js'
import type { Output } from '../terminal/output.js'
import { readFindings } from './waivers-argument.js'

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
    'compare with FILE, the --json report of an earlier run, and fail only for regressions. Repeat the flag to accept the failures of several runs',
  ),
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
  /** Whether the user asks if the server is Essential. It isn't without its features, and other classes don't count. */
  readonly isOfEssential?: boolean
}

/** `--without` and a baseline each accept a missing feature. */
function findRequiredFeatures({ isOfEssential, baseline, without = [], results }: Run): readonly string[] {
  if (isOfEssential !== true || baseline !== undefined) return []
  return findMissingFeatures(results)
    .map(({ feature }) => feature)
    .filter((each) => !without.includes(each))
}

/** The results with their suite, and their standing against the baseline. */
export function compared(
  run: Pick<Run, 'results' | 'waivers' | 'suite' | 'baseline' | 'isOfEssential'>,
): readonly Result[] {
  const { suite, baseline, waivers, isOfEssential = false } = run
  const inSuite = suite === undefined ? run.results : run.results.map((each) => ({ ...each, suite }))
  const results = shareWaivers(isOfEssential ? inSuite.map(markOtherClasses) : inSuite, waivers)
  return (baseline?.compare(results, waivers, isOfEssential) ?? results).map((each) =>
    withGravestFirst(each, waivers),
  )
}

export function validateRun(run: Run): Report {
  const { subject, target, variant, behaviours, waivers, seconds, baseline, isPartial = false } = run
  const cases = compared(run)
  const gone = baseline?.findGone(cases) ?? []
  const results = [
    ...cases,
    ...(baseline?.compareBehaviours(behaviours ?? {}, waivers, gone.length > 0) ?? []),
  ]
  const isIncomplete =
    isPartial ||
    (variant !== undefined && isUnexercised(variant)) ||
    cases.flatMap(findingsOf).some((each) => hidesEssential(each, waivers))
  const requiredFeatures = findRequiredFeatures(run)
  let verdict: Report['verdict'] =
    requiredFeatures.length > 0 ? 'not conformant' : verdictOf(results, waivers)
  if (verdict !== 'not conformant' && results.some(isWorse)) verdict = 'worse than the baseline'
  // The cases that were not run might have failed.
  else if (verdict !== 'not conformant' && isIncomplete) verdict = 'incomplete'
  const report: Report = {
    subject,
    args: run.args,
    unselected: run.unselected,
    leftOut: run.leftOut,
    without: run.without,
    requiredFeatures,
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
    ...(baseline && { absent: baseline.countAbsent(results), gone, intermittent: baseline.intermittent }),
    ...(results.some(({ deviation }) => deviation) && { findings: readFindings() }),
  }
  const counted = { ...report, statuses: findStatuses(report) }
  return { ...counted, classes: scoreClasses(counted), ...(baseline && { hidden: findHiddenRules(counted) }) }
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
  const report = validateRun(run)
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
