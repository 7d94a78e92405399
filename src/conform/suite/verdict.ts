/** Computes a conformance run's verdict. A violated MUST fails it, unless a waiver (an expected failure) or the baseline covers it. A SHOULD doesn't. */
import { earlierRulesOf } from './earlier-rules.js'
import { levelOf, reportedRule } from './oracle/clauses.js'
import { earlierCodeOf, hashCode } from './oracle/failure-code.js'
import { byHarm } from './report/consequences.js'
import { findingsOf, joinFindings, ranToEnd, type Result, titleOf } from './result.js'
import { type Deviation, generalRuleOf, statFieldOf } from './oracle/deviation.js'

/** `only accepted failures`: no case has passed, and no failure counts. `incomplete`: no failure counts, and nothing was judged. */
export type Verdict =
  | 'conformant'
  | 'conformant with deviations'
  | 'only accepted failures'
  | 'not conformant'
  | 'incomplete'

/**
 * Accepted deviations, with the reasons. A key is `TREE-49 in ensemble "title" as "code"`, where only the rule is required. The title is the
 * case's name without its rules. Without a code, a waiver accepts any failure of its cases.
 */
export type Waivers = ReadonlyMap<string, string>

/** The keys without a code that cover a result, the narrowest first. */
function scopesOf({ case: of, suite }: Result, rules: readonly string[]): readonly string[] {
  const inSuite = suite === undefined ? [] : [` in ${suite}`]
  const inCase = [...inSuite, ' in'].map((each) => `${each} "${titleOf(of.name)}"`)
  return [...inCase, ...inSuite, ''].flatMap((place) => rules.map((rule) => rule + place))
}

/** The keys of the waivers that cover a result, the narrowest first. A code counts only with the violated rule. */
function keysOf(result: Result, rules: readonly string[]): readonly string[] {
  const found = result.withheld ?? result.deviation
  if (found === undefined) return scopesOf(result, rules)
  // A minor mismatch (a "detail"), such as a Stat field, can also be waived by the code of a symptom. So can a left-over ephemeral.
  const hasAliases =
    found.isDetail === true || statFieldOf(found) !== undefined || found.code === 'ephemeral-left'
  const names = hasAliases ? [found, ...(found.symptoms ?? [])] : [found]
  return [...names.flatMap((each) => keysWithCode(result, each)), ...scopesOf(result, rules)]
}

function keysWithCode(result: Result, found: Deviation): readonly string[] {
  const { rule, code } = found
  if (code === undefined) return []
  // A waiver may give the first words of the code, or its hash from a redacted report.
  const prefixes = code.split(' ').map((_, at, words) => words.slice(0, words.length - at).join(' '))
  const codes = [hashCode(code), hashCode(earlierCodeOf(code)), ...prefixes]
  return scopesOf(result, [
    rule,
    generalRuleOf(found),
    reportedRule(result),
    ...earlierRulesOf(result),
  ]).flatMap((scope) => codes.map((each) => `${scope} as "${each}"`))
}

const withoutCode = (key: string): string => key.replace(/ as ".*"$/, '')

/** The rule that a result violates, and those of its symptoms. */
export function violatedRules(result: Result): readonly string[] {
  const found = result.withheld ?? result.deviation
  if (found === undefined) return []
  const all = [found, ...(found.symptoms ?? [])]
  return [...all.map(({ rule }) => rule), ...all.map(generalRuleOf), ...earlierRulesOf(result)]
}

const rulesOf = (result: Result): readonly string[] => [...violatedRules(result), ...result.case.rules]

/** The reason of the waiver that covers a result. @param rules by default the violated one and those of the case */
export function waiverOf(result: Result, waivers: Waivers, rules = rulesOf(result)): string | undefined {
  return ownWaiverOf(result, waivers, rules) ?? result.sharedWaiver
}

export const ownWaiverOf = (result: Result, waivers: Waivers, rules: readonly string[]): string | undefined =>
  keysOf(result, rules)
    .map((key) => waivers.get(key))
    .find((reason) => reason !== undefined)

/**
 * Extends each waiver without a code to the generated programs that fail like its case. Its author could not name programs that a later
 * release of the suite adds.
 */
export function shareWaivers(results: readonly Result[], waivers: Waivers): readonly Result[] {
  const broad = new Map([...waivers].filter(([key]) => key === withoutCode(key)))
  const wayOf = ({ deviation }: Result) => deviation?.code && `${deviation.rule} ${deviation.code}`
  const reasons = new Map(
    results.flatMap(findingsOf).flatMap((each) => {
      const reason = wayOf(each) && waiverOf(each, broad)
      return reason === undefined ? [] : [[wayOf(each), reason]]
    }),
  )
  const share = (each: Result) => {
    const sharedWaiver = each.case.isGenerated === true ? reasons.get(wayOf(each)) : undefined
    return sharedWaiver === undefined ? each : { ...each, sharedWaiver }
  }
  return results.map((each) => joinFindings(findingsOf(each).map(share)))
}

/** Why a failed case does not count: its waiver, or the baseline. */
export function excuseOf(result: Result, waivers: Waivers): string | undefined {
  const { standing, text } = result.baseline ?? {}
  return waiverOf(result, waivers) ?? (standing === 'known' ? text : undefined)
}

/** Waivers that cover no failure, though one of their cases has passed. */
export function unusedWaivers(results: readonly Result[], waivers: Waivers): readonly string[] {
  const covering = (outcome: Result['outcome'], rules: typeof rulesOf) =>
    new Set(
      results
        .flatMap(findingsOf)
        .flatMap((each) => (each.outcome === outcome ? keysOf(each, rules(each)) : [])),
    )
  const failed = covering('failed', rulesOf)
  // A case need not name the rule that it violates, so a waiver with a title and a code is looked up without its rule.
  const passed = covering('passed', (each) => ['', ...rulesOf(each)])
  const scopeOf = (key: string) => withoutCode(key.includes('" as "') ? key.replace(/^\S+/, '') : key)
  return [...waivers.keys()].filter((key) => passed.has(scopeOf(key)) && !failed.has(key))
}

/** Waivers with a title that no result has: the case is of another suite, was not selected, or doesn't exist. */
export function unmatchedWaivers(results: readonly Result[], waivers: Waivers): readonly string[] {
  const titles = new Set(results.map(({ case: { name } }) => titleOf(name)))
  return [...waivers.keys()].filter((key) => {
    const title = /"(.*)"$/.exec(withoutCode(key))?.[1]
    return title !== undefined && !titles.has(title)
  })
}

export const isWorse = ({ baseline, isOutsideClass }: Result): boolean =>
  baseline?.standing === 'worse' && isOutsideClass !== true

/** Whether a result violates a MUST, and neither a waiver nor a failure in the baseline accepts that. */
export const isUnaccepted = (result: Result, waivers: Waivers): boolean =>
  result.outcome === 'failed' && excuseOf(result, waivers) === undefined && levelOf(result) === 'must'

/** A case that the baseline has not tested doesn't fail the run. It still counts for the verdict of its class. */
const isViolation = (result: Result, waivers: Waivers): boolean =>
  result.baseline?.standing !== 'added' && result.isOutsideClass !== true && isUnaccepted(result, waivers)

/** Whether this result alone makes the exit code 1. */
export const failsRun = (result: Result, waivers: Waivers): boolean =>
  isWorse(result) || isViolation(result, waivers)

/** Lets the worst of a case's failures stand for the case. */
export function withWorstFirst(result: Result, waivers: Waivers): Result {
  if (result.further === undefined) return result
  const rank = (each: Result) =>
    Number(failsRun(each, waivers)) + Number(excuseOf(each, waivers) === undefined)
  return joinFindings(findingsOf(result).toSorted((a, b) => rank(b) - rank(a) || byHarm(a, b)))
}

export function verdictOf(results: readonly Result[], waivers: Waivers = new Map()): Verdict {
  if (results.flatMap(findingsOf).some((result) => isViolation(result, waivers))) return 'not conformant'
  const has = (outcome: Result['outcome']) => results.some((each) => each.outcome === outcome)
  const deviates = results
    .flatMap(findingsOf)
    .some((each) => each.outcome === 'failed' && each.isOutsideClass !== true)
  if (has('passed')) return deviates ? 'conformant with deviations' : 'conformant'
  const isPrevented = !results.some(ranToEnd) && results.some(({ skip }) => skip?.kind === 'prevented')
  return has('failed') && !isPrevented ? 'only accepted failures' : 'incomplete'
}
