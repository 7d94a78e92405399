/** Reduces a run to the entries of a baseline. Comparing and updating both start from these, so a run always passes the baseline it writes. */
import type { Case } from '../case.js'
import { hidesEssential } from '../essential-run.js'
import { type Deviation, isCrash } from '../oracle/deviation.js'
import { reportedRule } from '../oracle/clauses.js'
import { hashCode } from '../oracle/failure-code.js'
import { describeMistake } from '../report/describe-mistake.js'
import {
  type BehavioursBySuite,
  choicesOf,
  findingsOf,
  idOf,
  lackedFeatures,
  type Result,
  type Suite,
  suites,
} from '../result.js'
import { isProbe } from '../target/failed-probe.js'
import { featuresOf } from '../target/features-of.js'
import { waiverOf, type Waivers } from '../verdict.js'
import { type Entry, keyOf, type Subject } from './baseline-file.js'

export interface ObservedRun {
  /** Each with its suite. */
  readonly results: readonly Result[]
  readonly waivers: Waivers
  readonly behaviours?: BehavioursBySuite | undefined
  /** The features of `--without`, which the suite has not tried. */
  readonly without?: readonly string[] | undefined
  /** No flag has left out a case, so what the run has not seen doesn't exist. */
  readonly isComplete?: boolean
}

/** The value of whatever needs no line. */
export const pass = 'pass'

/** Of several values for one subject, the last in this list counts. Random programs share an id, for example. */
export const bySeverity = [pass, 'skip', 'missing', 'fail', 'flaky', 'untested', 'fatal']

export const mayCrash = (expected: string): boolean => expected === 'fatal' || expected === 'untested'

export function subjectOf(suite: Suite, of: Case): Subject {
  if (of.feature !== undefined) return { suite, kind: 'feature', name: of.feature }
  return { suite, kind: isProbe(of) ? 'probe' : 'case', name: idOf(of.name) }
}

/** The names by which a baseline may list the problem of a finding: its code, unless that doesn't fit on a line, and the code's hash. */
export function namesOfProblem({ rule, code = rule }: Pick<Deviation, 'rule' | 'code'>): readonly string[] {
  return /^[!-<>-~]+( [!-~]+)*$/.test(code) && !/ =( |$)/.test(code)
    ? [code, hashCode(code)]
    : [hashCode(code)]
}

/** Whether a baseline decides about a finding. It doesn't if the user has waived it, or has asked for another class. */
export const needsBaseline = (finding: Result, waivers: Waivers): boolean =>
  waiverOf(finding, waivers) === undefined &&
  (finding.isOutsideClass !== true || hidesEssential(finding, waivers))

/** The failures of a case about which a baseline decides. */
export const findFailures = (result: Result, waivers: Waivers): readonly Result[] =>
  findingsOf(result).filter((each) => each.deviation !== undefined && needsBaseline(each, waivers))

/** Undefined if the result says nothing about the case, because the user's flags or a feature's own line explain it. */
export function statusOf(result: Result, waivers: Waivers): string | undefined {
  const { outcome, skip, isIntermittent } = result
  if (outcome === 'skipped') {
    if (skip!.kind === 'prevented' && skip!.feature === undefined) return 'untested'
    return skip!.kind === 'unsuitable' ? 'skip' : undefined
  }
  const failures = findFailures(result, waivers)
  if (failures.some(({ deviation }) => isCrash(deviation!))) return 'fatal'
  if (outcome === 'failed' && failures.length === 0) return undefined
  if (isIntermittent === true) return 'flaky'
  return outcome === 'passed' ? pass : 'fail'
}

export function observe(run: ObservedRun): ReadonlyMap<string, Entry> {
  const all = suites.flatMap((suite) => observeSuite(suite, run))
  const worst = (own: readonly Entry[]) =>
    own.reduce((a, b) => (bySeverity.indexOf(b.value) > bySeverity.indexOf(a.value) ? b : a))
  return new Map([...Map.groupBy(all, keyOf)].map(([key, own]) => [key, worst(own)]))
}

function observeSuite(suite: Suite, { results, waivers, behaviours, without = [] }: ObservedRun): Entry[] {
  const own = results.filter((each) => each.suite === suite)
  const entry = (kind: Entry['kind'], name: string, value: string) => ({ suite, kind, name, value })
  const used = new Set(own.flatMap((each) => (each.outcome === 'skipped' ? [] : [...featuresOf(each.case)])))
  const lacked = new Set(own.flatMap((each) => [...lackedFeatures(each), ...(each.omitted ?? [])]))
  return [
    ...own.flatMap((each) => {
      const [subject, value] = [subjectOf(suite, each.case), statusOf(each, waivers)]
      if (value === undefined) return []
      return { ...subject, value: subject.kind === 'feature' && value === 'fail' ? 'missing' : value }
    }),
    ...observeProblems(
      suite,
      own.flatMap((each) => findFailures(each, waivers)),
    ),
    ...[...new Set([...used, ...lacked])]
      .filter((name) => !without.includes(name))
      .map((name) => entry('feature', name, lacked.has(name) ? 'missing' : pass)),
    ...Object.entries(behaviours?.[suite] ?? {}).map(([name, value]) => entry('behaviour', name, `${value}`)),
    ...choicesOf(own).map(({ rule, text }) => entry('choice', `${rule}: ${idOf(text)}`, 'made')),
  ]
}

/** A crash needs no such line, because its case is `fatal`. Like a report's file, a baseline doesn't say how a destructive case has failed. */
function observeProblems(suite: Suite, failures: readonly Result[]): Entry[] {
  const byHash = Map.groupBy(
    failures.filter(({ deviation }) => !isCrash(deviation!)),
    ({ deviation }) => namesOfProblem(deviation!).at(-1)!,
  )
  return [...byHash].map(([hash, own]) => {
    const example = own.find((each) => each.case.destructive === undefined)
    const found = example?.deviation
    const title = found === undefined ? 'a destructive case fails' : (describeMistake(found) ?? found.why)
    const comment = `# ${reportedRule(example ?? own[0]!)}: ${title}`
      .replaceAll(/[\s\p{C}\uFFFD]+/gu, ' ')
      .slice(0, 200)
      .trim()
    return {
      suite,
      kind: 'problem',
      name: found === undefined ? hash : namesOfProblem(found)[0]!,
      value: 'fail',
      comment,
    }
  })
}
