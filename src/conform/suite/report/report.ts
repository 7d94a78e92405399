/** The data of a conformance report, from which all formats are written (terminal, JSON, JUnit, TAP, HTML), and its exit code. */
import type { ConformanceClass } from '../../../base/rules/rule-clauses.js'
import type { BehavioursBySuite, Result, Suite } from '../result.js'
import type { Outage } from '../run/supervisor.js'
import { isWorse, type Verdict, type Waivers } from '../verdict.js'
import type { UntestedParts } from './not-tested.js'
import type { PairCoverage } from './pair-coverage.js'
import type { VariantSummary } from './variant-summary.js'
import type { Entry } from '../baseline/baseline-file.js'

export interface Report {
  /** The server under test as its user named it: an address or a command. */
  readonly subject: string
  /** The arguments of `zoospec conform`, for the commands that the terminal suggests. */
  readonly args?: readonly string[] | undefined
  /** Properties of the server, for the JSON report. */
  readonly target: Readonly<Record<string, unknown>>
  /** What the suite has detected about the server, for a later run's baseline. */
  readonly behaviours?: BehavioursBySuite | undefined
  /** Present if the expected answers are a variant's. */
  readonly variant?: VariantSummary | undefined
  readonly results: readonly Result[]
  readonly unselected?: UnselectedCases | undefined
  /** With `--quick`: the kinds of cases that it doesn't run. */
  readonly leftOut?: string | undefined
  /** The features of `--without`. */
  readonly without?: readonly string[] | undefined
  /** `worse than the baseline`: no MUST is newly violated, but a case or a choice has changed for the worse. */
  readonly verdict: Verdict | 'worse than the baseline'
  readonly waivers: Waivers
  /** The shipped waivers of Apache's releases, by their names for `--waive`. They only label problems. */
  readonly findings?: ReadonlyMap<string, Waivers>
  /** Like `classes`, computed before any details are withheld, so that all formats agree. */
  readonly statuses?: readonly Status[]
  readonly classes?: readonly ClassScore[]
  readonly seconds: number
  /** The run was interrupted. */
  readonly isPartial?: boolean
  readonly notTested?: UntestedParts
  readonly pairs?: readonly PairCoverage[]
  /** With a baseline: its lines whose cases, probes or features now work. */
  readonly fixed?: readonly Entry[]
  /** With a baseline: the cases, probes, features and behaviours whose new failure didn't recur, by their keys. */
  readonly unconfirmed?: readonly string[] | undefined
  /** With a baseline: whether it is recent enough to list problems. */
  readonly comparesProblems?: boolean
  /** With `--repeat`: the number of runs, which is lower if the server was lost. */
  readonly repeats?: number | undefined
  readonly outages?: readonly SuiteOutage[] | undefined
}

export type Status = 'passed' | 'failed' | 'notReached' | 'skipped'

export interface ClassScore {
  readonly class: ConformanceClass
  readonly description: string
  readonly verdict: Verdict | 'not tested'
  /** Its selected cases. */
  readonly cases: number
  /** Its cases that ran to their end, or to a failure that counts for this class. */
  readonly judged: number
  /** Its cases that passed. */
  readonly passed: number
  /** The failed cases whose worst failure is of this class, so that each counts once. */
  readonly failed: number
  /** Its cases that were not selected, skipped or not reached. */
  readonly notRun: number
  /** Empty if the verdict covers the whole class. */
  readonly missing: readonly Gap[]
}

/** A part of a class that a run has not judged. */
export interface Gap {
  readonly what: string
  readonly cases?: number
  /** The change of the command line that adds it, if there is one. */
  readonly remedy?: string
}

/** The cases that flags such as `--only` have left out. */
export interface UnselectedCases {
  /** The class of each case. */
  readonly classes: readonly ConformanceClass[]
  readonly remedy: string
  /** Whether a flag selects cases. It may have left out only combinations, which `classes` omits. */
  readonly isNarrowed?: boolean
}

export interface SuiteOutage extends Outage {
  readonly suite: Suite
}

export function exitCodeOf({ verdict }: Report): 0 | 1 | 2 {
  if (verdict === 'incomplete') return 2
  return verdict === 'not conformant' || verdict === 'worse than the baseline' ? 1 : 0
}

/** Whether the report is of the server or the ensemble suite, which have the Essential cases. */
export const isThroughClients = ({ results }: Report): boolean =>
  results.some(({ suite }) => suite === 'server' || suite === 'ensemble')

/** Results that are worse than the baseline without a deviation, by what has changed: a skipped case, another choice or behaviour. */
export function otherChanges(results: readonly Result[]): ReadonlyMap<string, readonly Result[]> {
  const changed = results.filter((each) => isWorse(each) && each.deviation === undefined)
  return Map.groupBy(changed, ({ baseline }) => baseline!.text)
}
