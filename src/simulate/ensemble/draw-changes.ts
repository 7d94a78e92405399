/** Draws changes of an ensemble's members. They have a stream of their own, so other faults of a seed stay the same. */
import { Random } from '../../base/random/random.js'
import type { Fault, Timed } from './fault.js'

export interface Members {
  readonly servers: number
  readonly observers: number
  /** Milliseconds. */
  readonly duration: number
}

const stream = 4
/** Milliseconds at the start without faults. */
export const calm = 3000

/** @param only the kinds of faults that are asked for: without one there are no changes */
export function drawChanges(seed: number, size: Members, only?: readonly Fault['type'][]): readonly Timed[] {
  if (only?.includes('reconfigure') !== true) return []
  const random = new Random(seed, stream)
  const every = random.pick([500, 2000, 8000])
  const changes: Timed[] = []
  for (let at = calm - Math.log(1 - random.part()) * every; at < size.duration;) {
    changes.push({ at: Math.round(at), fault: drawMembers(random, size.servers + size.observers) })
    at += -Math.log(1 - random.part()) * every
  }
  return changes
}

/** Each server votes, observes or is left out. Usually they keep their ports. */
function drawMembers(random: Random, count: number): Fault {
  const all = Array.from({ length: count }, (_, at) => at + 1)
  const first = 1 + random.below(count)
  const roles = all.map((sid) => (sid === first ? 0 : random.below(10)))
  const voters = all.filter((_, at) => roles[at]! < 6)
  const observers = all.filter((_, at) => roles[at] === 6 || roles[at] === 7)
  const moved = [...voters, ...observers].filter(() => random.below(8) === 0)
  return { type: 'reconfigure', voters, observers, moved }
}

/** Faults by time. No disk is lost while members change, because every server may vote then. */
export function withChanges(faults: readonly Timed[], changes: readonly Timed[]): readonly Timed[] {
  if (changes.length === 0) return faults
  return [...faults.filter(({ fault }) => fault.type !== 'wipe'), ...changes].sort((a, b) => a.at - b.at)
}
