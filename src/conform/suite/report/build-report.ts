/** Compares a run's results with its waivers and its baseline, and builds the report from which all formats are written. */
import type { Baseline, ComparedRun } from '../baseline/baseline.js'
import { hidesEssential, markOtherClasses } from '../essential-run.js'
import { findingsOf, type Result, type Suite } from '../result.js'
import { isWorse, shareWaivers, verdictOf, type Waivers, withWorstFirst } from '../verdict.js'
import { findStatuses } from './case-counts.js'
import { scoreClasses } from './class-scores.js'
import { findNotTested } from './not-tested.js'
import { countPairs } from './pair-coverage.js'
import type { Report } from './report.js'
import { isUnexercised } from './variant-summary.js'

/** A run before it is validated. */
export interface Run
  extends
    Pick<
      Report,
      | 'subject'
      | 'args'
      | 'target'
      | 'variant'
      | 'behaviours'
      | 'results'
      | 'unselected'
      | 'leftOut'
      | 'unconfirmed'
      | 'seconds'
      | 'isPartial'
      | 'outages'
      | 'repeats'
    >,
    Criteria {}

/** What a result is judged by. */
export interface Criteria {
  readonly waivers: Waivers
  /** The suite of all results; undefined if each names its own. */
  readonly suite?: Suite
  readonly baseline?: Baseline | undefined
  /** Whether the user asks if the server is Essential. Other classes then don't count. */
  readonly isOfEssential?: boolean
  /** The features of `--without`. */
  readonly without?: readonly string[] | undefined
  /** Whether the results become the baseline, which then expects all their failures. */
  readonly isUpdating?: boolean
}

type RunResults = Criteria & Pick<Run, 'results' | 'unconfirmed'>

/** The results with their suite, their class and their waivers. */
export function classify({ suite, results, waivers, isOfEssential }: RunResults): readonly Result[] {
  const inSuite = suite === undefined ? results : results.map((each) => ({ ...each, suite }))
  return shareWaivers(isOfEssential === true ? inSuite.map(markOtherClasses) : inSuite, waivers)
}

/** The results with their suite, and their standing against the baseline. */
export function compared(run: RunResults): readonly Result[] {
  const { baseline, waivers, unconfirmed } = run
  const results = classify(run)
  return (
    baseline?.compare({ results, waivers, unconfirmed }).results.slice(0, results.length) ?? results
  ).map((each) => withWorstFirst(each, waivers))
}

export const prepareComparison = (run: Run): Run & ComparedRun => ({
  ...run,
  results: classify(run),
  isComplete: run.isPartial !== true && run.unselected?.isNarrowed !== true,
})

/** @param readFindings reads the waivers that label Apache's known problems. It is called only if a case has failed */
export function buildReport(run: Run, readFindings: () => ReadonlyMap<string, Waivers>): Report {
  const { subject, target, variant, behaviours, waivers, seconds, baseline, isPartial = false } = run
  const comparison = baseline?.compare(prepareComparison(run))
  const results = (comparison?.results ?? classify(run)).map((each) => withWorstFirst(each, waivers))
  const cases = results.slice(0, run.results.length)
  const isIncomplete =
    isPartial ||
    (variant !== undefined && isUnexercised(variant)) ||
    cases.flatMap(findingsOf).some((each) => hidesEssential(each, waivers))
  let verdict: Report['verdict'] = verdictOf(results, waivers)
  if (verdict !== 'not conformant' && results.flatMap(findingsOf).some(isWorse))
    verdict = 'worse than the baseline'
  // The cases that were not run might have failed.
  else if (verdict !== 'not conformant' && isIncomplete) verdict = 'incomplete'
  const report: Report = {
    subject,
    args: run.args,
    unselected: run.unselected,
    leftOut: run.leftOut,
    without: run.without,
    target,
    variant,
    behaviours,
    results,
    waivers,
    seconds,
    verdict,
    isPartial,
    outages: run.outages,
    notTested: findNotTested(cases),
    pairs: countPairs(cases),
    repeats: run.repeats,
    ...(comparison && {
      fixed: comparison.fixed,
      unconfirmed: run.unconfirmed,
      comparesProblems: !cases.some(({ suite }) => baseline!.file.withoutProblems?.includes(suite!)),
    }),
    ...(results.some(({ deviation }) => deviation) && { findings: readFindings() }),
  }
  const counted = { ...report, statuses: findStatuses(report) }
  return { ...counted, classes: scoreClasses(counted) }
}
