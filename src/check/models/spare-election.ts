/**
 * Gives a model of an ensemble one election on top of its bounds, which serves only to reach the goal: the same states must reach
 * it as before, and no fault follows that election.
 */
import type { ModelRequest } from '../model/counterexample.js'
import { inParts } from '../model/in-parts.js'
import type { Network } from '../model/network.js'
import type { AnyNetwork } from '../spaces/network-values.js'
import type { Budget } from './budget.js'

interface World {
  readonly left: Budget<'elections'>
}

const withElections = (world: World, more: number): World => ({
  ...world,
  left: { ...world.left, elections: Math.max(0, world.left.elections + more) },
})

/** Builds a model, with that election if its bounds have `spare`. */
export function withSpareElection(
  { spare, ...bounds }: ModelRequest['bounds'],
  build: (bounds: ModelRequest['bounds']) => object,
): AnyNetwork {
  const network = build(bounds) as Network<unknown, unknown, unknown, World, unknown, unknown>
  if (spare !== true) return network as AnyNetwork
  const { goal, worldSteps } = network
  const { parts = [{ steps: worldSteps }] } = worldSteps
  const spared: typeof network = {
    ...network,
    initial() {
      const { locals, world } = network.initial()
      return { locals, world: withElections(world, 1) }
    },
    worldSteps: inParts(
      parts.map(
        ({ steps }) =>
          (world: World, views: readonly unknown[]) =>
            steps(world, views).filter(({ isFault }) => !isFault || world.left.elections > 0),
      ),
    ),
    ...(goal?.excuse && {
      goal: { ...goal, excuse: (world, views) => goal.excuse!(withElections(world, -1), views) },
    }),
  }
  return spared as AnyNetwork
}
