/** Matches a failure that can move between cases, or between steps, against all known failures in `baseline.ts`. */
import { hasRace } from '../case.js'
import { earlierRulesOf } from '../earlier-rules.js'
import type { Result } from '../result.js'
import { type Failure, isSameText, isSameWay } from './way-of-failing.js'

/** The oracle knows only bounds for these zxids, so the write of a concurrent case can make a wrong one look right. */
export const canBeHidden = ({ code = '' }: Pick<Failure, 'code'>): boolean =>
  /^(zxid-reused|stale-read|stale-zxid)\b/.test(code)

export class KnownFailures {
  private readonly failures: readonly Failure[]

  constructor(failures: readonly Failure[]) {
    const distinct = new Map(failures.map((each) => [`${each.rule} ${each.code ?? each.why}`, each]))
    this.failures = [...distinct.values()]
  }

  hasCode({ deviation }: Result): boolean {
    const now = deviation?.code
    return now !== undefined && this.failures.some(({ code }) => code !== undefined && isSameText(code, now))
  }

  /** Whether the failure can move, and is known. @param isNew the case has no earlier result */
  explain(result: Result, isNew: boolean): boolean {
    const { case: of, deviation } = result
    if (deviation === undefined) return false
    // These probes report what the cases of earlier releases found.
    const isSummary = /(session-bounds|zxid-offsets)\.ts$/.test(of.file)
    if (of.isGenerated !== true && !hasRace(of) && !isSummary && !canBeHidden(deviation)) return false
    const renamed = earlierRulesOf(result).map((rule) => ({ ...deviation, rule }))
    // Different mistakes can have one symptom, so it counts only if the case has no repeatable failure to compare with.
    const symptoms = isNew || hasRace(of) ? [...(deviation.symptoms ?? []), ...renamed] : []
    return [deviation, ...symptoms].some((now) => this.failures.some((known) => isSameMistake(known, now)))
  }
}

/** Ignores the rule for a wrong Stat field or a surplus notification, since it depends on which request or client happens to get it first. */
const isSameMistake = (known: Failure, now: Failure): boolean =>
  isSameWay(
    known,
    /^(wrong-field stat|notification-unexpected) /.test(now.code ?? '') ? { ...now, rule: known.rule } : now,
  )
