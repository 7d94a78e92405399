/** Finds the shortest sequence of events to a goal of an interactive state diagram, by breadth-first search. `use-run.ts` plays it. */
import { choicesAmong } from './choices.js'
import { type Move, movesFrom } from './moves.js'
import { beginRun, type Run, stateAfter } from './run-address.js'
import type { Goal, RunnableDiagram, RunState } from './runnable.js'
import { runnables } from './runnables.js'

export interface Plan {
  /** The run to continue: the current one, or a new one if the goal is already reached or unreachable. */
  readonly from: Run
  readonly moves: readonly Move[]
}

/** Bounds the search, which blocks the page. Clocks, rounds and zxids make the state space infinite. */
const maxStates = 400

export const hasReached = ({ path }: Run, goal: Goal): boolean => path.some((move) => goal.isReachedBy(move))

export function planGoal(run: Run, goal: Goal): Plan {
  const fullDiagram = runnables.get(run.fullDiagram)!
  const starts = [beginRun(run.fullDiagram, run.situation), beginRun(run.fullDiagram, goal.situation)]
  for (const from of hasReached(run, goal) ? starts : [run, ...starts]) {
    const moves = findShortestPath(fullDiagram, stateAfter(from), goal)
    if (moves !== undefined) return { from, moves }
  }
  throw new Error(`No path of the diagram ${run.fullDiagram} reaches the goal “${goal.text}”.`)
}

/** A breadth-first search over the main choices. Of equally short paths, it finds the one with the best-ranked choices. */
function findShortestPath(
  fullDiagram: RunnableDiagram,
  start: RunState,
  goal: Goal,
): readonly Move[] | undefined {
  const paths: (readonly Move[])[] = [[]]
  const seen = new Set([fingerprint(start)])
  for (const path of paths) {
    const state = path.at(-1)?.after ?? start
    for (const { move } of choicesAmong(fullDiagram, movesFrom(fullDiagram, state)).main) {
      if (move === undefined) continue
      if (goal.isReachedBy(move)) return [...path, move]
      const key = fingerprint(move.after)
      if (seen.has(key) || seen.size >= maxStates || goal.isOutOfReach?.(move.after) === true) continue
      seen.add(key)
      paths.push([...path, move])
    }
  }
  return undefined
}

const fingerprint = ({ snapshots, world }: RunState): string =>
  JSON.stringify(
    [snapshots.map(({ value, context }): unknown => [value, context]), world],
    (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value),
  )
