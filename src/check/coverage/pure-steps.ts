/** Tests that a user's guards and actions are pure, as the checker's memoization assumes: reruns steps, and compares the outcomes. */
import type { AnyStateMachine, ContextFrom, EventFrom } from 'xstate'
import { compilePure, type PureMachine, type PureStep } from '../../core/machine/compile-pure.js'
import { isSameValue } from '../../core/machine/same-value.js'
import type { Transition } from '../../core/machine/structure.js'
import { withoutOutsideReads } from '../values/outside-reads.js'

/** A guard or an action of a variant that throws, changes its arguments, or is not a function of them. */
export class MachineFailure extends Error {
  override readonly name = 'MachineFailure'
}

export const impure =
  'the same step had two different outcomes; a guard or an action may depend only on its arguments'

const readsOutside = (source: string): Error =>
  new Error(`it calls ${source}, but a guard or an action may depend only on its arguments`)

export type PureMachineOf<Machine extends AnyStateMachine> = PureMachine<
  ContextFrom<Machine>,
  EventFrom<Machine>
>

/** A step that a machine has taken, or refused. */
interface TakenStep<Machine extends AnyStateMachine> {
  readonly value: string
  readonly context: ContextFrom<Machine>
  readonly event: EventFrom<Machine>
  readonly outcome: PureStep<ContextFrom<Machine>> | null
}

/** Earlier steps that are kept, to be repeated later. */
const maxKept = 499
/** The first steps are repeated more often: a model may cache their outcomes, and not take them again. */
const timesFor = (steps: number): number => (steps <= 1000 ? 10 : 1)
/** The steps of each variant's machine in this thread. A search builds a hundred models with it, and only the first need the repeats. */
const counters = new WeakMap<object, { steps: number }>()

export class PureSteps<Machine extends AnyStateMachine> {
  private readonly counter: { steps: number }
  private repeated = 0
  private transitions: Transition[] = []
  private readonly kept: TakenStep<Machine>[] = []
  private readonly machine: PureMachineOf<Machine>

  /** @param change the variant's function that made the machine */
  constructor(machine: Machine, change: object = machine) {
    this.counter = counters.get(change) ?? { steps: 0 }
    counters.set(change, this.counter)
    this.machine = compilePure(machine, (transition) => void this.transitions.push(transition))
  }

  /** Throws a {@link MachineFailure} for an impure step. @returns the transitions that the step takes */
  checkStep(step: TakenStep<Machine>): readonly Transition[] {
    const times = timesFor(++this.counter.steps)
    for (let left = times; left > 0; left--) this.repeat(step)
    const { transitions, kept } = this
    // State that functions hide may show only after other steps.
    for (let left = kept.length === 0 ? 0 : times; left > 0; left--)
      this.repeat(kept[this.repeated++ % kept.length]!)
    kept[kept.length < maxKept ? kept.length : this.counter.steps % maxKept] = step
    return transitions
  }

  /** The same for guards alone. */
  checkGuards(value: string, context: ContextFrom<Machine>, event: EventFrom<Machine>, can: boolean): void {
    for (let left = timesFor(++this.counter.steps); left > 0; left--)
      if (this.machine.can(value, context, event) !== can)
        throw failureIn(this.machine.id, value, event, impure)
  }

  private repeat({ value, context, event, outcome }: TakenStep<Machine>): void {
    this.transitions = []
    const again = failingIn(this.machine.id, value, event, () => this.machine.step(value, context, event))
    if (!isSameOutcome(outcome, again)) throw failureIn(this.machine.id, value, event, impure)
  }
}

/** Also compares the names of the actions that are effects: models send and record by them. */
export const isSameOutcome = (
  a: PureStep<unknown> | null,
  b: PureStep<unknown> | null,
  isEffect: (action: string) => boolean = () => true,
): boolean =>
  a?.value === b?.value &&
  isSameValue(a?.context, b?.context) &&
  (isSameValue(a?.transition.actions, b?.transition.actions) ||
    isSameValue(a?.transition.actions.filter(isEffect), b?.transition.actions.filter(isEffect)))

/** Runs a step of a variant's machine. Throws a {@link MachineFailure} that names the step. */
export function failingIn<Result>(
  machine: string,
  value: string,
  event: { readonly type: string },
  step: () => Result,
): Result {
  try {
    return withoutOutsideReads(step, readsOutside)
  } catch (error) {
    const { name, message } = error instanceof Error ? error : new Error(String(error))
    const found = /read only|not extensible|Cannot delete property/.test(message)
      ? `${message}; a guard or an action must not change its arguments: return the changed fields`
      : `${name}: ${message}`
    throw failureIn(machine, value, event, found, error)
  }
}

const failureIn = (
  machine: string,
  value: string,
  { type }: { readonly type: string },
  found: string,
  cause?: unknown,
): MachineFailure => new MachineFailure(`machine ${machine}, ${type} in ${value}: ${found}`, { cause })
