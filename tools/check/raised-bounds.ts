/** The spec with its default bounds raised by one: alone, and in pairs. */
import type { CheckResult } from '../../src/check/engine/check-result.js'
import { boundsAbove, type RaisedBounds } from '../../src/check/larger-bounds/raise-bounds.js'
import { defaultsOf, type ModelOption } from '../../src/check/model/model-options.js'
import { exploreSpace } from '../../src/check/io/explore-space.js'
import { spaceOf } from '../../src/check/io/requested-space.js'

export const raisedAlone = (model: ModelOption): readonly RaisedBounds[] =>
  boundsAbove(defaultsOf(model), model)

export function raisedInPairs(model: ModelOption): readonly RaisedBounds[] {
  const alone = raisedAlone(model)
  return alone.flatMap((one, at) =>
    alone.slice(at + 1).map((other) => ({
      raised: `${one.raised} and ${other.raised}`,
      bounds: { ...one.bounds, [other.raised]: other.bounds[other.raised]! },
    })),
  )
}

/** Explores the model breadth first, and stops after so many distinct states. */
export async function exploreRaised(
  { name }: ModelOption,
  { bounds }: RaisedBounds,
  states: number,
): Promise<CheckResult> {
  const request = { model: name, bounds }
  return exploreSpace(await spaceOf(request), { request, maxStates: states })
}
