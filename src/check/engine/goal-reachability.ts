/**
 * The model checker's liveness check: from every state, a path without faults must lead to the model's goal, such as an
 * established leader. The workers mark states backwards from the goal until nothing changes. Unmarked states are violations.
 * A state is identified by its index in the table of visited states.
 *
 * A fault is a step such as a crash. Each worker holds a part of the graph's edges. `worker.reach(marks, aim)` makes one
 * pass over them, writes into the shared array `marks`, and returns the number of states that it has newly marked. `aim`
 * selects which states it looks for.
 */
import type { Violation } from '../model/counterexample.js'
import { atStandstill, passingAims, reachesGoal } from './edge-log.js'
import { depthOf } from './path-to-state.js'
import { sharedMemory } from './shared-counters.js'
import type { AnyModel } from '../model/space.js'
import { noParent, type VisitedSet } from './visited.js'
import type { PoolWorker } from './worker.js'

/** States that can't reach the goal without faults. */
interface DeadEnds {
  /** The index of the one with the fewest steps from an initial state. */
  readonly first: number
  /** The index of the shallowest one without a next step; -1 if there is none, or if it was not requested. */
  readonly standstill: number
}

/** Returns null if every state can reach the goal. The workers must have explored every state. */
export async function unreachableStates(
  visitedSet: VisitedSet,
  workers: readonly Pick<PoolWorker, 'reach'>[],
  withStandstill = false,
): Promise<DeadEnds | null> {
  const marks = new Uint8Array(sharedMemory(visitedSet.capacity))
  for (const aim of passingAims)
    for (let found = 1; found > 0;) {
      const marked = await Promise.all(workers.map((worker) => worker.reach(marks, aim)))
      found = marked.reduce((sum, each) => sum + each, 0)
    }
  const first = findShallowestUnmarked(visitedSet, marks)
  if (first === -1) return null
  if (!withStandstill) return { first, standstill: -1 }
  await Promise.all(workers.map((worker) => worker.reach(marks, 'standstill')))
  return { first, standstill: findShallowest(visitedSet, (index) => marks[index] === atStandstill) }
}

/** The shallowest state that is not marked; of several, always the same. */
function findShallowestUnmarked(visitedSet: VisitedSet, marks: Uint8Array): number {
  return findShallowest(visitedSet, (index) => {
    if (marks[index] === reachesGoal) return false
    const parent = visitedSet.parent(index)
    // An unmarked parent would be shallower.
    return parent === noParent || marks[parent] === reachesGoal
  })
}

function findShallowest(visitedSet: VisitedSet, matches: (index: number) => boolean): number {
  let [best, bestDepth] = [-1, Infinity]
  for (let index = 0; index < visitedSet.capacity; index++) {
    if (!visitedSet.isOccupied(index) || !matches(index)) continue
    const depth = depthOf(visitedSet, index)
    if (depth < bestDepth || (depth === bestDepth && isBefore(visitedSet, index, best)))
      [best, bestDepth] = [index, depth]
  }
  return best
}

/** Breaks ties by fingerprint. Indexes depend on the table's size, so runs would report different states. */
const isBefore = (visitedSet: VisitedSet, index: number, other: number): boolean =>
  visitedSet.high(index) < visitedSet.high(other) ||
  (visitedSet.high(index) === visitedSet.high(other) && visitedSet.low(index) < visitedSet.low(other))

/** The index of an initial state. With nothing marked, the shallowest unmarked state is an initial one. */
export const initialIndex = (visitedSet: VisitedSet): number =>
  findShallowestUnmarked(visitedSet, new Uint8Array(visitedSet.capacity))

/** The violation for a model that never serves all requests. */
export function neverServed({ goal }: AnyModel): Violation {
  const found =
    'no reachable state has served all that clients may ask for: requests are refused or forgotten'
  return { kind: 'goal', rule: goal?.rule ?? '', name: goal?.name ?? 'the goal', found }
}
