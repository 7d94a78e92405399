/** Writes a run's report to the terminal and to the files that the flags name. */
import { buildReport, type Run } from '../../conform/suite/report/build-report.js'
import {
  adviseNextRun,
  exitCodeOf,
  fileFormats,
  formatForTerminal,
  formatJson,
  type Report,
} from '../../conform/suite/report/formats.js'
import * as flag from '../arguments/flag.js'
import { failUnlessWritten, writeOrReport } from '../arguments/output-files.js'
import type { Values } from '../arguments/syntax.js'
import type { Output } from '../terminal/output.js'
import { readFindings } from './waivers-argument.js'
import { writeBaseline } from './baseline-argument.js'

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
    'fail only for a failing case, a problem or a crash that FILE does not list, or if a behaviour has changed. If FILE lists a flaky case, a new failure has to recur in five more runs. Repeat the flag to accept the failures of several files',
  ),
  update: flag.toggle(
    'write the results of this run to the file of --baseline, keep its comments, and list what it newly accepts',
  ),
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

/** With `--update`, writes the baseline first, and compares the run with that. A run that ended early records nothing. */
export function validateOrRecord(run: Run, flags: ReportFlags, output: Output): Report {
  const build = (of: Run) => buildReport(of, readFindings)
  if (!flags.update) return build(run)
  const [file] = flags.baseline as [string]
  const hasResults = run.isPartial !== true && run.results.some(({ outcome }) => outcome !== 'skipped')
  if (!hasResults) output.aside.write(`${file} is not written, because the run is incomplete\n`)
  const baseline = hasResults && writeBaseline(file, run, output)
  return baseline ? build({ ...run, baseline }) : { ...build(run), verdict: 'incomplete' }
}

/** @returns whether all were written */
export function writeReportFiles(report: Report, flags: ReportFlags, output: Output): boolean {
  const written = (['junit', 'tap', 'html'] as const).map((name) => {
    const file = flags[name]
    return file === undefined || writeOrReport(file, fileFormats[name](report), output)
  })
  return !written.includes(false)
}

/** @returns the exit code */
export function printReport(run: Run, flags: ReportFlags, output: Output): number {
  const report = validateOrRecord(run, flags, output)
  const isWritten = writeReportFiles(report, flags, output)
  if (flags.json) output.write(formatJson(report))
  else output.write(formatForTerminal(report, output.look, flags.details))
  for (const line of flags.json ? adviseNextRun(report) : []) output.aside.write(`${line}\n`)
  return failUnlessWritten(exitCodeOf(report), isWritten)
}
