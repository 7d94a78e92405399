/** Backward compatibility for variants (users' patches of the spec's machines) that use the old name of a state or an action. */
import { type AnyStateMachine, createMachine } from 'xstate'

type Change = (machine: AnyStateMachine) => AnyStateMachine
type Names = Readonly<Record<string, string>>

/** Today's names of actions, by machine and earlier name. */
const renamedActions: Readonly<Record<string, Names>> = {
  tree: { look: 'keepRequest' },
}

/** The earlier names of top-level states, by machine and today's name. */
const earlierStates = {
  permission: {
    checkingEnforcement: 'firstCheck',
    checkingSuperUser: 'secondCheck',
    checkingEntries: 'thirdCheck',
  },
} as const

type EarlierStates = (typeof earlierStates)['permission']

/** The earlier name of a state, if it has one. */
export type EarlierState<Name> = Name extends keyof EarlierStates ? EarlierStates[Name] : never

/** A variant that replaces an action by its earlier name replaces today's. */
export function acceptEarlierActions(spec: AnyStateMachine, changed: AnyStateMachine): AnyStateMachine {
  const { actions } = changed.implementations
  const replaced = Object.entries(renamedActions[spec.id] ?? {})
    .filter(([earlier]) => earlier in actions && actions[earlier] !== spec.implementations.actions[earlier])
    .map(([earlier, today]) => [today, actions[earlier]] as const)
  return replaced.length === 0 ? changed : changed.provide({ actions: Object.fromEntries(replaced) })
}

/**
 * A change can be any function, so only its outcome shows that it uses earlier names: it throws, or adds a state with such a name.
 * It is then applied to a copy of the machine with the earlier names, and its result gets today's.
 */
export function acceptEarlierStates(change: Change): Change {
  return (machine) => {
    const names = Object.entries((earlierStates as Record<string, Names>)[machine.id] ?? {})
    if (!names.some(([today]) => today in machine.states)) return change(machine)
    const back = new Map(names.map(([today, earlier]) => [earlier, today]))
    const changeEarlier = () => renameStates(change(renameStates(machine, new Map(names))), back)
    let changed: AnyStateMachine
    try {
      changed = change(machine)
    } catch (error) {
      try {
        return changeEarlier()
      } catch {
        // The first error lists today's names.
        throw error
      }
    }
    // A user's function may return no machine, which the loader of variants reports.
    return names.some(([, earlier]) => changed?.states?.[earlier] !== undefined) ? changeEarlier() : changed
  }
}

/** The keys of a definition below which a string is a target: `name`, `.name` or `#machine.name`. */
const targetKeys = ['initial', 'always', 'onDone', 'target']

function renameStates(machine: AnyStateMachine, names: ReadonlyMap<string, string>): AnyStateMachine {
  const renamePath = (path: string) => path.replace(/[^#.]+/g, (name) => names.get(name) ?? name)
  const mapEntries = (object: object, map: (key: string, value: unknown) => [string, unknown]) =>
    Object.fromEntries(Object.entries(object).map(([key, value]) => map(key, value)))
  const rename = (part: unknown): unknown => {
    if (typeof part === 'string') return renamePath(part)
    if (typeof part !== 'object' || part === null) return part
    if (Array.isArray(part)) return part.map(rename)
    return mapEntries(part, (key, value) =>
      ['states', 'on', 'after'].includes(key)
        ? [key, mapEntries(value ?? {}, (name, inner) => [renamePath(name), rename(inner)])]
        : [key, targetKeys.includes(key) ? rename(value) : value],
    )
  }
  return createMachine(
    rename(machine.config) as Record<string, unknown>,
    machine.implementations as Parameters<typeof createMachine>[1],
  )
}
