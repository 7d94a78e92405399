/** The lines of the terminal report that say what a run has not tested. Most are shown only with `--details`. */
import { numbered } from '../../../base/text/format-numbers.js'
import { cutTo } from '../../../base/text/wrap-lines.js'
import { lackedFeatures } from '../result.js'
import { findStatuses } from './case-counts.js'
import type { UntestedParts } from './not-tested.js'
import { formatShare } from './pair-coverage.js'
import type { Report } from './report.js'
import { notOffered } from '../skip.js'

const maxSkipLines = 5

export function formatCoverage(report: Report, width: number): readonly string[] {
  const { results, pairs = [], leftOut, notTested } = report
  const lines = pairs.map((each) => {
    const rest = each.notRun.length === 0 ? '' : `; not run (--json has all): ${each.notRun.join(', ')}`
    return cutTo(formatShare(each) + rest, 2 * width)
  })
  lines.push(...formatSkips(report))
  if (leftOut !== undefined) lines.push(`--quick leaves out ${leftOut}`)
  const omissions = results.flatMap(({ omitted }) => (omitted ? [omitted] : []))
  if (omissions.length > 0)
    lines.push(
      `${numbered(omissions.length, 'case')} ran without the requests of ${[...new Set(omissions.flat())].join(', ')}`,
    )
  return notTested === undefined ? lines : [...lines, ...notTestedLines(notTested, width)]
}

/** The most frequent reasons. Missing features share one line. */
export function formatSkips(report: Report): readonly string[] {
  const statuses = findStatuses(report)
  const all = report.results.filter((_, at) => statuses[at] === 'skipped')
  const ofFeatures = notOffered([...new Set(all.flatMap(lackedFeatures))]).text
  const groups = [
    ...Map.groupBy(all, ({ skip, why }) => (skip!.kind === 'missing' ? ofFeatures : why!)),
  ].sort(([, a], [, b]) => b.length - a.length)
  const rest = groups.length > maxSkipLines ? groups.splice(maxSkipLines - 1) : []
  if (rest.length > 0)
    groups.push([`${rest.length} other reasons (--json has all)`, rest.flatMap(([, own]) => own)])
  return groups.map(([why, own]) => `${numbered(own.length, 'case')} skipped: ${why}`)
}

function notTestedLines({ of, rules, features }: UntestedParts, width: number): readonly string[] {
  const pages = rules.map((id) => id.replace(/-\d+$/, ''))
  const counts = [...new Set(pages)].map(
    (page) => [page, pages.filter((each) => each === page).length] as const,
  )
  const byPage = counts.sort((a, b) => b[1] - a[1]).map(([page, count]) => `${count} ${page}`)
  const line = (count: string, names: readonly string[]) =>
    names.length === 0 ? [] : [cutTo(`not tested, ${count}: ${names.join(', ')}`, width)]
  return [
    ...line(`${rules.length} of ${of} rules (--json has all)`, counts.length > 1 ? byPage : rules),
    ...line(numbered(features.length, 'feature'), features),
  ]
}
