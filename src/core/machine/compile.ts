/**
 * Compiles an xstate machine to a table lookup, so that the machine in the diagrams is the one that runs. It supports nested
 * states, guards, plain actions, entry, exit and `always`. `test/core/machine` checks that it behaves as xstate does, and
 * `on-actors.ts` can replace its steps with xstate's own.
 */
import type { AnyStateMachine, AnyStateNode, ContextFrom, EventFrom } from 'xstate'
import { actionsOf, guardOf } from './functions.js'
import { fromInput, type Owned } from './methods-of.js'
import { type Engine, engineOfProcess, stepOnActors } from './on-actors.js'
import {
  CompileError,
  descend,
  resolveTransition,
  leavesOf,
  lineage,
  maxAlways,
  type Params,
  type Transition,
  transitionsOf,
  transitionWatch,
  entryActionsOf,
  isEnd,
} from './structure.js'
import { refuseUncompiled } from './vocabulary.js'

export { CompileError, rulesOf } from './structure.js'

/** A state of a compiled machine: a small number, to be kept wherever the implementation keeps its state. */
export type StateNumber = number

/** A machine as a plain step. `context` is the implementation's own object, which actions change in place. */
export interface CompiledMachine<Context, Event extends { readonly type: string }> {
  readonly id: string
  readonly initial: StateNumber
  /** Runs the initial states' entry actions. */
  start(context: Context, event: Event): StateNumber
  /** The state after an event; the same state when none of its transitions speak of the event. */
  step(state: StateNumber, context: Context, event: Event): StateNumber
  /** Whether some transition would be taken. Runs guards, no actions. */
  can(state: StateNumber, context: Context, event: Event): boolean
  /** The state's path, such as `open.connected`. */
  stateName(state: StateNumber): string
  /** The number of a leaf state's path. Throws a {@link CompileError} for one that doesn't exist. */
  stateOf(name: string): StateNumber
  /** Whether a state is the named one or inside it. */
  matches(state: StateNumber, name: string): boolean
  /** Whether the machine has ended. */
  isFinal(state: StateNumber): boolean
}

/** The object that a compiled machine works on: the machine's input if it is an owner (`methods-of.ts`), or else its context. */
type OwnerOf<Machine extends AnyStateMachine> =
  ContextFrom<Machine> extends Owned<infer Owner> ? Owner : ContextFrom<Machine>

/** The handling of one event by a compiled machine. */
export interface WatchedStep {
  readonly machine: string
  readonly from: string
  to: string
  /** The event's transition and the `always` transitions after it; empty if the event was ignored. */
  readonly transitions: Transition[]
}

/**
 * `zoospec shell` listens to the steps of all compiled machines. It gets each step before the actions run, so a step comes before
 * those that it causes. `to` and `transitions` are filled in afterwards.
 */
export const stepWatch: { listener: ((step: WatchedStep) => void) | undefined } = { listener: undefined }

/** Runs a guard or an action. */
type Call = (context: object, event: unknown) => unknown

interface Row {
  readonly definition: Transition
  readonly check: Call | undefined
  readonly run: readonly Call[]
  readonly target: StateNumber
}

/** The latest compilation of each machine. A test replaces its steps, to check that every target matters. */
export const compiledMachines = new WeakMap<AnyStateMachine, object>()

/** Compiles a machine. Throws a {@link CompileError} that names an unsupported feature. */
export function compile<Machine extends AnyStateMachine>(
  machine: Machine,
  engine: Engine = engineOfProcess,
): CompiledMachine<OwnerOf<Machine>, EventFrom<Machine>> {
  const leaves = leavesOf(machine.root, (node) => refuseUncompiled(node, /* mayHaveAlways */ true))
  const numbers = new Map(leaves.map((leaf, number) => [leaf, number]))
  const names = leaves.map((leaf) => leaf.path.join('.'))
  const byName = new Map(names.map((name, number) => [name, number]))
  const eventTypes = new Set(
    leaves.flatMap((leaf) => lineage(leaf)).flatMap((node) => [...node.transitions.keys()]),
  )

  // For each event type, and for any other event, the transitions to try in each state, in xstate's order.
  const tables = new Map<string, (readonly Row[])[]>()
  for (const type of eventTypes)
    tables.set(
      type,
      leaves.map((leaf) =>
        transitionsOf(leaf, type).map((transition) => compileTransition(machine, leaf, transition, numbers)),
      ),
    )
  const others = tables.get('*') ?? leaves.map(() => [])
  tables.delete('*')
  const eventless = leaves.map((leaf) =>
    (isEnd(leaf) ? [] : lineage(leaf))
      .flatMap((node) => node.always ?? [])
      .map((transition) => compileTransition(machine, leaf, transition, numbers)),
  )

  const initialLeaf = descend(machine.root)
  const initial = numberOf(numbers, initialLeaf)
  const entering = actionCalls(machine, entryActionsOf(initialLeaf), initialLeaf)
  const finals = leaves.map(isEnd)

  function select(state: StateNumber, context: object, event: { readonly type: string }): Row | undefined {
    const rows = (tables.get(event.type) ?? others)[state]
    if (rows === undefined || finals[state]) return undefined
    return findEnabled(rows, context, event) ?? findEnabled(eventless[state]!, context, event)
  }

  /** Takes a transition, and then `always` transitions until none is enabled or one stays in its state. */
  function take(
    first: Row | undefined,
    from: StateNumber,
    context: object,
    event: unknown,
    taken?: Transition[],
  ) {
    let state = from
    for (let row = first, turns = 0; row !== undefined; turns++) {
      if (turns > maxAlways) throw new CompileError(`${machine.id}: \`always\` goes round at ${names[state]}`)
      for (const call of row.run) call(context, event)
      transitionWatch.observer?.(row.definition)
      taken?.push(row.definition)
      if (row.target === state && row.definition.eventType === '') break
      state = row.target
      row = findEnabled(eventless[state]!, context, event)
    }
    return state
  }

  const run: ReturnType<typeof stepOnActors> =
    engine === 'xstate'
      ? stepOnActors(machine, leaves, contextBuilder(machine))
      : (state, context, event, taken) => take(select(state, context, event), state, context, event, taken)

  const compiled: CompiledMachine<object, { readonly type: string }> = {
    id: machine.id,
    initial,
    start(context, event) {
      for (const call of entering) call(context, event)
      return take(findEnabled(eventless[initial]!, context, event), initial, context, event)
    },
    step(state, context, event) {
      if (stepWatch.listener === undefined) return run(state, context, event)
      const step: WatchedStep = {
        machine: machine.id,
        from: names[state]!,
        to: names[state]!,
        transitions: [],
      }
      stepWatch.listener(step)
      const after = run(state, context, event, step.transitions)
      step.to = names[after]!
      return after
    },
    can: (state, context, event) => select(state, context, event) !== undefined,
    stateName(state) {
      const name = names[state]
      if (name === undefined) throw new CompileError(`${machine.id} has no state number ${state}`)
      return name
    },
    stateOf(name) {
      const number = byName.get(name)
      if (number === undefined) {
        throw new CompileError(`${machine.id} has no leaf state ${name}; it has ${names.join(', ')}`)
      }
      return number
    },
    matches(state, name) {
      const own = names[state] ?? ''
      return own === name || own.startsWith(`${name}.`)
    },
    isFinal: (state) => finals[state] === true,
  }
  compiledMachines.set(machine, compiled)
  return compiled as CompiledMachine<OwnerOf<Machine>, EventFrom<Machine>>
}

/** The first transition whose guard holds. */
function findEnabled(rows: readonly Row[], context: object, event: unknown): Row | undefined {
  for (const row of rows) {
    if (row.check === undefined || row.check(context, event)) return row
    transitionWatch.declined?.(row.definition)
  }
  return undefined
}

/** Turns the object that a compiled machine works on into the context that its xstate functions expect. */
function contextBuilder(machine: AnyStateMachine): (object: object) => object {
  return machine.config.context === fromInput ? (input) => fromInput({ input }) : (context) => context
}

function compileTransition(
  machine: AnyStateMachine,
  leaf: AnyStateNode,
  transition: Transition,
  numbers: ReadonlyMap<AnyStateNode, StateNumber>,
): Row {
  const { after, actions } = resolveTransition(machine.root, leaf, transition)
  const guard = guardOf(machine, transition, leaf)
  return {
    definition: transition,
    check: guard && bindCall(machine, guard.call as XstateFunction, guard.params),
    run: actionCalls(machine, actions, transition.source),
    target: numberOf(numbers, after),
  }
}

function actionCalls(machine: AnyStateMachine, actions: readonly unknown[], at: AnyStateNode): Call[] {
  return actionsOf(machine, actions, at).map(({ type, params, call, assigns }) => {
    if (assigns) {
      throw new CompileError(
        `${at.id}: action ${type} is one of xstate's own; implementation actions change the context in place`,
      )
    }
    return bindCall(machine, call as XstateFunction, params)
  })
}

/** A guard or an action in xstate's form. `method`: the owner's method that it calls (`setupMethods`). */
interface XstateFunction {
  (args: { readonly context: object; readonly event: unknown }, params: Params): unknown
  readonly method?: string
}

/** Finds a method once for each class of contexts: a lookup by name in each call would slow down every request. */
function bindCall(machine: AnyStateMachine, given: XstateFunction, params: Params): Call {
  const { method: name } = given
  const buildContext = contextBuilder(machine)
  if (name === undefined) return (context, event) => given({ context: buildContext(context), event }, params)
  let known: unknown
  let method: (this: object, event: unknown) => unknown
  return (context, event) => {
    if (context.constructor !== known || known === Object) {
      known = context.constructor
      method = (context as Readonly<Record<string, typeof method>>)[name]!
    }
    return method.call(context, event)
  }
}

function numberOf(numbers: ReadonlyMap<AnyStateNode, StateNumber>, node: AnyStateNode): StateNumber {
  const number = numbers.get(node)
  if (number === undefined) throw new CompileError(`${node.id} is not a leaf state of its machine`)
  return number
}
