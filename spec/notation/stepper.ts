/** Runs an xstate machine as a pure transition function, without an actor. The caller performs the effects that a step names. */
import {
  type AnyStateMachine,
  type AnyStateNode,
  type AnyTransitionDefinition,
  type ContextFrom,
  type EventFrom,
  initialTransition,
  pathToStateValue,
  type StateValue,
  transition,
} from 'xstate'

export interface MachineState<Context> {
  /** The dotted path of the innermost state. */
  readonly value: string
  readonly context: Context
}

export interface MachineStep<Context> extends MachineState<Context> {
  /** The names of the actions, in order, and the rule ids. */
  readonly transition: { readonly actions: readonly string[]; readonly rules: readonly string[] }
}

export interface Stepper<Machine extends AnyStateMachine> {
  initial(input?: unknown): MachineState<ContextFrom<Machine>>
  /** Null if no transition takes the event. */
  step(
    value: string,
    context: ContextFrom<Machine>,
    event: EventFrom<Machine>,
  ): MachineStep<ContextFrom<Machine>> | null
}

/** Flat machines use a faster transition table, since each request steps several. A test compares it with xstate. */
export const stepper = <Machine extends AnyStateMachine>(machine: Machine): Stepper<Machine> =>
  isFlat(machine) ? tableStepper(machine) : xstateStepper(machine)

export function xstateStepper(machine: AnyStateMachine): Stepper<AnyStateMachine> {
  return {
    initial(input) {
      const [{ value, context }] = initialTransition(machine, input)
      return { value: pathOf(value), context }
    },
    step(value, context, event) {
      const before = machine.resolveState({ value: pathToStateValue(value.split('.')), context })
      const [taken] = machine.getTransitionData(before, event)
      if (taken === undefined) return null
      const [after, effects] = transition(machine, before, event)
      const actions = effects.map(({ type }) => type)
      return {
        value: pathOf(after.value),
        context: after.context,
        transition: { actions, rules: rulesOf(taken) },
      }
    },
  }
}

function tableStepper({ config, states, implementations }: AnyStateMachine): Stepper<AnyStateMachine> {
  type Call = (args: object) => object
  const guards = implementations.guards as unknown as Record<string, Call>
  const assigns = implementations.actions as unknown as Record<string, { readonly assignment?: Call }>
  return {
    initial: (input) => ({
      value: config.initial as string,
      context: typeof config.context === 'function' ? config.context({ input }) : config.context,
    }),
    step(value, context, event) {
      const isEnabled = ({ guard }: AnyTransitionDefinition) =>
        guard === undefined || guards[guard as string]!({ context, event })
      const first = states[value]!.transitions.get(event.type)?.find(isEnabled)
      if (first === undefined) return null
      // Take the event's transition, then eventless (`always`) ones until none is enabled. Assignments run; other actions are
      // listed.
      const actions: string[] = []
      for (
        let taken: typeof first | undefined = first;
        taken;
        taken = states[value]!.always?.find(isEnabled)
      ) {
        for (const name of taken.actions as readonly string[]) {
          const { assignment } = assigns[name]!
          if (assignment === undefined) actions.push(name)
          else context = { ...context, ...assignment({ context, event }) }
        }
        value = taken.target?.[0]!.key ?? value
      }
      return { value, context, transition: { actions, rules: rulesOf(first) } }
    },
  }
}

/** Whether a machine has only top-level states and their transitions, whose guards and actions are named functions. */
export function isFlat({ root, implementations: { guards, actions } }: AnyStateMachine): boolean {
  // xstate's built-in actions have `resolve`, and its guards `check`. Of these, only `assign` with a function is supported.
  const isFunction = (value: unknown): boolean =>
    typeof value === 'function' &&
    ('assignment' in value ? isFunction(value.assignment) : !('resolve' in value || 'check' in value))
  const isPlain = ({ guard, actions: names, eventType, target }: AnyTransitionDefinition) =>
    (guard === undefined || isFunction(guards[guard as string])) &&
    names.every((name) => isFunction(actions[name as string])) &&
    (eventType === '' ? target !== undefined : !eventType.endsWith('*'))
  const hasNo = ({ config }: AnyStateNode, ...keys: string[]) =>
    [...keys, 'entry', 'exit'].every((key) => !(key in config))
  return (
    hasNo(root, 'on', 'always') &&
    root.states[root.config.initial as string]?.config.always === undefined &&
    Object.values<AnyStateNode>(root.states).every(
      (state) =>
        hasNo(state, 'states') && [...state.transitions.values(), state.always ?? []].flat().every(isPlain),
    )
  )
}

const pathOf = (value: StateValue): string =>
  typeof value === 'string'
    ? value
    : Object.entries(value).map(([key, inner]) => `${key}.${pathOf(inner!)}`)[0]!

function rulesOf({ meta }: AnyTransitionDefinition): readonly string[] {
  const rule = (meta as { readonly rule?: string | readonly string[] } | undefined)?.rule ?? []
  return typeof rule === 'string' ? [rule] : rule
}
