/**
 * The liveness check of walks. A trap is a set of states that only a fault can leave, and in which the goal never holds. A trap
 * is often tiny even if the model is huge, so a small complete exploration can show it.
 */
import type { Space } from '../model/space.js'
import { TupleTable } from '../values/int-tables.js'

/** The largest trap that walks can show. */
export const maxTrapStates = 1000

/** Whether the loaded state meets the goal, or need not reach it. The space records the reason, for the verdict. */
export function isGoalOrExcused(space: Space): boolean {
  if (space.atGoal()) return true
  const excuse = space.excuse()
  if (excuse === null || excuse === 'last try') return false
  space.waivedInWalks.add(excuse)
  return true
}

/** The number of states that follow `start` without a fault, if they are a trap. Null if they aren't, or are more than `max`. */
export function findTrap(space: Space, start: Int32Array, max = maxTrapStates): number | null {
  const rows = new TupleTable(space.slots)
  rows.intern(start)
  try {
    for (let at = 0; at < rows.count; at++) {
      space.load(rows.tuple(at), 0)
      if (isGoalOrExcused(space)) return null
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
