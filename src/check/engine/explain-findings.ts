/** Turns violations into counterexamples: shortest paths, described by the plain model. */
import type { Counterexample, ModelRequest, Violation } from '../model/counterexample.js'
import type { Finding } from '../model/findings.js'
import { initialIndex, goalViolation, unreachableStates, neverServed } from './goal-reachability.js'
import { loopFrom } from './loop-from.js'
import { type RebuiltPath, pathTo } from './path-to-state.js'
import { confirmed, notReplayed } from '../replay/confirmed.js'
import type { Space } from '../model/space.js'
import type { Visited } from './visited.js'
import type { PoolWorker } from './worker.js'

/** Where the paths are: the states that were visited, and how many bits of a fingerprint count. */
export interface Explored {
  readonly space: Space
  readonly visited: Visited
  readonly fingerprintMask: number
  readonly request: ModelRequest
}

/** The counterexample of a finding. */
export function explain(explored: Explored, { low, high, violation }: Finding): Counterexample {
  const index = explored.visited.find(low, high)
  return counterexampleTo(explored, index, () => violation)
}

/**
 * The counterexample for a state that can't reach the goal, or for the initial state if no state serves all requests;
 * null if there is none. The workers must have explored every state.
 */
export async function findUnreachableGoal(
  explored: Explored,
  workers: readonly Pick<PoolWorker, 'reach' | 'isDone'>[],
): Promise<Counterexample | null> {
  const { space, visited } = explored
  const isDone =
    space.plain.goal?.isDone === undefined ||
    (await Promise.all(workers.map((worker) => worker.isDone()))).includes(true)
  // If the model can name what is missing, a state without a next step shows it best.
  const lost = await unreachableStates(visited, workers, space.plain.goal?.lacks !== undefined)
  if (lost === null && isDone) return null
  const start = initialIndex(visited)
  if (lost === null || (!isDone && lost.first === start))
    return counterexampleTo(explored, start, () => neverServed(space.plain))
  const violationOf = (end: Int32Array) => goalViolation(space.plain, space.decode(end))
  return lost.standstill === -1
    ? counterexampleTo(explored, lost.first, violationOf, loopFrom)
    : counterexampleTo(explored, lost.standstill, violationOf)
}

function counterexampleTo(
  { space, visited, fingerprintMask, request }: Explored,
  index: number,
  violationOf: (end: Int32Array) => Violation,
  findLoop?: typeof loopFrom,
): Counterexample {
  return counterexampleAlong(
    space,
    request,
    pathTo(space, visited, index, fingerprintMask),
    violationOf,
    findLoop,
  )
}

/** The counterexample of a path. @param findLoop finds a loop after it */
export function counterexampleAlong(
  space: Space,
  request: ModelRequest,
  { start, end, codes }: RebuiltPath,
  violationOf: (end: Int32Array) => Violation,
  findLoop: typeof loopFrom = () => null,
): Counterexample {
  const actions = codes.map((code) => space.action(code))
  const first = space.decode(start)
  if (end === null) {
    const lost = notReplayed(violationOf(start), 'no step leads on to the state in which it was found')
    return confirmed(space.plain, request, first, actions, lost)
  }
  const loop = findLoop(space.plain, space.decode(end))
  const all = [...actions, ...(loop?.into ?? []), ...(loop?.around ?? [])]
  const counterexample = confirmed(space.plain, request, first, all, violationOf(end))
  const showsLoop = loop !== null && counterexample.steps.length === all.length
  return showsLoop ? { ...counterexample, loop: all.length - loop.around.length + 1 } : counterexample
}
