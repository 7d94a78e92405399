/** Parses and orders the numbers of sequential znodes for the recipes, and detects an exhausted counter (TREE-42, TREE-44, LOCK-16). */
import type { Stat } from '../client-types.js'
import { type Effect, ZooKeeperError } from '../zookeeper-error.js'

const lastNumber = 2 ** 31 - 1

/** Reads the number as unsigned, so that overflowed ones sort after `lastNumber`. NaN for a name without a number. */
function parseNumber(name: string): number {
  const number = Number(/[-_](-?\d{10})$/.exec(name)?.[1])
  return number < 0 ? number + 2 ** 32 : number
}

export const bySequence = (a: string, b: string): number => parseNumber(a) - parseNumber(b) || 0

/** Whether a znode has a number that other znodes can get, too. */
export const isUnordered = (name: string): boolean => parseNumber(name) >= lastNumber

/**
 * Whether a folder's counter is exhausted. cversion counts creations and deletions, so the sum is twice the creations (TREE-22).
 */
export const isExhausted = ({ cversion, numChildren }: Stat): boolean =>
  (cversion + numChildren) >>> 1 === lastNumber

/** The error of a recipe whose folder has no numbers left. */
export class ExhaustedFolder extends ZooKeeperError {
  constructor(path: string, effect: Effect = 'none') {
    const hint =
      `the parent znode has used up its ${lastNumber} sequence numbers, so new znodes have no order. ` +
      'Let its clients finish and stop them, then delete that znode, or move all of them to another path'
    super('BadArguments', 'create in', { path, effect, hint })
  }
}
