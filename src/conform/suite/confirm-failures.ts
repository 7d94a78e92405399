/**
 * If a baseline has a `flaky` line, the server is known to have a race, which can hit any case. A new failure then counts only if it
 * recurs in five more runs of its case. The same holds for probes and behaviours. A crash always counts.
 */
import { keyOf } from './baseline/baseline-file.js'
import { subjectOf } from './baseline/observe.js'
import type { Case } from './case.js'
import { isCrash } from './oracle/deviation.js'
import { classify, type Criteria } from './report/build-report.js'
import { findingsOf, lackedOrFaultyFeatures, type Result, type Suite } from './result.js'
import { behaviourNames, type Behaviours } from './target/behaviours.js'
import { isProbe } from './target/failed-probe.js'
import type { Feature } from './target/target.js'
import { isWorse } from './verdict.js'

export interface SuiteCriteria extends Criteria {
  readonly suite: Suite
}

export interface Observation {
  /** Those of the failed probes and of the cases. */
  readonly results: readonly Result[]
  readonly behaviours?: Behaviours
  /** The server is down for good. */
  readonly isLost?: boolean
}

export interface Confirmation {
  /** A case that a race had held back has the result of a later run, and so has one that has crashed the server there. */
  readonly results: readonly Result[]
  /** The keys in the baseline of what has failed, but not again. */
  readonly unconfirmed: readonly string[]
  /** The same for the new failures that count. */
  readonly confirmed: readonly string[]
}

export const recurrences = 5

/** A run in which a failed probe holds back a case says nothing about that case, so there may be more than five. */
const maxRuns = 20

/** @param rerun runs the probes, and these cases once */
export async function confirmFailures(
  first: Observation,
  criteria: SuiteCriteria | undefined,
  rerun: (cases: readonly Case[]) => Promise<Observation>,
): Promise<Confirmation> {
  if (criteria?.baseline?.hasRace !== true || criteria.isUpdating === true)
    return { results: first.results, unconfirmed: [], confirmed: [] }
  const judged = new JudgedRun(first, criteria)
  let results = first.results
  /** How often each new failure has recurred. */
  const open = new Map([...judged.failing].map((key) => [key, 0]))
  const unconfirmed: string[] = []
  let isOver = first.isLost === true
  for (let runs = 0; runs < maxRuns && !isOver; runs++) {
    const doubtful = results.filter(
      (each) =>
        !isProbe(each.case) &&
        (judged.isHeldBack(each) || judged.keysBehind(each).some((key) => open.has(key))),
    )
    if (open.size === 0 && doubtful.length === 0) break
    const observation = await rerun(doubtful.map((each) => each.case))
    const again = new JudgedRun(observation, criteria)
    for (const [key, times] of observation.isLost === true ? [] : open) {
      if (again.failing.has(key)) open.set(key, times + 1)
      else if (again.hasTested(key) && open.delete(key)) unconfirmed.push(key)
    }
    results = results.map((each) => {
      const key = judged.keyOf(each)
      const now = doubtful.includes(each)
        ? observation.results.find((other) => other.case.name === each.case.name)
        : undefined
      if (
        now === undefined ||
        !(again.crashes.includes(now) || (judged.isHeldBack(each) && !again.isHeldBack(now)))
      )
        return each
      if (again.failing.has(key)) open.set(key, 0)
      return now
    })
    results = [...results, ...again.crashes.filter((each) => isProbe(each.case))]
    isOver =
      observation.isLost === true || again.crashes.length > 0 || [...open.values()].includes(recurrences)
  }
  return { results, unconfirmed: unconfirmed.filter((key) => !open.has(key)), confirmed: [...open.keys()] }
}

/**
 * Whether a probe that has failed in all repeats of `--update` passes in one of five more runs. It has held back its cases, so
 * nothing else can show that it failed by chance.
 * @param rerun runs the probes, and these cases once
 */
export async function hasRacingProbe(
  { results }: Observation,
  rerun: (cases: readonly Case[]) => Promise<Observation>,
): Promise<boolean> {
  const faulty = results.filter(({ case: of, deviation }) => isProbe(of) && !isCrash(deviation!))
  const heldBack = faulty.flatMap(({ case: { feature } }) => {
    const first = results.find(({ skip }) => skip?.kind === 'prevented' && skip.feature === feature)
    return feature === undefined || first === undefined ? [] : [{ feature, case: first.case }]
  })
  for (let left = recurrences; left > 0 && heldBack.length > 0; left--) {
    const again = await rerun(heldBack.map((each) => each.case))
    if (again.isLost === true) break
    const hasFailed = (feature: Feature) =>
      again.results.some(({ case: of }) => isProbe(of) && of.feature === feature)
    if (heldBack.some(({ feature }) => !hasFailed(feature))) return true
  }
  return false
}

/** One run, compared with the baseline. */
class JudgedRun {
  /** The keys of the new failures that may be a race. */
  readonly failing = new Set<string>()
  /** The results with a crash that the baseline doesn't expect. */
  readonly crashes: Result[] = []

  constructor(
    private readonly run: Observation,
    private readonly criteria: SuiteCriteria,
  ) {
    const { suite, baseline, waivers, without } = criteria
    const results = classify({ ...criteria, results: run.results })
    const comparison = baseline!.compare({
      results,
      waivers,
      without,
      behaviours: { [suite]: run.behaviours },
    })
    for (const [at, each] of run.results.entries()) {
      const worse = findingsOf(comparison.results[at]!).filter(isWorse)
      if (worse.some(({ deviation }) => deviation !== undefined && isCrash(deviation)))
        this.crashes.push(each)
      else if (worse.length > 0 && !this.isHeldBack(each)) this.failing.add(this.keyOf(each))
    }
    // A client's choice belongs to no single case, so it can't be tried again.
    for (const each of comparison.changed) if (each.kind !== 'choice') this.failing.add(keyOf(each))
  }

  keyOf(result: Result): string {
    return keyOf(subjectOf(this.criteria.suite, result.case))
  }

  /** The keys of a case, and of the features whose probes run only together with such a case. */
  keysBehind(result: Result): readonly string[] {
    const { suite } = this.criteria
    return [this.keyOf(result), ...listLacked(result).map((name) => keyOf({ suite, kind: 'feature', name }))]
  }

  /** Whether another failure, which the baseline doesn't expect in every run, has kept a case from running in full. */
  isHeldBack(result: Result): boolean {
    const { suite, baseline, without = [] } = this.criteria
    const lacked = listLacked(result)
    if (lacked.length > 0)
      return lacked.some((name) => !without.includes(name) && !baseline!.lacks(suite, name))
    return (
      result.skip?.kind === 'prevented' && baseline!.expects(subjectOf(suite, result.case)) !== 'untested'
    )
  }

  /** Whether the run would have shown a failure. */
  hasTested(key: string): boolean {
    const { suite } = this.criteria
    const result = this.run.results.find((each) => this.keyOf(each) === key)
    if (result !== undefined) return !this.isHeldBack(result)
    // A probe has a result only if it fails.
    const isBehaviour = (name: string) => key === keyOf({ suite, kind: 'behaviour', name })
    return !behaviourNames.some(isBehaviour) || Object.keys(this.run.behaviours ?? {}).some(isBehaviour)
  }
}

const listLacked = (result: Result): readonly string[] => [
  ...lackedOrFaultyFeatures(result),
  ...(result.omitted ?? []),
]

/** The same for a suite whose cases need no probes. */
export async function confirmCases<Each extends { readonly name: string }>(
  cases: readonly Each[],
  results: readonly Result[],
  criteria: SuiteCriteria,
  run: (cases: readonly Each[]) => Promise<readonly Result[]>,
): Promise<Confirmation> {
  return confirmFailures({ results }, criteria, async (again) => ({
    results: await run(cases.filter((each) => again.some(({ name }) => name === each.name))),
  }))
}
