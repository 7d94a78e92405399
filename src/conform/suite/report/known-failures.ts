/** Matches a generated or racy case against all known failures in `baseline.ts`, because such a case can hit a known bug at any step. */
import { hasRace } from '../case.js'
import { earlierRulesOf } from '../earlier-rules.js'
import type { Result } from '../result.js'
import { type Failure, isSameWay } from './way-of-failing.js'

export class KnownFailures {
  private readonly failures: readonly Failure[]

  constructor(failures: readonly Failure[]) {
    const distinct = new Map(failures.map((each) => [`${each.rule} ${each.code ?? each.why}`, each]))
    this.failures = [...distinct.values()]
  }

  /** Whether the case is generated or racy, and its failure is known. @param isNew the case has no earlier result */
  explain(result: Result, isNew: boolean): boolean {
    const { case: of, deviation } = result
    if (deviation === undefined || (of.isGenerated !== true && !hasRace(of))) return false
    const renamed = earlierRulesOf(result).map((rule) => ({ ...deviation, rule }))
    // Different mistakes can have one symptom, so it counts only if the case has no repeatable failure to compare with.
    const symptoms = isNew || hasRace(of) ? [...(deviation.symptoms ?? []), ...renamed] : []
    return [deviation, ...symptoms].some((now) => this.failures.some((known) => isSameMistake(known, now)))
  }
}

/** Ignores the rule for a wrong Stat field, since the rule depends on which request happens to return the Stat first. */
const isSameMistake = (known: Failure, now: Failure): boolean =>
  isSameWay(known, now.code?.startsWith('wrong-field stat ') === true ? { ...now, rule: known.rule } : now)
