/** The spec's machines in compiled form, which the checker and the validators run instead of xstate's slower transitions. */
import type { ContextFrom, EventFrom } from 'xstate'
import type { ElectionMachine } from '../../../spec/election/election-machine.js'
import type { StepElection } from '../../../spec/election/step-election.js'
import { compilePure, type PureMachine } from '../../core/machine/compile-pure.js'

/** The election's step, equal to `stepOf(machine)`. */
export function compiledElection(machine: ElectionMachine): StepElection {
  return electionStep(compilePure(machine))
}

/** The same of a machine that is compiled. */
export function electionStep(
  pure: PureMachine<ContextFrom<ElectionMachine>, EventFrom<ElectionMachine>>,
): StepElection {
  return ({ value, context }, event) => {
    const taken = pure.step(value, context, event)
    if (taken === null) return null
    const { outbox, ...after } = taken.context
    return {
      value: taken.value,
      context: { ...after, outbox: [] },
      sends: outbox,
      rules: taken.transition.rules,
    }
  }
}
