/** Resolves a machine's guards and actions to functions as xstate does, for `compile.ts` and `compile-pure.ts`. It rejects other forms. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { CompileError, type Params, stateValueOf, type Transition } from './structure.js'

export interface Args {
  readonly context: unknown
  readonly event: unknown
}

export type Call = (args: Args, params: Params) => unknown

/** A guard or an action: `call(args, params)` runs it. */
export interface ResolvedFunction {
  readonly type: string
  readonly call: Call
  readonly params: Params
}

export interface ResolvedAction extends ResolvedFunction {
  /** Whether it is an `assign`, whose call returns the fields that change. */
  readonly assigns: boolean
}

/** xstate's `and`, `or`, `not` and `stateIn`. */
interface BuiltInGuard {
  check(snapshot: unknown, args: Args, guard: object): unknown
  readonly guards?: readonly unknown[]
}

/** Resolves a transition's guard for one active leaf state. With the state fixed, `stateIn` becomes a constant. */
export function guardOf(machine: AnyStateMachine, transition: Transition, leaf: AnyStateNode) {
  const at: string = transition.source.id
  const what = `${at}: a guard on ${transition.eventType || 'always'}`

  function resolve(guard: unknown, aliases: readonly string[]): ResolvedFunction {
    if (typeof guard === 'function')
      return { type: guard.name || 'inline', call: callOf(guard, aliases), params: undefined }
    const { type, params } = reference(guard, what)
    if (aliases.includes(type))
      throw new CompileError(`${at}: the guard ${type} names itself: ${[...aliases, type].join(', ')}`)
    const named: unknown = machine.implementations.guards[type]
    if (named === undefined) throw new CompileError(`${at}: no guard is named ${type}`)
    // A guard may be defined as another guard's name. That one gets the alias's params, not those of the transition.
    if (typeof named !== 'function') return { ...resolve(named, [...aliases, type]), type }
    return withParams(type, callOf(named, [...aliases, type]), params)
  }

  function callOf(guard: object, aliases: readonly string[]): Call {
    if (!('check' in guard)) return guard as Call
    const builtIn = guard as BuiltInGuard
    const snapshot = machine.resolveState({ value: stateValueOf(leaf.path), context: {} })
    if (Array.isArray(builtIn.guards)) {
      const operands = builtIn.guards.map((each) => resolve(each, aliases))
      const guards = operands.map(
        ({ type, call, params }) =>
          (args: Args) =>
            verdictOf(type, call(args, params)),
      )
      return (args) => builtIn.check(snapshot, args, { guards })
    }
    if (!('stateValue' in guard))
      throw new CompileError(`${what} has an unknown \`check\`; write a function, and, or, not or stateIn`)
    try {
      const isIn = builtIn.check(snapshot, { context: {}, event: {} }, guard)
      return () => isIn
    } catch (cause) {
      throw new CompileError(`${what}: stateIn must name a state: ${(cause as Error).message}`, { cause })
    }
  }

  return transition.guard === undefined ? undefined : resolve(transition.guard, [])
}

/** A guard's result. Throws a TypeError unless it is a boolean. */
export function verdictOf(guard: string | undefined, result: unknown): boolean {
  if (typeof result === 'boolean') return result
  throw new TypeError(`guard ${guard} gives ${formatResult(result)}, and not true or false`)
}

/** An invalid result: a promise from an async function, or nothing from one without `return`. */
export const formatResult = (value: unknown): string =>
  value instanceof Promise ? 'a promise' : value === undefined ? 'nothing' : JSON.stringify(value)

/** Alternatives to xstate's own actions. */
const instead: Readonly<Record<string, string>> = {
  raise: "add the raised event's actions to this transition, or write an `always` transition",
  enqueueActions: 'list the actions, with a guarded transition for each case',
  log: 'write a plain function',
}

export function actionsOf(
  machine: AnyStateMachine,
  actions: readonly unknown[],
  at: AnyStateNode,
): ResolvedAction[] {
  return actions.map((each) => {
    const { type, params } =
      typeof each === 'function'
        ? { type: builtInType(each) ?? (each.name || '(anonymous)'), params: undefined }
        : reference(each, `${at.id}: an action`)
    const action: unknown = typeof each === 'function' ? each : machine.implementations.actions[type]
    if (action === undefined) throw new CompileError(`${at.id}: no action is named ${type}`)
    if (typeof action !== 'function')
      throw new CompileError(`${at.id}: action ${type} is no function; write assign(…) or a plain function`)
    const kind = builtInType(action)?.replace('xstate.', '')
    if (kind === undefined) return { ...withParams(type, action as Call, params), assigns: false }
    if (kind === 'assign' && 'assignment' in action)
      return { ...withParams(type, compileAssignment(action.assignment), params), assigns: true }
    const advice =
      instead[kind] ?? 'a machine has no actors or timers here, so assign messages to the context'
    throw new CompileError(`${at.id}: action ${type} is xstate's ${kind}, which is not supported; ${advice}`)
  })
}

/** xstate's own actions carry a `resolve` for its interpreter. */
const builtInType = (action: object): string | undefined =>
  'resolve' in action ? String((action as { readonly type?: unknown }).type) : undefined

/** Normalizes both forms of `assign`, a function or an object of fields, to a function that returns the changed fields. */
function compileAssignment(assignment: unknown): Call {
  if (typeof assignment === 'function') return assignment as Call
  const fields = Object.entries(assignment as Record<string, unknown>)
  return (args, params) =>
    Object.fromEntries(
      fields.map(([key, value]) => [
        key,
        typeof value === 'function' ? (value as Call)(args, params) : value,
      ]),
    )
}

function withParams(type: string, call: Call, params: unknown): ResolvedFunction {
  if (typeof params !== 'function') return { type, call, params: params as Params }
  const compute = params as (args: Args) => Params
  return { type, call: (args) => call(args, compute(args)), params: undefined }
}

function reference(value: unknown, what: string): { readonly type: string; readonly params?: unknown } {
  if (typeof value === 'string' && value !== '') return { type: value }
  if (typeof value !== 'object' || value === null || !('type' in value) || typeof value.type !== 'string')
    throw new CompileError(`${what} is ${formatResult(value)}; write a name, { type, params } or a function`)
  return value as { readonly type: string }
}
