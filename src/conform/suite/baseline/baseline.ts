/**
 * The rule of `--baseline`. A run fails if a case that should pass doesn't, if it shows a problem that the baseline doesn't list, if the
 * server crashes or freezes unexpectedly, or if a recorded behaviour has changed. `confirm-failures.ts` has the exception for races.
 */
import { type Deviation, isCrash } from '../oracle/deviation.js'
import {
  findingsOf,
  joinFindings,
  lackedOrFaultyFeatures,
  preventingCause,
  type Result,
  type Suite,
} from '../result.js'
import { headingOf } from '../scripted-cases.js'
import { ruleOfBehaviour } from '../target/behaviours.js'
import { featuresOf } from '../target/features-of.js'
import type { Feature } from '../target/target.js'
import { waiverOf } from '../verdict.js'
import { type BaselineFile, type Entry, keyOf, type Subject } from './baseline-file.js'
import { isGone } from './obsolete-lines.js'
import {
  bySeverity,
  mayCrash,
  namesOfProblem,
  needsBaseline,
  observe,
  type ObservedRun,
  pass,
  statusOf,
  subjectOf,
} from './observe.js'

export interface ComparedRun extends ObservedRun {
  /** The keys of the cases, probes, features and behaviours whose new failure didn't recur. */
  readonly unconfirmed?: readonly string[] | undefined
}

export interface Comparison {
  /** The run's results with their standing, and then one for each behaviour, feature or choice that has changed. */
  readonly results: readonly Result[]
  readonly changed: readonly Subject[]
  /** The lines of the baseline whose cases, probes or features now work, or whose problems are gone. */
  readonly fixed: readonly Entry[]
}

export class Baseline {
  private readonly entries = new Map<string, Entry>()

  /** Of several lines for one case, the most lenient counts. A behaviour on which the files disagree is not compared. */
  constructor(readonly file: BaselineFile) {
    const disputed: string[] = []
    for (const each of file.entries) {
      const other = this.entries.get(keyOf(each))?.value ?? each.value
      if (each.kind === 'behaviour' && other !== each.value) disputed.push(keyOf(each))
      if (bySeverity.indexOf(each.value) >= bySeverity.indexOf(other)) this.entries.set(keyOf(each), each)
    }
    for (const key of disputed) this.entries.delete(key)
  }

  expects(subject: Subject): string {
    return this.entries.get(keyOf(subject))?.value ?? pass
  }

  /** Whether the server is known to have a race. */
  get hasRace(): boolean {
    return this.file.entries.some(({ value }) => value === 'flaky')
  }

  /** Whether the server is expected to do without a feature. */
  lacks(suite: Suite, name: string): boolean {
    return ['missing', 'fatal'].includes(this.expects({ suite, kind: 'feature', name }))
  }

  listsProblem(suite: Suite, found: Deviation): boolean {
    return namesOfProblem(found).some((name) => this.entries.has(keyOf({ suite, kind: 'problem', name })))
  }

  compare(run: ComparedRun): Comparison {
    const observed = observe(run)
    const cases = run.results.map((each) => this.compareCase(each, run))
    // A new failure is reported once, and not again for each case that it prevents.
    const reported = new Set(
      cases
        .flatMap(findingsOf)
        .flatMap((each) => (each.baseline?.standing === 'worse' ? (each.deviation?.cause ?? []) : [])),
    )
    const results = cases.map((each, at) =>
      reported.has(preventingCause(each) ?? '') ? run.results[at]! : each,
    )
    const changes = this.findChanges(observed, run)
    const works = (each: Entry) =>
      observed.get(keyOf(each))?.value === pass ||
      // With a race, a problem may be absent by chance.
      ((each.kind === 'probe' || (each.kind === 'problem' && !this.hasRace)) &&
        isGone(each, this.file, observed, run))
    return {
      results: [...results, ...changes.map(({ result }) => result)],
      changed: changes.map(({ subject }) => subject),
      fixed: [...this.entries.values()]
        .filter((each) => each.value !== 'flaky' && works(each))
        .sort((a, b) => Number(a.kind === 'problem') - Number(b.kind === 'problem')),
    }
  }

  private compareCase(result: Result, { waivers, unconfirmed }: ComparedRun): Result {
    const suite = result.suite!
    const expected = this.expectsOf(result)
    const isUnconfirmed = unconfirmed?.includes(keyOf(subjectOf(suite, result.case))) === true
    if (result.outcome !== 'failed') {
      // A flaky feature doesn't excuse the cases that need it.
      const isHeldBack = lackedOrFaultyFeatures(result).some(
        (name) => this.expects({ suite, kind: 'feature', name }) === 'flaky',
      )
      const isWorse = expected === pass && (isHeldBack || (statusOf(result, waivers) ?? pass) !== pass)
      const text = `expected to pass, but ${result.why ?? 'it does so only at times'}`
      return isWorse && !isUnconfirmed ? { ...result, baseline: { standing: 'worse', text } } : result
    }
    const judge = (found: Deviation): Standing => {
      if (expected === 'untested') return untested
      if (isCrash(found)) return mayCrash(expected) ? known : failsNow
      const isListed = this.listsProblem(suite, found)
      // An old baseline lists only the problems that it accepts in any case.
      if (
        this.file.withoutProblems?.includes(suite)
          ? isListed || expected !== pass
          : isListed && expected !== pass
      )
        return known
      if (isUnconfirmed) return didNotRecur
      return expected === pass ? failsNow : hasNewProblem
    }
    return joinFindings(
      findingsOf(result).map((each) =>
        needsBaseline(each, waivers) ? { ...each, baseline: judge(each.deviation!) } : each,
      ),
    )
  }

  private expectsOf({ suite, case: of, suspects = [], omitted = [] }: Result): string {
    const [own, ...ofSuspects] = [of, ...suspects].map((each) => this.expects(subjectOf(suite!, each)))
    if (ofSuspects.some(mayCrash)) return 'fatal'
    // The baseline has not seen the case with a feature that the server has gained since.
    const isNew = (name: Feature) => !omitted.includes(name) && this.lacks(suite!, name)
    return own === pass && [...featuresOf(of)].some(isNew) ? 'fail' : own!
  }

  private findChanges(observed: ReadonlyMap<string, Entry>, run: ComparedRun) {
    const failed = new Set(run.results.map((each) => keyOf(subjectOf(each.suite!, each.case))))
    const ended = [...this.entries.values()]
      .filter((each) => each.kind === 'choice' && isGone(each, this.file, observed, run))
      .map((each) => ({ ...each, value: 'not made' }))
    return [...observed.values(), ...ended]
      .flatMap((now) => {
        const before = this.entries.get(keyOf(now))?.value ?? valueWithoutLine(now)
        const isLostFeature = now.value === 'missing' && before === 'offered' && !failed.has(keyOf(now))
        const isChanged = ['behaviour', 'choice'].includes(now.kind) && (before ?? now.value) !== now.value
        return isChanged || isLostFeature ? { subject: now, result: describeChange(now, before!) } : []
      })
      .filter(
        ({ subject, result }) =>
          waiverOf(result, run.waivers) === undefined && !run.unconfirmed?.includes(keyOf(subject)),
      )
  }
}

type Standing = NonNullable<Result['baseline']>

const failsNow: Standing = { standing: 'worse', text: 'the baseline does not expect this failure' }
const hasNewProblem: Standing = {
  standing: 'worse',
  text: 'this case was failing already, but the baseline does not list this problem. A fix may have uncovered it',
}
const known: Standing = { standing: 'known', text: 'the baseline expects this case to fail' }
const didNotRecur: Standing = {
  standing: 'known',
  text: 'this failure did not recur, and the server is known to have a race',
}
const untested: Standing = { standing: 'added', text: 'the baseline has not tested this case' }

/** Undefined for a behaviour that the baseline has not measured. */
function valueWithoutLine({ kind }: Subject): string | undefined {
  if (kind === 'behaviour') return undefined
  return kind === 'feature' ? 'offered' : 'not made'
}

function describeChange({ suite, kind, name, value }: Entry, before: string): Result {
  const rules = { behaviour: ruleOfBehaviour(name), choice: name.split(':')[0]! }
  const rule = kind === 'behaviour' || kind === 'choice' ? rules[kind] : 'WIRE-41'
  const of = headingOf({
    name: `${rule}: ${kind} ${name}`,
    rules: [rule],
    file: 'src/conform/suite/baseline/baseline.ts',
  })
  const text = `${kind} ${name}${kind === 'behaviour' ? ` (${rule})` : ''}: ${before} in the baseline, ${value} now`
  const baseline = { standing: 'worse', text } as const
  return { case: of, suite, outcome: 'passed', baseline, transcript: [], decided: [], seconds: 0 }
}
