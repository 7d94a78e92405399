/** Differential testing for `zoospec conform`: lists the cases that only one of two servers passes, or that they fail differently. */
import type { Result } from './result.js'
import type { SuiteRun } from './run/suite-results.js'

interface Difference {
  readonly name: string
  readonly results: readonly [Result, Result]
}

/** Both runs are of the same cases. A case that one of the two does not offer differs too. */
export function compareRuns(one: SuiteRun, other: SuiteRun): readonly Difference[] {
  return one.results.flatMap((result, at) => {
    const second = other.results[at]!
    const isSame = result.outcome === second.outcome && result.deviation?.rule === second.deviation?.rule
    return isSame ? [] : [{ name: result.case.name, results: [result, second] as const }]
  })
}

/** A target's result in a case, in a few words. */
export function describeResult({ outcome, why, deviation }: Result): string {
  if (deviation !== undefined) return `violates ${deviation.rule}: ${deviation.why}`
  return outcome === 'skipped' ? why! : 'conforms'
}
