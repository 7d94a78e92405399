/** Redacts the requests that may crash or damage a server from a conformance report, because CI workflows publish reports. */
import { levelOf } from '../oracle/clauses.js'
import { hashCode } from '../oracle/failure-code.js'
import { findingsOf, preventingCause, type Result } from '../result.js'
import type { Report } from './report.js'

const placeholder = 'a destructive case failed; only the report on the terminal has the details'

/** `formats.ts` applies this to every format but the terminal's. A "destructive" case is one marked as harmful. */
export function withholdDetails(report: Report): Report {
  const results = report.results.map((result) => {
    if (result.deviation === undefined) return result
    if (result.case.destructive !== undefined) return withoutFindings(withoutRequests(result), report.results)
    // WIRE-44 (the server keeps serving): the case has stopped this server, though it isn't marked as destructive.
    const hasStopped = findingsOf(result).some(({ deviation }) => deviation?.rule === 'WIRE-44')
    return hasStopped ? withoutRequests(result) : result
  })
  const outages = report.outages?.map((outage) => ({
    ...outage,
    // The reason in parentheses may quote the server's output.
    text: outage.text.replace(/ \(.*/s, ''),
    cases: outage.cases.filter(({ destructive }) => destructive === undefined),
  }))
  return { ...report, results, outages }
}

const withoutRequests = (result: Result): Result => ({ ...result, transcript: [] })

/**
 * Replaces the failure's description. Its `code`, the fingerprint for waivers, can name the harmful request, so it is hashed.
 * The original stays in `withheld`, to match waivers and clauses. That field is never published, because each format picks the
 * fields that it prints, and none serializes a whole result.
 */
function withoutFindings(result: Result, all: readonly Result[]): Result {
  const { rule, line, code, cause } = result.deviation!
  // Cases that this failure prevented quote its cause. The cause must stay, since the report groups them by it.
  const isCited = cause !== undefined && all.some((each) => preventingCause(each) === cause)
  const kept = { ...(isCited && { cause }), ...(code !== undefined && { code: hashCode(code) }) }
  const deviation = {
    rule,
    line,
    why: placeholder,
    allowed: [],
    ...kept,
  }
  return { ...result, level: levelOf(result), deviation, withheld: result.deviation! }
}
