/** The keys that a compiled machine may have. Any other key is refused with its place and with what to write instead. */
import type { AnyStateNode } from 'xstate'
import { CompileError, isEnd, lineage, refuseOtherKeys, type Transition } from './structure.js'

const stateKeys = 'id type initial states on always entry exit description meta tags'.split(' ')
const machineKeys = [...stateKeys, 'context', 'version', 'types', 'schemas']
const transitionKeys = 'target guard actions reenter description meta'.split(' ')

/** Keys of xstate that nothing here runs. */
const instead: Readonly<Record<string, string>> = {
  after: 'time is an input, so write a transition on an event',
  invoke: "write the actor's states into this machine",
  onDone: 'give its target and actions to the transition that enters the final state',
  history: 'keep the last state in the context, and return to it by guards',
  output: 'assign the result to the context',
  route: 'write a transition on an event',
}

/** Refuses what needs a running actor: timers, children and history. It holds for machines that xstate steps, too. */
export function refuseActorFeatures(node: AnyStateNode): void {
  if (node.type === 'history') refuse(node, 'history states are not supported', instead['history']!)
  if (node.invoke.length > 0) refuse(node, '`invoke` is not supported', instead['invoke']!)
  if (node.after.length > 0) refuse(node, '`after` is not supported', instead['after']!)
}

/** Refuses a state, unless the compilers know all of its keys and forms. */
export function refuseUncompiled(node: AnyStateNode, mayHaveAlways = false): void {
  refuseActorFeatures(node)
  // A constant output and empty lists of timers and actors do nothing.
  const { output } = node.config
  const keys = {
    ...node.config,
    after: undefined,
    invoke: undefined,
    output: typeof output === 'function' ? output : undefined,
  }
  refuseOtherKeys(`${node.id}: the state`, keys, node.parent === undefined ? machineKeys : stateKeys, instead)
  refuseShape(node)
  if (!mayHaveAlways && hasAlways(node))
    refuse(node, '`always` transitions are not supported', 'give their guards to the transitions before them')
  for (const type of node.transitions.keys()) {
    if (type.startsWith('xstate.'))
      refuse(node, `\`${type}\` transitions are not supported`, 'write a transition on an event of your own')
    if (type.endsWith('.*'))
      refuse(node, `partial wildcards such as ${type} are not supported`, "name each event, or write '*'")
  }
  for (const transition of [...node.transitions.values(), node.always ?? []].flat())
    refuseTransition(node, transition)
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
  if (isObject)
    refuseOtherKeys(`${node.id}: \`initial\``, initial, ['target', 'description', 'meta'], {
      actions: 'use entry actions',
    })
  const first = isObject ? (initial as { readonly target?: unknown }).target : initial
  if (initial !== undefined && !Object.hasOwn(node.states, String(first)))
    refuse(
      node,
      `\`initial\` names ${String(first)}, which is no inner state`,
      'name one, or remove `initial`',
    )
  // xstate raises a done event there, which `'*'` takes and the guards of `always` see.
  if (
    type === 'final' &&
    !isEnd(node) &&
    lineage(node).some((at) => at.transitions.has('*') || hasAlways(at))
  )
    refuse(node, "an inner final state is not supported under `'*'` or `always`", "remove `type: 'final'`")
}

function refuseTransition(node: AnyStateNode, transition: Transition): void {
  const { eventType } = transition
  // xstate adds these keys to the written ones.
  const written = { ...transition, source: undefined, eventType: undefined, toJSON: undefined }
  refuseOtherKeys(`${node.id}: the transition on ${eventType || 'always'}`, written, transitionKeys, {
    cond: 'write `guard`',
    in: 'write `guard: stateIn(…)`',
    internal: 'write `reenter`',
  })
}

const hasAlways = ({ always = [] }: AnyStateNode): boolean => always.length > 0

function refuse({ id }: AnyStateNode, found: string, advice: string): never {
  throw new CompileError(`${id}: ${found}; ${advice}`)
}
