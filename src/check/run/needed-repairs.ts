/** Names the repairs of zoospec that explain why a change behaves differently on Apache's protocol. */
import type { OptionalRepair } from '../../../spec/broadcast/repairs.js'
import { repairsOffInBase } from '../../../spec/variants/apache.js'
import { oneThread } from '../engine/engine-options.js'
import { type Counterexample, nothingBroken } from '../model/counterexample.js'
import { keyOf } from '../model/findings.js'
import { withoutRepairs } from '../model/protocol.js'
import { replay } from '../replay/replay-counterexample.js'
import type { CheckContext, Engine } from './context.js'
import type { ModelResult } from './evidence.js'

/** The repairs that prevent a violation. Searching for a goal again could take minutes, so equal results of the steps suffice there. */
export const findPreventingRepairs = (
  on: Engine,
  found: Counterexample,
): Promise<readonly OptionalRepair[]> =>
  narrowRepairs(async (lacking) => {
    const walk = await on.replayable(withoutRepairs(found.request, lacking))
    const { violation, differs, diverged } = replay({ ...found, violation: nothingBroken }, walk, false)
    if (found.violation.kind === 'goal') return differs === null && diverged === null
    const broken = violation === null ? [] : [violation, ...walk.broken()]
    return broken.some((each) => keyOf(each) === keyOf(found.violation))
  })

/** The repairs with which a change has no effect. @param run one on Apache's protocol, in which it has an effect */
export const findHidingRepairs = (
  { request }: ModelResult,
  { engine, signal }: CheckContext,
): Promise<readonly OptionalRepair[]> =>
  narrowRepairs(async (lacking) => {
    const { covered } = await engine.runCheck(withoutRepairs(request, lacking), oneThread, () => {}, signal)
    return covered.exercised === true
  })

/** Restores one repair after the other, and returns those that the servers must lack for something to occur. */
async function narrowRepairs(
  occurs: (lacking: readonly OptionalRepair[]) => Promise<boolean>,
): Promise<readonly OptionalRepair[]> {
  let needed = repairsOffInBase
  for (const repair of repairsOffInBase) {
    const others = needed.filter((each) => each !== repair)
    if (await occurs(others)) needed = others
  }
  return needed
}
