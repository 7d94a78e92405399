/** Backward compatibility for variants (users' patches of the spec's machines) that use the old name of a state or an action. */
import { type AnyStateMachine, createMachine, StateMachine } from 'xstate'
import { aliasEarlierStates, earlierPermissionStates } from '../acl/earlier-states.js'
import { noteAmbiguity } from './ambiguous-names.js'

type Change = (machine: AnyStateMachine) => AnyStateMachine
type Fields = Readonly<Record<string, unknown>>
type Names = Readonly<Record<string, string>>

/** Today's names of actions, by machine and earlier name. */
const renamedActions: Readonly<Record<string, Names>> = {
  tree: { look: 'keepRequest' },
  server: { adoptMembers: 'adoptNewerMembers' },
}

/** Actions that share their function with an earlier one, which a patch may name for their events too. */
interface SplitActions {
  refuseNewerMembers: 'refuse'
  adoptNewerMembers: 'adoptMembers'
}

/** The action from which this one was split, if any. */
export type EarlierAction<Name> = Name extends keyof SplitActions ? SplitActions[Name] : never

type EarlierStates = typeof earlierPermissionStates

const namesOf = ({ id }: AnyStateMachine): [today: string, earlier: string][] =>
  id === 'permission' ? Object.entries(earlierPermissionStates) : []

/** Aliases don't count. A user's function may return no machine, which the loader of variants reports. */
const hasState = (machine: AnyStateMachine | undefined, name: string): boolean =>
  Object.keys(machine?.states ?? {}).includes(name)

/** The earlier name of a state, if it has one. */
export type EarlierState<Name> = Name extends keyof EarlierStates ? EarlierStates[Name] : never

/** A variant that replaces an action by its earlier name replaces today's, unless it replaces both. */
export function acceptEarlierActions(spec: AnyStateMachine, changed: AnyStateMachine): AnyStateMachine {
  const { actions } = changed.implementations
  const isReplaced = (name: string) => name in actions && actions[name] !== spec.implementations.actions[name]
  if (spec.id === 'leader' && isReplaced('refuse') && !isReplaced('refuseNewerMembers'))
    noteAmbiguity(
      'machine leader: the replacement of refuse gets only ACKEPOCH; also provide refuseNewerMembers, which refuses FOLLOWERINFO and OBSERVERINFO (BROADCAST-68)',
    )
  const replaced = Object.entries(renamedActions[spec.id] ?? {})
    .filter(([earlier, today]) => isReplaced(earlier) && !isReplaced(today))
    .map(([earlier, today]) => [today, actions[earlier]] as const)
  return replaced.length === 0 ? changed : changed.provide({ actions: Object.fromEntries(replaced) })
}

/** Translates a patch, which may mix both names of states, to those that its machine has. */
export function translateStates(machine: AnyStateMachine, patch: unknown): Fields {
  const names = namesOf(machine)
    .flatMap(([today, earlier]) => [[earlier, today] as const, [today, earlier] as const])
    .filter(([from, to]) => hasState(machine, to) && !hasState(machine, from))
  const twice = names.find((both) => both.every((name) => name in Object((patch as Fields)['states'])))
  if (twice) throw new Error(`machine ${machine.id}: ${twice.join(' and ')} are the same state; use one name`)
  return (names.length === 0 ? patch : renameInDefinition(patch, new Map(names))) as Fields
}

/**
 * A change can be any function, so only its outcome shows that it uses earlier names: it throws, or adds a state with such a name.
 * It is then applied to a copy of the machine with the earlier names, and its result gets today's.
 */
export function acceptEarlierStates(change: Change): Change {
  return (machine) => {
    const names = namesOf(machine)
    if (!names.some(([today]) => hasState(machine, today))) return change(machine)
    const back = new Map(names.map(([today, earlier]) => [earlier, today]))
    const changeEarlier = () =>
      aliasEarlierStates(renameStates(change(renameStates(machine, new Map(names))), back))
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
    if (names.some(([, earlier]) => hasState(changed, earlier))) return changeEarlier()
    return changed instanceof StateMachine ? aliasEarlierStates(changed) : changed
  }
}

const renameStates = (machine: AnyStateMachine, names: ReadonlyMap<string, string>): AnyStateMachine =>
  createMachine(
    renameInDefinition(machine.config, names) as Fields,
    machine.implementations as Parameters<typeof createMachine>[1],
  )

/** The keys of a definition or a patch below which a string is a target: `name`, `.name` or `#machine.name`. */
const targetKey = /^(initial|always|onDone|target|#\d+)$/

function renameInDefinition(definition: unknown, names: ReadonlyMap<string, string>): unknown {
  const renamePath = (path: string) => path.replace(/[^#.]+/g, (name) => names.get(name) ?? name)
  const mapEntries = (object: object, map: (key: string, value: unknown) => [string, unknown]) =>
    Object.fromEntries(Object.entries(object).map(([key, value]) => map(key, value)))
  const rename = (part: unknown): unknown => {
    if (typeof part === 'string') return renamePath(part)
    if (typeof part !== 'object' || part === null) return part
    if (Array.isArray(part)) return part.map(rename)
    return mapEntries(part, (key, value) =>
      ['states', 'on', 'after'].includes(key)
        ? [key, value && mapEntries(value, (name, inner) => [renamePath(name), rename(inner)])]
        : [key, targetKey.test(key) ? rename(value) : value],
    )
  }
  return rename(definition)
}
