/** The formats of a report, as a command writes them. Only the terminal shows how a server can be harmed. */
import type { Look } from '../../../base/text/colors.js'
import { symptomOf } from '../causes.js'
import { levelOf } from '../oracle/clauses.js'
import type { Result } from '../result.js'
import { excuseOf } from '../verdict.js'
import { compared, type Criteria } from './build-report.js'
import { htmlReport } from './html-report.js'
import { jsonReport } from './json-report.js'
import { junitReport } from './junit-report.js'
import type { Report } from './report.js'
import { tapReport } from './tap-report.js'
import { formatReport } from './terminal-report.js'
import { withholdDetails } from './withhold-details.js'

export { adviseNextRun } from './lost-server.js'
export { exitCodeOf, type Report, type SuiteOutage, type UnselectedCases } from './report.js'
export { summarizeVariant } from './variant-summary.js'

const forFile = (format: (report: Report) => string) => (report: Report) =>
  format(withSuitesInFiles(withholdDetails(report)))

export const fileFormats = { junit: forFile(junitReport), tap: forFile(tapReport), html: forFile(htmlReport) }

export const formatJson = (report: Report): string => jsonReport(withholdDetails(report))

export const formatForTerminal = (report: Report, look: Look, showsDetails: boolean): string =>
  formatReport(withSuitesInFiles(report), look, showsDetails)

/** The line for a case that has just failed, unless its failure is excused. Failures with the same `cause` need only one. */
export function formatFailure(
  ended: Result,
  criteria: Criteria,
): { readonly cause: string; readonly line: string } | undefined {
  if (ended.deviation === undefined) return undefined
  const result = compared({ ...criteria, results: [ended] })[0]!
  if (result.isOutsideClass === true || excuseOf(result, criteria.waivers) !== undefined) return undefined
  const deviation = result.deviation!
  return {
    cause: symptomOf(deviation),
    line: `${levelOf(result).toUpperCase()} ${result.case.name}: ${deviation.why}`,
  }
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
