/** Looks up the measured size of each model, and its growth when a bound is raised by one. The checker estimates and orders runs by them. */
import { measuredGrowth, measuredStates } from './measured-growth.js'

/** The factor for bounds without a measurement. */
const usual = 10

export function growthOf(model: string, bound: string): number {
  return measuredGrowth[model]?.[bound] ?? usual
}

/** The same requests, those with few states at default bounds first. */
export const smallestFirst = <Request extends { readonly model: string }>(
  requests: readonly Request[],
): readonly Request[] =>
  requests.toSorted((a, b) => (measuredStates[a.model] ?? 0) - (measuredStates[b.model] ?? 0))
