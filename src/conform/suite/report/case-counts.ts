/** Gives each conformance case one status, such as passed or skipped, so that all report formats show the same counts. */
import { numbered } from '../../../base/text/format-numbers.js'
import { causesOf } from '../causes.js'
import { notReached } from '../skip.js'
import { skipped } from '../result.js'
import { isWorse } from '../verdict.js'
import type { Report, Status } from './report.js'

export const statusNames = {
  passed: 'passed',
  failed: 'failed',
  notReached: 'not reached',
  skipped: 'skipped',
} as const
export type Counts = Readonly<Record<Status, number>>

/** In the order of the results. */
export function findStatuses({ statuses, results, waivers }: Report): readonly Status[] {
  if (statuses !== undefined) return statuses
  const unreached = new Set(causesOf(results, waivers).flatMap((cause) => cause.unreached))
  return results.map((each) => (isWorse(each) ? 'failed' : unreached.has(each) ? 'notReached' : each.outcome))
}

export function countStatuses(statuses: readonly Status[]): Counts {
  const counts = { passed: 0, failed: 0, notReached: 0, skipped: 0 }
  for (const each of statuses) counts[each]++
  return counts
}

/** Programs read these numbers, so they have no separator of thousands. */
export function formatCounts(report: Report): string {
  const { passed, failed, notReached, skipped } = countStatuses(findStatuses(report))
  const prevented = notReached === 0 ? '' : ` ${notReached} not reached,`
  return `${numbered(passed, 'case').replaceAll(',', '')} passed, ${failed} failed,${prevented} ${skipped} skipped`
}

/** For formats that know only passed, failed and skipped: a case that another mistake has ended is skipped. */
export function skipUnreached(report: Report): Report['results'] {
  const statuses = findStatuses(report)
  return report.results.map((each, at) => {
    const { deviation } = each
    if (statuses[at] !== 'notReached' || deviation === undefined) return each
    return skipped(each.case, notReached(deviation.cause ?? deviation.why))
  })
}
