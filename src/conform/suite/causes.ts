/** Deduplicates failures for the conformance reports: groups failed cases by symptom, because one bug can fail hundreds. */
import { classOf, levelOf, rankOfClass, reportedRule } from './oracle/clauses.js'
import { type Deviation } from './oracle/deviation.js'
import { describeMistake } from './report/describe-mistake.js'
import { outlineOf } from './oracle/failure-code.js'
import { findingsOf, preventingCause, type Result } from './result.js'
import { excuseOf, waiverOf, type Waivers } from './verdict.js'

/** One symptom of a mistake, with the cases that show it. `report/problems.ts` joins related ones. */
export interface Cause {
  /** A description without case-specific values. */
  readonly text: string
  readonly rule: string
  /** The case that shows it best, among those of its most important class. */
  readonly example: Result
  /** All cases that it breaks, the example among them, in the order of the suite. */
  readonly results: readonly Result[]
  /** Cases that this cause ended early or prevented. Their own rules were not tested. */
  readonly unreached: readonly Result[]
  /** The number of affected cases: failed and prevented ones. */
  readonly cost: number
  /** The reason of its waiver. */
  readonly waived: string | undefined
  /** It is waived, or the baseline has it. */
  readonly isExcused: boolean
}

type FailedResult = Result & { readonly deviation: Deviation }

const isBroken = (result: Result): result is FailedResult => result.deviation !== undefined

/** The cause with the most affected cases first, excused ones last. */
export function causesOf(results: readonly Result[], waivers: Waivers = new Map()): readonly Cause[] {
  const groups = Map.groupBy(results.flatMap(findingsOf).filter(isBroken), (result) =>
    [excuseOf(result, waivers) ?? '', levelOf(result), symptomOf(result.deviation)].join('\n'),
  )
  const rank = ({ isExcused, cost }: Cause) => (isExcused ? 0 : results.length) + cost
  return [...groups.values()].map((own) => causeOf(own, results, waivers)).sort((a, b) => rank(b) - rank(a))
}

function causeOf(results: readonly FailedResult[], all: readonly Result[], waivers: Waivers): Cause {
  // The cases that count as tested: those about the violated rule, or else those that failed only at their last step.
  const reached = [isAbout, isAtEnd].map((is) => results.filter(is)).find((found) => found.length > 0) ?? []
  const byClass = Map.groupBy(results, (each) => rankOfClass(classOf(each)))
  const worst = byClass.get(Math.min(...byClass.keys()))!
  const fitting = worst.filter((each) => reached.includes(each))
  const example = shortest(ofMostFrequentRule(fitting.length > 0 ? fitting : worst))
  const { why, cause } = example.deviation
  const tested = new Set([example, ...reached])
  const ended = results.filter(
    (each) => !tested.has(each) && each.deviation.isDetail !== true && all.includes(each),
  )
  const notBegun = cause === undefined ? [] : all.filter((each) => preventingCause(each) === cause)
  const cost = results.length + notBegun.length
  const excuse = { waived: waiverOf(example, waivers), isExcused: excuseOf(example, waivers) !== undefined }
  return {
    text: describeMistake(example.deviation) ?? why,
    rule: reportedRule(example),
    example,
    results,
    unreached: [...ended, ...notBegun],
    cost,
    ...excuse,
  }
}

/** Whether the case was written to test the violated rule. */
const isAbout = ({ case: { rules }, deviation }: Result): boolean => rules.includes(deviation!.rule)

/** Whether the case has failed at its last step, or after it. */
const isAtEnd = ({ case: { steps }, deviation }: FailedResult): boolean =>
  deviation.line === undefined || deviation.line === steps.at(-1)?.line

/** The failures with the most frequent rule. One bug may be reported under several, and that one is most likely right. */
function ofMostFrequentRule(results: readonly FailedResult[]): readonly FailedResult[] {
  const byRule = Map.groupBy(results, ({ deviation }) => deviation.rule)
  return [...byRule.values()].reduce((one, other) => (other.length > one.length ? other : one))
}

const shortest = (results: readonly FailedResult[]): FailedResult =>
  results.reduce((one, other) => (other.transcript.length < one.transcript.length ? other : one))

/** The grouping key: the failure's general description, or else its rule and its message with values masked. */
export function symptomOf(deviation: Deviation): string {
  return describeMistake(deviation) ?? `${deviation.rule} ${outlineOf(deviation.why)}`
}
