/** Redacts the requests that may crash or damage a server from a conformance report, because CI workflows publish reports and baselines. */
import { levelOf } from '../oracle/clauses.js'
import { notReached } from '../oracle/deviation.js'
import { findingsOf, type Result } from '../result.js'
import { isWorse } from '../verdict.js'
import type { Report } from './report.js'
import { formatStep, hashText } from './way-of-failing.js'

const placeholder = 'a destructive case failed; only the report on the terminal has the details'

/** `write-report.ts` applies this to every format but the terminal's. A "destructive" case is one marked as harmful. */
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

/** Drops the transcript. Steps are hashed instead, so that a later run can still match the failed step with its baseline. */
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

/**
 * Replaces the failure's description. Its `code`, the fingerprint for baselines, can name the harmful request, so it is hashed.
 * The original stays in `withheld`, to match waivers and clauses. That field is never published, because each format picks the
 * fields that it prints, and none serializes a whole result.
 */
function withoutFindings(result: Result, all: readonly Result[]): Result {
  const { rule, line, code, cause, isIntermittent } = result.deviation!
  // Cases that this failure prevented quote its cause. The cause must stay, since the report groups them by it.
  const isCited = cause !== undefined && all.some(({ why }) => why === notReached(cause))
  const kept = { ...(isCited && { cause }), ...(code !== undefined && { code: hashText(code) }) }
  const deviation = {
    rule,
    line,
    why: placeholder,
    allowed: [],
    ...kept,
    ...(isIntermittent && { isIntermittent }),
  }
  return { ...result, level: levelOf(result), deviation, withheld: result.deviation! }
}
