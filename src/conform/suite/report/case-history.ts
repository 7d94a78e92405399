/**
 * Compares a case's failures with those in a baseline, step by step. A regression is a failure at a step that worked in the
 * baseline, so this file decides which steps did.
 */
import { hasRace } from '../case.js'
import { earlierRulesOf } from '../earlier-rules.js'
import { isCrash, isWronglyAccepted, notReached, reusesZxid } from '../oracle/deviation.js'
import { findingsOf, isGenerated, notOffered, type Result } from '../result.js'
import { isProbe } from '../target/failed-probe.js'
import { type EarlierResult, failuresOf } from './earlier-run.js'
import { type Failure, failureOf, formatStep, isSameText, isSameWay } from './way-of-failing.js'

/** Whether some case of the run now passes a step at which the baseline had this failure. */
export type IsFixed = (earlier: Failure) => boolean

export class CaseHistory {
  /** The case's failures in this run. */
  private readonly findings: readonly Result[]
  /** Its failures in all runs of the baseline. */
  readonly failures: readonly Failure[]

  /** @param edition the edition of the suite that wrote the baseline */
  constructor(
    readonly result: Result,
    readonly earlier: readonly EarlierResult[],
    readonly edition: number,
  ) {
    this.findings = findingsOf(result).filter(({ deviation }) => deviation !== undefined)
    this.failures = earlier.flatMap(failuresOf)
  }

  /** Whether the baseline has this failure in the same case. */
  recurs(finding: Result): boolean {
    return this.failures.some((old) => this.isSame(old, finding))
  }

  /** Whether a failure is in a part of the case that worked in no run of the baseline. */
  wasHidden(finding: Result, isFixed: IsFixed): boolean {
    const { name } = this.result.case
    // Programs of one generator share a title, but not their steps.
    const runs = this.earlier.filter((run) => !isGenerated(name) || run.name === name)
    return runs.length > 0 && runs.every((run) => this.wasHiddenIn(run, finding, isFixed))
  }

  /** The baseline's failures at steps that the case now passes. A race can pass by chance, so it has none. */
  findFixed(): readonly Failure[] {
    const { case: of, outcome } = this.result
    if (outcome === 'skipped' || hasRace(of) || isGenerated(of.name)) return []
    return this.failures.filter((old) => {
      const place = this.placeOf(old)
      const fails = (now: Result) =>
        this.isSame(old, now) ||
        isCrash(now.deviation!) ||
        placeOf(now) === place ||
        (now.deviation!.isDetail !== true && placeOf(now) < place)
      return old.isIntermittent !== true && !this.findings.some(fails)
    })
  }

  private isSame(old: Failure, finding: Result): boolean {
    const now = failureOf(finding)!
    // Whether a crash shows as silence or as a closed connection depends on timing.
    if (isCrash(old) && isCrash(now)) return (this.findLine(old) ?? 0) <= placeOf(finding)
    // A step that the case no longer has can't be compared. Only the first wrong detail of a kind is reported, so it hides later ones.
    const line = this.findLine(old)
    const isAnyStep = line === undefined || (now.isDetail === true && line <= placeOf(finding))
    const renamed = earlierRulesOf(finding).map((rule) => ({ ...now, rule }))
    return [now, ...renamed, ...(finding.deviation!.symptoms ?? [])].some((way) =>
      isSameWay(old, { ...way, step: isAnyStep ? undefined : now.step }),
    )
  }

  private wasHiddenIn(run: EarlierResult, finding: Result, isFixed: IsFixed): boolean {
    const { case: of, suite, omitted = [] } = this.result
    if (run.outcome === 'skipped') return isPreventedByServer(run)
    if (run.omitted?.some((feature) => !omitted.includes(feature)) === true) return true
    // The scripts of the other suites don't record at which point they have failed.
    if (of.steps.length === 0 && suite !== 'server' && suite !== 'ensemble') return false
    const now = failureOf(finding)!
    const place = placeOf(finding)
    const isRace = hasRace(of) || of.isGenerated === true
    return failuresOf(run).some((old) => {
      if (old.isIntermittent === true) return false
      const hasEnded = this.hasEndedCase(old, run)
      if (isProbe(of) || (hasEnded && this.placeOf(old) < place)) return true
      // An ensemble runs a case through each server in turn, until it fails.
      if (!this.placesOf(old).includes(place)) return hasEnded && suite === 'ensemble' && isFixed(old)
      // The step has failed before, in another way. But a refusal has worked, even if its error was wrong.
      const isAccepted = isWronglyAccepted(now) || (!hasEnded && reusesZxid(now, 'write'))
      if (isRefusal(old) && isAccepted && !isRace) return false
      if (hasEnded && !mayBeWrongErrorOnly(old)) return true
      // After a detail, the rest of the step was checked. Only a wrong error hides what is wrong with the right one.
      return (hasEnded || isRefusal(old)) && isFixed(old)
    })
  }

  /** Reports before edition 9 don't say whether a case continued. It did if it continues after the same failure now. */
  private hasEndedCase(old: Failure, run: EarlierResult): boolean {
    if (run.further === undefined) return true
    if (old.isDetail !== undefined) return !old.isDetail
    if (hasBecomeDetail(old, this.edition)) return true
    return !this.findings.some((now) => now.deviation!.isDetail === true && this.isSame(old, now))
  }

  /** Where an earlier failure is in today's case. The report of a crash omits the case's other failures, so it hides all steps. */
  private placeOf(old: Failure): number {
    if (isCrash(old) || old.code?.startsWith('cannot-start') === true) return 0
    const again = this.findings.find((now) => this.isSame(old, now))
    return this.findLine(old) ?? (again ? placeOf(again) : frameOf(old))
  }

  private placesOf(old: Failure): readonly number[] {
    const first = this.placeOf(old)
    return [first, ...(old.laterLines ?? []).map((line) => first + line - (old.line ?? 0))]
  }

  /** Lines move when a file is edited, so they decide only between steps with the same text. */
  private findLine({ step, line }: Failure): number | undefined {
    if (step === undefined) return undefined
    const same = this.result.case.steps.filter((each) => isSameText(step, formatStep(each)))
    return (same.find((each) => each.line === line) ?? same[0])?.line
  }
}

/** A failure's line. A case of bytes counts frames instead, and a failure after the last step is at Infinity. */
const placeOf = ({ deviation }: Result): number => deviation!.line ?? frameOf(deviation!)

const frameOf = ({ why }: Pick<Failure, 'why'>): number => Number(/^frame (\d+)/.exec(why)?.[1] ?? Infinity)

/** Whether the server caused a skip. The user causes the others, by flags. */
const isPreventedByServer = ({ why = '' }: EarlierResult): boolean =>
  why.startsWith(notReached('')) || why.startsWith(notOffered)

/** Whether the server has refused the request, although with a wrong error. */
const isRefusal = ({ code = '' }: Failure): boolean =>
  /^(wrong-error \w+|not-refused) (?!Ok\b|Unimplemented\b)/.test(code)

/** Reports before edition 9 don't mark details, and the earliest have no codes. */
const mayBeWrongErrorOnly = (old: Failure): boolean =>
  old.isDetail === undefined && (old.code === undefined || (isRefusal(old) && !old.code.endsWith(' Ok')))

/** Whether a failure ended its case in an earlier edition, and no longer does. */
function hasBecomeDetail({ rule, code = '' }: Failure, edition: number): boolean {
  if (/^(notification-(late|missing)|wrong-error multi \S+ Ok)\b/.test(code)) return true
  return edition < 7 && (rule === 'SERVICE-53' || /^wrong-field (refused|getACL) /.test(code))
}
