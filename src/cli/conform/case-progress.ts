/** The progress of `zoospec conform`, which names a case that takes long. */
import type { RunningCases } from '../../conform/suite/running-cases.js'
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
