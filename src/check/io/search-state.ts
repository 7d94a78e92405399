/** What a search at larger bounds knows: where it looks, and what its probes have shown so far. `variant-search.ts` runs it. */
import { type CoverageSummary, coveredByAll } from '../coverage/coverage.js'
import { isExercised } from '../coverage/untested-parts.js'
import { type Corner, cornersAround } from '../larger-bounds/corners.js'
import {
  boundsToWalk,
  featuresToAdd,
  byDemand,
  hasUnexercisedPart,
  shareOfChange,
} from '../larger-bounds/demanded-bounds.js'
import { type Bounds, boundsAbove, flagsBeyond, keyOfBounds } from '../larger-bounds/raise-bounds.js'
import { budgetFor, type SearchBudget } from '../larger-bounds/search-budget.js'
import { smallStates } from '../larger-bounds/small-corners.js'
import type { Engine } from './engine.js'
import { type ProbeResult, Prober } from './prober.js'
import type { CompleteRun } from './search-larger-bounds.js'
import { usualDepth } from './walk-space.js'

export interface SearchOptions {
  /** With more than one, two probes run at once; the result is the same. */
  readonly workers: number
  readonly signal: AbortSignal
  /** Only a few walks and the small corners, since another model's search tests the same change. */
  readonly isBrief?: boolean
  /** Also walks the corners without a difference: the spec's own steps may violate an added invariant, or leave a proof. */
  readonly isThorough?: boolean
  /** What the other models' runs have exercised. */
  readonly elsewhere?: readonly CoverageSummary[]
  /** Called with what is searched now, and the share of the stage that is done. */
  readonly onProbe?: (doing: string, share?: number) => void
}

/** A probe that is still to be taken. */
export interface Task {
  readonly place: string
  /** Tells the probes of one place apart. */
  readonly method: string
  /** Whether it only follows a lead. What it exercises doesn't reduce the effort of later stages. */
  readonly isLead?: true
  run(stop: AbortSignal): Promise<readonly ProbeResult[]>
}

export class SearchState {
  readonly probes: ProbeResult[] = []
  /** Those of them that have followed a lead. */
  readonly ofLeads = new Set<ProbeResult>()
  readonly budget: SearchBudget
  readonly prober: Prober
  readonly corners: readonly Corner[]
  readonly next: readonly Bounds[]
  /** The bounds with one more feature, if a part of the change is not exercised. */
  readonly features: readonly Bounds[]
  /** The smallest bounds that exercise a variant whose own bounds don't. */
  nearest: ProbeResult | undefined
  /** Bounds at which the variant leaves the proof. The next stage begins there. */
  departure: Bounds | undefined

  constructor(
    readonly engine: Engine,
    readonly run: CompleteRun,
    readonly options: SearchOptions,
  ) {
    const { request, model, result } = run
    // A variant's own goal may need the writes or servers that these corners leave out. It gets small ones.
    this.corners = 'goal' in request.bounds ? [] : cornersAround(request.bounds, model)
    this.next = options.isBrief ? [] : boundsToWalk(request.bounds, model, result.covered)
    const isUntested = hasUnexercisedPart(result.covered, this.reliedOn)
    this.features = isUntested && this.corners.length > 0 ? featuresToAdd(request.bounds, model) : []
    this.budget = budgetFor(model.name, result, this.next.length)
    this.prober = new Prober(engine, request, model, options.signal, this.budget)
  }

  walk(places: readonly Bounds[], walks: number): readonly Task[] {
    return places.map((bounds) => ({
      place: this.placeOf(bounds),
      method: `${walks} walks`,
      run: (stop) => this.prober.walk([bounds], walks, { stop }),
    }))
  }

  guidedWalk(bounds: Bounds, steps: number): Task {
    const run = (stop: AbortSignal) => this.prober.walk([bounds], steps / usualDepth, { stop, guided: true })
    return { place: this.placeOf(bounds), method: `${steps} guided steps`, run }
  }

  states(bounds: Bounds, states?: number): Task {
    const run = async (stop: AbortSignal) => [
      await this.prober.explore(bounds, { stop, ...(states && { states }) }),
    ]
    return { place: this.placeOf(bounds), method: 'states', run }
  }

  /** The probe that is closest to the variant's own bounds, among those that exercise it. */
  findDifference(): ProbeResult | undefined {
    const differing = this.probes.filter(isDifferent)
    return differing.find((each) => this.isNext(each) && each.states <= smallStates) ?? differing[0]
  }

  /** A variant's own goal has no corners, and gets no other large runs either. */
  get isUnexercised(): boolean {
    return this.run.result.verdict === 'not exercised' && this.corners.length > 0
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
      shareOfChange(this.probesAt(bounds)[0]?.covered ?? { transitions: [] })
    const byShare = boundsAbove(request.bounds, model).toSorted(
      (a, b) => shareAt(b.bounds) - shareAt(a.bounds),
    )
    const ranked = byDemand(byShare, model, result.covered).map(({ bounds }) => bounds)
    const { only = '' } = this.budget
    const isFirst = (bounds: Bounds) => Number(bounds[only] !== request.bounds[only])
    return ranked.toSorted((a, b) => isFirst(b) - isFirst(a))
  }

  /**
   * Whether the variant behaves unlike the spec at these bounds. True also if unknown: the walks failed, or no machine is
   * changed.
   */
  differs(bounds: Bounds): boolean {
    return coveredByAll(this.probesAt(bounds).map(({ covered }) => covered)).exercised !== false
  }

  hasUnexercisedPart(): boolean {
    const sampled = this.probes.filter((probe) => !this.ofLeads.has(probe))
    const own = coveredByAll([this.run.result, ...sampled].map(({ covered }) => covered))
    return hasUnexercisedPart(own, this.options.elsewhere ?? [])
  }

  /** A full search relies on no other model: the same transition may differ there for another reason. */
  get reliedOn(): readonly CoverageSummary[] {
    return this.options.isBrief ? (this.options.elsewhere ?? []) : []
  }

  get everywhere(): readonly Bounds[] {
    return [...this.corners.map(({ bounds }) => bounds), ...this.next]
  }

  isNext({ bounds, isSmall }: ProbeResult): boolean {
    return !isSmall && !this.isCorner(bounds)
  }

  isCorner(bounds: Bounds): boolean {
    return this.corners.some((corner) => keyOfBounds(corner.bounds) === keyOfBounds(bounds))
  }

  probesAt(bounds: Bounds): readonly ProbeResult[] {
    return this.probes.filter((each) => keyOfBounds(each.bounds) === keyOfBounds(bounds))
  }

  placeOf(bounds: Bounds): string {
    return `${this.isCorner(bounds) ? 'the corner ' : ''}${flagsBeyond(bounds, this.run.request.bounds)}`
  }
}

export const isDifferent = ({ covered }: ProbeResult): boolean =>
  covered.exercised === true && isExercised(covered)

export const serversIn = ({ servers = 0 }: Bounds): number => Number(servers)
