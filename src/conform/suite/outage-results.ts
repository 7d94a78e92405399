/** Builds the test results for cases before or during which the server under test (the "target") crashed or hung. */
import { requestNames } from '../../core/wire/index.js'
import { UnusableTarget } from '../io/unusable-target.js'
import { NoAnswer } from './ask-within.js'
import { type Case, serverActionsOf } from './case.js'
import { type Deviation, DeviationError, deviationOf, isCrash } from './oracle/deviation.js'
import { codeOf } from './oracle/failure-code.js'
import { findingsOf, type Result, skipped } from './result.js'
import type { Failure } from './target/target-servers.js'
import { failedProbe, isProbe } from './target/failed-probe.js'
import type { Outage } from './run/supervisor.js'
import { notReached } from './skip.js'

/** WIRE-44: the server is lost, and no single case is known to be the reason. */
export function lostServer({ code, text, cases = [] }: Failure & Partial<Outage>): Result {
  const [rule, cause] = ['WIRE-44', `the server ${text}`]
  const result = failedProbe(
    'the server keeps serving',
    'try-operations',
    { rule, code: `${code} unknown`, why: cause, cause, allowed: [] },
    [],
  )
  return { ...result, suspects: cases }
}

/** The result of a case that ran during an outage, but may not have caused it. */
export function metOutage(each: Case, failure: Failure): Result {
  const outage = lostServer({ ...failure, cases: [each] })
  return { ...skipped(each, notReached(outage.deviation!.cause!)), outage }
}

/**
 * WIRE-44: one failure for each kind of outage that no result is blamed for. A crash counts even if it doesn't recur when the cases
 * run again one at a time.
 * @param recorded the outages during these results
 */
export function findUnblamedOutages(
  results: readonly Result[],
  recorded: readonly Outage[],
  isEnsemble: boolean,
): readonly Result[] {
  const failed = results.flatMap(findingsOf).filter(({ deviation }) => deviation !== undefined)
  const crashes = failed.filter(({ deviation }) => isCrash(deviation!))
  // A case that stops servers, or may harm them, keeps its own failure if a server exits.
  const blamed = [...crashes, ...failed.filter((each) => mayStopServer(each.case))]
  const isBlamed = ({ cases }: Outage) =>
    cases.length === 0
      ? crashes.some((each) => isProbe(each.case) || each.case.combination !== undefined)
      : blamed.some((each) => cases.some(({ name }) => name === each.case.name))
  // SERVICE-16: the members of an ensemble close their connections at each election.
  const mayBeElection = ({ code }: Outage) => isEnsemble && code.startsWith('closed')
  const all = [
    ...results.flatMap(({ outage }) => outage ?? []),
    ...recorded.filter((each) => !isBlamed(each) && !mayBeElection(each)).map(lostServer),
  ]
  const isLossOfCase = ({ deviation }: Result) =>
    recorded.some(({ isPermanent }) => isPermanent) &&
    crashes.some((each) => each.deviation!.cause === deviation!.cause)
  const byCode = Map.groupBy(
    all.filter((each) => !isLossOfCase(each)),
    ({ deviation }) => deviation!.code,
  )
  return [...byCode.values()].map((own) => ({
    ...own[0]!,
    suspects: own.flatMap(({ suspects = [] }) => suspects),
  }))
}

const mayStopServer = (each: Case): boolean =>
  each.destructive !== undefined || serverActionsOf(each).length > 0

/** WIRE-44: the result of a case that ran alone, and so caused the outage. @param isLost the server is down for good */
export function causedOutage(each: Case, failure: Failure, result: Result, isLost: boolean): Result {
  // The transcript of a wrong detail ends at that detail.
  const outcome = findingsOf(result).at(-1)!
  const op = isLost ? undefined : lastAsked(each, outcome.transcript)
  const at = op === undefined ? '' : ` at ${op}`
  const found = {
    code: `${failure.code} ${op ?? 'unknown'}`,
    why: `the server ${failure.text} during this case`,
    cause: `the server ${failure.text.replace(/^[^,]*/, `$&${at}`)}`,
  }
  return broken(each, { rule: 'WIRE-44', ...found, allowed: ['the server keeps serving'] }, outcome)
}

/** The operation in flight when the server failed. Reports treat failures at different operations as different bugs. */
function lastAsked(of: Case, transcript: readonly string[]): string | undefined {
  if (of.kind !== 'bytes') {
    const line = transcript.findLast((each) => each.startsWith('> '))
    return /^> +(?:\w+: )?(\w+)/.exec(line ?? '')?.[1]
  }
  const sent = of.exchange('').sent ?? []
  // Raw frames are matched by xid: a reply's first 8 hex digits, and a request's bytes 4 to 8. The opcode follows it.
  const answered = new Set(transcript.flatMap((each) => (each.startsWith('< ') ? [each.slice(2, 10)] : [])))
  const frame = sent.find((each) => !answered.has(each.toString('hex', 4, 8))) ?? sent.at(-1)
  return frame !== undefined && frame.length >= 12 ? requestNames.get(frame.readInt32BE(8)) : undefined
}

/** The result of a case whose target didn't answer the suite's own requests. Other errors are thrown again. */
export function cannotStart(each: Case, error: unknown): Result {
  if (error instanceof DeviationError) return broken(each, deviationOf(error, undefined))
  if (!(error instanceof NoAnswer || error instanceof UnusableTarget)) throw error
  const rule = error instanceof NoAnswer ? error.rule : each.rules[0]!
  const why = `the case can't start: ${error.message}`
  return broken(each, { rule, code: `cannot-start ${codeOf(error)}`, why, allowed: [] })
}

/** @param outcome what is known of how far it came */
function broken(each: Case, found: Omit<Deviation, 'line'>, outcome?: Result): Result {
  const { transcript = [], decided = [], seconds = 0 } = outcome ?? {}
  const deviation = { ...found, line: outcome?.deviation?.line }
  return { case: each, outcome: 'failed', deviation, transcript, decided, seconds }
}
