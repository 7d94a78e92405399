/** The result of a test case, for all conformance suites and report formats. */
import type { Case } from './case.js'
import { type Deviation, wayOf } from './oracle/deviation.js'
import { formatSkip, type Skip } from './skip.js'
import type { Feature } from './target/target.js'
import type { Behaviours } from './target/behaviours.js'

/** The outcome of one case. */
export interface Result {
  readonly case: Case
  readonly outcome: 'passed' | 'failed' | 'skipped'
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
  /** @internal For a crash that no single case is blamed for: the cases that may have caused it. */
  readonly suspects?: readonly Case[]
  /** The case ran several times, and has passed only in some. */
  readonly isIntermittent?: true
  /** Why it was skipped. */
  readonly skip?: Skip
  /** The same in words. */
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
  /** @internal For a schedule of a variant: the changes that the server has shown, and those that the batching of its log could hide. */
  readonly changes?: Readonly<Record<'visible' | 'batched', readonly string[]>>
  readonly seconds: number
  /** The suite that has run the case. */
  readonly suite?: Suite
  /** The comparison with a baseline, which expects this failure (`known`), doesn't (`worse`), or has not tested the case (`added`). */
  readonly baseline?: {
    readonly standing: 'known' | 'worse' | 'added'
    readonly text: string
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
    ...(result.isIntermittent && { isIntermittent: result.isIntermittent }),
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
  result.outcome === 'passed' || findingsOf(result).every(({ deviation }) => deviation?.isDetail === true)

/** `server` and `ensemble` run the same cases. */
export const suites = ['server', 'ensemble', 'peer', 'real', 'client'] as const
export type Suite = (typeof suites)[number]

export type BehavioursBySuite = Readonly<Partial<Record<Suite, Behaviours>>>

/** The missing features for which a case was skipped. */
export const lackedFeatures = ({ skip }: Result): readonly Feature[] =>
  skip?.kind === 'missing' ? skip.features : []

/** The same, and the feature whose failed probe has prevented the case. */
export const lackedOrFaultyFeatures = (result: Result): readonly Feature[] =>
  result.skip?.kind === 'prevented' && result.skip.feature !== undefined
    ? [result.skip.feature]
    : lackedFeatures(result)

/** The cause of the failure that has prevented a case. */
export const preventingCause = ({ skip }: Result): string | undefined =>
  skip?.kind === 'prevented' ? skip.cause : undefined

const generated = [
  [/^schedule \d+ of seed \d+/, 'a schedule'],
  [/^(a|[\d,]+) random programs? of seed \d+/, 'a random program'],
  [/^combination \d+ /, 'a combination'],
] as const

export const isGenerated = (name: string): boolean => generated.some(([pattern]) => pattern.test(name))

/** Identifies a case in waivers: its name without the rules. All generated cases of a kind have one title. */
export function titleOf(name: string): string {
  const [, title] = generated.find(([pattern]) => pattern.test(name)) ?? []
  return title ?? withoutRules(name).replaceAll('’', "'")
}

export const withoutRules = (name: string): string => name.replace(/^[A-Z]+-\d+(, [A-Z]+-\d+)*: /, '')

/** Identifies a case in baselines: its title, or the number of a combination that every run has. It stays when the case's rules change. */
export const idOf = (name: string): string => /^combination \d+(?= \()/.exec(name)?.[0] ?? titleOf(name)

export const isGeneratedId = (id: string): boolean =>
  /^combination \d{4}$/.test(id) || generated.some(([, title]) => title === id)

export interface Choice {
  readonly rule: string
  readonly text: string
}

/** Each choice once. */
export const choicesOf = (results: readonly Result[]): readonly Choice[] => [
  ...new Map(results.flatMap(({ choices = [] }) => choices.map((each) => [each.text, each]))).values(),
]

export const skipped = (each: Case, skip: Skip): Result => ({
  case: each,
  outcome: 'skipped',
  skip,
  why: formatSkip(skip),
  transcript: [],
  decided: [],
  seconds: 0,
})
