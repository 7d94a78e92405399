/** A server's race can hit any case. This repeats a case that newly fails like another case of the baseline, to tell that from a new mistake. */
import type { Result } from './result.js'
import type { Visit } from './visit-target.js'

/** @param findMoved the codes of a result's new failures, if the baseline has them all in other cases */
export function withRepetition(
  visit: Visit,
  findMoved: ((result: Result) => readonly string[]) | undefined,
): Visit {
  if (findMoved === undefined) return visit
  // The first failure that recurs fails the run, so further repetitions would only cost time.
  let hasRecurred = false
  const run: Visit['run'] = async (each, isAlone) => {
    const first = await visit.run(each, isAlone)
    const moved = hasRecurred ? [] : findMoved(first)
    if (moved.length === 0) return first
    const second = await visit.run(each, true)
    if (second.outcome === 'skipped') return first
    hasRecurred ||= findMoved(second).length > 0
    return {
      ...second,
      unchecked: [
        ...(second.unchecked ?? []),
        `why its first run failed like other cases of the baseline (${moved.join(', ')})`,
      ],
    }
  }
  return { ...visit, run }
}
