/** The failures of a baseline that can move from case to case, which `baseline.ts` therefore knows by rule and code alone. */
import { type Case, hasRace, waits } from '../case.js'
import { earlierRulesOf } from '../earlier-rules.js'
import { type Deviation, isCrash, reusesZxid } from '../oracle/deviation.js'
import type { Result } from '../result.js'
import type { IntermittentFailure } from './earlier-run.js'
import { isUnblamed } from './known-crashes.js'
import { type Failure, isSameWay } from './way-of-failing.js'

export class KnownFailures {
  private readonly failures: readonly Failure[]

  constructor(
    failures: readonly Failure[],
    readonly intermittent: readonly IntermittentFailure[],
  ) {
    const distinct = new Map(failures.map((each) => [`${each.rule} ${each.code ?? each.why}`, each]))
    this.failures = [...distinct.values()]
  }

  /** An intermittent failure is accepted in any case, because a few runs show only some of the cases that it can hit. */
  isIntermittent(result: Result): boolean {
    const now = result.deviation
    if (now === undefined) return false
    return this.intermittent.some(
      (known) =>
        known.suite === result.suite && (isSameMistake(known, now) || (isCrash(known) && isUnblamed(result))),
    )
  }

  /** Whether the failure can move, and is known. @param isNew the case has no earlier result */
  explain(result: Result, isNew: boolean): boolean {
    const { case: of, deviation } = result
    if (deviation === undefined) return false
    if (this.isOfLateNotifications(deviation)) return true
    // These probes report what the cases of earlier releases found.
    const isSummary = /(session-bounds|zxid-offsets)\.ts$/.test(of.file)
    if (of.isGenerated !== true && !hasRace(of) && !isSummary && !dependsOnTiming(of, deviation)) return false
    const renamed = earlierRulesOf(result).map((rule) => ({ ...deviation, rule }))
    // Different mistakes can have one symptom, so it counts only if the case has no repeatable failure to compare with.
    const symptoms = isNew || hasRace(of) ? [...(deviation.symptoms ?? []), ...renamed] : []
    return [deviation, ...symptoms].some((now) => this.includes(now))
  }

  includes(now: Failure): boolean {
    return this.failures.some((known) => isSameMistake(known, now))
  }

  /**
   * If a server sends notifications late, timing decides which ones are, what overtakes them, and whether a surplus one arrives in time.
   * A server that is late only after `setWatches` (SERVICE-43) must stay on time after writes.
   */
  private isOfLateNotifications(now: Failure): boolean {
    const late = this.failures.filter(({ code }) => code === 'notification-late')
    const isLateAfterWrites = late.some(({ rule }) => rule !== 'SERVICE-43')
    if (now.code === 'notification-late')
      return isLateAfterWrites || late.some(({ rule }) => rule === now.rule)
    if (late.length === 0 || now.code?.startsWith('notification-unexpected') !== true) return false
    return this.includes(now) || (isLateAfterWrites && now.rule === 'SERVICE-47')
  }
}

function dependsOnTiming(of: Case, found: Deviation): boolean {
  // A request that is sent without waiting may or may not arrive before the server has committed the previous one.
  const isPipelined = of.steps.some(
    ({ commands, line }) => commands.length > 1 && line <= (found.line ?? Infinity),
  )
  if (isPipelined && !isCrash(found)) return true
  // While a case waits, the writes of others can hide a reused zxid.
  return found.code?.startsWith('overtakes') === true || (waits(of) && reusesZxid(found, 'write'))
}

/** Ignores the rule for a wrong Stat field or a surplus notification, since it depends on which request or client happens to get it first. */
const isSameMistake = (known: Failure, now: Failure): boolean =>
  isSameWay(known, {
    ...now,
    step: undefined,
    ...(/^(wrong-field stat|notification-unexpected) /.test(now.code ?? '') && { rule: known.rule }),
  })
