/** Differential test during model checking: reruns a sample of a compiled machine's steps in xstate, to catch bugs in our compiler. */
import {
  type AnyMachineSnapshot,
  type AnyStateMachine,
  createMachine,
  type EventObject,
  initialTransition,
  transition,
} from 'xstate'
import type { PureState, PureStep } from '../../core/machine/compile-pure.js'
import { isSameValue } from '../../core/machine/same-value.js'
import { stateValueOf, type Transition } from '../../core/machine/structure.js'
import { MachineFailure } from './pure-steps.js'

/** The sample has the first steps, each transition's first step, and then every `oneOf`th step. */
const [firstSteps, oneOf] = [50, 251]

export class XstateSample {
  private steps = 0
  private readonly seen = new Set<Transition>()
  private readonly machine: AnyStateMachine

  constructor({ config, implementations }: AnyStateMachine) {
    // Without a limit, xstate never returns from a circle of `always` transitions.
    const limited = { ...config, options: { maxIterations: 1000 } }
    this.machine = createMachine(limited, implementations as Parameters<typeof createMachine>[1])
  }

  /** Whether the next step belongs to the sample. @param taken its transitions */
  isDue(taken: readonly Transition[] = []): boolean {
    const known = this.seen.size
    for (const each of taken) this.seen.add(each)
    return ++this.steps <= firstSteps || this.steps % oneOf === 0 || this.seen.size > known
  }

  /** Throws a {@link MachineFailure} unless xstate starts in the same state. */
  compareStart(input: unknown, first: PureState<unknown>): void {
    const [snapshot] = initialTransition(this.machine, input)
    if (snapshot.status === 'error') this.fail('at the start', `xstate throws ${String(snapshot.error)}`)
    this.compareState('at the start', first, snapshot)
  }

  /** Throws a {@link MachineFailure} unless xstate takes the same step. */
  compareStep(from: PureState<unknown>, event: EventObject, outcome: PureStep<unknown> | null): void {
    const { machine } = this
    const at = `${event.type} in ${from.value}`
    const before = machine.resolveState({ value: stateValueOf(from.value.split('.')), context: from.context })
    // An actor that has ended takes no event.
    const isActive = before.status === 'active'
    const [after, actions] = isActive ? transition(machine, before, event) : [before, []]
    if (outcome === null && isActive && machine.getTransitionData(before, event).length > 0)
      this.fail(at, 'xstate takes a transition, the checker none')
    this.compareState(at, outcome ?? from, after)
    const expected = actions.map(({ type }: { readonly type: string }) => type)
    const called = (outcome?.transition.actions ?? []).filter((name) => !this.isAssign(name))
    if (!isSameValue(called, expected))
      this.fail(at, `xstate calls [${expected.join(', ')}], the checker [${called.join(', ')}]`)
  }

  private compareState(at: string, found: PureState<unknown>, expected: AnyMachineSnapshot): void {
    if (!isSameValue(stateValueOf(found.value.split('.')), expected.value))
      this.fail(at, `xstate reaches ${JSON.stringify(expected.value)}, the checker ${found.value}`)
    const [one, other] = [found.context as Record<string, unknown>, expected.context]
    const apart = Object.keys({ ...one, ...other }).filter((key) => !isSameValue(one[key], other[key]))
    if (apart.length > 0) this.fail(at, `xstate and the checker differ in ${apart.join(', ')}`)
  }

  private isAssign(name: string): boolean {
    return name === 'xstate.assign' || 'assignment' in (this.machine.implementations.actions[name] ?? {})
  }

  private fail(at: string, found: string): never {
    throw new MachineFailure(
      `machine ${this.machine.id}, ${at}: ${found}; this is a bug in zoospec, please report it`,
    )
  }
}
