/** The settings of a run with overload: limits of a few kilobytes, so that simulated clients reach them. */
import { Random } from '../../base/random/random.js'
import type { Scale } from '../../server/limits.js'

const randomStream = 5

/** The slowest disk and the longest pause that `syncLimit` covers: a factor, and milliseconds. */
export const slowestDisk = 50
export const maxPause = 4000

export function drawLimits(seed: number): {
  readonly scale: Scale
  readonly keys: Readonly<Record<string, number>>
} {
  const random = new Random(seed, randomStream)
  const unit = random.pick([2048, 4096, 8192])
  return {
    // Work takes no simulated time. So a time slice of 0 ms ends after each step, and one of 1 ms never ends.
    scale: { unit, clientSliceMs: random.pick([0, 1]) },
    keys: {
      'jute.maxbuffer': unit * random.pick([0.5, 1, 4]),
      globalOutstandingLimit: random.pick([10, 1000]),
      maxClientCnxns: 0,
      initLimit: 40,
      syncLimit: 20,
    },
  }
}
