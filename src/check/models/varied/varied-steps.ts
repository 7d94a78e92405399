/** Compiles a user's variant of a spec machine to a step function, with optional hooks for coverage and for comparison with the spec. */
import type { AnyStateMachine, ContextFrom, EventFrom } from 'xstate'
import type { MachineState, Stepper } from '../../../../spec/notation/stepper.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import type { PureStep } from '../../../core/machine/compile-pure.js'
import type { Coverage } from '../../coverage/coverage.js'
import { coveredMachine, uncountedMachine } from '../../coverage/covered-steps.js'
import type { StepViolation } from '../statements.js'

export interface Observers {
  readonly coverage?: Coverage
  /** A variant's machine has decided otherwise than the spec's on the same input. One step can report that several times. */
  readonly onDifference?: (difference: StepViolation) => void
}

export const changes = (variant: Variant | undefined, ...machines: readonly AnyStateMachine[]): boolean =>
  machines.some(({ id }) => variant?.machines[id] !== undefined)

/** Compares only if the differences have an observer. */
export function report({ onDifference }: Observers, compare: () => readonly StepViolation[]): void {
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

/** `input` is that of the machine's last start. */
type Comparison<Machine extends AnyStateMachine> = (
  before: MachineState<ContextFrom<Machine>> & { readonly input: unknown },
  event: EventFrom<Machine>,
  step: PureStep<ContextFrom<Machine>> | null,
) => readonly StepViolation[]

/** A variant's machine that reports the differences of each step; undefined if the variant doesn't change it. */
export function comparedMachine<Machine extends AnyStateMachine>(
  machine: Machine,
  variant: Variant | undefined,
  observers: Observers,
  compare: Comparison<Machine>,
): Stepper<Machine> | undefined {
  if (!changes(variant, machine)) return undefined
  const own = variedMachine(machine, variant, observers)
  let input: unknown
  return {
    initial: (given) => own.initial((input = given)),
    step(value, context, event) {
      const step = own.step(value, context, event)
      report(observers, () => compare({ value, context, input }, event, step))
      return step
    },
  }
}
