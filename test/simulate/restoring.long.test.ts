/** Restorations with drawn faults. */
// runner: computes
import test from 'ava'
import { Random } from '../../src/base/random/random.js'
import type { Fault, TimedFault } from '../../src/simulate/ensemble/fault.js'
import { demandSound, restoreWith } from '../support/simulation/restored-ensemble.js'

const seeds = 60

/** Up to three faults, most of them of the leader, in the moments in which the data are replaced and taken over. */
function drawFaults(random: Random, leader: number): readonly TimedFault[] {
  return Array.from({ length: 1 + random.below(3) }, () => {
    const sid = random.below(3) === 0 ? 1 + random.below(3) : leader
    const duration = 100 + random.below(6000)
    const faults: readonly Fault[] = [
      { type: 'isolate', sid, for: duration },
      { type: 'crashAtDisk', sid, operation: 1 + random.below(60), for: duration },
      { type: 'crash', sid, kind: 'ordered', for: duration },
      { type: 'cut', from: sid, to: 1 + (sid % 3), for: duration },
    ]
    return { at: random.below(80), fault: faults[random.below(faults.length)]! }
  })
}

test('RESTORATION-30, RESTORATION-31, RESTORATION-32, RESTORATION-33, RESTORATION-80: hold whatever fails meanwhile', async (t) => {
  t.timeout(900_000)
  const reports = new Set<string | null | undefined>()
  for (let seed = 1; seed <= seeds; seed++) {
    const random = new Random(seed, 1)
    const outcome = await restoreWith(seed, (leader) => drawFaults(random, leader))
    demandSound(t, outcome, `seed ${seed}`)
    reports.add(outcome.reported)
  }
  // A few seeds don't meet the rare result, which restoring.test.ts has.
  for (const each of [null, undefined, 'unknown']) t.true(reports.has(each), String(each))
})
