/**
 * The liveness check of walks. A trap is a set of states that only a fault can leave, and in which the goal never holds. A trap
 * is often tiny even if the model is huge, so a small complete exploration can show it.
 */
import type { Space } from '../model/space.js'
import { TupleTable } from '../values/int-tables.js'

/** The largest trap that walks can show. */
export const maxTrapStates = 1000

/** The largest trap after a failover, which has all rounds that the bounds allow. */
const maxFailoverStates = 20_000

/** Whether a state begins a failover, in an ensemble that is small enough to explore from there. */
export const isSmallFailover = (space: Space, row: Int32Array): boolean =>
  space.plain.processes.length <= 3 && space.plain.goal?.isFailover?.(space.decode(row)) === true

/** Whether the loaded state meets the goal, or need not reach it. The space records the reason, for the verdict. */
export function isGoalOrExcused(space: Space): boolean {
  if (space.atGoal()) return true
  const excuse = space.excuse()
  if (excuse === null || excuse === 'last try') return false
  space.waivedInWalks.add(excuse)
  return true
}

/** The number of states that follow `start` without a fault, if they are a trap. Null if they aren't, or are more than `limit`. */
export function findTrap(space: Space, start: Int32Array, limit?: number): number | null {
  // A failover must reach the goal itself. Otherwise an election that fails in every round would end in an excuse.
  const isStrict = isSmallFailover(space, start)
  const max = limit ?? (isStrict ? maxFailoverStates : maxTrapStates)
  const rows = new TupleTable(space.slots)
  rows.intern(start)
  try {
    for (let at = 0; at < rows.count; at++) {
      space.load(rows.tuple(at), 0)
      if (isStrict ? space.atGoal() : isGoalOrExcused(space)) return null
      space.expand(() => space.fault || rows.intern(space.next))
      // A message without a rule blocks its channel, and is a violation of its own.
      if (rows.count > max || space.refused) return null
    }
  } catch {
    // The step that throws may be the way to the goal.
    return null
  }
  return rows.count
}
