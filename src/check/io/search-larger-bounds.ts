/** Reruns the model checker at larger bounds, such as one more crash, after an exhaustive run, until a time or state budget is spent. */
import type { CheckResult, Progress } from '../engine/check-result.js'
import type { ModelRequest } from '../model/counterexample.js'
import type { ModelOption } from '../model/model-options.js'
import { BoundsSearch } from '../larger-bounds/bounds-search.js'
import type { Bounds } from '../larger-bounds/raise-bounds.js'
import type { CheckOptions, Engine } from './engine.js'

/** Where a search begins. */
export interface CompleteRun {
  readonly request: ModelRequest
  readonly model: ModelOption
  readonly result: CheckResult
}

/** The end of a search. Seconds are for a user who waits; with states, a busy machine reaches the same verdict. */
interface Deadline {
  readonly seconds?: number
  readonly states?: number
}

/** Creates the queue of larger bounds to try after an exhaustive run. @param ranked the bounds to try first */
export function searchAbove(
  { request, model, result }: CompleteRun,
  ranked?: readonly Bounds[],
): BoundsSearch {
  const search = new BoundsSearch(model, ranked)
  search.reached({ bounds: request.bounds, states: result.distinct, seconds: result.seconds })
  return search
}

/** Fewer states than this are not worth a start, unless the budget is small. */
const minStates = 5000

/** Explores the next bounds of a search, one after the other. */
export async function* exploreLargerBounds(
  on: Engine,
  request: ModelRequest,
  search: BoundsSearch,
  { seconds = Infinity, states = Infinity }: Deadline,
  options: CheckOptions,
  signal: AbortSignal,
  onProgress: (progress: Progress) => void = () => {},
): AsyncGenerator<Omit<CompleteRun, 'model'>> {
  const until = performance.now() + 1000 * seconds
  const ends = seconds === Infinity ? signal : AbortSignal.any([signal, AbortSignal.timeout(1000 * seconds)])
  for (let left = states; !ends.aborted;) {
    // Each run gets half of the remaining states: the first bounds matter most, and the others still get a share.
    const max = Math.ceil(left / 2)
    const larger =
      max < Math.min(minStates, states / 8) ? null : search.next((until - performance.now()) / 1000)
    if (larger === null) return
    const above = { ...request, bounds: larger.bounds }
    const result = await on.runCheck(above, { ...options, states: max }, onProgress, ends)
    yield { request: above, result }
    left -= result.distinct
  }
}
