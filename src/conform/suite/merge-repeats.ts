/** Merges the runs of `--repeat` into one, and marks the failures that come and go as intermittent. */
import { groupBy } from '../../base/collections/group-by.js'
import { hasRace } from './case.js'
import { type Deviation, isCrash, wayOf } from './oracle/deviation.js'
import { findingsOf, joinFindings, type Result } from './result.js'

type Run = Readonly<Record<'faults' | 'results', readonly Result[]>>

/** A case gets the failures of all its runs. The runs list the same cases in the same order. */
export function mergeRepeats<Each extends Run>(runs: readonly Each[]): Each {
  const [first] = runs
  if (runs.length === 1) return first!
  const ofCases = first!.results.map((_, at) => runs.map(({ results }) => results[at]!))
  // A probe has a result only if it fails.
  const ofProbes = [
    ...groupBy(
      runs.flatMap(({ faults }) => faults),
      (each) => each.case.name,
    ).values(),
  ]
  const steady = new Set<string>()
  const varying = new Set<string>()
  const varyingInRaces = new Set<string>()
  for (const results of [...ofCases, ...ofProbes])
    for (const { case: of, deviation } of results.flatMap(findingsOf)) {
      if (deviation === undefined) continue
      const varies = results.length < runs.length || results.some((each) => passes(each, deviation))
      const isRace = of.isGenerated === true || hasRace(of)
      const ways = !varies ? steady : isRace ? varyingInRaces : varying
      ways.add(wayOf(deviation))
    }
  // A race takes another course in each run, so it meets even a steady bug only at times.
  const isIntermittent = (way: string) => varying.has(way) || (varyingInRaces.has(way) && !steady.has(way))
  const merge = (results: readonly Result[]) => mergeRounds(results, (each) => isIntermittent(wayOf(each)))
  return { ...first!, faults: ofProbes.map(merge), results: ofCases.map(merge) }
}

/** One result with the failures of several runs of a case. */
export function mergeRounds(
  results: readonly Result[],
  isIntermittent?: (found: Deviation) => boolean,
): Result {
  const failures = results.flatMap(findingsOf).flatMap(({ deviation, ...rest }) => {
    if (deviation === undefined) return []
    return {
      ...rest,
      deviation: isIntermittent?.(deviation) === true ? { ...deviation, isIntermittent: true } : deviation,
    }
  })
  if (failures.length > 0) return joinFindings(failures)
  return (
    results.find(({ outage }) => outage) ?? results.find(({ outcome }) => outcome === 'kept') ?? results[0]!
  )
}

/** Whether a run of the case has reached the step of this failure, and didn't fail there in this way. */
function passes(result: Result, failure: Deviation): boolean {
  if (result.outcome === 'skipped') return false
  const own = findingsOf(result).flatMap(({ deviation }) => deviation ?? [])
  const hides = (each: Deviation) =>
    isCrash(each) || (each.isDetail !== true && (each.line ?? Infinity) < (failure.line ?? Infinity))
  return !own.some((each) => (wayOf(each) === wayOf(failure) && each.line === failure.line) || hides(each))
}
