/** A variant's machine as a part of the service: it reports each decision that differs from the spec's. */
import type { AnyStateMachine, ContextFrom, EventFrom } from 'xstate'
import type { Variant } from '../../../../spec/variants/variant.js'
import type { PureStep } from '../../../core/machine/compile-pure.js'
import type { Coverage } from '../../coverage/coverage.js'
import { coveredMachine, uncountedMachine } from '../../coverage/covered-steps.js'

/** A variant's machine and the spec's have decided differently on the same input. */
export interface MachineDifference {
  readonly machine: string
  /** The rules that decided on each side; none if the machine ignores the event. */
  readonly specRules: readonly string[]
  readonly variantRules: readonly string[]
  readonly found: string
}

export interface Observers {
  readonly coverage?: Coverage
  /** One step of the service can report a difference several times. */
  readonly onDifference?: (difference: MachineDifference) => void
}

/** A step of a machine; null if it ignores the event. */
export type StepOf<Machine extends AnyStateMachine> = PureStep<ContextFrom<Machine>> | null

/** Returns null if the steps decide the same. */
export type Compare<Machine extends AnyStateMachine> = (
  own: StepOf<Machine>,
  spec: StepOf<Machine>,
  event: EventFrom<Machine>,
) => Omit<MachineDifference, 'machine'> | null

export const changes = (variant: Variant | undefined, ...machines: readonly AnyStateMachine[]): boolean =>
  machines.some(({ id }) => variant?.machines[id] !== undefined)

export function variedMachine<Machine extends AnyStateMachine>(
  machine: Machine,
  variant: Variant | undefined,
  { coverage, onDifference }: Observers,
  compare: Compare<Machine>,
) {
  const own = coverage ? coveredMachine(machine, variant, coverage) : uncountedMachine(machine, variant)
  const spec = onDifference && changes(variant, machine) ? uncountedMachine(machine, undefined) : undefined
  const report = (...steps: Parameters<Compare<Machine>>): void => {
    const difference = compare(...steps)
    if (difference !== null) onDifference?.({ machine: machine.id, ...difference })
  }
  return {
    /** The step from the first state for an input. */
    start(input: unknown, event: EventFrom<Machine>): StepOf<Machine> {
      const stepBy = ({ initial, step }: typeof own) => {
        const { value, context } = initial(input)
        return step(value, context, event)
      }
      const step = stepBy(own)
      if (spec) report(step, stepBy(spec), event)
      return step
    },
    step(value: string, context: ContextFrom<Machine>, event: EventFrom<Machine>): StepOf<Machine> {
      const step = own.step(value, context, event)
      // The spec has no step from a state that the variant adds. The step into that state was a difference.
      if (spec?.values.includes(value)) report(step, spec.step(value, context, event), event)
      return step
    },
  }
}

export const rulesOf = (step: PureStep<unknown> | null): readonly string[] => step?.transition.rules ?? []
