/** Decides whether leaders send PING in the models of a variant. In the spec it changes no state, so it would only multiply them. */
import type { AnyStateMachine } from 'xstate'
import { answersMachine } from '../../../spec/answers/answers-machine.js'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { leaderMachine } from '../../../spec/broadcast/leader-machine.js'
import { varied, type Variant } from '../../../spec/variants/variant.js'
import { Coverage } from './coverage.js'
import { findChangesOn } from './untested-parts.js'

export function changesPing(variant: Variant | undefined): boolean {
  const coverage = new Coverage()
  for (const machine of [followerMachine, leaderMachine, answersMachine])
    if (variant?.machines[machine.id] !== undefined)
      coverage.add(machine, varied<AnyStateMachine>(machine, variant))
  return findChangesOn('PING', coverage.covered()).length > 0
}
