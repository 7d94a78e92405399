/** A variant's machine as a part of the service. */
import type { AnyStateMachine, EventFrom } from 'xstate'
import type { Variant } from '../../../../spec/variants/variant.js'
import type { Coverage } from '../../coverage/coverage.js'
import { coveredMachine, uncountedMachine } from '../../coverage/covered-steps.js'
import type { Broken } from '../statements.js'

export interface Observers {
  readonly coverage?: Coverage
  /** A variant's machine has decided otherwise than the spec's on the same input. One step can report that several times. */
  readonly onDifference?: (difference: Broken) => void
}

export const changes = (variant: Variant | undefined, ...machines: readonly AnyStateMachine[]): boolean =>
  machines.some(({ id }) => variant?.machines[id] !== undefined)

/** Compares only if the differences have an observer. */
export function report({ onDifference }: Observers, compare: () => readonly Broken[]): void {
  if (onDifference) for (const difference of compare()) onDifference(difference)
}

export function variedMachine<Machine extends AnyStateMachine>(
  machine: Machine,
  variant: Variant | undefined,
  { coverage }: Observers = {},
) {
  const { initial, step } = coverage
    ? coveredMachine(machine, variant, coverage)
    : uncountedMachine(machine, variant)
  return {
    initial,
    step,
    /** The step from the first state for an input. */
    start(input: unknown, event: EventFrom<Machine>) {
      const { value, context } = initial(input)
      return step(value, context, event)
    },
  }
}
