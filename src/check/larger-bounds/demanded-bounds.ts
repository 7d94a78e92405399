/** Orders larger bounds by a variant's changes: a new reaction to a disk error is tested by disk errors. */
import type { Covered } from '../coverage/coverage.js'
import type { ModelOption } from '../model/model-options.js'
import { type Bounds, boundsAbove, type RaisedBounds } from './raise-bounds.js'

type Model = Pick<ModelOption, 'bounds'>

/**
 * Larger bounds in the order in which they test a variant: faults that its changed transitions handle, other faults,
 * other bounds that bring about events of changed transitions, the rest.
 */
export function byDemand(
  raised: readonly RaisedBounds[],
  { bounds }: Model,
  { transitions }: Covered,
): readonly RaisedBounds[] {
  const handled = new Set(
    transitions
      .filter(({ change }) => change !== undefined)
      .flatMap(({ machine, event }) => [event, `${machine} ${event}`]),
  )
  const rankOf = ({ raised }: RaisedBounds): number => {
    const { fault = false, brings = [] } = bounds[raised]!
    return 2 * Number(fault) + Number(brings.some((event) => handled.has(event)))
  }
  return raised.toSorted((a, b) => rankOf(b) - rankOf(a))
}

/** The share of steps that take a transition changed by the variant. */
export function shareOfChange({ transitions }: Covered): number {
  const sum = (counts: readonly { readonly taken: number }[]) =>
    counts.reduce((all, { taken }) => all + taken, 0)
  return (
    sum(transitions.filter(({ change, differs }) => change !== undefined && differs)) /
    Math.max(1, sum(transitions))
  )
}

/** Bounds for random walks: each bound raised alone, in the order above; all raised once, and all raised twice. */
export function boundsToWalk(bounds: Bounds, model: Model, covered: Covered): readonly Bounds[] {
  const once = allRaised(bounds, bounds, model)
  const alone = byDemand(usefulBounds(bounds, model), model, covered).map((larger) => larger.bounds)
  return alone.length < 2 ? alone : [...alone, once, allRaised(once, bounds, model)]
}

/** Raises every bound that could be raised at first. */
function allRaised(bounds: Bounds, from: Bounds, model: Model): Bounds {
  return usefulBounds(from, model).reduce(
    (all, { raised }) => boundsAbove(all, model).find((larger) => larger.raised === raised)?.bounds ?? all,
    bounds,
  )
}

/** Corners have the large ensembles. Two servers get a third, since only then can one be left behind. */
const usefulBounds = (bounds: Bounds, model: Model) =>
  boundsAbove(bounds, model).filter(({ raised }) => raised !== 'servers' || bounds['servers'] === 2)
