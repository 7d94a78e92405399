/**
 * Compiles an xstate machine with `assign` actions to a pure function (state, context, event) to (state, context), for programs
 * that take millions of steps. `test/core/machine` holds it equal to xstate's `transition`.
 */
import type { AnyStateMachine, AnyStateNode, ContextFrom, EventFrom } from 'xstate'
import { actionsOf, type Call, formatResult, guardOf, type ResolvedAction, verdictOf } from './functions.js'
import {
  CompileError,
  descend,
  resolveTransition,
  leavesOf,
  lineage,
  type Params,
  rulesOf,
  type Transition,
  transitionsOf,
  transitionWatch,
  maxAlways,
  entryActionsOf,
  isEnd,
} from './structure.js'
import { refuseUncompiled } from './vocabulary.js'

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
  /** The first state, after its entry actions; they see the event `xstate.init`, with the input. */
  initial(context: Context, input?: unknown): PureState<Context>
  /** The state after an event; null when no transition takes it. Throws a {@link CompileError} for a value that isn't a leaf. */
  step(value: string, context: Context, event: Event): PureStep<Context> | null
  /** Whether some transition takes the event, other than a `'*'` that does nothing. Runs guards, no actions. */
  can(value: string, context: Context, event: Event): boolean
  isFinal(value: string): boolean
  /** The types of the events on which a leaf state, or a state around it, has transitions. */
  eventsIn(value: string): readonly string[]
}

interface Row extends PureTransition {
  readonly definition: Transition
  readonly check: Call | undefined
  readonly checkParams: Params
  readonly run: readonly ResolvedAction[]
  /** Whether state and context stay. xstate looks for no more `always` transitions after such a one. */
  readonly stays: boolean
  /** Whether it is a `'*'` without target and actions. */
  readonly ignores: boolean
}

interface Leaf {
  readonly on: ReadonlyMap<string, readonly Row[]>
  readonly others: readonly Row[]
  readonly always: readonly Row[]
  readonly isFinal: boolean
}

/** The current step, to name a guard or action that never returns. */
export const latest = { machine: '', value: '', event: '', name: '', calls: 0 }

function noActor(): never {
  throw new CompileError('self, system and spawn are not supported; assign messages to the context')
}

/** The arguments of an action. xstate's others are on the prototype, where they cost nothing. */
class ActionArgs {
  readonly context: unknown
  readonly event: unknown
  constructor(context: unknown, event: unknown) {
    this.context = context
    this.event = event
  }
}
const absentActor = new Proxy({}, { get: noActor })
Object.assign(ActionArgs.prototype, { self: absentActor, system: absentActor, spawn: noActor })

/** The context that a machine's definition makes of an input, before any entry action. */
export function firstContext<Machine extends AnyStateMachine>(
  machine: Machine,
  input: unknown,
): ContextFrom<Machine> {
  const { context = {} } = machine.config
  if (typeof context !== 'function') return context as ContextFrom<Machine>
  return { ...context({ input, self: absentActor, spawn: noActor }) }
}

/**
 * Compiles a machine. Throws a {@link CompileError} that names an unsupported feature. @param watch called for each
 * transition, as the machine defines it
 * @param plainActions whether actions other than `assign` are called, or only named in a step
 */
export function compilePure<Machine extends AnyStateMachine>(
  machine: Machine,
  watch = (taken: Transition): void => transitionWatch.observer?.(taken),
  plainActions: 'called' | 'named' = 'called',
): PureMachine<ContextFrom<Machine>, EventFrom<Machine>> {
  type Context = ContextFrom<Machine>
  type Event = EventFrom<Machine>
  const nodes = leavesOf(machine.root, (node) => {
    refuseUncompiled(node, true)
    actionsOf(machine, [...node.entry, ...node.exit], node)
  })
  const leaves = new Map(nodes.map((node) => [pathOf(node), compileLeaf(machine, node)]))
  const first = descend(machine.root)
  const entering = running(machine, entryActionsOf(first), first)
  const callsPlain = plainActions === 'called'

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
    initial(context, input) {
      const event = { type: 'xstate.init', input }
      let value = pathOf(first)
      let after: unknown = assigned(entering.run, context, event, callsPlain)
      for (let turns = 0; ; turns++) {
        const row = enabled(leafAt(value).always, after, event)
        if (row === undefined) break
        if (turns === maxAlways) throw new CompileError(`${machine.id}: \`always\` goes round at ${value}`)
        after = assigned(row.run, after, event, callsPlain)
        value = row.to
        if (row.stays) break
      }
      return { value, context: after as Context }
    },
    step(value, context, event) {
      const row = select(value, context, event)
      if (row === undefined) return null
      watch(row.definition)
      let after: unknown = assigned(row.run, context, event, callsPlain)
      let transition: PureTransition = row
      for (let turns = 0, last = row; last.eventType !== '' || !last.stays; turns++) {
        const next = enabled(leafAt(transition.to).always, after, event)
        if (next === undefined) break
        if (turns === maxAlways)
          throw new CompileError(`${machine.id}: \`always\` goes round at ${next.from}`)
        watch(next.definition)
        after = assigned(next.run, after, event, callsPlain)
        transition = followedBy(transition, next)
        last = next
      }
      return { value: transition.to, context: after as Context, transition }
    },
    can(value, context, event: Event) {
      const row = select(value, context, event)
      return (
        row !== undefined && (!row.ignores || enabled(leafAt(value).always, context, event) !== undefined)
      )
    },
    isFinal: (value) => leafAt(value).isFinal,
    eventsIn: (value) => [...leafAt(value).on.keys()],
  }
}

/** The first transition whose guard holds. */
function enabled(rows: readonly Row[], context: unknown, event: unknown): Row | undefined {
  for (const row of rows) {
    if (row.check === undefined) return row
    latest.name = row.guard ?? ''
    latest.calls++
    if (verdictOf(row.guard, row.check({ context, event }, row.checkParams))) return row
    transitionWatch.declined?.(row.definition)
  }
  return undefined
}

/** The context after some actions. Each sees the result of the assignments before it. */
function assigned(run: Row['run'], context: unknown, event: unknown, callsPlain: boolean): unknown {
  let after = context
  for (const { type, call, params, assigns } of run) {
    if (!assigns && !callsPlain) continue
    latest.name = type
    latest.calls++
    const fields = call(new ActionArgs(after, event), params)
    if (!assigns) continue
    if (typeof fields !== 'object' || fields === null || fields instanceof Promise)
      throw new TypeError(`an action gives ${formatResult(fields)}, but must return the changed fields`)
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
    always: isEnd(leaf) ? [] : rows(lineage(leaf).flatMap((node) => node.always ?? [])),
    isFinal: isEnd(leaf),
  }
}

function compileRow(machine: AnyStateMachine, leaf: AnyStateNode, transition: Transition): Row {
  const { after, actions } = resolveTransition(machine.root, leaf, transition)
  const guard = guardOf(machine, transition, leaf)
  const does = running(machine, actions, transition.source)
  return {
    definition: transition,
    from: pathOf(leaf),
    to: pathOf(after),
    eventType: transition.eventType,
    guard: guard?.type,
    rules: rulesOf(transition.meta),
    check: guard?.call,
    checkParams: guard?.params,
    ...does,
    stays: after === leaf && !does.run.some(({ assigns }) => assigns),
    ignores: transition.eventType === '*' && transition.target === undefined && actions.length === 0,
  }
}

/** The actions by name, and as functions. */
function running(machine: AnyStateMachine, actions: readonly unknown[], at: AnyStateNode) {
  const run = actionsOf(machine, actions, at)
  return { actions: run.map(({ type }) => type), run }
}

function pathOf(node: AnyStateNode): string {
  return node.path.join('.')
}
