/** Merges several runs of the same cases, for `--repeat` and for races. */
import { findingsOf, joinFindings, type Result } from './result.js'

/** Runs cases several times, and merges each one's results. */
export async function repeatCases(
  times: number,
  run: () => Promise<readonly Result[]>,
): Promise<readonly Result[]> {
  const runs: (readonly Result[])[] = []
  while (runs.length < times) runs.push(await run())
  return mergeRepeats(runs)
}

/** The results in the order of their first occurrence. */
export const mergeRepeats = (runs: readonly (readonly Result[])[]): readonly Result[] =>
  runs.length === 1
    ? runs[0]!
    : [...Map.groupBy(runs.flat(), (each) => each.case.name).values()].map(mergeResults)

/** One result with all failures of a case. It is intermittent if the case has passed only at times. */
export function mergeResults(results: readonly Result[]): Result {
  const failures = results.flatMap(findingsOf).filter(({ deviation }) => deviation !== undefined)
  // A probe that fails at times makes a case omit a feature at times.
  const passed = results
    .filter(({ outcome }) => outcome === 'passed')
    .toSorted((a, b) => (a.omitted?.length ?? 0) - (b.omitted?.length ?? 0))[0]
  const merged =
    failures.length > 0
      ? joinFindings(failures)
      : (results.find(({ outage }) => outage) ?? passed ?? results[0]!)
  const varies = passed && (failures.length > 0 || results.some(({ skip }) => skip?.kind === 'unsuitable'))
  return varies || results.some(({ isIntermittent }) => isIntermittent)
    ? { ...merged, isIntermittent: true }
    : merged
}
