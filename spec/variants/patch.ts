/**
 * `patch` and `add` change the definition of a machine, and keep its guards and actions. Their errors list the names
 * that exist.
 */
import { createMachine, type AnyStateMachine, type AnyStateNode } from 'xstate'
import type { MachineAddition, MachinePatch, StateAddition, StatePatch } from './state-patch.js'
import { type Change, VariantError } from './variant.js'

type Fields = Readonly<Record<string, unknown>>

const stateKeys = 'initial context states on after always entry exit type description meta'.split(' ')
const transitionKeys = 'target guard actions reenter description meta'.split(' ')

/**
 * Returns a change that edits existing states and transitions. `null` removes a part.
 *
 * With a machine's type, `patch<typeof followerMachine>({ … })`, the compiler checks names, and whether an action can handle
 * its event. Names added by {@link bring} come second: `patch<typeof followerMachine, 'ackBatch'>`.
 * @throws VariantError when the change is applied, if a state, transition, key, guard or action doesn't exist
 * @throws Error when the change is applied, if a target doesn't exist, or an event has several transitions and no key such
 * as `'#1'` selects one
 * @example
 * ```js
 * import { sessionMachine } from 'zoospec/spec/session/session-machine'
 * import { patch } from 'zoospec/variant'
 *
 * const DISCONNECT = { target: 'closing', actions: ['detach', 'orderCloseSession'] }
 * const endWithConnection = patch({ states: { attached: { on: { DISCONNECT } } } })
 * const { attached } = endWithConnection(sessionMachine).states
 * console.log(attached.on.DISCONNECT[0].target[0].key) // closing
 * ```
 */
export function patch<Machine extends AnyStateMachine = never, Brought extends string = never>(
  change: [Machine] extends [never] ? StatePatch : MachinePatch<Machine, Brought>,
): Change {
  return (machine) => remade(machine, patchedState(machine, '', machine.config, fields(change)))
}

/**
 * Returns a change that adds states and transitions.
 *
 * Types are checked as in {@link patch}. New packets come third: `add<typeof leaderMachine, 'addAcks', 'ACKS'>`.
 * @throws VariantError when the change is applied, if a key, guard or action doesn't exist
 * @throws Error when the change is applied, if a target doesn't exist, or the state has the transition or key already
 * @example
 * ```js
 * import { sessionMachine } from 'zoospec/spec/session/session-machine'
 * import { add } from 'zoospec/variant'
 *
 * const CLOSE = { target: 'closing', actions: 'orderCloseSession' }
 * const closeEarly = add({ states: { opening: { on: { CLOSE } } } })
 * const { opening } = closeEarly(sessionMachine).states
 * console.log(opening.ownEvents.includes('CLOSE')) // true
 * ```
 */
export function add<
  Machine extends AnyStateMachine = never,
  Brought extends string = never,
  Sent extends string = never,
>(addition: [Machine] extends [never] ? StateAddition : MachineAddition<Machine, Brought, Sent>): Change {
  return (machine) => remade(machine, extendedState(machine, '', machine.config, fields(addition)))
}

function patchedState(machine: AnyStateMachine, path: string, config: Fields, change: Fields): Fields {
  const made: Record<string, unknown> = { ...config }
  for (const [key, value] of Object.entries(change)) {
    if (!stateKeys.includes(key))
      throw new VariantError(machine.id, 'key', key, `of ${place(path)}`, stateKeys)
    if (value === undefined) continue
    if (value === null) delete made[key]
    else if (key === 'states') {
      const subject = ['state', path === '' ? '' : `in ${path}`] as const
      made[key] = patchedEach(machine, subject, config[key], value, (state, patch, name) =>
        patchedState(machine, path === '' ? name : `${path}.${name}`, fields(state), fields(patch)),
      )
    } else if (key === 'on' || key === 'after') {
      const subject = [key === 'on' ? 'transition on' : 'transition after', `in ${place(path)}`] as const
      made[key] = patchedEach(machine, subject, config[key], value, (list, patch, event) =>
        patchedTransitions(machine, `${place(path)} on ${event}`, list, patch),
      )
    } else if (key === 'always') {
      made[key] = patchedTransitions(machine, `${place(path)} always`, config[key], value)
    } else if (key === 'context') made[key] = patchedContext(config[key], value)
    else if (key === 'meta') made[key] = merged(config[key], value)
    else made[key] = value
  }
  return made
}

/** Fields are merged into the context, also into one that a function makes of the input. */
function patchedContext(before: unknown, change: unknown): unknown {
  if (typeof before !== 'function' || !isPlain(change)) return merged(before, change)
  return (args: unknown) => merged(before(args), change)
}

function patchedEach(
  machine: AnyStateMachine,
  [what, where]: readonly [what: string, where: string],
  config: unknown,
  change: unknown,
  patched: (before: unknown, change: unknown, name: string) => unknown,
): Fields {
  const made: Record<string, unknown> = { ...fields(config) }
  for (const [name, value] of Object.entries(fields(change))) {
    if (!Object.hasOwn(made, name)) throw new VariantError(machine.id, what, name, where, Object.keys(made))
    if (value === null) delete made[name]
    else made[name] = patched(made[name], value, name)
  }
  return made
}

function patchedTransitions(machine: AnyStateMachine, at: string, config: unknown, change: unknown): unknown {
  if (typeof change === 'string' || Array.isArray(change)) return change
  const before = transitionList(config)
  const turns = before.map((_, turn) => `#${turn + 1}`)
  const given = Object.entries(fields(change))
  if (given.every(([key]) => key.startsWith('#'))) {
    const made: (Fields | null)[] = [...before]
    for (const [turn, value] of given) {
      const index = turns.indexOf(turn)
      if (index === -1) throw new VariantError(machine.id, 'transition', turn, `in ${at}`, turns)
      made[index] = value === null ? null : patchedTransition(machine, at, before[index] ?? {}, fields(value))
    }
    return made.filter((transition) => transition !== null)
  }
  // A patch without a key such as `#1` applies to the only transition that isn't marked `isException`.
  const usual = before.length === 1 ? before : before.filter((each) => !isException(each))
  if (usual.length !== 1)
    throw new Error(
      `machine ${machine.id}: ${at} has ${before.length} transitions; say which by its turn, as in { '#1': { … } }`,
    )
  return before.map((each) =>
    each === usual[0] ? patchedTransition(machine, at, each, fields(change)) : each,
  )
}

const isException = ({ meta }: Fields): boolean => fields(meta)['isException'] === true

function patchedTransition(machine: AnyStateMachine, at: string, config: Fields, change: Fields): Fields {
  const made: Record<string, unknown> = { ...config }
  for (const [key, value] of Object.entries(change)) {
    if (!transitionKeys.includes(key))
      throw new VariantError(machine.id, 'key', key, `of the transition ${at}`, transitionKeys)
    if (value === null) delete made[key]
    else if (value !== undefined) made[key] = key === 'meta' ? merged(config[key], value) : value
  }
  return made
}

function extendedState(machine: AnyStateMachine, path: string, config: Fields, addition: Fields): Fields {
  const made: Record<string, unknown> = { ...config }
  for (const [key, value] of Object.entries(addition)) {
    if (!stateKeys.includes(key))
      throw new VariantError(machine.id, 'key', key, `of ${place(path)}`, stateKeys)
    if (key === 'states') {
      const states: Record<string, unknown> = { ...fields(config[key]) }
      for (const [name, state] of Object.entries(fields(value))) {
        const inner = path === '' ? name : `${path}.${name}`
        states[name] = Object.hasOwn(states, name)
          ? extendedState(machine, inner, fields(states[name]), fields(state))
          : state
      }
      made[key] = states
    } else if (key === 'on') {
      const events = { ...fields(config[key]) }
      for (const [event, added] of Object.entries(fields(value))) {
        if (Object.hasOwn(events, event)) throw alreadyThere(machine, `${place(path)} on ${event}`)
        events[event] = added
      }
      made[key] = events
    } else {
      if (Object.hasOwn(config, key)) throw alreadyThere(machine, `${key} of ${place(path)}`)
      made[key] = value
    }
  }
  return made
}

function alreadyThere(machine: AnyStateMachine, what: string): Error {
  return new Error(`machine ${machine.id}: ${what} is there already; patch changes it, add does not`)
}

/** Makes a machine of a definition, with the implementations of another. */
function remade(machine: AnyStateMachine, config: Fields): AnyStateMachine {
  let made: AnyStateMachine
  try {
    made = createMachine(config, machine.implementations as Parameters<typeof createMachine>[1])
  } catch (error) {
    // xstate names the transition with an unknown target; this adds the states that exist.
    throw new Error(
      `machine ${machine.id}: ${(error as Error).message}\nits states are ${statePaths(machine.root).join(', ')}`,
      { cause: error },
    )
  }
  const before = namesIn(machine.root)
  const now = namesIn(made.root)
  for (const kind of ['guards', 'actions'] as const) {
    const known = Object.keys(machine.implementations[kind])
    for (const name of now[kind])
      if (!known.includes(name) && !before[kind].has(name))
        throw new VariantError(machine.id, kind.slice(0, -1), name, '', known)
  }
  return made
}

function namesIn(root: AnyStateNode): { guards: ReadonlySet<string>; actions: ReadonlySet<string> } {
  const guards = new Set<string>()
  const actions = new Set<string>()
  const note = (action: unknown): void => {
    const name = nameOf(action)
    if (name !== undefined && !name.startsWith('xstate.')) actions.add(name)
  }
  const visit = (node: AnyStateNode): void => {
    const lists = [...node.transitions.values(), node.always ?? []]
    for (const { guard, actions: does } of lists.flat()) {
      for (const name of guardNames(guard)) guards.add(name)
      does.forEach(note)
    }
    node.entry.forEach(note)
    node.exit.forEach(note)
    Object.values<AnyStateNode>(node.states).forEach(visit)
  }
  visit(root)
  return { guards, actions }
}

function guardNames(guard: unknown): string[] {
  if (typeof guard === 'function' && 'guards' in guard && Array.isArray(guard.guards))
    return guard.guards.flatMap(guardNames)
  const name = nameOf(guard)
  return name === undefined ? [] : [name]
}

function nameOf(named: unknown): string | undefined {
  if (typeof named === 'string') return named
  return typeof named === 'object' && named !== null && 'type' in named ? String(named.type) : undefined
}

function statePaths(node: AnyStateNode): string[] {
  return Object.values<AnyStateNode>(node.states).flatMap((inner) => [
    inner.path.join('.'),
    ...statePaths(inner),
  ])
}

/** The transitions of an event in a definition, each as an object. */
function transitionList(config: unknown): readonly Fields[] {
  const list: readonly unknown[] = config === undefined ? [] : Array.isArray(config) ? config : [config]
  return list.map((each) => (typeof each === 'string' ? { target: each } : fields(each)))
}

function merged(before: unknown, change: unknown): unknown {
  if (!isPlain(before) || !isPlain(change)) return change
  const made: Record<string, unknown> = { ...before }
  for (const [key, value] of Object.entries(change)) {
    if (value === null) delete made[key]
    else made[key] = merged(before[key], value)
  }
  return made
}

function isPlain(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
}

function fields(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {}
}

function place(path: string): string {
  return path === '' ? 'the machine' : path
}
