/** Reduces a run to the entries of a baseline. Comparing and updating both start from these, so a run always passes the baseline it writes. */
import type { Case } from '../case.js'
import { hidesEssential } from '../essential-run.js'
import { isCrash } from '../oracle/deviation.js'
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
}

/** The value of whatever needs no line. */
export const pass = 'pass'

/** Of several values for one subject, the last in this list counts. Random programs share an id, for example. */
export const bySeverity = [pass, 'skip', 'missing', 'fail', 'flaky', 'untested', 'fatal']

export function subjectOf(suite: Suite, of: Case): Subject {
  if (of.feature !== undefined) return { suite, kind: 'feature', name: of.feature }
  return { suite, kind: isProbe(of) ? 'probe' : 'case', name: idOf(of.name) }
}

/**
 * Chance decides which cases a late notification hits, so one line stands for all of them, and they have to pass in all other respects.
 * A server that is late after writes is late after `setWatches` too.
 */
export function findLateness({
  rule,
  code,
}: {
  readonly rule: string
  readonly code?: string
}): readonly string[] {
  const events =
    code !== 'notification-late' ? [] : rule === 'SERVICE-43' ? ['setWatches'] : ['a write', 'setWatches']
  return events.map((event) => `notifications arrive in time after ${event}`)
}

/** Whether a baseline decides about a finding. It doesn't if the user has waived it, or has asked for another class. */
export const needsBaseline = (finding: Result, waivers: Waivers): boolean =>
  waiverOf(finding, waivers) === undefined &&
  (finding.isOutsideClass !== true || hidesEssential(finding, waivers))

/** Undefined if the result says nothing about the case, because the user's flags or a feature's own line explain it. */
export function statusOf(result: Result, waivers: Waivers): string | undefined {
  const { outcome, skip, isIntermittent } = result
  if (outcome === 'skipped') {
    if (skip!.kind === 'prevented' && skip!.feature === undefined) return 'untested'
    return skip!.kind === 'unsuitable' ? 'skip' : undefined
  }
  const failures = findingsOf(result).filter(
    (each) => each.deviation && needsBaseline(each, waivers) && findLateness(each.deviation).length === 0,
  )
  if (failures.some(({ deviation }) => isCrash(deviation!))) return 'fatal'
  if (outcome === 'failed' && failures.length === 0)
    return findingsOf(result).every((each) => needsBaseline(each, waivers)) ? pass : undefined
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
      return { ...subject, value: subject.kind === 'feature' && value !== 'fatal' ? 'missing' : value }
    }),
    ...own
      .flatMap(findingsOf)
      .flatMap((each) => (each.deviation && needsBaseline(each, waivers) ? findLateness(each.deviation) : []))
      .map((name) => entry('case', name, 'flaky')),
    ...[...new Set([...used, ...lacked])]
      .filter((name) => !without.includes(name))
      .map((name) => entry('feature', name, lacked.has(name) ? 'missing' : pass)),
    ...Object.entries(behaviours?.[suite] ?? {}).map(([name, value]) => entry('behaviour', name, `${value}`)),
    ...choicesOf(own).map(({ rule, text }) => entry('choice', `${rule}: ${idOf(text)}`, 'made')),
  ]
}
