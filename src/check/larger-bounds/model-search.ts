/**
 * The search of one model at larger bounds: what its probes have shown so far, and the probes of each stage. `search-ranges.ts` has
 * the data, and `run/search/search-models.ts` takes the stages. The "next bounds" are a variant's own with one or all of them raised a little.
 */
import { type CoverageSummary, coveredByAll } from '../coverage/coverage.js'
import { isExercised } from '../coverage/untested-parts.js'
import { usualDepth } from '../engine/walker.js'
import {
  boundsToWalk,
  byDemand,
  featuresToAdd,
  hasUnexercisedPart,
  shareOfChange,
} from './demanded-bounds.js'
import {
  type Corner,
  cornersAround,
  type SearchRanges,
  moved,
  searchRangesOf,
  rangesAround,
} from './search-ranges.js'
import {
  type CompleteRun,
  fewWalks,
  firstStates,
  isBroken,
  manyWalks,
  maxServers,
  type ProbeResult,
  type Probe,
  scaledWalks,
  serversIn,
  someWalks,
  statesFor,
} from './probe.js'
import { type Bounds, boundsAbove, countChanges, isIncluded, keyOfBounds } from './raise-bounds.js'

export interface SearchScope {
  /** Only a few walks and the ranges, since another model's search tests the same change. */
  readonly isBrief?: boolean
  /** Also walks the corners without a difference: the spec's own steps may violate an added invariant, or leave a proof. */
  readonly isThorough?: boolean
  /** What the other models' runs have exercised. */
  readonly elsewhere?: readonly CoverageSummary[]
}

/** The lengths of guided walks. With two servers, steps are so cheap that a short walk has more of them. */
export const guidedSteps = { short: 4000, twoServers: 20_000, deep: 40_000, unexercised: 200_000 }

/** The state limit for the ranges with one further feature, such as an observer or a disk error. */
const statesWithFeature = 5000

export const isDifferent = ({ covered }: ProbeResult): boolean =>
  covered.exercised === true && isExercised(covered)

export class ModelSearch {
  readonly outcomes: ProbeResult[] = []
  /** Those that have followed a lead. What they exercise doesn't reduce the effort of the last stage. */
  readonly ofLeads = new Set<ProbeResult>()
  readonly searchRanges: SearchRanges
  readonly corners: readonly Corner[]
  readonly next: readonly Bounds[]
  /** The bounds with one more feature, if a part of the change is not exercised. */
  readonly features: readonly Bounds[]
  /** The limit of steps for each probe by walks. 0 if the model gets none. */
  readonly walkSteps: number
  /** The smallest bounds that exercise a variant whose own bounds don't. */
  nearest: ProbeResult | undefined

  constructor(
    readonly run: CompleteRun,
    readonly scope: SearchScope = {},
  ) {
    const { request, model, result } = run
    this.searchRanges = searchRangesOf(model)
    // A variant's own goal may need the writes or servers that the corners leave out.
    this.corners = 'goal' in request.bounds ? [] : cornersAround(request.bounds, model)
    this.next = scope.isBrief ? [] : boundsToWalk(request.bounds, model, result.covered)
    const isUntested = this.corners.length > 0 && hasUnexercisedPart(result.covered, this.reliedOn)
    this.features = isUntested ? featuresToAdd(request.bounds, model) : []
    // Half of the steps go to walks, and each of the next bounds is walked up to three times.
    const { steps = Infinity, raisesOnly } = this.searchRanges
    this.walkSteps = raisesOnly ? 0 : steps / 2 / (3 * Math.max(1, this.next.length))
  }

  /** A few walks everywhere, which show where the variant differs from the spec. */
  glance(): readonly Probe[] {
    const near = this.next.filter((bounds) => countChanges(bounds, this.run.request.bounds) === 1)
    const first = this.scope.isBrief ? this.features : near
    return this.walks([...first, ...this.corners.map(({ bounds }) => bounds)], fewWalks)
  }

  /** More walks in the corners where it does, and the ranges of two servers, which find most bugs within seconds. */
  sample(): readonly Probe[] {
    const differing = this.rankCorners().flatMap(({ bounds }) => (this.differs(bounds) ? [bounds] : []))
    return this.scope.isBrief
      ? []
      : [...this.walks(differing, someWalks), ...this.ranges().slice(0, 1), ...this.rangeOfSmallEnsemble()]
  }

  /** All bounds that fit, many walks and the first states where the variant differs, and some walks everywhere else. */
  widen(): readonly Probe[] {
    const all = this.rankCorners()
    if (this.scope.isBrief)
      return [
        ...this.walks(
          all.map(({ bounds }) => bounds),
          someWalks,
        ),
        ...this.ranges(),
      ]
    const isUntested = this.hasUnexercisedPart()
    const wanted = all.filter(({ bounds }) => isUntested || this.scope.isThorough || this.differs(bounds))
    const walked = new Set(wanted.map(({ bounds }) => bounds))
    const others = this.everywhere.filter((bounds) => !walked.has(bounds))
    const long = all.filter(
      ({ bounds, also }) => also === 'long walk' && (isUntested || this.differs(bounds)),
    )
    // A leader of many learners has so many states that a guided walk never gets far.
    const guided = (isUntested ? this.everywhere : all.map(({ bounds }) => bounds)).filter(
      (bounds) => serversIn(bounds) <= maxServers,
    )
    const stepsAt = (bounds: Bounds): number => {
      if (long.some((corner) => corner.bounds === bounds))
        return guidedSteps[isUntested ? 'unexercised' : 'deep']
      return guidedSteps[serversIn(bounds) === 2 && this.isCorner(bounds) ? 'twoServers' : 'short']
    }
    return [
      ...this.nextStates(),
      ...this.walks([...walked], manyWalks),
      ...guided.flatMap((bounds) => this.guidedWalk(bounds, stepsAt(bounds))),
      // Walks that saw no difference prove nothing: a change may show only at the third occurrence of a step.
      ...all.flatMap(({ bounds, also }) => (also === 'first states' ? [firstStates(bounds)] : [])),
      ...this.walks(others, someWalks),
      ...this.ranges().slice(1),
    ]
  }

  /** A round of `--raise-bounds`, counted from 1. Each has four times as many states as the one before. */
  raise(round: number): readonly Probe[] {
    const { request, model, result } = this.run
    const states = Math.max(50_000, result.distinct) * 4 ** round
    const higher = (to: Bounds): Bounds =>
      Object.fromEntries(
        Object.keys(this.searchRanges.ranges!).map((name) => [
          name,
          Math.max(Number(to[name]), Number(request.bounds[name])) + round,
        ]),
      )
    const ranges = rangesAround(request.bounds, model).map(({ bounds, to }): Probe => ({
      method: 'range',
      bounds,
      to: moved(to, higher(to), model),
      states,
    }))
    const next = this.rankNext().filter(
      (bounds) => !ranges.some((range) => range.method === 'range' && isIncluded(bounds, range.to)),
    )
    return [...ranges, { method: 'climb', bounds: request.bounds, next, states, goesOn: true }]
  }

  private ranges(): readonly Probe[] {
    return rangesAround(this.run.request.bounds, this.run.model).map((range) => ({
      method: 'range',
      ...range,
      states: statesFor(range.bounds),
    }))
  }

  /** A variant's own goal or its quorums may need their number of servers. */
  private rangeOfSmallEnsemble(): readonly Probe[] {
    const { request, model } = this.run
    const { smallEnsemble } = this.searchRanges
    if (smallEnsemble === undefined || 'goal' in request.bounds) return []
    const range = rangesAround(request.bounds, model)[0]!
    const [bounds, to] = [moved(range.bounds, smallEnsemble, model), moved(range.to, smallEnsemble, model)]
    return serversIn(bounds) === serversIn(smallEnsemble)
      ? [{ method: 'range', bounds, to, states: statesFor(bounds) }]
      : []
  }

  /** Explores the next bounds. A sweep covers those of its ranges, so it is repeated with each of the others. */
  private nextStates(): readonly Probe[] {
    const { request, model, result } = this.run
    const { isSwept, ranges = {}, steps = Infinity, raisesOnly } = this.searchRanges
    const ranked = this.rankNext()
    const isRaised = (bounds: Bounds, name: string) => bounds[name] !== request.bounds[name]
    if (isSwept && this.corners.length > 0)
      return ranked
        .filter((bounds) => !['servers', ...Object.keys(ranges)].some((name) => isRaised(bounds, name)))
        .map((bounds) => ({ method: 'range', ...rangesAround(bounds, model)[0]!, states: statesWithFeature }))
    const climb = { method: 'climb', bounds: request.bounds } as const
    if (raisesOnly) {
      const next = ranked.filter((bounds) => isRaised(bounds, raisesOnly.bound))
      return result.generated > raisesOnly.afterSteps
        ? []
        : [{ ...climb, next, states: 50_000, goesOn: false }]
    }
    // As many states at all next bounds together as the variant's own run had, within limits.
    const affordable = Math.ceil(steps / 2 / Math.max(1, result.generated / Math.max(1, result.distinct)))
    const states = Math.min(400_000, affordable, Math.max(50_000, result.distinct))
    return [{ ...climb, next: ranked, states, goesOn: true }]
  }

  /** Continues the walks at each of some bounds, up to this number. */
  walks(places: readonly Bounds[], walks: number): readonly Probe[] {
    return places.flatMap((bounds): Probe[] => {
      const earlier = this.outcomesAt(bounds)
      const first = Math.max(0, ...earlier.map((each) => (each.guided ? 0 : each.walks)))
      const wanted = scaledWalks(bounds, walks)
      const isNeedless = first >= wanted || earlier.some(({ isCut }) => isCut) || this.isExplored(bounds)
      const maxSteps = this.walkSteps
      return isNeedless || maxSteps === 0 ? [] : [{ method: 'walks', bounds, walks: wanted, first, maxSteps }]
    })
  }

  guidedWalk(bounds: Bounds, steps: number): readonly Probe[] {
    const maxSteps = this.walkSteps
    if (maxSteps === 0 || this.isExplored(bounds)) return []
    return [{ method: 'walks', bounds, walks: steps / usualDepth, guided: true, maxSteps }]
  }

  get violation(): ProbeResult | undefined {
    return this.outcomes.find(isBroken)
  }

  /** The transitions that all probes together have taken. */
  get covered(): CoverageSummary {
    return coveredByAll(this.outcomes.map(({ covered }) => covered))
  }

  /** A full search relies on no other model: the same transition may differ there for another reason. */
  get reliedOn(): readonly CoverageSummary[] {
    return this.scope.isBrief ? (this.scope.elsewhere ?? []) : []
  }

  get everywhere(): readonly Bounds[] {
    return [...this.corners.map(({ bounds }) => bounds), ...this.next]
  }

  /** The outcome that is closest to the variant's own bounds, among those that exercise it. */
  findDifference(): ProbeResult | undefined {
    const differing = this.outcomes.filter(isDifferent)
    const isNear = ({ bounds, method, states }: ProbeResult) =>
      method !== 'range' && !this.isCorner(bounds) && states <= statesFor({})
    return differing.find(isNear) ?? differing[0]
  }

  /** Corners where the variant differs come first, then those with its own number of servers, since larger ensembles are slow. */
  rankCorners(): readonly Corner[] {
    const hasOwnSize = (bounds: Bounds) => bounds['servers'] === this.run.request.bounds['servers']
    const rank = ({ bounds }: Corner) => 2 * Number(this.differs(bounds)) + Number(hasOwnSize(bounds))
    return this.corners.toSorted((a, b) => rank(b) - rank(a))
  }

  /** The bounds with one of them raised, in the order in which they test the variant. */
  rankNext(): readonly Bounds[] {
    const { request, model, result } = this.run
    const shareAt = (bounds: Bounds) =>
      shareOfChange(this.outcomesAt(bounds)[0]?.covered ?? { transitions: [] })
    const byShare = boundsAbove(request.bounds, model).toSorted(
      (a, b) => shareAt(b.bounds) - shareAt(a.bounds),
    )
    return byDemand(byShare, model, result.covered).map(({ bounds }) => bounds)
  }

  /** Whether the variant behaves unlike the spec at these bounds. True also if unknown: the walks failed, or no machine is changed. */
  differs(bounds: Bounds): boolean {
    return coveredByAll(this.outcomesAt(bounds).map(({ covered }) => covered)).exercised !== false
  }

  isExplored(bounds: Bounds): boolean {
    const complete = [this.run.request, ...this.outcomes.filter((each) => each.complete && !each.broken)]
    return complete.some((each) => isIncluded(bounds, each.bounds))
  }

  isCorner(bounds: Bounds): boolean {
    return this.corners.some((corner) => keyOfBounds(corner.bounds) === keyOfBounds(bounds))
  }

  outcomesAt(bounds: Bounds): readonly ProbeResult[] {
    const key = keyOfBounds(bounds)
    return this.outcomes.filter((each) => keyOfBounds(each.bounds) === key)
  }

  private hasUnexercisedPart(): boolean {
    const sampled = this.outcomes.filter((each) => !this.ofLeads.has(each) && each.method !== 'range')
    const own = coveredByAll([this.run.result, ...sampled].map(({ covered }) => covered))
    return hasUnexercisedPart(own, this.scope.elsewhere ?? [])
  }
}
