/** A world's steps as one function whose parts the checker remembers separately, each by what it reads. */

/** Plain data in, plain data out: equal arguments give equal steps. */
export type Steps<World, View, Step> = (world: World, views: readonly View[]) => readonly Step[]

export interface Part<World, View, Step> {
  steps(world: World, views: readonly View[]): readonly Step[]
}

/** All parts, in order. */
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
