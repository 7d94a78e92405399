/**
 * ELECTION-22: draws the replacement of a voter's disk at the worst moment, when another voter has missed writes and a third one
 * stops. The comparison with the proof ends there (PROOF-12), so it happens late, and in one run of eight.
 */
import { Random } from '../../base/random/random.js'
import type { Fault, Schedule, TimedFault } from './fault.js'

const replacementStream = 13

/** @param only the kinds of faults that the user has chosen */
export function drawReplacement(
  seed: number,
  size: Pick<Schedule, 'servers' | 'duration'>,
  only?: readonly Fault['type'][],
): readonly TimedFault[] {
  const random = new Random(seed, replacementStream)
  if (
    size.servers < 3 ||
    only?.includes('reconfigure') === true ||
    !(only?.includes('wipe') ?? random.below(8) === 0)
  )
    return []
  const first = random.below(size.servers)
  const [stale, holder, sid] = [0, 1, 2].map((at) => 1 + ((first + at) % size.servers)) as [
    number,
    number,
    number,
  ]
  const at = Math.round(size.duration * (0.7 + 0.2 * random.part()))
  const missed = Math.min(at, 200 + random.below(3000))
  const faults: readonly TimedFault[] = [
    { at: at - missed, fault: { type: 'crash', sid: stale, kind: 'kill', for: missed } },
    { at, fault: { type: 'crash', sid: holder, kind: 'kill', for: random.below(5000) } },
    { at, fault: { type: 'wipe', sid, for: random.below(1000) } },
  ]
  return faults.filter(({ fault }) => only?.includes(fault.type) ?? true)
}
