/**
 * The search of larger bounds after a complete run. It goes from bounds to bounds until it finds what it looks for or
 * reaches its deadline, and returns what it reached.
 *
 * | after | order | at each bounds | looks for |
 * | --- | --- | --- | --- |
 * | `--raise-bounds` | the cheapest first | every state | a violation |
 * | a variant that holds | those that test it most first | random walks, then the first states | a violation |
 * | a variant that changed nothing | the same | random walks | a difference from the spec |
 */
import type { CheckResult, Progress } from '../engine/check-result.js'
import type { ModelRequest } from '../model/counterexample.js'
import type { ModelOption } from '../model/model-options.js'
import { BoundsSearch } from '../larger-bounds/bounds-search.js'
import { byDemand, boundsToWalk, shareOfChange } from '../larger-bounds/demanded-bounds.js'
import { type Bounds, boundsAbove } from '../larger-bounds/raise-bounds.js'
import type { Difference, Ahead } from '../larger-bounds/reached-bounds.js'
import type { CheckOptions, Engine } from './engine.js'
import type { ThreadWalks } from './walk-space.js'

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

/** The larger bounds above a complete run. @param ranked those that come first */
export function searchAbove(
  { request, model, result }: CompleteRun,
  ranked?: readonly Bounds[],
): BoundsSearch {
  const search = new BoundsSearch(model, ranked)
  search.reached({ bounds: request.bounds, states: result.distinct, seconds: result.seconds })
  return search
}

/** Fewer states than this are not worth a start. */
const leastStates = 5000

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
    // Half of what is left: the first bounds matter most, and the others still get a share.
    const most = Math.ceil(left / 2)
    const larger = most < leastStates ? null : search.next((until - performance.now()) / 1000)
    if (larger === null) return
    const above = { ...request, bounds: larger.bounds }
    const result = await on.runCheck(above, { ...options, states: most }, onProgress, ends)
    yield { request: above, result }
    left -= result.distinct
  }
}

/** Distinct states at all larger bounds together: as many as the run had, within limits. */
const statesFor = ({ distinct }: CheckResult): number => Math.min(400_000, Math.max(50_000, distinct))

/** Looks whether a variant that holds violates something at larger bounds: with walks, then state by state. */
export async function findViolation(
  on: Engine,
  run: CompleteRun,
  signal: AbortSignal,
  deadline: Deadline = { states: statesFor(run.result) },
): Promise<Ahead> {
  const { request, model, result } = run
  const candidates = boundsToWalk(request.bounds, model, result.covered)
  const walked = await walkUntil('violation', on, run, candidates, signal)
  const shareAt = (bounds: Bounds): number => {
    const at = walked.find((each) => JSON.stringify(each.bounds) === JSON.stringify(bounds))
    return at === undefined ? 0 : shareOfChange(at.walks.covered)
  }
  const byShare = boundsAbove(request.bounds, model).toSorted((a, b) => shareAt(b.bounds) - shareAt(a.bounds))
  const ranked = byDemand(byShare, model, result.covered).map(({ bounds }) => bounds)
  const explored: Bounds[] = []
  const begun: Bounds[] = []
  const reached = { tried: walked.map(({ bounds }) => bounds), ranked, explored, begun }
  const [met] = walked.flatMap(({ walks }) => walks.met)
  if (met !== undefined) return { ...reached, broken: met.counterexample }

  // Several workers would reach the limit with other states each time.
  const options = { workers: 1, seed: 1, walk: false, resume: false, maxViolations: 1 }
  const search = searchAbove(run, ranked)
  for await (const above of exploreLargerBounds(on, request, search, deadline, options, signal)) {
    const { violations, exhausted, inSpec } = above.result
    const [broken] = violations
    if (broken !== undefined) return { ...reached, broken }
    if (inSpec === undefined) (exhausted ? explored : begun).push(above.request.bounds)
  }
  return { ...reached, broken: null }
}

/** Looks for the smallest bounds at which a variant makes a difference, where it made none. */
export async function findDifference(on: Engine, run: CompleteRun, signal: AbortSignal): Promise<Difference> {
  const { request, model, result } = run
  const firstOf = async (candidates: readonly Bounds[]) => {
    const walked = await walkUntil('difference', on, run, candidates, signal)
    return { walked, found: walked.find(({ walks }) => walks.covered.exercised) }
  }
  const candidates = boundsToWalk(request.bounds, model, result.covered)
  const { walked, found } = await firstOf([...candidates, ...withThirdServer(request.bounds, model)])
  if (found === undefined) return { exercise: null, tried: walked.map(({ bounds }) => bounds) }
  let least = found
  for (const [name, value] of Object.entries(request.bounds))
    if (least.bounds[name] !== value)
      least = (await firstOf([{ ...least.bounds, [name]: value }])).found ?? least
  const rule = least.walks.met[0]?.counterexample.violation.rule
  return { exercise: { bounds: least.bounds, ...(rule === undefined ? {} : { breaks: rule }) }, tried: [] }
}

/** Two servers need each other. Only with a third can one be left behind. */
const withThirdServer = (bounds: Bounds, model: ModelOption): readonly Bounds[] =>
  bounds.servers === 2
    ? boundsAbove(bounds, model).flatMap((larger) => (larger.raised === 'servers' ? [larger.bounds] : []))
    : []

interface Walked {
  readonly bounds: Bounds
  readonly walks: ThreadWalks
}

/** Takes random walks at some bounds in turn. Their cost doesn't depend on the number of states. */
async function walkUntil(
  sought: 'violation' | 'difference',
  on: Engine,
  { request, model }: CompleteRun,
  candidates: readonly Bounds[],
  signal: AbortSignal,
): Promise<readonly Walked[]> {
  const requests = candidates.map((bounds) => ({ ...request, bounds: withoutReductions(bounds, model) }))
  const untilExercised = sought === 'difference'
  const walked: Walked[] = []
  for await (const walks of on.walkEach(requests, { walks: 100, depth: 150, untilExercised, signal })) {
    walked.push({ bounds: candidates[walked.length]!, walks })
    if (untilExercised ? walks.covered.exercised : walks.met.length > 0) break
  }
  return walked
}

const withoutReductions = (bounds: Bounds, { bounds: options }: ModelOption): Bounds =>
  Object.fromEntries(
    Object.entries(bounds).map(([name, value]) => [name, options[name]?.reduces ? false : value]),
  )
