/** With five servers, the machines stay within the proof for changing members, and known faults leave it. */
// runner: computes
import { setImmediate } from 'node:timers/promises'
import test from 'ava'
import { variant as epochFirst } from '../../../spec/variants/observer-epoch-first.js'
import { variant as oldQuorumOnly } from '../../../spec/variants/old-quorum-only.js'
import { variant as skipped } from '../../../spec/variants/skipped-configuration.js'
import { machinesOf } from '../../../src/check/models/ensemble-model.js'
import { firstSeed, isNight } from '../../support/runs.js'
import { atNight } from '../../support/skips.js'
import { walk } from './changing-walk.js'

const walks = isNight ? 1000 : 20

test.serial('PROOF-55: walks with observers and changing members stay within the proof', async (t) => {
  t.timeout(3_600_000)
  const machines = machinesOf(undefined)
  let [reconfigs, epochs] = [0, 0]
  for (let seed = firstSeed(walks); seed < firstSeed(walks) + walks; seed++) {
    // The runner learns of the longer timeout only when the test yields.
    await setImmediate()
    const { abstract, committed, established } = walk(machines, seed)
    if (typeof abstract === 'string') t.fail(`walk ${seed}: ${abstract}`)
    reconfigs += committed.filter(({ members }) => members !== undefined).length
    epochs += established.length
  }
  t.log(`${walks} walks committed ${reconfigs} reconfigs in ${epochs} epochs`)
  t.true(reconfigs > walks && epochs > walks)
})

for (const [declare, variant, step] of [
  [test.serial, oldQuorumOnly, /PROOF-87/],
  [atNight(test.serial), epochFirst, /PROOF-88/],
  [atNight(test.serial), skipped, /PROOF-83|PROOF-87|PROOF-88/],
] as const)
  declare(`a walk of ${variant.id} leaves the proof`, async (t) => {
    t.timeout(3_600_000)
    const machines = machinesOf(variant)
    for (let seed = 1; seed <= 200; seed++) {
      await setImmediate()
      const { abstract } = walk(machines, seed)
      if (typeof abstract === 'string') return void t.regex(abstract, step)
    }
    t.fail('all walks stay within it')
  })
