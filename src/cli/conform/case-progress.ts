/** The progress of `zoospec conform`, which names a case that takes long, and each failure as it occurs. */
import type { Criteria } from '../../conform/suite/report/build-report.js'
import { formatFailure } from '../../conform/suite/report/formats.js'
import type { Result } from '../../conform/suite/result.js'
import type { RunningCases } from '../../conform/suite/run/index.js'
import type { ReportFlags } from './write-report.js'
import { type Output, progress } from '../terminal/output.js'
import { withProgressLines } from '../terminal/progress-lines.js'

/** @param count the progress so far */
export async function withCaseProgress<T>(
  output: Output,
  count: () => string,
  running: RunningCases | undefined,
  work: () => Promise<T>,
): Promise<T> {
  const line = () => running?.addTo(count()) ?? count()
  // A line that wraps can't be overwritten.
  const timer = setInterval(() => progress(output, line().slice(0, output.look.width - 1)), 1000)
  return withProgressLines(output, line, work).finally(() => clearInterval(timer))
}

/** Prints failed cases to the standard error output as they occur, one line for each cause. With `--json` or `--update` it prints nothing. */
export function failurePrinter(
  output: Output,
  flags: ReportFlags,
  criteria: Criteria,
): (result: Result) => void {
  const printed = new Set<string>()
  return (ended) => {
    const failure = flags.json || flags.update ? undefined : formatFailure(ended, criteria)
    if (failure === undefined || printed.has(failure.cause)) return
    printed.add(failure.cause)
    progress(output, '')
    output.aside.write(`${failure.line}\n`)
  }
}
