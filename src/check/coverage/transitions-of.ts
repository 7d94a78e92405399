/** A machine's transitions with their places, which identify them in two versions of the machine. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { type Reference, rulesOf, type Transition } from '../../core/machine/structure.js'

export interface DefinedTransition {
  readonly definition: Transition
  /** The path of the state that defines it; empty for the machine itself. */
  readonly source: string
  /** The event's type; empty for one that is taken at once. */
  readonly event: string
  /** Its turn, from 1, among that state's transitions on the event. */
  readonly turn: number
  readonly guard: string | undefined
  readonly actions: readonly string[]
  readonly rules: readonly string[]
  /** Where it leads, and the functions that it names: two with the same of these do the same. */
  readonly does: readonly unknown[]
}

export function transitionsOf(machine: AnyStateMachine): readonly DefinedTransition[] {
  const { guards, actions } = machine.implementations
  const ofState = (node: AnyStateNode): DefinedTransition[] => [
    ...[...node.transitions.values(), node.always ?? []].flatMap((alike) =>
      alike.map((definition, at): DefinedTransition => {
        const guard = definition.guard === undefined ? undefined : nameOf(definition.guard)
        const names = definition.actions.map(nameOf)
        const target = definition.target?.map(({ path }) => path.join('.')).join()
        return {
          definition,
          source: node.path.join('.'),
          event: definition.eventType,
          turn: at + 1,
          guard,
          actions: names,
          rules: rulesOf(definition.meta),
          does: [target, guard, guards[guard ?? ''], ...names.flatMap((name) => [name, actions[name]])],
        }
      }),
    ),
    ...Object.values<AnyStateNode>(node.states).flatMap(ofState),
  ]
  return ofState(machine.root)
}

/** Identifies a transition in two versions of a machine. */
export const placeOf = ({ source, event, turn }: Pick<DefinedTransition, 'source' | 'event' | 'turn'>): string =>
  `${source} ${event} ${turn}`

export const doTheSame = ({ does: a }: DefinedTransition, { does: b }: DefinedTransition): boolean =>
  a.length === b.length && a.every((each, at) => each === b[at])

function nameOf(named: unknown): string {
  return typeof named === 'string' ? named : (named as Reference).type
}
