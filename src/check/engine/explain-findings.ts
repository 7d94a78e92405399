/**
 * Turns the search's findings into counterexamples. A finding is a violation with the fingerprint (hash) of its state. The path
 * to that state is rebuilt from the table of visited states. `confirmed` then replays it on `space.plain`, the model with
 * unencoded states, which describes each step.
 *
 * A goal is a condition such as "a leader is established", and a fault is a step such as a crash. A state is named by its
 * index in the table, and a step by a number, its code.
 */
import type { Counterexample, ModelRequest, Violation } from '../model/counterexample.js'
import { type Finding, goalViolation } from '../model/findings.js'
import { initialIndex, unreachableStates, neverServed } from './goal-reachability.js'
import { loopFrom } from './loop-from.js'
import { type RebuiltPath, pathTo } from './path-to-state.js'
import { confirmed, notReplayed } from '../replay/confirmed.js'
import type { Space } from '../model/space.js'
import type { VisitedSet } from './visited.js'
import type { PoolWorker } from './worker.js'

/** The data of a search from which paths are rebuilt. */
export interface SearchData {
  readonly space: Space
  readonly visited: VisitedSet
  readonly fingerprintMask: number
  readonly request: ModelRequest
}

/** The counterexample of a finding. */
export function explain(data: SearchData, { low, high, violation }: Finding): Counterexample {
  const index = data.visited.find(low, high)
  return counterexampleTo(data, index, () => violation)
}

/**
 * The liveness check: every state must have a path without faults to the model's goal, and some state must have served all
 * requests (if the model defines `goal.isDone`). Returns a counterexample, or null. The workers must have explored every state.
 */
export async function findUnreachableGoal(
  data: SearchData,
  workers: readonly Pick<PoolWorker, 'reach' | 'hasServedAllRequests'>[],
): Promise<Counterexample | null> {
  const { space, visited } = data
  const isServed =
    space.plain.goal?.isDone === undefined ||
    (await Promise.all(workers.map((worker) => worker.hasServedAllRequests()))).includes(true)
  // A dead end is a useful example only if the model can say what is missing there (`lacks`).
  const looksForDeadEnd = space.plain.goal?.lacks !== undefined
  const stuck = await unreachableStates(visited, workers, looksForDeadEnd)
  const reportUnserved = () => counterexampleTo(data, initialIndex(visited), () => neverServed(space.plain))

  // Every state can reach the goal, so only the requests can fail the check.
  if (stuck === null) return isServed ? null : reportUnserved()

  const { first: shallowestStuck, standstill: shallowestDeadEnd } = stuck
  // Even the initial state is stuck, so no step is to blame. That requests are never served says more.
  if (!isServed && shallowestStuck === initialIndex(visited)) return reportUnserved()

  const violationOf = (end: Int32Array) => goalViolation(space.plain, space.decode(end))
  // The protocol halts: show the path to a state that only a fault can leave.
  const hasDeadEnd = shallowestDeadEnd !== -1
  if (hasDeadEnd) return counterexampleTo(data, shallowestDeadEnd, violationOf)
  // Otherwise show where the goal becomes unreachable, and a cycle from there if there is one.
  return counterexampleTo(data, shallowestStuck, violationOf, loopFrom)
}

function counterexampleTo(
  { space, visited, fingerprintMask, request }: SearchData,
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
  // The path could not be rebuilt to its end: hashes have collided, or the model isn't deterministic.
  if (end === null) {
    const replayFailure = notReplayed(
      violationOf(start),
      'no step leads on to the state in which it was found',
    )
    return confirmed(space.plain, request, first, actions, replayFailure)
  }
  const loop = findLoop(space.plain, space.decode(end))
  const all = [...actions, ...(loop?.into ?? []), ...(loop?.around ?? [])]
  const counterexample = confirmed(space.plain, request, first, all, violationOf(end))
  // The cycle may lie among states that the bounds excuse, and only its start is known to be a violation.
  if (loop !== null && counterexample.violation.kind === 'error')
    return confirmed(space.plain, request, first, actions, violationOf(end))
  // The replay may stop early. If it is complete, `loop` is the number of the cycle's first step, counted from 1.
  const showsLoop = loop !== null && counterexample.steps.length === all.length
  return showsLoop ? { ...counterexample, loop: all.length - loop.around.length + 1 } : counterexample
}
