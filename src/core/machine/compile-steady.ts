/**
 * Compiles a parallel machine whose regions have one state each, as spec/service's, to a function from context and event to
 * context.
 */
import {
  createMachine,
  type AnyStateMachine,
  type ContextFrom,
  type EventFrom,
  type EventObject,
  type SnapshotFrom,
} from 'xstate'
import { stepByXstate } from './by-xstate.js'
import { compilePure, type PureMachine } from './compile-pure.js'
import { isSameValue } from './same-value.js'
import { CompileError } from './structure.js'

/** The context after an event; null when no transition takes it. */
export type SteadyStep<Machine extends AnyStateMachine> = (
  context: ContextFrom<Machine>,
  event: EventFrom<Machine>,
) => ContextFrom<Machine> | null

export function steady<Machine extends AnyStateMachine>(machine: Machine): SteadyStep<Machine> {
  const one = withOneState(machine)
  return one === null ? steadyByXstate(machine) : stepOf<Machine>(compilePure(one))
}

/** The step of a machine that has one state, the first. */
export function stepOf<Machine extends AnyStateMachine>({
  step,
  values: [only],
}: PureMachine<object, { readonly type: string }>): SteadyStep<Machine> {
  return (context, event) =>
    (step(only!, context as object, event)?.context ?? null) as ContextFrom<Machine> | null
}

/**
 * The same transitions in a machine of one state; null if the machine has anything but transitions without targets,
 * or two regions take the same event.
 */
export function withOneState(machine: AnyStateMachine): AnyStateMachine | null {
  const on = transitionsOf(machine)
  if (on === null) return null
  const config = { id: machine.id, context: {}, on, initial: 'steady', states: { steady: {} } }
  return createMachine(config, machine.implementations as Parameters<typeof createMachine>[1])
}

/** The same by xstate. */
export function steadyByXstate<Machine extends AnyStateMachine>(machine: Machine): SteadyStep<Machine> {
  const { value } = machine.getInitialSnapshot(undefined as never)
  return (context, event) => {
    const before = (machine as AnyStateMachine).resolveState({ value, context })
    if (machine.getTransitionData(before as SnapshotFrom<Machine>, event)[0] === undefined) return null
    const { after } = stepByXstate(machine, before, event)
    if (!isSameValue(after.value, value))
      throw new CompileError(
        `${machine.id}: ${(event as EventObject).type} leads to another state, but only the context is kept; use guards on the context instead`,
      )
    return after.context as ContextFrom<Machine>
  }
}

const hasOnly = (config: object, ...keys: readonly string[]): boolean =>
  Object.entries(config).every(
    ([key, value]) => value === undefined || [...keys, 'id', 'description', 'meta', 'tags'].includes(key),
  )

const hasTarget = (transition: unknown): boolean =>
  typeof transition === 'string' ||
  (transition as { readonly target?: unknown } | undefined)?.target !== undefined

/** By event; null as in {@link withOneState}. */
function transitionsOf(machine: AnyStateMachine): Readonly<Record<string, object>> | null {
  const { type, states = {} } = machine.config
  if (type !== 'parallel' || !hasOnly(machine.config, 'type', 'context', 'states', 'schemas')) return null
  const all: Record<string, object> = {}
  for (const region of Object.values(states)) {
    const [only, ...others] = Object.values(region.states ?? {})
    if (
      only === undefined ||
      others.length > 0 ||
      !hasOnly(region, 'initial', 'states') ||
      !hasOnly(only, 'on')
    )
      return null
    for (const [event, transitions] of Object.entries(only.on ?? {})) {
      if (event in all || event.endsWith('*') || [transitions].flat().some(hasTarget)) return null
      all[event] = transitions as object
    }
  }
  return all
}
