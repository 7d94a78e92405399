/** The unchanged machine's step function, with which `wire-model.ts` detects events that a user's variant of it wrongly ignores. */
import type { AnyStateMachine } from 'xstate'
import type { Variant } from '../../../spec/variants/variant.js'
import { compilePure } from '../../core/machine/compile-pure.js'

/** Null if the variant doesn't change the machine. The function returns null in states that the variant has added. */
export function specBeside<Machine extends AnyStateMachine>(machine: Machine, variant: Variant | undefined) {
  if (variant?.machines[machine.id] === undefined) return null
  const spec = compilePure(machine)
  const values = new Set(spec.values)
  const step: typeof spec.step = (value, context, event) =>
    values.has(value) ? spec.step(value, context, event) : null
  return step
}
