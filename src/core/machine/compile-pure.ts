/**
 * Compiles an xstate machine with `assign` actions to a pure function (state, context, event) to (state, context), for programs
 * that take millions of steps. Other actions are only reported by name. `test/core/machine` holds it equal to xstate's `transition`.
 */
import type { AnyStateMachine, AnyStateNode, ContextFrom, EventFrom } from 'xstate'
import {
  actionsOf,
  CompileError,
  descend,
  resolveTransition,
  guardOf,
  leavesOf,
  lineage,
  type Params,
  refuseUncompiled,
  rulesOf,
  type Transition,
  transitionsOf,
  transitionWatch,
  entryActionsOf,
  isEnd,
} from './structure.js'

/** The transition of the event, and the `always` transitions after it. */
export interface PureTransition {
  /** The leaf states before and after. */
  readonly from: string
  readonly to: string
  readonly eventType: string
  /** The guard of the first. */
  readonly guard: string | undefined
  /** The actions that ran, in order: exit, transition, entry. */
  readonly actions: readonly string[]
  readonly rules: readonly string[]
}

/** A state of the machine: a leaf state's dotted path, and the context. */
export interface PureState<Context> {
  readonly value: string
  readonly context: Context
}

export interface PureStep<Context> extends PureState<Context> {
  readonly transition: PureTransition
}

/** A machine as a pure function. */
export interface PureMachine<Context, Event extends { readonly type: string }> {
  readonly id: string
  /** The paths of all leaf states, in the machine's order. */
  readonly values: readonly string[]
  /** The first state, after its entry actions; they see the event `xstate.init`. */
  initial(context: Context): PureState<Context>
  /** The state after an event; null when no transition takes it. Throws a {@link CompileError} for a value that isn't a leaf. */
  step(value: string, context: Context, event: Event): PureStep<Context> | null
  /** Whether some transition takes the event. Runs guards, no actions. */
  can(value: string, context: Context, event: Event): boolean
  isFinal(value: string): boolean
}

interface Args {
  readonly context: unknown
  readonly event: unknown
}
type Assignment = (args: Args, params: Params) => object

interface Row extends PureTransition {
  readonly definition: Transition
  readonly check: ((args: Args, params: Params) => boolean) | undefined
  readonly checkParams: Params
  readonly run: readonly { readonly type: string; readonly assignment: Assignment; readonly params: Params }[]
}

interface Leaf {
  readonly on: ReadonlyMap<string, readonly Row[]>
  readonly others: readonly Row[]
  readonly always: readonly Row[]
  readonly isFinal: boolean
}

/** The current step, to name a guard or action that never returns. */
export const latest = { machine: '', value: '', event: '', name: '', calls: 0 }

/** How many `always` transitions may follow one event: more are a circle. */
const mostAlways = 100

/**
 * Compiles a machine. Throws a {@link CompileError} that names an unsupported feature. @param watch called for each
 * transition, as the machine defines it
 */
export function compilePure<Machine extends AnyStateMachine>(
  machine: Machine,
  watch = (taken: Transition): void => transitionWatch.observer?.(taken),
): PureMachine<ContextFrom<Machine>, EventFrom<Machine>> {
  type Context = ContextFrom<Machine>
  type Event = EventFrom<Machine>
  const nodes = leavesOf(machine.root, (node) => refuseUncompiled(node, true))
  const leaves = new Map(nodes.map((node) => [pathOf(node), compileLeaf(machine, node)]))
  const first = descend(machine.root)
  const entering = running(machine, entryActionsOf(first), first)

  function leafAt(value: string): Leaf {
    const leaf = leaves.get(value)
    if (leaf === undefined) {
      throw new CompileError(
        `${machine.id} has no leaf state ${value}; it has ${[...leaves.keys()].join(', ')}`,
      )
    }
    return leaf
  }

  function select(value: string, context: Context, event: { readonly type: string }): Row | undefined {
    const leaf = leafAt(value)
    if (leaf.isFinal) return undefined
    latest.machine = machine.id
    latest.value = value
    latest.event = event.type
    return (
      enabled(leaf.on.get(event.type) ?? leaf.others, context, event) ?? enabled(leaf.always, context, event)
    )
  }

  return {
    id: machine.id,
    values: [...leaves.keys()],
    initial(context) {
      const event = { type: 'xstate.init' }
      let value = pathOf(first)
      let after: unknown = assigned(entering.run, context, event)
      for (let turns = 0; ; turns++) {
        const row = enabled(leafAt(value).always, after, event)
        if (row === undefined) return { value, context: after as Context }
        if (turns === mostAlways) throw new CompileError(`${machine.id}: \`always\` goes round at ${value}`)
        after = assigned(row.run, after, event)
        value = row.to
      }
    },
    step(value, context, event) {
      const row = select(value, context, event)
      if (row === undefined) return null
      watch(row.definition)
      let after: unknown = assigned(row.run, context, event)
      let transition: PureTransition = row
      for (let turns = 0; ; turns++) {
        const leaf = leafAt(transition.to)
        const next = leaf.isFinal ? undefined : enabled(leaf.always, after, event)
        if (next === undefined) break
        if (turns === mostAlways)
          throw new CompileError(`${machine.id}: \`always\` goes round at ${next.from}`)
        watch(next.definition)
        after = assigned(next.run, after, event)
        transition = followedBy(transition, next)
      }
      return { value: transition.to, context: after as Context, transition }
    },
    can: (value, context, event: Event) => select(value, context, event) !== undefined,
    isFinal: (value) => leafAt(value).isFinal,
  }
}

/** The first transition whose guard holds. */
function enabled(rows: readonly Row[], context: unknown, event: unknown): Row | undefined {
  for (const row of rows) {
    if (row.check === undefined) return row
    latest.name = row.guard ?? ''
    latest.calls++
    const holds: unknown = row.check({ context, event }, row.checkParams)
    if (holds === true) return row
    if (holds !== false)
      throw new TypeError(`guard ${row.guard} gives ${named(holds)}, and not true or false`)
  }
  return undefined
}

/** An invalid result of a guard: a promise from an async one, or nothing from one without `return`. */
const named = (value: unknown): string =>
  value instanceof Promise ? 'a promise' : value === undefined ? 'nothing' : JSON.stringify(value)

/** The context after some assignments, each applied to the result of the earlier ones. */
function assigned(run: Row['run'], context: unknown, event: unknown): unknown {
  let after = context
  for (const { type, assignment, params } of run) {
    latest.name = type
    latest.calls++
    const fields: unknown = assignment({ context: after, event }, params)
    if (typeof fields !== 'object' || fields === null || fields instanceof Promise)
      throw new TypeError(`an action gives ${named(fields)}, and not the fields that change`)
    after = { ...(after as object), ...fields }
  }
  return after
}

function followedBy(one: PureTransition, next: PureTransition): PureTransition {
  const { from, eventType, guard } = one
  const actions = [...one.actions, ...next.actions]
  return { from, to: next.to, eventType, guard, actions, rules: [...one.rules, ...next.rules] }
}

function compileLeaf(machine: AnyStateMachine, leaf: AnyStateNode): Leaf {
  const rows = (transitions: readonly Transition[]) =>
    transitions.map((transition) => compileRow(machine, leaf, transition))
  const types = new Set(lineage(leaf).flatMap((node) => [...node.transitions.keys()]))
  types.delete('*')
  return {
    on: new Map([...types].map((type) => [type, rows(transitionsOf(leaf, type))])),
    others: rows(transitionsOf(leaf, '*')),
    always: rows(lineage(leaf).flatMap((node) => node.always ?? [])),
    isFinal: isEnd(leaf),
  }
}

function compileRow(machine: AnyStateMachine, leaf: AnyStateNode, transition: Transition): Row {
  const { after, actions } = resolveTransition(machine.root, leaf, transition)
  const guard = guardOf(machine, transition)
  return {
    definition: transition,
    from: pathOf(leaf),
    to: pathOf(after),
    eventType: transition.eventType,
    guard: guard?.type,
    rules: rulesOf(transition.meta),
    check: guard?.check as Row['check'],
    checkParams: guard?.params,
    ...running(machine, actions, transition.source),
  }
}

/** The actions by name, and those that run. */
function running(
  machine: AnyStateMachine,
  actions: readonly unknown[],
  at: AnyStateNode,
): { actions: string[]; run: { type: string; assignment: Assignment; params: Params }[] } {
  const found = actionsOf(machine, actions, at)
  const run = found.flatMap(({ type, params, action }) => {
    if (!('resolve' in action)) return [] // only a name, implemented elsewhere
    if (!('assignment' in action)) {
      throw new CompileError(
        `${at.id}: action ${type} is not an assign, and xstate's others are not compiled`,
      )
    }
    return [{ type, assignment: compileAssignment(action.assignment), params }]
  })
  return { actions: found.map(({ type }) => type), run }
}

/** An assignment in its one form: a function to the fields that change. */
function compileAssignment(assignment: unknown): Assignment {
  if (typeof assignment === 'function') return assignment as Assignment
  const fields = Object.entries(assignment as Record<string, unknown>)
  return (args, params) =>
    Object.fromEntries(
      fields.map(([key, value]) => [
        key,
        typeof value === 'function'
          ? (value as (args: Args, params: Params) => unknown)(args, params)
          : value,
      ]),
    )
}

function pathOf(node: AnyStateNode): string {
  return node.path.join('.')
}
