/**
 * Finds states that can't reach the goal. The workers mark every state from which steps that are not faults lead to it; the
 * others remain.
 */
import { tellState } from '../model/findings.js'
import type { Violation } from '../model/counterexample.js'
import { type Aim, atStandstill, onItsWay } from './edge-log.js'
import { depthOf } from './path-to-state.js'
import { sharedMemory } from './shared-counters.js'
import type { AnyModel } from '../model/space.js'
import { noParent, type Visited } from './visited.js'
import type { PoolWorker } from './worker.js'

const aims: readonly Aim[] = ['goal', 'last try']

/** States that can't reach the goal without faults. */
interface Unreachable {
  /** The place of the one with the fewest steps from an initial state. */
  readonly first: number
  /** The place of the shallowest one without a next step; -1 if there is none, or if it was not requested. */
  readonly standstill: number
}

/** Null if there is none. The workers must have explored every state. Takes a byte for each place. */
export async function unreachableStates(
  visited: Visited,
  workers: readonly Pick<PoolWorker, 'reach'>[],
  withStandstill = false,
): Promise<Unreachable | null> {
  const marks = new Uint8Array(sharedMemory(visited.capacity))
  for (const aim of aims)
    for (let found = 1; found > 0;) {
      const marked = await Promise.all(workers.map((worker) => worker.reach(marks, aim)))
      found = marked.reduce((sum, each) => sum + each, 0)
    }
  const first = shallowest(visited, marks)
  if (first === -1) return null
  if (!withStandstill) return { first, standstill: -1 }
  await Promise.all(workers.map((worker) => worker.reach(marks, 'standstill')))
  return { first, standstill: findShallowest(visited, (place) => marks[place] === atStandstill) }
}

/** The shallowest state that is not marked; of several, always the same. */
function shallowest(visited: Visited, hopeful: Uint8Array): number {
  return findShallowest(visited, (place) => {
    if (hopeful[place] === onItsWay) return false
    const parent = visited.parent(place)
    // With a hopeless parent, it isn't among the shallowest.
    return parent === noParent || hopeful[parent] === onItsWay
  })
}

function findShallowest(visited: Visited, isMeant: (place: number) => boolean): number {
  let [best, bestDepth] = [-1, Infinity]
  for (let place = 0; place < visited.capacity; place++) {
    if (!visited.taken(place) || !isMeant(place)) continue
    const depth = depthOf(visited, place)
    if (depth < bestDepth || (depth === bestDepth && isBefore(visited, place, best)))
      [best, bestDepth] = [place, depth]
  }
  return best
}

/** An order of states that does not depend on how large the table is: so a run shows the same one of several again. */
const isBefore = (visited: Visited, place: number, other: number): boolean =>
  visited.high(place) < visited.high(other) ||
  (visited.high(place) === visited.high(other) && visited.low(place) < visited.low(other))

/** The place of an initial state. */
export const firstPlace = (visited: Visited): number => shallowest(visited, new Uint8Array(visited.capacity))

/** The violation for a model that never serves all requests. */
export function neverServed({ goal }: AnyModel): Violation {
  const found =
    'no reachable state has served all that clients may ask for: requests are refused or forgotten'
  return { kind: 'goal', rule: goal?.rule ?? '', name: goal?.name ?? 'the goal', found }
}

/** The violation for a state that can't reach the goal. */
export function goalViolation(model: AnyModel, state: unknown): Violation {
  const { goal } = model
  const found =
    goal?.lacks?.(state) ?? `only faults can lead to the goal from here: ${tellState(model, state)}`
  return { kind: 'goal', rule: goal?.rule ?? '', name: goal?.name ?? 'the goal', found }
}
