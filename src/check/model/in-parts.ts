/**
 * Splits the function that lists the environment's steps (requests, crashes, …) into parts, for memoization. Models call
 * `inParts`. `spaces/world-steps.ts` then caches each part separately, keyed by the fields that it reads.
 */

/** A pure function that lists steps. `world` is the environment's state, and `views` has a summary of each process. */
export type Steps<World, View, Step> = (world: World, views: readonly View[]) => readonly Step[]

export interface Part<World, View, Step> {
  steps(world: World, views: readonly View[]): readonly Step[]
}

/** Calling it concatenates the steps of all `parts`. */
export interface InParts<World, View, Step> {
  (world: World, views: readonly View[]): readonly Step[]
  readonly parts: readonly Part<World, View, Step>[]
}

export function inParts<World, View, Step>(
  list: readonly Steps<World, View, Step>[],
): InParts<World, View, Step> {
  const all = (world: World, views: readonly View[]) => list.flatMap((steps) => steps(world, views))
  return Object.assign(all, { parts: list.map((steps) => ({ steps })) })
}
