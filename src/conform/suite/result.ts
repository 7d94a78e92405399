/** The result of a test case, for all conformance suites and report formats. The outcome `kept` means passed, and `broken` means failed. */
import type { Case } from './case.js'
import { type Deviation, wayOf } from './oracle/deviation.js'

/** The outcome of one case. */
export interface Result {
  readonly case: Case
  readonly outcome: 'kept' | 'broken' | 'skipped'
  /** How the case has failed, if it has. */
  readonly deviation?: Deviation
  /** The case's other failures, each with one deviation. A case continues after a wrong detail, so it can have several. */
  readonly further?: readonly Result[]
  /** The level of the violated clause. Set only in a redacted result. */
  readonly level?: 'must' | 'should'
  /** The deviation before its details were withheld, which waivers still apply to. No report prints it. */
  readonly withheld?: Deviation
  /** The reason of another case's waiver, if this generated program has failed like that case. */
  readonly sharedWaiver?: string
  /** @internal The run tests one class, and this failure violates another. It doesn't fail the run. */
  readonly isOutsideClass?: true
  /** @internal The failure of a server that was lost while this skipped case ran beside others. */
  readonly outage?: Result
  /** Why it was skipped. */
  readonly why?: string
  /** The transcript: requests and outputs, one line each, with the case's own paths. */
  readonly transcript: readonly string[]
  /** The rules that decided the spec's steps in this case. */
  readonly decided: readonly string[]
  /** What the suite has tolerated in this case without knowing its cause. The verdict doesn't cover it. */
  readonly unchecked?: readonly string[]
  /** The features that the server lacks, and without which the case has run. */
  readonly omitted?: readonly string[]
  /** What a generated schedule made the server do, and after which faults. */
  readonly steps?: readonly string[]
  /** What the target chose where a rule with MAY leaves the choice. */
  readonly choices?: readonly Choice[]
  /** The variant that the target is tested against has decided otherwise than the spec. */
  readonly differsFromSpec?: true
  readonly seconds: number
  /** The suite that has run the case. */
  readonly suite?: Suite
  /** The comparison with a baseline. `known`: it fails as it did there. `new`: it was not run there. `added`: the baseline's release had no such check. */
  readonly baseline?: {
    readonly standing: 'known' | 'worse' | 'better' | 'new' | 'added'
    readonly text: string
    /** The failure is `known` only in that an earlier one hid it: the case now gets further. */
    readonly isFurther?: true
  }
}

/** The result, followed by its further failures. */
export const findingsOf = (result: Result): readonly Result[] => [
  result,
  ...(result.further ?? []).map((each) => ({
    ...each,
    case: result.case,
    ...(result.omitted && { omitted: result.omitted }),
    ...(result.suite && { suite: result.suite }),
  })),
]

/** One result for the findings of a case. The first leads, and repeated ways of failing are left out. */
export function joinFindings(findings: readonly Result[]): Result {
  const ways = findings.map(
    ({ deviation }) => deviation && `${wayOf(deviation)} ${deviation.isDetail === true}`,
  )
  const [first, ...further] = findings
    .filter((_, at) => ways.indexOf(ways[at]) === at)
    .map((each) => (each.further === undefined ? each : { ...each, further: [] }))
  return further.length === 0 ? first! : { ...first!, further }
}

/** Whether all steps of the case were validated. */
export const ranToEnd = (result: Result): boolean =>
  result.outcome === 'kept' || findingsOf(result).every(({ deviation }) => deviation?.isDetail === true)

/** `server` and `ensemble` run the same cases. */
export const suites = ['server', 'ensemble', 'peer', 'real', 'client'] as const
export type Suite = (typeof suites)[number]

/** Why the cases after Ctrl-C are skipped. */
export const interrupted = 'the run was interrupted'

/** Begins the reason of a case that needs a missing feature. */
export const notOffered = 'the server does not offer'

/** The missing features for which a case was skipped. */
export const lackedFeatures = ({ why }: Pick<Result, 'why'>): readonly string[] =>
  why?.startsWith(notOffered) === true ? why.slice(notOffered.length + 1).split(', ') : []

/** Why destructive cases are skipped. */
export const mayHarm = 'the server may be harmed (use --destructive)'

/** The beginning of the reason for a case that doesn't fit the server's limit. */
export const exceedsLimit = 'the case is too large for'

/** Why a case is skipped whose request could change a foreign znode. */
export const writesOutside = "a request could change znodes that aren't the suite's (use --destructive)"

const generated = [
  [/^schedule \d+ of seed \d+/, 'a schedule'],
  [/^(a|[\d,]+) random programs? of seed \d+/, 'a random program'],
  [/^combination \d+ /, 'a combination'],
] as const

export const isGenerated = (name: string): boolean => generated.some(([pattern]) => pattern.test(name))

/** Identifies a case in waivers and baselines: its name without the rules. All generated cases of a kind have one title. */
export function titleOf(name: string): string {
  const [, title] = generated.find(([pattern]) => pattern.test(name)) ?? []
  return title ?? name.replace(/^[A-Z]+-\d+(, [A-Z]+-\d+)*: /, '').replaceAll('’', "'")
}

export interface Choice {
  readonly rule: string
  readonly text: string
}

/** Each choice once. */
export const choicesOf = (results: readonly Result[]): readonly Choice[] => [
  ...new Map(results.flatMap(({ choices = [] }) => choices.map((each) => [each.text, each]))).values(),
]

export const skipped = (each: Case, why: string): Result => ({
  case: each,
  outcome: 'skipped',
  why,
  transcript: [],
  decided: [],
  seconds: 0,
})
