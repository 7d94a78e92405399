/** Redacts the requests that may crash or damage a server from a conformance report, because CI workflows publish reports and baselines. */
import { levelOf } from '../oracle/clauses.js'
import { notReached } from '../oracle/deviation.js'
import type { Result } from '../result.js'
import { isWorse } from '../verdict.js'
import { formatStep } from './baseline.js'
import type { Report } from './report.js'
import { hashText } from './way-of-failing.js'

const withheld = 'a destructive case failed; only the report on the terminal has the details'

export function withholdDetails(report: Report): Report {
  const results = report.results.map((result) => {
    if (result.deviation === undefined) return result
    if (result.case.destructive !== undefined) return withoutFindings(withoutRequests(result), report.results)
    // WIRE-44: the case has harmed this server, though it isn't marked.
    return result.deviation.rule === 'WIRE-44' ? withoutRequests(result) : result
  })
  const outages = report.outages?.map((outage) => ({
    ...outage,
    // The reason in parentheses may quote the server's output.
    text: outage.text.replace(/ \(.*/s, ''),
    cases: outage.cases.filter(({ destructive }) => destructive === undefined),
  }))
  return { ...report, results, outages }
}

function withoutRequests(result: Result): Result {
  const steps = result.case.steps.map((step) => ({ ...step, text: [hashText(formatStep(step))] }))
  return {
    ...result,
    case: { ...result.case, steps },
    transcript: [],
    // The comparison may quote the step of an earlier failure.
    ...(isWorse(result) && {
      baseline: { standing: 'worse', text: 'did not fail this way in the baseline' },
    }),
  }
}

function withoutFindings(result: Result, all: readonly Result[]): Result {
  const { rule, line, code, cause } = result.deviation!
  // The cases that were not reached are counted under this cause.
  const isCited = cause !== undefined && all.some(({ why }) => why === notReached(cause))
  const kept = { ...(isCited && { cause }), ...(code !== undefined && { code: hashText(code) }) }
  const deviation = { rule, line, why: withheld, allowed: [], ...kept }
  return { ...result, level: levelOf(result), deviation, withheld: result.deviation! }
}
