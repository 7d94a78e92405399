/** Whether a target is conformant: violations of a MUST count unless they are waived or known, deviations from a SHOULD don't. */
import { titlesOf } from './earlier-titles.js'
import { levelOf } from './judge/clauses.js'
import type { Result } from './result.js'

/** `incomplete`: nothing is broken, and nothing was tried either. */
export type Verdict = 'conformant' | 'conformant with deviations' | 'not conformant' | 'incomplete'

/**
 * Accepted deviations, with the reasons. A key is a rule, `TREE-49`, a rule in one case, `TREE-49 in "title"`, or in one case of one suite,
 * `TREE-49 in ensemble "title"`. The title is the case's name without its rules.
 */
export type Waivers = ReadonlyMap<string, string>

/** The keys of the waivers that cover a result, the narrowest first. */
function keysOf({ case: of, suite }: Result, rules: readonly string[]): readonly string[] {
  const scopes = suite === undefined ? [' in'] : [` in ${suite}`, ' in']
  const places = [...scopes.flatMap((scope) => titlesOf(of.name).map((title) => `${scope} "${title}"`)), '']
  return places.flatMap((place) => rules.map((rule) => rule + place))
}

const rulesOf = ({ case: { rules }, deviation }: Result): readonly string[] =>
  deviation === undefined ? rules : [deviation.rule, ...rules]

/** The reason of the waiver that covers a result. @param rules by default the violated one and those of the case */
export function waiverOf(result: Result, waivers: Waivers, rules = rulesOf(result)): string | undefined {
  return keysOf(result, rules)
    .map((key) => waivers.get(key))
    .find((reason) => reason !== undefined)
}

/** Why a failed case does not count: its waiver, or the baseline. */
export function excuseOf(result: Result, waivers: Waivers): string | undefined {
  const { standing, text } = result.baseline ?? {}
  return waiverOf(result, waivers) ?? (standing === 'known' ? text : undefined)
}

/** Waivers whose cases were played, and all passed. */
export function unusedWaivers(results: readonly Result[], waivers: Waivers): readonly string[] {
  const covering = (outcome: Result['outcome']) =>
    new Set(results.flatMap((each) => (each.outcome === outcome ? keysOf(each, rulesOf(each)) : [])))
  const [passed, failed] = [covering('kept'), covering('broken')]
  return [...waivers.keys()].filter((key) => passed.has(key) && !failed.has(key))
}

/** Waivers with a title that no result has: the case is of another suite, was not selected, or doesn't exist. */
export function unmatchedWaivers(results: readonly Result[], waivers: Waivers): readonly string[] {
  const titles = new Set(results.flatMap(({ case: { name } }) => titlesOf(name)))
  return [...waivers.keys()].filter((key) => {
    const title = /"(.*)"$/.exec(key)?.[1]
    return title !== undefined && !titles.has(title)
  })
}

export const isWorse = ({ baseline }: Result): boolean => baseline?.standing === 'worse'

const isViolation = (result: Result, waivers: Waivers): boolean =>
  result.outcome === 'broken' && excuseOf(result, waivers) === undefined && levelOf(result) === 'must'

/** Whether this result alone makes the exit code 1. */
export const failsRun = (result: Result, waivers: Waivers): boolean =>
  isWorse(result) || isViolation(result, waivers)

export function verdictOf(results: readonly Result[], waivers: Waivers = new Map()): Verdict {
  if (results.some((result) => isViolation(result, waivers))) return 'not conformant'
  if (results.some(({ outcome }) => outcome === 'broken')) return 'conformant with deviations'
  return results.some(({ outcome }) => outcome === 'kept') ? 'conformant' : 'incomplete'
}
