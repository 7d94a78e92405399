/** Ranks larger bounds by their relevance to a variant (a user's change of the spec): if it handles disk errors, add those first. */
import type { CoverageSummary, TransitionCount } from '../coverage/coverage.js'
import { placeOf } from '../coverage/transitions-of.js'
import type { ModelOption } from '../model/model-options.js'
import { searchRangesOf } from './search-ranges.js'
import { type Bounds, boundsAbove, leftOut, type RaisedBounds } from './raise-bounds.js'

type Model = Pick<ModelOption, 'bounds'>

/**
 * Larger bounds in the order in which they test a variant: faults that its changed transitions handle, other faults,
 * other bounds that bring about events of changed transitions, the rest.
 */
export function byDemand(
  raised: readonly RaisedBounds[],
  { bounds }: Model,
  { transitions }: CoverageSummary,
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

/**
 * The share of steps that take a transition that the variant has edited (`change`), and that behaved unlike the spec (`differs`).
 */
export function shareOfChange({ transitions }: CoverageSummary): number {
  const sum = (counts: readonly { readonly taken: number }[]) =>
    counts.reduce((all, { taken }) => all + taken, 0)
  return (
    sum(transitions.filter(({ change, differs }) => change !== undefined && differs)) /
    Math.max(1, sum(transitions))
  )
}

/**
 * Whether a part of a change is untested in every model: a changed transition was never taken, or a changed machine never differed.
 * @param elsewhere the runs of the other models
 */
export function hasUnexercisedPart(own: CoverageSummary, elsewhere: readonly CoverageSummary[]): boolean {
  const changed = own.transitions.filter(({ change }) => change !== undefined)
  if (changed.length === 0) return own.exercised === false
  const all = [own, ...elsewhere].flatMap(({ transitions }) => transitions)
  return changed.some(
    (each) =>
      !all.some(({ machine, differs }) => differs && machine === each.machine) ||
      (each.change !== 'gone' && !all.some((other) => other.taken > 0 && isSameTransition(other, each))),
  )
}

/** Whether a run has a changed machine that the others lack, or shows a difference in a transition where they show none. */
export function testsMoreThan({ transitions }: CoverageSummary, others: readonly CoverageSummary[]): boolean {
  const known = others.flatMap((other) => other.transitions)
  return transitions.some(
    (each) =>
      (each.change !== undefined && known.every(({ machine }) => machine !== each.machine)) ||
      (each.differs && !known.some((other) => other.differs && isSameTransition(other, each))),
  )
}

const isSameTransition = (a: TransitionCount, b: TransitionCount): boolean =>
  a.machine === b.machine && placeOf(a) === placeOf(b)

/** Bounds for random walks: each bound raised alone, in the order above; all raised once, and all raised twice. */
export function boundsToWalk(bounds: Bounds, model: Model, summary: CoverageSummary): readonly Bounds[] {
  const once = allRaised(bounds, bounds, model)
  const alone = byDemand(usefulBounds(bounds, model), model, summary).map((larger) => larger.bounds)
  return alone.length < 2 ? alone : [...alone, once, allRaised(once, bounds, model)]
}

/** Each way to switch on a bound that is off, such as `observers`, unless all corners vary it anyway. */
export function featuresToAdd(
  bounds: Bounds,
  model: Pick<ModelOption, 'name' | 'bounds'>,
): readonly Bounds[] {
  const off = leftOut(bounds, model).filter((name) =>
    searchRangesOf(model).corners?.some((corner) => !(name in corner.bounds)),
  )
  return boundsAbove(bounds, model).flatMap((larger) => (off.includes(larger.raised) ? [larger.bounds] : []))
}

/** Raises by one step each of `bounds` that `usefulBounds` would raise in `from`. */
function allRaised(bounds: Bounds, from: Bounds, model: Model): Bounds {
  return usefulBounds(from, model)
    .filter(({ raised }) => !model.bounds[raised]!.isRaisedAlone)
    .reduce(
      (all, { raised }) => boundsAbove(all, model).find((larger) => larger.raised === raised)?.bounds ?? all,
      bounds,
    )
}

/** `servers` is raised only from 2 to 3, where one can be left behind. The corners cover larger ensembles. */
const usefulBounds = (bounds: Bounds, model: Model) =>
  boundsAbove(bounds, model).filter(({ raised }) => raised !== 'servers' || bounds['servers'] === 2)
