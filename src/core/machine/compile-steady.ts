/**
 * Compiles a parallel machine whose regions have one state each, as spec/service's, to a function from context and event to
 * context.
 */
import {
  createMachine,
  transition,
  type AnyStateMachine,
  type ContextFrom,
  type EventFrom,
  type SnapshotFrom,
} from 'xstate'
import { compilePure, type PureMachine } from './compile-pure.js'

/** The context after an event; null when no transition takes it. */
export type Steady<Machine extends AnyStateMachine> = (
  context: ContextFrom<Machine>,
  event: EventFrom<Machine>,
) => ContextFrom<Machine> | null

export function steady<Machine extends AnyStateMachine>(machine: Machine): Steady<Machine> {
  const one = withOneState(machine)
  return one === null ? steadyByXstate(machine) : stepOf<Machine>(compilePure(one))
}

/** The step of a machine that has one state, the first. */
export function stepOf<Machine extends AnyStateMachine>({
  step,
  values: [only],
}: PureMachine<object, { readonly type: string }>): Steady<Machine> {
  return (context, event) =>
    (step(only!, context as object, event)?.context ?? null) as ContextFrom<Machine> | null
}

/**
 * The same transitions in a machine of one state; null if the machine has several states, or two regions take the same
 * event.
 */
export function withOneState(machine: AnyStateMachine): AnyStateMachine | null {
  const on = transitionsOf(machine)
  if (on === null) return null
  const config = { id: machine.id, context: {}, on, initial: 'steady', states: { steady: {} } }
  return createMachine(config, machine.implementations as Parameters<typeof createMachine>[1])
}

/** The same by xstate. */
export function steadyByXstate<Machine extends AnyStateMachine>(machine: Machine): Steady<Machine> {
  const { value } = machine.getInitialSnapshot(undefined as never)
  return (context, event) => {
    const before = (machine as AnyStateMachine).resolveState({ value, context })
    if (machine.getTransitionData(before as SnapshotFrom<Machine>, event)[0] === undefined) return null
    const [after] = transition(machine as AnyStateMachine, before, event)
    return after.context as ContextFrom<Machine>
  }
}

/** By event; null as in {@link withOneState}. */
function transitionsOf(machine: AnyStateMachine): Readonly<Record<string, object>> | null {
  const { type, states = {}, on } = machine.config
  if (type !== 'parallel' || on !== undefined) return null
  const all: Record<string, object> = {}
  for (const region of Object.values(states)) {
    const [only, ...others] = Object.values(region.states ?? {})
    if (only === undefined || others.length > 0 || region.on !== undefined) return null
    for (const [event, transitions] of Object.entries(only.on ?? {})) {
      if (event in all) return null
      all[event] = transitions as object
    }
  }
  return all
}
