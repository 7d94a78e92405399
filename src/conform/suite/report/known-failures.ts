/** A race or a generated program takes another course in each run, so `baseline.ts` knows its failures by rule and code alone. */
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

  /** Whether the failure can move, and is known. @param isNew the case has no earlier result */
  explain(result: Result, isNew: boolean): boolean {
    const { case: of, deviation } = result
    if (deviation === undefined) return false
    // These probes report what the cases of earlier releases found.
    const isSummary = /(session-bounds|zxid-offsets)\.ts$/.test(of.file)
    if (of.isGenerated !== true && !hasRace(of) && !isSummary) return false
    const renamed = earlierRulesOf(result).map((rule) => ({ ...deviation, rule }))
    // Different mistakes can have one symptom, so it counts only if the case has no repeatable failure to compare with.
    const symptoms = isNew || hasRace(of) ? [...(deviation.symptoms ?? []), ...renamed] : []
    return [deviation, ...symptoms].some((now) => this.includes(now))
  }

  includes(now: Failure): boolean {
    return this.failures.some((known) => isSameMistake(known, now))
  }
}

/** Ignores the rule for a wrong Stat field or a surplus notification, since it depends on which request or client happens to get it first. */
const isSameMistake = (known: Failure, now: Failure): boolean =>
  isSameWay(
    known,
    /^(wrong-field stat|notification-unexpected) /.test(now.code ?? '') ? { ...now, rule: known.rule } : now,
  )
