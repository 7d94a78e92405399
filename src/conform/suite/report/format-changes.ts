/** The lines about a baseline that the terminal and HTML reports share. */
import { numbered } from '../../../base/text/format-numbers.js'
import { keyOf } from '../baseline/baseline-file.js'
import { subjectOf } from '../baseline/observe.js'
import { findingsOf } from '../result.js'
import { isWorse } from '../verdict.js'
import { limited } from './phrases.js'
import type { Report, Status } from './report.js'
import { findStatuses } from './case-counts.js'

const maxListed = 10

/** What has improved since the baseline, and what it accepts. The table of problems lists the regressions. */
export function formatChanges(report: Report, showsAll: boolean): readonly string[] {
  const { results, fixed, unconfirmed = [] } = report
  if (fixed === undefined) return []
  const list = (title: string, lines: readonly string[]) =>
    lines.length === 0
      ? []
      : [title, ...limited(lines, showsAll ? Infinity : maxListed).map((line) => `  ${line}`)]
  const flaky = results.filter((each) => each.isIntermittent === true && findingsOf(each).some(isWorse))
  const statuses = findStatuses(report)
  const count = (status: Status) =>
    results.filter(
      (each, at) =>
        statuses[at] === status &&
        each.baseline?.standing === 'known' &&
        !unconfirmed.includes(keyOf(subjectOf(each.suite!, each.case))),
    ).length
  const ended = count('notReached') === 0 ? '' : `, and ${count('notReached')} more to end early`
  const expected = count('failed')
  return [
    ...list('now passing; add --update, so that they have to keep passing:', fixed.map(keyOf)),
    ...list(
      'passing only at times; add --update with --repeat to record them as flaky:',
      flaky.map((each) => each.case.name),
    ),
    // All of them are listed, because no other part of the report shows them.
    ...(unconfirmed.length === 0
      ? []
      : [
          "failed, but didn't recur in all five further runs, so the server's known race may be the cause:",
          ...unconfirmed.map((key) => `  ${key}`),
        ]),
    ...(expected + count('notReached') === 0
      ? []
      : [
          `${numbered(expected, 'case')} expected to fail${ended}${report.comparesProblems === true ? '' : '; this baseline lists no problems, so add --update to compare those too'}`,
        ]),
  ]
}
