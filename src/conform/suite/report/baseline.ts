/**
 * Regression detection for `--baseline`. A regression is something that worked in an earlier JSON report and fails now, or a crash
 * that the report doesn't have. Only a regression fails the run.
 *
 * An outcome is `kept` (passed), `broken` (failed) or `skipped`. A `Choice` is an observed behaviour where a rule permits
 * several.
 */
import { type Case, hasCommand, hasRace } from '../case.js'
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
import type { Part } from '../run-in-parts.js'
import { isProbe } from '../target/failed-probe.js'
import { waiverOf, type Waivers } from '../verdict.js'
import { type BehavioursBySuite, changedBehaviours } from './behaviours.js'
import { CaseHistory, type IsFixed } from './case-history.js'
import { type EarlierResult, type EarlierRun, failuresOf, type IntermittentFailure } from './earlier-run.js'
import { findFirstEdition, neededOptionalRequest } from './editions.js'
import { KnownCrashes } from './known-crashes.js'
import { KnownFailures } from './known-failures.js'
import { isLaterSkip, wasUnguarded } from './later-skips.js'
import { ascii, type Failure, failureOf, isSameWay } from './way-of-failing.js'
import { isCrash, notReached, wayOf } from '../oracle/deviation.js'

/**
 * How a result stands against the baseline: `known`, `worse`, `better`, `new` or `added`. Undefined if there is nothing to say.
 */
type Comparison = Result['baseline']

/** Accepts any behaviour that at least one of the earlier runs showed. */
export class Baseline {
  private readonly cases = new Map<string, EarlierResult[]>()
  private readonly choices: readonly Choice[]
  private readonly known: KnownFailures
  private readonly crashes: KnownCrashes
  /** The latest edition among the earlier runs of each suite. */
  private readonly editions = new Map<Suite | undefined, number>()

  constructor(private readonly runs: readonly EarlierRun[]) {
    this.choices = runs.flatMap(({ choices }) => choices)
    const all = runs.flatMap(({ results }) => results)
    this.known = new KnownFailures(
      all.flatMap(failuresOf),
      runs.flatMap(({ intermittent = [] }) => intermittent),
    )
    this.crashes = new KnownCrashes(runs)
    for (const { edition, results } of runs.toSorted((a, b) => a.edition - b.edition))
      for (const { suite } of results) this.editions.set(suite, edition)
    for (const each of all) {
      const key = keyOf(each.suite, titleOf(each.name))
      if (!this.cases.has(key)) this.cases.set(key, [])
      this.cases.get(key)!.push(each)
    }
  }

  get intermittent(): readonly IntermittentFailure[] {
    return this.known.intermittent
  }

  /** Orders the cases so that a known fatal one hides no others. */
  planParts(cases: readonly Case[], suite: Suite): readonly Part[] {
    return this.crashes.planParts(cases, (each) => this.findEarlier({ suite, case: each }))
  }

  /** The results with their `baseline`. A waived result is never worse. */
  compare(results: readonly Result[], waivers: Waivers, isOfEssential = false): readonly Result[] {
    const made = choicesOf(results)
    const histories = results.map((each) => this.historyOf(each, isOfEssential))
    const fixed = new Set(histories.flatMap((each) => each.findFixed()).map(wayOf))
    const isFixed: IsFixed = (earlier) => fixed.has(wayOf(earlier))
    const comparisons = histories.map((history) =>
      findingsOf(history.result).map((each) => [each, this.compareOne(each, history, isFixed)] as const),
    )
    // A case that an accepted failure prevents is hidden, which is no regression of its own.
    const prevented = new Set(
      comparisons
        .flat()
        .flatMap(([{ deviation }, found]) => (found?.standing === 'known' ? (deviation?.cause ?? []) : []))
        .map(notReached),
    )
    return comparisons.map((findings, at) =>
      joinFindings(
        findings.map(([each, found]) => {
          const isAccepted =
            found?.standing === 'worse' &&
            (waiverOf(each, waivers) !== undefined || prevented.has(each.why ?? ''))
          const baseline =
            this.compareChoices(each, histories[at]!.earlier, made, waivers) ??
            (isAccepted ? undefined : found)
          return baseline === undefined ? each : { ...each, baseline }
        }),
      ),
    )
  }

  /** The baseline's failures that some case now passes and none still has, one for each problem. */
  findGone(results: readonly Result[]): readonly Failure[] {
    const histories = results.map((each) => this.historyOf(each, false))
    // A probe that passes has no result, but the cases that it had prevented now run.
    const resumed = new Set(
      histories.flatMap(({ result, earlier }) =>
        result.outcome === 'skipped' ? [] : earlier.map(({ why }) => why),
      ),
    )
    const ofProbes = [...this.cases.values()]
      .flat()
      .flatMap(failuresOf)
      .filter((each) => !isCrash(each) && resumed.has(notReached(each.cause ?? '')))
    const remaining = results.flatMap(findingsOf).flatMap(({ deviation }) => deviation ?? [])
    const fixed = new Map(
      [...histories.flatMap((each) => each.findFixed()), ...ofProbes].map((each) => [wayOf(each), each]),
    )
    const gone = [...fixed.values()].filter(
      (old) => !remaining.some((now) => isSameWay(old, { ...now, rule: old.rule })),
    )
    return [...new Map(gone.map((each) => [each.cause ?? each.why, each])).values()]
  }

  /**
   * A result for each detected behaviour that has changed, unless it is waived.
   * @param hasFixes whether problems of the baseline are gone, which may have distorted the detection
   */
  compareBehaviours(now: BehavioursBySuite, waivers: Waivers, hasFixes: boolean): readonly Result[] {
    const changed = suites.flatMap((suite) =>
      changedBehaviours(
        suite,
        now[suite] ?? {},
        this.crashes.hasCutOffProbes ? [] : this.runs.map(({ behaviours }) => behaviours?.[suite] ?? {}),
        hasFixes,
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

  private historyOf(result: Result, isOfEssential: boolean): CaseHistory {
    const earlier = this.findEarlier(result)
    const hasGrown = isOfEssential && this.runs.every(({ isSelectedByClass }) => isSelectedByClass)
    // Edition 0 has no case, so each one that the baseline lacks counts as added.
    const isOfNoEdition = hasGrown && earlier.length === 0 && !isProbe(result.case)
    return new CaseHistory(result, earlier, isOfNoEdition ? 0 : (this.editions.get(result.suite) ?? Infinity))
  }

  private compareOne(finding: Result, history: CaseHistory, isFixed: IsFixed): Comparison {
    const { earlier, edition } = history
    const { deviation } = finding
    if (deviation === undefined) return compareOutcomes(finding, history)
    const isNew = earlier.every(({ outcome }) => outcome === 'skipped')
    if (this.known.isIntermittent(finding)) return intermittent
    if (history.recurs(finding) || this.known.explain(finding, isNew)) return known
    // Before edition 8, cases ran concurrently, and their writes hid such a failure in a random part of them.
    if (edition < 8 && couldBeHidden(deviation) && this.known.includes(deviation)) return known
    const wasHidden =
      history.wasHidden(finding, isFixed) || (isProbe(finding.case) && this.crashes.hasCutOffProbes)
    if (!isCrash(deviation)) return wasHidden ? further : compareOutcomes(finding, history)
    if (this.crashes.explains(finding, earlier) || (wasHidden && this.known.includes(deviation))) return known
    return compareOutcomes(finding, history)
  }

  /** Programs of one generator share a title, and so do a few written cases. Those with the result's own name are the same case. */
  private findEarlier(result: CaseInSuite): readonly EarlierResult[] {
    const lists = keysOf(result).map((key) => this.cases.get(key) ?? [])
    const same = lists[0]!.filter(({ name }) => name === result.case.name)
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

/** Compares a result that the baseline's failures don't explain. */
function compareOutcomes(result: Result, { earlier, failures, edition }: CaseHistory): Comparison {
  const { outcome, why, case: of } = result
  const executed = earlier.filter((each) => each.outcome !== 'skipped')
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
    // The failure that prevents it now is compared by itself.
    const neverWorked = why!.startsWith(notReached('')) && failures.length > 0
    const isLost = wasAlwaysExecuted && !neverWorked && !isBySuite && why !== interrupted && isSameCase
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
    return executed.every((each) => each.outcome === 'broken') &&
      !hasRace(of) &&
      !failures.every(comesAndGoes)
      ? { standing: 'better', text: 'failed in the baseline' }
      : undefined
  // The reply to `create2` showed a wrong Stat under another rule than the tree after a crash does.
  if (hasFewerNeeds && failures.some((each) => wayOf(each) === wayOf(failure))) return known
  const [other] = failures
  if (other === undefined) return worse('passed in the baseline')
  const step = other.step === undefined || other.step === failure.step ? '' : ` at "${other.step}"`
  return worse(`failed in another way in the baseline${step}: ${other.rule}: ${other.why}`)
}

const comesAndGoes = ({ isIntermittent, code }: Failure): boolean =>
  isIntermittent === true || code === 'notification-late'

const couldBeHidden = ({ code = '' }: Pick<Failure, 'code'>): boolean =>
  /^(zxid-reused|stale-read|stale-zxid)\b/.test(code)

const known: Comparison = { standing: 'known', text: 'fails as in the baseline' }

const intermittent: Comparison = { standing: 'known', text: 'is intermittent in the baseline' }

const further: Comparison = { standing: 'known', text: 'gets further than in the baseline', isFurther: true }

const added = (text: string): Comparison => ({ standing: 'added', text })

type CaseInSuite = Pick<Result, 'suite' | 'case'>

const isSeeded = ({ case: { name } }: CaseInSuite): boolean => isGenerated(name) && / of seed \d/.test(name)

const worse = (text: string): Comparison => ({ standing: 'worse', text })

const keyOf = (suite: Suite | undefined, title: string): string => `${suite ?? ''} ${ascii(title)}`

const keysOf = ({ suite, case: { name } }: CaseInSuite) => titlesOf(name).map((title) => keyOf(suite, title))

const includes = (choices: readonly Choice[], { rule, text }: Choice): boolean =>
  choices.some((each) => each.rule === rule && ascii(each.text) === ascii(text))
