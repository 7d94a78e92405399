/** Chooses which bound (servers, crashes, …) the model checker raises next, and extrapolates the run's cost from earlier runs. */
import type { ModelOption } from '../model/model-options.js'
import { growthOf } from './state-growth.js'
import { type Bounds, isWithin, keyOfBounds, type RaisedBounds, boundsAbove } from './raise-bounds.js'

export interface ExploredBounds {
  readonly bounds: Bounds
  /** Distinct states. */
  readonly states: number
  readonly seconds: number
}

export interface EstimatedBounds extends RaisedBounds {
  readonly states: number
  readonly seconds: number
}

/** The lowest states per second that an estimate assumes. A short run measures less, because of its start-up time. */
const defaultMinRate = 30_000
/** Each step of `service` runs the whole service, and compares its trees. */
const minRateOfService = 1000

export class BoundsSearch {
  private readonly explored: ExploredBounds[] = []
  /** The keys of the bounds that were explored, or returned by `next`. */
  private readonly given = new Set<string>()

  /** @param ranked the bounds to begin with, in this order */
  constructor(
    private readonly model: Pick<ModelOption, 'name' | 'bounds'>,
    private readonly ranked: readonly Bounds[] = [],
  ) {}

  /** Records completely explored bounds. */
  reached(explored: ExploredBounds): void {
    this.given.add(keyOfBounds(explored.bounds))
    this.explored.push(explored)
  }

  /**
   * The next larger bounds, each returned once; null if none would finish in time. Without a ranking, bounds are raised
   * in turn: none twice before all others once. A bound that added no states is not raised again.
   */
  next(secondsLeft = Infinity): EstimatedBounds | null {
    const [min] = this.explored
      .flatMap((from) =>
        boundsAbove(from.bounds, this.model)
          .filter(({ bounds }) => !this.given.has(keyOfBounds(bounds)))
          .filter(({ raised }) => (this.growthSeen(raised) ?? Infinity) > 1)
          .map((larger) => this.estimate(from, larger)),
      )
      .filter(({ seconds }) => seconds <= secondsLeft)
      .toSorted(
        (a, b) =>
          this.rank(a.bounds) - this.rank(b.bounds) ||
          this.raises(a.bounds) - this.raises(b.bounds) ||
          a.seconds - b.seconds,
      )
    if (min === undefined) return null
    this.given.add(keyOfBounds(min.bounds))
    return min
  }

  /** The place in the ranking; those without one come last. */
  private rank(bounds: Bounds): number {
    const at = this.ranked.findIndex((each) => keyOfBounds(each) === keyOfBounds(bounds))
    return at === -1 ? this.ranked.length : at
  }

  /** How often the most raised bound was raised. */
  private raises(bounds: Bounds): number {
    const [first] = this.explored
    return Math.max(
      ...Object.keys(this.model.bounds).map(
        (name) => Number(bounds[name] ?? 0) - Number(first!.bounds[name] ?? 0),
      ),
    )
  }

  /** The largest explored bounds: those that no others include. */
  largest(): readonly ExploredBounds[] {
    return this.explored.filter(
      (each) => !this.explored.some((other) => other !== each && isWithin(each.bounds, other.bounds)),
    )
  }

  private estimate(from: ExploredBounds, larger: RaisedBounds): EstimatedBounds {
    const states = from.states * (this.growthSeen(larger.raised) ?? growthOf(this.model.name, larger.raised))
    const minRate = this.model.name === 'service' ? minRateOfService : defaultMinRate
    return { ...larger, states, seconds: states / Math.max(minRate, from.states / from.seconds) }
  }

  /** By what factor the states grew when a bound was last raised. */
  private growthSeen(raised: string): number | null {
    for (const after of this.explored.toReversed()) {
      const before = this.explored.find(({ bounds }) =>
        boundsAbove(bounds, this.model).some(
          (larger) => larger.raised === raised && keyOfBounds(larger.bounds) === keyOfBounds(after.bounds),
        ),
      )
      if (before !== undefined) return after.states / before.states
    }
    return null
  }
}
