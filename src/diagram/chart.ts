/** The intermediate form of all state diagrams (a "chart"): an xstate machine's states and transitions as plain data, in the machine's order. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { rulesOf } from '../core/machine/compile.js'

/** A machine's content for a diagram. */
export interface Chart {
  readonly id: string
  readonly root: ChartState
}

export interface ChartState {
  /** Dotted path below the machine; empty for the machine itself. */
  readonly path: string
  readonly name: string
  /** What it means to be in the state, in plain words; for the machine itself, the title of its full diagram. */
  readonly description?: string | undefined
  readonly kind: 'atomic' | 'compound' | 'parallel' | 'final' | 'history'
  /** Path of the initial state. */
  readonly initial: string | undefined
  readonly entry: readonly string[]
  readonly exit: readonly string[]
  readonly rules: readonly string[]
  readonly transitions: readonly ChartTransition[]
  readonly states: readonly ChartState[]
}

export interface ChartTransition {
  readonly source: string
  /** Absent if the transition doesn't leave the state. */
  readonly target: string | undefined
  /** As text: `after 100 ms`, `any other event`, `at once`. */
  readonly event: string
  readonly guard: string | undefined
  /** Its position, from 1, among the state's transitions for the event; absent if it is the only one. */
  readonly turn: number | undefined
  readonly actions: readonly string[]
  readonly rules: readonly string[]
  /** The ids of the clauses of its first rule that `meta.clause` names. */
  readonly clauses?: readonly string[]
  /** For a transition without a rule, such as one that only dispatches a request: the rule by which its target ends. */
  readonly nextRule?: string | undefined
  /** Its phrase on a full diagram. */
  readonly description?: string | undefined
  /** Its label on an overview, which shows only the transitions that have one. */
  readonly brief?: string | undefined
  readonly way?: Way | undefined
  /** What its event carries, if that is a packet on a full diagram. */
  readonly carries?: string | undefined
}

/** A transition's `meta.way`: part of the normal course, or a failure. All others are also possible. */
export type Way = 'normal' | 'error'

/** Reads a machine's chart. */
export function chartOf(machine: AnyStateMachine): Chart {
  return { id: machine.id, root: stateOf(machine.root) }
}

/** A state and all its substates, outermost first. */
export function allStates(state: ChartState): ChartState[] {
  return [state, ...state.states.flatMap(allStates)]
}

/** Every transition, in the machine's order. */
export function allTransitions(chart: Chart): ChartTransition[] {
  return allStates(chart.root).flatMap(({ transitions }) => transitions)
}

function stateOf(node: AnyStateNode): ChartState {
  const invoked = node.invoke.map(({ src }) => `invoke ${typeof src === 'string' ? src : 'actor'}`)
  return {
    path: node.path.join('.'),
    name: node.path.at(-1) ?? node.id,
    description: node.description,
    kind: node.type,
    initial: node.type === 'compound' ? pathOf(node.initial.target?.[0]) : undefined,
    entry: [...node.entry.map((action) => actionName(action)), ...invoked],
    exit: node.exit.map((action) => actionName(action)),
    rules: rulesOf(node.meta),
    transitions: transitionsOf(node),
    states: Object.values<AnyStateNode>(node.states).map(stateOf),
  }
}

function transitionsOf(node: AnyStateNode): ChartTransition[] {
  const lists = [...node.transitions.values(), node.always ?? []]
  return lists.flatMap((list) =>
    list.map((transition, at) => ({
      source: node.path.join('.'),
      target: pathOf(transition.target?.[0]),
      event: eventName(transition.eventType),
      guard: transition.guard === undefined ? undefined : guardName(transition.guard),
      turn: list.length > 1 ? at + 1 : undefined,
      actions: transition.actions.map((action) => actionName(action, rulesOf(transition.meta))),
      rules: rulesOf(transition.meta),
      clauses: clausesOf(transition.meta),
      nextRule: rulesOf(transition.meta).length === 0 ? findLastRule(transition.target?.[0]) : undefined,
      description: transition.description,
      brief: (transition.meta as Pick<ChartTransition, 'brief'> | undefined)?.brief,
      way: (transition.meta as Pick<ChartTransition, 'way'> | undefined)?.way,
      carries: (transition.meta as Pick<ChartTransition, 'carries'> | undefined)?.carries,
    })),
  )
}

function clausesOf(meta: unknown): readonly string[] {
  const { clause = [] } = (meta ?? {}) as { clause?: string | readonly string[] }
  return [clause].flat().map((letter) => rulesOf(meta)[0]! + letter)
}

/** The rule of the last eventless transition within a state, which is taken if no check fails. */
function findLastRule(node: AnyStateNode | undefined): string | undefined {
  if (node === undefined) return undefined
  return [
    ...Object.values<AnyStateNode>(node.states).map(findLastRule),
    ...(node.always ?? []).map(({ meta }) => rulesOf(meta)[0]),
  ].findLast((rule) => rule !== undefined)
}

function pathOf(node: AnyStateNode | undefined): string | undefined {
  return node?.path.join('.')
}

function eventName(type: string): string {
  if (type === '') return 'at once'
  if (type === '*') return 'any other event'
  const delay = /^xstate\.after\.([^.]+)\./.exec(type)?.[1]
  if (delay !== undefined) return /^\d+$/.test(delay) ? `after ${delay} ms` : `after ${delay}`
  if (type.startsWith('xstate.done.')) return 'done'
  if (type.startsWith('xstate.error.')) return 'error'
  return type
}

/** A guard as text, with `and`, `or` and `not`. */
export function guardName(guard: unknown): string {
  if (typeof guard === 'string') return guard
  const inner: readonly unknown[] =
    hasField(guard, 'guards') && Array.isArray(guard.guards) ? guard.guards : []
  if (typeof guard === 'function') {
    if (guard.name === 'not') return `not ${guardName(inner[0])}`
    if (guard.name === 'and' || guard.name === 'or') return inner.map(guardName).join(` ${guard.name} `)
    return guard.name || 'condition'
  }
  if (hasField(guard, 'type') && typeof guard.type === 'string') return guard.type + formatParams(guard)
  return 'condition'
}

/** An action as text; xstate's own actions are named by their effect. Parameters in `known` are left out. */
export function actionName(action: unknown, known: readonly string[] = []): string {
  if (typeof action === 'string') return action
  if (hasField(action, 'type') && typeof action.type === 'string') {
    if (action.type === 'xstate.raise' && hasField(action, 'event') && hasField(action.event, 'type'))
      return `raise ${String(action.event.type)}`
    return action.type.replace(/^xstate\./, '') + formatParams(action, known)
  }
  return typeof action === 'function' && action.name !== '' ? action.name : 'action'
}

function formatParams(of: object, known: readonly string[] = []): string {
  if (!hasField(of, 'params') || typeof of.params !== 'object' || of.params === null) return ''
  const told = Object.values(of.params)
    .map(String)
    .filter((value) => !known.includes(value))
  return told.length === 0 ? '' : `(${told.join(', ')})`
}

function hasField<Name extends string>(value: unknown, name: Name): value is Record<Name, unknown> {
  return (typeof value === 'object' || typeof value === 'function') && value !== null && name in value
}
