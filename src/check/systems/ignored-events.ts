/** Finds events that a variant's machine ignores and the spec's takes. What clients and the network do happens all the same. */
import type { AnyStateMachine } from 'xstate'
import type { Variant } from '../../../spec/variants/variant.js'
import { compilePure } from '../../core/machine/compile-pure.js'

/** The spec's machine in the states that it has; null without a change of it. */
export function specBeside<Machine extends AnyStateMachine>(machine: Machine, variant: Variant | undefined) {
  if (variant?.machines[machine.id] === undefined) return null
  const spec = compilePure(machine)
  const values = new Set(spec.values)
  const step: typeof spec.step = (value, context, event) =>
    values.has(value) ? spec.step(value, context, event) : null
  return step
}
