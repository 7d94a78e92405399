/** Decides whether a run shows that a line of a baseline is obsolete, by not observing it. */
import { lackedOrFaultyFeatures } from '../result.js'
import { type BaselineFile, type Entry, keyOf } from './baseline-file.js'
import { findFailures, namesOfProblem, type ObservedRun, subjectOf } from './observe.js'

export function isGone(
  entry: Entry,
  file: BaselineFile,
  observed: ReadonlyMap<string, Entry>,
  run: ObservedRun,
): boolean {
  const own = run.results.filter(({ suite }) => suite === entry.suite)
  if (own.length === 0 || entry.value === 'flaky' || observed.has(keyOf(entry))) return false
  const resultOf = ({ suite, name }: Entry) => own.find((each) => subjectOf(suite, each.case).name === name)
  const wasTried = (line: Entry): boolean => {
    const value = observed.get(keyOf(line))?.value
    if (value !== undefined) return value !== 'untested'
    if (line.kind === 'feature') return run.without?.includes(line.name) === true
    const result = resultOf(line)
    if (result === undefined) return run.isComplete === true
    return result.outcome !== 'skipped' || lackedOrFaultyFeatures(result).length > 0
  }
  switch (entry.kind) {
    // A probe has a result only if it fails.
    case 'probe':
      return true
    case 'choice':
      return run.isComplete === true
    case 'case':
      return run.isComplete === true && resultOf(entry) === undefined
    // Only the cases and features with a line can show a problem, so a run of all those suffices.
    case 'problem':
      return (
        !own
          .flatMap((each) => findFailures(each, run.waivers))
          .some(({ deviation }) => namesOfProblem(deviation!).includes(entry.name)) &&
        file.entries.filter((each) => each.suite === entry.suite && mayShowProblem(each)).every(wasTried)
      )
    case 'edition':
    case 'variant':
    case 'behaviour':
    case 'feature':
      return false
  }
}

const mayShowProblem = ({ kind, value }: Entry): boolean =>
  kind === 'feature' || (kind === 'case' && value !== 'untested' && value !== 'skip')
