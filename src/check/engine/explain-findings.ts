/**
 * Turns the search's findings into counterexamples. A finding is a violation with the fingerprint (hash) of its state. The path
 * to that state is rebuilt from the table of visited states. `confirmed` then replays it on `space.plain`, the model with
 * unencoded states, which describes each step.
 */
import type { Counterexample, ModelRequest, Violation } from '../model/counterexample.js'
import type { Finding } from '../model/findings.js'
import { initialIndex, goalViolation, unreachableStates, neverServed } from './goal-reachability.js'
import { loopFrom } from './loop-from.js'
import { type RebuiltPath, pathTo } from './path-to-state.js'
import { confirmed, notReplayed } from '../replay/confirmed.js'
import type { Space } from '../model/space.js'
import type { Visited } from './visited.js'
import type { PoolWorker } from './worker.js'

/** The data of a search from which paths are rebuilt. */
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
 * The liveness check: every state must have a path without faults to the model's goal, and some state must have served all
 * requests (`isDone`). Returns a counterexample, or null. The workers must have explored every state.
 */
export async function findUnreachableGoal(
  explored: Explored,
  workers: readonly Pick<PoolWorker, 'reach' | 'isDone'>[],
): Promise<Counterexample | null> {
  const { space, visited } = explored
  const isDone =
    space.plain.goal?.isDone === undefined ||
    (await Promise.all(workers.map((worker) => worker.isDone()))).includes(true)
  // If the model can describe what a state lacks for the goal, a dead end (`standstill`) is the clearest example.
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

/** The counterexample of a path. For a liveness violation, `findLoop` appends a cycle that never reaches the goal. */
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
