/**
 * Regression detection for `--baseline`: compares a conformance run with earlier JSON reports, so that only changes for the worse
 * fail it.
 *
 * An outcome is `kept` (passed), `broken` (failed) or `skipped`. A `Choice` is an observed behaviour where a rule permits
 * several.
 */
import { type Case, hasCommand, hasRace, type Step } from '../case.js'
import { earlierRulesOf } from '../earlier-rules.js'
import { titlesOf } from '../earlier-titles.js'
import {
  type Choice,
  choicesOf,
  findingsOf,
  interrupted,
  isGenerated,
  joinFindings,
  type Result,
  type Suite,
  suites,
  titleOf,
  writesOutside,
  exceedsLimit,
} from '../result.js'
import { waiverOf, type Waivers } from '../verdict.js'
import { type BehavioursBySuite, changedBehaviours } from './behaviours.js'
import { findFirstEdition, neededOptionalRequest } from './editions.js'
import { KnownFailures } from './known-failures.js'
import { isLaterSkip, wasUnguarded } from './later-skips.js'
import { ascii, type Failure, isSameText, isSameWay } from './way-of-failing.js'
import { notReached, wayOf } from '../oracle/deviation.js'
import { noResumption } from '../target/try-sessions.js'

/** A case in an earlier report. */
export interface EarlierResult {
  readonly suite: Suite
  readonly name: string
  readonly outcome: Result['outcome']
  readonly failure: Failure | undefined
  /** The case's failures after the first. Undefined in reports of releases that ended each case at its first failure. */
  readonly further?: readonly Failure[] | undefined
  /** The features without which it ran. */
  readonly omitted?: readonly string[]
  /** Reports of earlier releases have only the choices of the whole run. */
  readonly choices: readonly Choice[]
  /** Its report has neither behaviours nor codes, so it is older than the skips of `later-skips.ts`. */
  readonly isFirstFormat?: boolean
}

export interface EarlierRun {
  readonly results: readonly EarlierResult[]
  /** The edition of the suites that wrote the report (`editions.ts`). */
  readonly edition: number
  readonly choices: readonly Choice[]
  readonly behaviours?: BehavioursBySuite
  /** The id of the variant that it was validated by. */
  readonly variant?: string | undefined
  /** It ran with the `--class essential` of a release in which that flag left out cases for clients. */
  readonly isSelectedByClass?: boolean
}

/**
 * How a result stands against the baseline: `known`, `worse`, `better`, `new` or `added`. Undefined if there is nothing to say.
 */
type Comparison = Result['baseline']

/** Accepts any behaviour that at least one of the earlier runs showed. */
export class Baseline {
  private readonly cases = new Map<string, EarlierResult[]>()
  private readonly choices: readonly Choice[]
  private readonly known: KnownFailures
  /** The latest edition among the earlier runs of each suite. */
  private readonly editions = new Map<Suite | undefined, number>()

  constructor(private readonly runs: readonly EarlierRun[]) {
    this.choices = runs.flatMap(({ choices }) => choices)
    const all = runs.flatMap(({ results }) => results)
    this.known = new KnownFailures(all.flatMap(failuresOf))
    for (const { edition, results } of runs.toSorted((a, b) => a.edition - b.edition))
      for (const { suite } of results) this.editions.set(suite, edition)
    for (const each of all) {
      const key = keyOf(each.suite, titleOf(each.name))
      if (!this.cases.has(key)) this.cases.set(key, [])
      this.cases.get(key)!.push(each)
    }
  }

  /** The results with their `baseline`. A waived result is never worse. */
  compare(results: readonly Result[], waivers: Waivers, isOfEssential = false): readonly Result[] {
    const made = choicesOf(results)
    const hasGrown = isOfEssential && this.runs.every(({ isSelectedByClass }) => isSelectedByClass)
    return results.map((result) => {
      const earlier = this.findEarlier(result)
      // Edition 0 has no case, so each one that the baseline lacks counts as added.
      const edition =
        hasGrown && earlier.length === 0 && !isProbe(result)
          ? 0
          : (this.editions.get(result.suite) ?? Infinity)
      const isNew = earlier.every(({ outcome }) => outcome === 'skipped')
      const hasEndedEarly = earlier.length > 0 && earlier.every(({ failure, further }) => failure && !further)
      // Set after the failure at which the baseline ended this case. The baseline can't know the later failures.
      let isBeyond = false
      const compareOne = (each: Result): Result => {
        const usual =
          this.known.explain(each, isNew) || this.wasHidden(each, edition)
            ? known
            : compareOutcomes(each, earlier, edition)
        const found =
          isBeyond && usual !== known ? added('the baseline ended this case at an earlier failure') : usual
        isBeyond ||= hasEndedEarly && usual === known
        const isWaived = found?.standing === 'worse' && waiverOf(each, waivers) !== undefined
        const baseline = this.compareChoices(each, earlier, made, waivers) ?? (isWaived ? undefined : found)
        return baseline === undefined ? each : { ...each, baseline }
      }
      return joinFindings(findingsOf(result).map(compareOne))
    })
  }

  /** A result for each detected behaviour that has changed, unless it is waived. */
  compareBehaviours(now: BehavioursBySuite, waivers: Waivers): readonly Result[] {
    const changed = suites.flatMap((suite) =>
      changedBehaviours(
        suite,
        now[suite] ?? {},
        this.runs.map(({ behaviours }) => behaviours?.[suite] ?? {}),
      ),
    )
    return changed.filter((each) => waiverOf(each, waivers) === undefined)
  }

  /**
   * The number of cases that the baseline ran and this run of the same suites lacks: they were not selected, or no longer exist.
   */
  countAbsent(results: readonly Result[]): number {
    const executed = new Set(results.map(({ suite }) => suite))
    const present = new Set(results.flatMap(keysOf))
    const isDue = ({ suite, outcome }: EarlierResult) => executed.has(suite) && outcome !== 'skipped'
    return [...this.cases].filter(([key, earlier]) => !present.has(key) && earlier.some(isDue)).length
  }

  /** Before edition 8, cases ran concurrently, and their writes hid such a failure in a random part of them. */
  private wasHidden({ deviation }: Result, edition: number): boolean {
    return (
      edition < 8 && deviation !== undefined && couldBeHidden(deviation) && this.known.includes(deviation)
    )
  }

  /** Programs of one generator share a title. Those with the result's own name are the same program. */
  private findEarlier(result: Result): readonly EarlierResult[] {
    const lists = keysOf(result).map((key) => this.cases.get(key) ?? [])
    const same =
      result.case.isGenerated === true ? lists[0]!.filter(({ name }) => name === result.case.name) : []
    return same.length > 0 || (result.case.combination !== undefined && !isSeeded(result))
      ? same
      : lists.flat()
  }

  /** @param made the choices of the whole run, because timing may move a choice to another case */
  private compareChoices(
    result: Result,
    earlier: readonly EarlierResult[],
    made: readonly Choice[],
    waivers: Waivers,
  ): Comparison {
    const outcome = earlier.filter(({ outcome }) => outcome !== 'skipped')
    if (result.outcome !== 'kept' || outcome.length === 0 || isGenerated(result.case.name)) return undefined
    const counts = ({ rule }: Choice) => waiverOf(result, waivers, [rule]) === undefined
    const begun = result.choices?.find((each) => !includes(this.choices, each) && counts(each))
    if (begun !== undefined) return worse(`${begun.rule}: a choice that the baseline lacks: ${begun.text}`)
    const usual = outcome[0]!.choices.filter((each) =>
      outcome.every(({ choices }) => includes(choices, each)),
    )
    const ended = usual.find((each) => !includes(made, each) && counts(each))
    return ended && worse(`${ended.rule}: a choice of the baseline is no longer made: ${ended.text}`)
  }
}

function compareOutcomes(result: Result, earlier: readonly EarlierResult[], edition: number): Comparison {
  const { outcome, why, case: of } = result
  const executed = earlier.filter((each) => each.outcome !== 'skipped')
  const failures = earlier.flatMap(failuresOf)
  // Earlier releases ran these cases without --destructive.
  if (why === writesOutside || wasUnguarded(result, edition)) return undefined
  // Earlier releases ignored the server's limit.
  if (why?.startsWith(exceedsLimit) === true) return undefined
  if (outcome === 'skipped') {
    const wasAlwaysExecuted = executed.length > 0 && executed.length === earlier.length
    // A skip that the suite has introduced since the baseline is no regression. The exception is a client that passed then,
    // because the skip shows that its behaviour has changed.
    const isBySuite =
      isLaterSkip(result) &&
      executed.some(
        (each) => each.isFirstFormat === true && (each.suite !== 'client' || each.outcome === 'broken'),
      )
    // A combination's name says all that it does. Other generated cases differ from run to run.
    const isSameCase = of.combination === undefined ? !isGenerated(of.name) : executed[0]?.name === of.name
    const hasFailedForIt = why === notReached(noResumption) && failures.length > 0
    const isLost = wasAlwaysExecuted && !hasFailedForIt && !isBySuite && why !== interrupted && isSameCase
    return isLost ? worse(`played in the baseline, and skipped now: ${why!}`) : undefined
  }
  // A seeded random case is never excused, because it is meant to find new failures.
  if (earlier.length === 0 && edition < findFirstEdition(of) && !isSeeded(result))
    return added('the baseline lacks this case')
  const hasFewerNeeds =
    edition < 7 &&
    (result.omitted !== undefined || neededOptionalRequest(of) || hasCommand(of, 'snapshotting'))
  if (executed.length === 0 && earlier.length > 0 && hasFewerNeeds)
    return added('the baseline skipped this case for a feature that it does not test')
  if (executed.length === 0) return { standing: 'new', text: 'the baseline has not played this case' }
  const lost = result.omitted?.find((feature) =>
    executed.every(({ name, omitted }) => name === of.name && omitted?.includes(feature) !== true),
  )
  if (lost !== undefined && outcome === 'kept')
    return worse(`played in the baseline, and now only without ${lost}`)
  const failure = failureOf(result)
  if (failure === undefined)
    return executed.every((each) => each.outcome === 'broken') && !hasRace(of)
      ? { standing: 'better', text: 'failed in the baseline' }
      : undefined
  // A step that the case no longer has can't be compared.
  const exists = ({ step = '' }: Failure) => of.steps.some((each) => isSameText(step, formatStep(each)))
  const renamed = earlierRulesOf(result).map((rule) => ({ ...failure, rule }))
  const ways = [failure, ...renamed, ...(result.deviation!.symptoms ?? [])].map((each) => ({
    ...each,
    step: failure.step,
  }))
  const recurs = (each: Failure) =>
    ways.some(
      (way) => each.rule === way.rule && isSameWay(exists(each) ? each : { ...each, step: undefined }, way),
    )
  if (failures.some(recurs)) return known
  // The reply to `create2` showed a wrong Stat under another rule than the tree after a crash does.
  if (hasFewerNeeds && failures.some((each) => wayOf(each) === wayOf(failure))) return known
  const [other] = failures
  if (other === undefined) return worse('passed in the baseline')
  const isBefore = (each: Failure) => (findLine(each, of) ?? 0) <= (failure.line ?? Infinity)
  if (
    executed.every((run) => failuresOf(run).some((each) => mayNotEndAgain(each, edition) && isBefore(each)))
  )
    return added('the baseline ended this case at an earlier failure')
  const step = other.step === undefined || other.step === failure.step ? '' : ` at "${other.step}"`
  return worse(`failed in another way in the baseline${step}: ${other.rule}: ${other.why}`)
}

const findLine = ({ step = '' }: Failure, { steps }: Case): number | undefined =>
  steps.find((each) => isSameText(step, formatStep(each)))?.line

const couldBeHidden = ({ code = '' }: Pick<Failure, 'code'>): boolean =>
  /^(zxid-reused|stale-read|stale-zxid)\b/.test(code)

/** Whether a failure has ended its case in an earlier edition, although the same server can now get further. */
function mayNotEndAgain(failure: Failure, edition: number): boolean {
  const { rule, code = '' } = failure
  if (couldBeHidden(failure)) return edition < 8 && code !== 'zxid-reused error'
  return edition < 7 && (rule === 'SERVICE-53' || /^wrong-field (refused|getACL) /.test(code))
}

/** A failed case's deviation, with the step in which it occurred. */
export function failureOf({ case: { steps }, deviation }: Result): Failure | undefined {
  if (deviation === undefined) return undefined
  const step = steps.findLast(({ line }) => line <= (deviation.line ?? 0))
  const { rule, code, why, allowed, line, cause } = deviation
  return { rule, code, why, allowed, line, cause, step: step && formatStep(step) }
}

export const formatStep = ({ text }: Step): string => text.map((line) => line.trim()).join('; ')

const known: Comparison = { standing: 'known', text: 'fails as in the baseline' }

const added = (text: string): Comparison => ({ standing: 'added', text })

const isSeeded = ({ case: { name } }: Result): boolean => isGenerated(name) && / of seed \d/.test(name)

const failuresOf = ({ failure, further = [] }: EarlierResult) => (failure ? [failure, ...further] : [])

const worse = (text: string): Comparison => ({ standing: 'worse', text })

const keyOf = (suite: Suite | undefined, title: string): string => `${suite ?? ''} ${ascii(title)}`

const keysOf = ({ suite, case: { name } }: Result) => titlesOf(name).map((title) => keyOf(suite, title))

const includes = (choices: readonly Choice[], { rule, text }: Choice): boolean =>
  choices.some((each) => each.rule === rule && ascii(each.text) === ascii(text))

/** A probe has a result only if it fails, so a baseline without it has passed it. */
const isProbe = ({ case: { file } }: Result): boolean => file.startsWith('src/conform/suite/target/')
