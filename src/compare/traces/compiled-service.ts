/** The spec's service with a compiled machine, for millions of steps. xstate's own machine explains the steps that no rule allows. */
import type { AbstractService } from '../../../spec/service/abstract-service.js'
import type { ServiceEvent } from '../../../spec/service/service-events.js'
import type { Service } from '../../../spec/service/service-state.js'
import { compilePure, type PureMachine } from '../../core/machine/compile-pure.js'
import { withOneState } from '../../core/machine/compile-steady.js'

/** A faster service with the same results. */
export function compiledService(service: AbstractService): AbstractService {
  const one = withOneState(service.machine)
  if (one === null) return service
  const machine = compilePure(one) as unknown as PureMachine<Service, ServiceEvent>
  const [only] = machine.values
  return {
    ...service,
    step(state, event) {
      const taken = machine.step(only!, state, event)
      if (taken === null) return service.step(state, event)
      const { actions, rules } = taken.transition
      const { outputs, rules: decided } = taken.context
      return {
        ok: true,
        state: taken.context,
        outputs,
        rules: decided,
        transition: `${event.type}:${actions[0] ?? ''}:${rules[0] ?? ''}`,
      }
    },
  }
}
