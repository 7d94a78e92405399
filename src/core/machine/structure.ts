/** Helpers that traverse xstate's state nodes, for the state machine compilers `compile.ts` and `compile-pure.ts`. */
import type { AnyStateNode, StateValue } from 'xstate'

/** An unsupported feature of a machine. */
export class CompileError extends Error {
  override readonly name = 'CompileError'
}

export type Transition = NonNullable<ReturnType<AnyStateNode['transitions']['get']>>[number]
export type Params = Record<string, unknown> | undefined

/**
 * `observer` sees each transition that any compiled machine takes, and `declined` each one whose guard is false. The model
 * tests measure their coverage with them.
 */
export const transitionWatch: Record<
  'observer' | 'declined',
  ((transition: Transition) => void) | undefined
> = {
  observer: undefined,
  declined: undefined,
}

/** How many `always` transitions may follow one event. More are taken for an endless loop. */
export const maxAlways = 100

/** A leaf state's path as xstate's nested value. */
export const stateValueOf = ([outer = '', ...inner]: readonly string[]): StateValue =>
  inner.length === 0 ? outer : { [outer]: stateValueOf(inner) }

/** A state, its parent, and so on to the root. */
export function lineage(node: AnyStateNode): AnyStateNode[] {
  const nodes: AnyStateNode[] = []
  for (let at: AnyStateNode | undefined = node; at !== undefined; at = at.parent) nodes.push(at)
  return nodes
}

/** Where entering a state ends: its initial state's initial state, and so on. */
export function descend(node: AnyStateNode): AnyStateNode {
  let at = node
  while (at.type === 'compound') {
    const next = at.initial.target?.[0]
    if (next === undefined) throw new CompileError(`${at.id} has no initial state`)
    at = next
  }
  return at
}

/** The actions of a machine's start: it enters each state down to its first leaf, and leaves them if it ends there. */
export const entryActionsOf = (first: AnyStateNode): readonly unknown[] => [
  ...lineage(first)
    .reverse()
    .flatMap((node) => node.entry),
  ...(isEnd(first) ? lineage(first).flatMap((node) => node.exit) : []),
]

/** Whether the machine ends in a state. */
export const isEnd = ({ type, path }: AnyStateNode): boolean => type === 'final' && path.length === 1

/** The states that have none inside, in order; `refuse` looks at every state on the way. */
export function leavesOf(node: AnyStateNode, refuse: (node: AnyStateNode) => void): AnyStateNode[] {
  refuse(node)
  const children = Object.values<AnyStateNode>(node.states)
  return children.length === 0 ? [node] : children.flatMap((child) => leavesOf(child, refuse))
}

/** The transitions of a leaf for an event type: its own before its parent's, exact before wildcard. */
export function transitionsOf(leaf: AnyStateNode, type: string): Transition[] {
  return lineage(leaf).flatMap((node) =>
    (type === '*' ? ['*'] : [type, '*']).flatMap((key) => node.transitions.get(key) ?? []),
  )
}

/** The target of a transition from a leaf state, and its actions: exit, transition, entry. */
export function resolveTransition(
  root: AnyStateNode,
  leaf: AnyStateNode,
  transition: Transition,
): { readonly after: AnyStateNode; readonly actions: readonly unknown[] } {
  const source: AnyStateNode = transition.source
  const targets: readonly AnyStateNode[] = transition.target ?? []
  if (targets.length > 1) {
    throw new CompileError(
      `${source.id}: a transition on ${transition.eventType} has several targets; name one`,
    )
  }
  const target = targets[0]
  if (target === root) {
    throw new CompileError(
      `${source.id}: a transition on ${transition.eventType} targets the whole machine; name a state`,
    )
  }
  const actions: unknown[] = [...transition.actions]
  if (target === undefined) return { after: leaf, actions }
  const after = descend(target)
  const domain = transitionDomain(source, target, transition.reenter)
  const kept = new Set(domain === undefined ? [] : lineage(domain))
  const left = lineage(leaf).filter((node) => !kept.has(node))
  const entered = lineage(after).filter((node) => !kept.has(node))
  actions.unshift(...left.flatMap((node) => node.exit))
  actions.push(...entered.reverse().flatMap((node) => node.entry))
  // xstate leaves every state when the machine ends.
  if (isEnd(after)) {
    actions.push(...lineage(after).flatMap((node) => node.exit))
  }
  return { after, actions }
}

/** The innermost state that a transition doesn't leave (SCXML's domain); undefined when it leaves the root too. */
function transitionDomain(
  source: AnyStateNode,
  target: AnyStateNode,
  reenter: boolean,
): AnyStateNode | undefined {
  const within = lineage(target)
  if (!reenter && within.includes(source)) return source
  const ancestors = within.slice(1)
  return lineage(source)
    .slice(1)
    .find((node) => ancestors.includes(node))
}

/** The rule ids in a transition's or a state's `meta`. */
export function rulesOf(meta: unknown): readonly string[] {
  if (typeof meta !== 'object' || meta === null || !('rule' in meta)) return []
  const { rule } = meta
  if (typeof rule === 'string') return rule.split(/[\s,]+/)
  return Array.isArray(rule) ? rule.filter((each): each is string => typeof each === 'string') : []
}
