/** What a report says about its baseline besides regressions: progress, intermittent failures, and the rules that known failures hide. */
import { groupBy } from '../../../base/collections/group-by.js'
import { mainClause } from '../case-class.js'
import { causesOf, symptomOf } from '../causes.js'
import { generalRuleOf, wayOf } from '../oracle/deviation.js'
import { findingsOf, lackedFeatures, type Result } from '../result.js'
import { excuseOf } from '../verdict.js'
import type { IntermittentFailure } from './earlier-run.js'
import type { Report } from './report.js'

/** The failures that the baseline's own had hidden. */
export const findFurther = ({ results }: Report): readonly Result[] =>
  results.flatMap(findingsOf).filter(({ baseline }) => baseline?.isFurther === true)

/** The intermittent failures of the baseline, and those that `--repeat` has found in this run. */
export function listIntermittent({ results, intermittent = [] }: Report): readonly IntermittentFailure[] {
  const found = results.flatMap(findingsOf).flatMap(({ suite, deviation }) => {
    if (deviation?.isIntermittent !== true) return []
    const { rule, code, why } = deviation
    return {
      suite,
      rule,
      code,
      why,
      cause: deviation.cause === undefined ? why : symptomOf(deviation),
      allowed: [],
    }
  })
  return [...groupBy([...intermittent, ...found], (each) => `${each.suite} ${wayOf(each)}`).values()].map(
    (own) => own[0]!,
  )
}

/**
 * The rules that a regression could violate without failing the run, because accepted failures already violate them, or end or prevent
 * their cases. Essential rules come first, and among them those that no passing case tests.
 */
export function findHiddenRules(report: Report): readonly string[] {
  const { results, waivers } = report
  const accepted = results.flatMap(findingsOf).filter((each) => each.deviation && excuseOf(each, waivers))
  const affected = [
    ...accepted.filter(({ deviation }) => deviation!.isDetail !== true),
    ...causesOf(results, waivers).flatMap(({ isExcused, unreached }) => (isExcused ? unreached : [])),
    ...results.filter((each) => lackedFeatures(each).length > 0),
  ]
  // If notifications are late, a surplus one may arrive only after its case has ended.
  const isLate = accepted.some(({ deviation }) => deviation!.code === 'notification-late')
  const hidden = new Set([
    ...(isLate ? ['SERVICE-47'] : []),
    ...accepted.flatMap(({ deviation }) => [deviation!.rule, generalRuleOf(deviation!)]),
    ...listIntermittent(report).map(({ rule }) => rule),
    ...affected.flatMap((each) => each.case.rules),
  ])
  const tested = new Set(results.flatMap((each) => (each.outcome === 'kept' ? each.case.rules : [])))
  const rank = (rule: string) =>
    2 * Number(mainClause(rule)?.class !== 'Essential') + Number(tested.has(rule))
  return [...hidden].sort((a, b) => rank(a) - rank(b) || a.localeCompare(b, 'en', { numeric: true }))
}
