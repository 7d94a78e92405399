/** Compiles the spec's election machine to a step function, which the model checker and trace validation run instead of the slower xstate. */
import type { ContextFrom, EventFrom } from 'xstate'
import type { ElectionMachine } from '../../../spec/election/election-machine.js'
import type { ElectionEvent, Server } from '../../../spec/election/election-types.js'
import type { ElectionState, StepElection } from '../../../spec/election/step-election.js'
import { compilePure, firstContext, type PureMachine } from '../../core/machine/compile-pure.js'

/** The election's step, equal to `stepOf(machine)`. */
export function compiledElection(machine: ElectionMachine): StepElection {
  const pure = compilePure(machine)
  return electionStep({ ...pure, initial: (server) => pure.initial(firstContext(machine, server), server) })
}

/** Adapts an already compiled machine. */
export function electionStep(
  pure: Pick<PureMachine<ContextFrom<ElectionMachine>, EventFrom<ElectionMachine>>, 'step' | 'can'> & {
    initial(server: Server): ElectionState
  },
): StepElection {
  const step: StepElection = ({ value, context }, event) => {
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
  return Object.assign(step, {
    first: (server: Server) => pure.initial(server),
    can: ({ value, context }: ElectionState, event: ElectionEvent) => pure.can(value, context, event),
  })
}
