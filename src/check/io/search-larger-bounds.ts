/**
 * The searches of larger bounds after a complete run.
 *
 * | search | order | at each bounds |
 * | --- | --- | --- |
 * | `--raise-bounds` | the cheapest first | every state |
 * | for a variant, first | corners, then the next bounds | a few random walks, which show where the variant differs |
 * | then its corners | those in which it differs first, then those of its size | every state of the small ones, more walks in the others |
 * | then its next bounds | those that test it most first | the first states |
 */
import type { CheckResult, Progress } from '../engine/check-result.js'
import type { ModelRequest } from '../model/counterexample.js'
import type { ModelOption } from '../model/model-options.js'
import { BoundsSearch } from '../larger-bounds/bounds-search.js'
import { cornersAround } from '../larger-bounds/corners.js'
import { byDemand, boundsToWalk, shareOfChange } from '../larger-bounds/demanded-bounds.js'
import { type Bounds, boundsAbove, keyOfBounds } from '../larger-bounds/raise-bounds.js'
import type { Ahead, Difference, ExploredCorner } from '../larger-bounds/reached-bounds.js'
import type { CheckOptions, Engine } from './engine.js'
import { firstWalks, oneThread, type Probe, probeOf, Prober } from './prober.js'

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

/** Distinct states at all next bounds together: as many as the run had, within limits. */
const statesFor = ({ distinct }: CheckResult): number => Math.min(400_000, Math.max(50_000, distinct))

/** The walks in a corner that isn't explored completely. */
const cornerWalks = 600

/**
 * Looks for a violation of a variant at larger bounds; and for a difference from the spec, if the run showed none.
 * @param workers with more than one, walks run beside the other searches; the result is the same
 */
export async function searchBeyond(
  on: Engine,
  run: CompleteRun,
  workers: number,
  signal: AbortSignal,
): Promise<{ readonly ahead: Ahead } & Partial<Difference>> {
  const { request, model, result } = run
  // Walks can't check a goal, and a goal may need the writes or servers that a corner leaves out.
  const corners = 'goal' in request.bounds ? [] : cornersAround(request.bounds, model)
  const next = boundsToWalk(request.bounds, model, result.covered)
  const prober = new Prober(on, request, model, signal)
  const first = await inTurn(
    () =>
      prober.walk(
        corners.map(({ bounds }) => bounds),
        firstWalks,
      ),
    (stop) => prober.walk(next, firstWalks, stop),
    workers > 1,
  )
  const differs = (bounds: Bounds) => probesAt(first, bounds).some(({ covered }) => covered.exercised)
  // A mistake just beyond the variant's bounds must not wait for the slow states of larger ensembles.
  const hasOwnSize = (bounds: Bounds) => bounds['servers'] === request.bounds['servers']
  const rank = (bounds: Bounds) => 2 * Number(differs(bounds)) + Number(hasOwnSize(bounds))
  const ordered = corners.toSorted((a, b) => rank(b.bounds) - rank(a.bounds))
  const ranked = rankNext(run, first)

  const states = async (): Promise<readonly Probe[]> => {
    const probes: Probe[] = []
    for (const { bounds } of ordered.filter(({ isSmall }) => isSmall)) {
      if (signal.aborted || probes.some(isBroken)) return probes
      probes.push(await prober.explore(bounds))
    }
    const unfinished = probes.flatMap(({ bounds, complete }) => (complete ? [] : [bounds]))
    if (!probes.some(isBroken)) probes.push(...(await prober.walk(unfinished, cornerWalks)))
    return probes.some(isBroken) ? probes : [...probes, ...(await exploreNext(on, run, ranked, signal))]
  }
  const large = ordered.flatMap(({ bounds, isSmall }) => (isSmall ? [] : [bounds]))
  const walks = (stop: AbortSignal) => prober.walk(large, cornerWalks, stop)
  const probes = first.some(isBroken) ? first : [...first, ...(await inTurn(states, walks, workers > 1))]

  const found = probes.find(isBroken)
  const least = found && (await prober.fewestFlags(found))
  const isCorner = (bounds: Bounds) => probesAt(corners, bounds).length > 0
  const searched = probes.filter((each) => each.walks === 0 && !isCorner(each.bounds) && !isBroken(each))
  const ahead: Ahead = {
    tried: first.map(({ bounds }) => bounds),
    ranked,
    explored: searched.flatMap(({ bounds, complete }) => (complete ? [bounds] : [])),
    begun: searched.flatMap(({ bounds, complete }) => (complete ? [] : [bounds])),
    corners: ordered.flatMap(({ bounds }) => summarize(bounds, probesAt(probes, bounds))),
    broken: least?.broken ?? null,
    ...(least === undefined ? {} : { repeat: prober.flagsFor(least) }),
  }
  if (result.verdict !== 'not exercised') return { ahead }
  if (least?.broken)
    return { ahead, exercise: { bounds: least.bounds, breaks: least.broken.violation.rule }, tried: [] }
  const differing = probes.filter(({ covered }) => covered.exercised)
  const nearest = differing.find(({ bounds }) => !isCorner(bounds)) ?? differing[0]
  if (nearest === undefined)
    return { ahead, exercise: null, tried: ahead.tried.filter((each) => !isCorner(each)) }
  const { bounds, broken } = await prober.nearestDifference(nearest)
  if (broken === null) return { ahead, exercise: { bounds }, tried: [] }
  const late = await prober.fewestFlags({ ...nearest, bounds, broken })
  return { ahead: { ...ahead, broken: late.broken, repeat: prober.flagsFor(late) } }
}

const isBroken = ({ broken }: Probe): boolean => broken !== null

const probesAt = <Each extends { readonly bounds: Bounds }>(all: readonly Each[], bounds: Bounds) =>
  all.filter((each) => keyOfBounds(each.bounds) === keyOfBounds(bounds))

/** The probes of one search, then those of another unless the first found a violation. Running both at once only saves time. */
async function inTurn(
  first: () => Promise<readonly Probe[]>,
  second: (stop: AbortSignal) => Promise<readonly Probe[]>,
  atOnce: boolean,
): Promise<readonly Probe[]> {
  const stop = new AbortController()
  const early = atOnce ? second(stop.signal) : undefined
  // Its failure is thrown below, if its result is needed.
  early?.catch(() => {})
  try {
    const probes = await first()
    return probes.some(isBroken) ? probes : [...probes, ...(await (early ?? second(stop.signal)))]
  } finally {
    stop.abort()
  }
}

/** The bounds with one of them raised, in the order in which they test the variant. */
function rankNext({ request, model, result }: CompleteRun, walked: readonly Probe[]): readonly Bounds[] {
  const shareAt = (bounds: Bounds) =>
    Math.max(0, ...probesAt(walked, bounds).map(({ covered }) => shareOfChange(covered)))
  const byShare = boundsAbove(request.bounds, model).toSorted((a, b) => shareAt(b.bounds) - shareAt(a.bounds))
  return byDemand(byShare, model, result.covered).map(({ bounds }) => bounds)
}

async function exploreNext(
  on: Engine,
  run: CompleteRun,
  ranked: readonly Bounds[],
  signal: AbortSignal,
): Promise<readonly Probe[]> {
  const probes: Probe[] = []
  const deadline = { states: statesFor(run.result) }
  const search = searchAbove(run, ranked)
  for await (const { request, result } of exploreLargerBounds(
    on,
    run.request,
    search,
    deadline,
    oneThread,
    signal,
  )) {
    if (result.inSpec === undefined || result.violations.length > 0)
      probes.push(probeOf(request.bounds, result))
    if (result.violations.length > 0) break
  }
  return probes
}

/** Empty if the search ended before the corner. */
function summarize(bounds: Bounds, probes: readonly Probe[]): readonly ExploredCorner[] {
  if (probes.length === 0) return []
  const corner = {
    bounds,
    complete: probes.some(({ complete }) => complete),
    states: Math.max(...probes.map(({ states }) => states)),
    walks: Math.max(...probes.map(({ walks }) => walks)),
    differs: probes.some(({ covered }) => covered.exercised),
    violates: probes.find(isBroken)?.broken?.violation.rule ?? null,
  }
  return [corner]
}
