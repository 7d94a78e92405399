/**
 * The rule of `--baseline`. A run fails if a case that the baseline expects to pass doesn't pass, if the server crashes or freezes where
 * the baseline doesn't expect it, or if a recorded behaviour has changed. How a case fails is never compared.
 */
import { defaultMaxBuffer } from '../../../core/wire/index.js'
import type { Case } from '../case.js'
import { isCrash } from '../oracle/deviation.js'
import { findingsOf, joinFindings, preventingCause, type Result, type Suite } from '../result.js'
import { headingOf } from '../scripted-cases.js'
import { ruleOfBehaviour } from '../target/behaviours.js'
import { featuresOf } from '../target/features-of.js'
import { type Feature, features } from '../target/target.js'
import { waiverOf } from '../verdict.js'
import { type BaselineFile, type Entry, keyOf, type Subject } from './baseline-file.js'
import {
  bySeverity,
  findLateness,
  needsBaseline,
  observe,
  type ObservedRun,
  pass,
  statusOf,
  subjectOf,
} from './observe.js'

export interface ComparedRun extends ObservedRun {
  /** No flag has left out a case, so what the run has not seen doesn't exist. */
  readonly isComplete?: boolean
}

export interface Comparison {
  /** The run's results with their standing, and then one for each behaviour, feature or choice that has changed. */
  readonly results: readonly Result[]
  /** The lines of the baseline whose cases, probes or features now work. */
  readonly fixed: readonly Entry[]
}

/** What the runner needs to know of a baseline. */
export interface Expectations {
  /** Features whose probe stops the server. */
  readonly fatalFeatures: readonly Feature[]
  /** Whether a case may stop the server. */
  readonly riskOf: (each: Case) => 'safe' | 'untested' | 'fatal'
}

const mayCrash = (expected: string): boolean => expected === 'fatal' || expected === 'untested'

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

  forSuite(suite: Suite): Expectations {
    return {
      fatalFeatures: (Object.keys(features) as Feature[]).filter(
        (name) => this.expects({ suite, kind: 'feature', name }) === 'fatal',
      ),
      riskOf: (each) => {
        const expected = this.expects(subjectOf(suite, each))
        return expected === 'fatal' || expected === 'untested' ? expected : 'safe'
      },
    }
  }

  compare(run: ComparedRun): Comparison {
    const observed = observe(run)
    const cases = run.results.map((each) => this.compareCase(each, run))
    // A new failure is reported once, and not again for each case that it prevents.
    const reported = new Set(
      cases
        .flatMap(findingsOf)
        .flatMap((each) => (each.baseline === failsNow ? (each.deviation!.cause ?? []) : [])),
    )
    const results = cases.map((each, at) =>
      reported.has(preventingCause(each) ?? '') ? run.results[at]! : each,
    )
    const works = (each: Entry) =>
      observed.get(keyOf(each))?.value === pass || (each.kind === 'probe' && isGone(each, observed, run))
    return {
      results: [...results, ...this.findChanges(observed, run)],
      fixed: [...this.entries.values()].filter((each) => each.value !== 'flaky' && works(each)),
    }
  }

  /** The file for this run. What the run has not tested keeps its line, and so does a flaky case, which may behave for several runs. */
  update(run: ComparedRun, header: readonly Entry[]): BaselineFile {
    const observed = observe(run)
    const entries = new Map([...this.entries].filter(([, each]) => !isGone(each, observed, run)))
    for (const now of [...header, ...observed.values()]) {
      const old = entries.get(keyOf(now))
      const isKept =
        old?.value === 'flaky'
          ? now.value !== 'fatal'
          : old && now.value === 'untested' && mayCrash(old.value)
      if (!isKept) entries.set(keyOf(now), { ...old, ...now })
    }
    return { ...this.file, entries: [...entries.values()].filter(({ value }) => value !== pass) }
  }

  private compareCase(result: Result, { waivers }: ObservedRun): Result {
    if (result.outcome !== 'failed') {
      if ((statusOf(result, waivers) ?? pass) === pass) return result
      const text = `expected to pass, but ${result.why ?? 'it does so only at times'}`
      return this.expectsOf(result) === pass ? { ...result, baseline: { standing: 'worse', text } } : result
    }
    const compareFailure = (each: Result): Result => {
      if (!needsBaseline(each, waivers)) return each
      const [name] = findLateness(each.deviation!)
      const expected =
        name === undefined
          ? this.expectsOf(result)
          : this.expects({ suite: result.suite!, kind: 'case', name })
      const isNew = isCrash(each.deviation!) ? !mayCrash(expected) : expected === pass
      return { ...each, baseline: isNew ? failsNow : expected === 'untested' ? untested : known }
    }
    return joinFindings(findingsOf(result).map(compareFailure))
  }

  private expectsOf({ suite, case: of, suspects = [], omitted = [] }: Result): string {
    const [own, ...ofSuspects] = [of, ...suspects].map((each) => this.expects(subjectOf(suite!, each)))
    if (ofSuspects.some(mayCrash)) return 'fatal'
    // The baseline has not seen the case with a feature that the server has gained since.
    const isNew = (name: Feature) =>
      !omitted.includes(name) && this.expects({ suite: suite!, kind: 'feature', name }) !== pass
    return own === pass && [...featuresOf(of)].some(isNew) ? 'fail' : own!
  }

  private findChanges(observed: ReadonlyMap<string, Entry>, run: ComparedRun): readonly Result[] {
    const failed = new Set(run.results.map((each) => keyOf(subjectOf(each.suite!, each.case))))
    const ended = [...this.entries.values()]
      .filter((each) => each.kind === 'choice' && isGone(each, observed, run))
      .map((each) => ({ ...each, value: 'not made' }))
    return [...observed.values(), ...ended]
      .flatMap((now) => {
        const before = this.entries.get(keyOf(now))?.value ?? valueWithoutLine(now)
        const isLostFeature = now.value === 'missing' && before === 'offered' && !failed.has(keyOf(now))
        const isChanged = ['behaviour', 'choice'].includes(now.kind) && (before ?? now.value) !== now.value
        return isChanged || isLostFeature ? describeChange(now, before!) : []
      })
      .filter((each) => waiverOf(each, run.waivers) === undefined)
  }
}

const failsNow = { standing: 'worse', text: 'the baseline does not expect this failure' } as const
const known = { standing: 'known', text: 'the baseline expects this case to fail' } as const
const untested = { standing: 'added', text: 'the baseline has not tested this case' } as const

/** Whether a run shows that a line is obsolete by not observing it. A probe has a result only if it fails. */
function isGone(entry: Entry, observed: ReadonlyMap<string, Entry>, run: ComparedRun): boolean {
  const own = run.results.filter(({ suite }) => suite === entry.suite)
  if (own.length === 0 || entry.value === 'flaky' || observed.has(keyOf(entry))) return false
  if (entry.kind !== 'case')
    return entry.kind === 'probe' || (entry.kind === 'choice' && run.isComplete === true)
  return run.isComplete === true && !own.some((each) => subjectOf(entry.suite, each.case).name === entry.name)
}

/** Undefined for a behaviour that the baseline has not measured. The suite only notices a frame limit that is below the default. */
function valueWithoutLine({ kind, name }: Subject): string | undefined {
  if (kind === 'behaviour') return name === 'maxBuffer' ? `${defaultMaxBuffer}` : undefined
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
