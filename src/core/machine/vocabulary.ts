/** Rejects the xstate features that the state machine compilers don't support. Each error names the location and an alternative. */
import type { AnyStateNode } from 'xstate'
import { CompileError, isEnd, lineage } from './structure.js'

/** The alternative to each unsupported key of xstate. */
const instead: Readonly<Record<string, string>> = {
  after: 'time is an input, so write a transition on an event',
  invoke: "write the actor's states into this machine",
  onDone: 'give its target and actions to the transition that enters the final state',
  history: 'keep the last state in the context, and return to it by guards',
  route: 'write a transition on an event',
}

/** Refuses features that need a running actor: timers, children and history. This applies to uncompiled machines too. */
export function refuseActorFeatures(node: AnyStateNode): void {
  if (node.type === 'history') refuse(node, 'history states are not supported', instead['history']!)
  if (node.invoke.length > 0) refuse(node, '`invoke` is not supported', instead['invoke']!)
  if (node.after.length > 0) refuse(node, '`after` is not supported', instead['after']!)
}

/** Refuses a state in which a compiled machine would behave differently from xstate. */
export function refuseUncompiled(node: AnyStateNode, mayHaveAlways = false): void {
  refuseActorFeatures(node)
  for (const key of ['onDone', 'route'] as const)
    if (node.config[key] !== undefined) refuse(node, `\`${key}\` is not supported`, instead[key]!)
  refuseShape(node)
  if (!mayHaveAlways && hasAlways(node))
    refuse(node, '`always` transitions are not supported', 'give their guards to the transitions before them')
  for (const type of node.transitions.keys()) {
    if (type.startsWith('xstate.'))
      refuse(node, `\`${type}\` transitions are not supported`, 'write a transition on an event of your own')
    if (type.endsWith('.*'))
      refuse(node, `partial wildcards such as ${type} are not supported`, "name each event, or write '*'")
  }
}

function refuseShape(node: AnyStateNode): void {
  const { type, config, parent } = node
  const hasStates = Object.keys(node.states).length > 0
  if (!['atomic', 'compound', 'final'].includes(type))
    refuse(
      node,
      `${type} states are not supported`,
      'keep one region as states, and the others in the context',
    )
  if (parent === undefined && !hasStates) refuse(node, 'the machine has no states', 'add one')
  if (hasStates !== (type === 'compound'))
    refuse(node, `the type ${type} doesn't fit the inner states`, 'remove `type`')
  if (parent !== undefined && /^#|[.\\]|^$/.test(node.key))
    refuse(node, 'the name of the state reads as a path or an id', 'use letters and digits')
  const initial: unknown = config.initial
  const isObject = typeof initial === 'object' && initial !== null
  if (isObject && 'actions' in initial && initial.actions !== undefined)
    refuse(node, '`actions` of `initial` are not supported', 'use entry actions')
  const first = isObject ? (initial as { readonly target?: unknown }).target : initial
  if (initial !== undefined && !Object.hasOwn(node.states, String(first)))
    refuse(
      node,
      `\`initial\` names ${String(first)}, which is no inner state`,
      'name one, or remove `initial`',
    )
  // Entering an inner final state makes xstate raise a done event, which `'*'` and `always` would react to. The compilers raise
  // none.
  if (
    type === 'final' &&
    !isEnd(node) &&
    lineage(node).some((at) => at.transitions.has('*') || hasAlways(at))
  )
    refuse(node, "an inner final state is not supported under `'*'` or `always`", "remove `type: 'final'`")
}

const hasAlways = ({ always = [] }: AnyStateNode): boolean => always.length > 0

function refuse({ id }: AnyStateNode, found: string, advice: string): never {
  throw new CompileError(`${id}: ${found}; ${advice}`)
}
