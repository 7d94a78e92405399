/** Lists an xstate machine's transitions, keyed by state, event and position, so that the checker can match them in two versions. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { isSameValue } from '../../core/machine/same-value.js'
import { rulesOf, type Transition } from '../../core/machine/structure.js'
import { actionName, guardName } from '../../diagram/chart.js'

export interface DefinedTransition {
  readonly definition: Transition
  /** The path of the state that defines it; empty for the machine itself. */
  readonly source: string
  /** The event's type; empty for an `always` transition. */
  readonly event: string
  /** Its position, from 1, among that state's transitions on the event. */
  readonly turn: number
  readonly guard: string | undefined
  readonly actions: readonly string[]
  readonly rules: readonly string[]
  /** Its target, guard and actions. Two transitions behave alike if these are equal. */
  readonly does: readonly unknown[]
}

export function transitionsOf(machine: AnyStateMachine): readonly DefinedTransition[] {
  const ofState = (node: AnyStateNode): DefinedTransition[] => [
    ...[...node.transitions.values(), node.always ?? []].flatMap((alike) =>
      alike.map((definition, at): DefinedTransition => {
        const guard = definition.guard === undefined ? undefined : nameOf(definition.guard, guardName)
        const names = definition.actions.map((action) => nameOf(action, actionName))
        const target = definition.target?.map(({ path }) => path.join('.')).join()
        return {
          definition,
          source: node.path.join('.'),
          event: definition.eventType,
          turn: at + 1,
          guard,
          actions: names,
          rules: rulesOf(definition.meta),
          does: [
            target,
            definition.reenter,
            meaningOf(machine.implementations.guards, definition.guard),
            actionsIn(machine, definition.actions),
          ],
        }
      }),
    ),
    ...Object.values<AnyStateNode>(node.states).flatMap(ofState),
  ]
  return ofState(machine.root)
}

/** Identifies a transition in two versions of a machine. */
export const placeOf = ({
  source,
  event,
  turn,
}: Pick<DefinedTransition, 'source' | 'event' | 'turn'>): string => `${source} ${event} ${turn}`

export const doTheSame = ({ does: a }: DefinedTransition, { does: b }: DefinedTransition): boolean =>
  isSameValue(a, b)

/** Whether two transitions have the same target, and name the same actions. */
export const leadAlike = (a: DefinedTransition, b: DefinedTransition): boolean =>
  a.does[0] === b.does[0] && isSameValue(a.actions, b.actions)

/** Whether a variant's transition is more than one of the spec's that has moved, has another guard, or is repeated in a new state. */
export function isOriginal(
  own: DefinedTransition,
  spec: readonly DefinedTransition[],
  variant: readonly DefinedTransition[],
): boolean {
  const onEvent = spec.filter(({ event }) => event === own.event)
  if (!spec.some(({ source }) => source === own.source))
    return !onEvent.some(({ guard, actions }) => guard === own.guard && isSameValue(actions, own.actions))
  const isAlike = (each: DefinedTransition) =>
    each.source === own.source && each.event === own.event && leadAlike(each, own)
  const keptGuards = variant.filter(isAlike).map(({ guard }) => guard)
  return !onEvent.filter(isAlike).some(({ guard }) => guard === own.guard || !keptGuards.includes(guard))
}

/** The transitions that only one of two versions of a machine has. */
export function transitionsApart(one: AnyStateMachine, other: AnyStateMachine): readonly DefinedTransition[] {
  if (one === other) return []
  const [before, after] = [transitionsOf(one), transitionsOf(other)]
  const isIn = (list: readonly DefinedTransition[], each: DefinedTransition): boolean =>
    list.some((other) => placeOf(other) === placeOf(each) && doTheSame(other, each))
  return [...before.filter((each) => !isIn(after, each)), ...after.filter((each) => !isIn(before, each))]
}

/** Tells whether an event in a leaf state can run anything that two versions of a machine don't share. */
export function changedSteps(
  one: AnyStateMachine,
  other: AnyStateMachine,
): (state: string, event: { readonly type: string }) => boolean {
  const apart = transitionsApart(one, other)
  // Entry and exit actions, `always` transitions and wildcards can run for any event.
  if (!isSameValue(statesOf(one), statesOf(other)) || apart.some(({ event }) => /^$|\*/.test(event)))
    return () => true
  return (state, { type }) =>
    apart.some(
      ({ source, event }) => event === type && (source === '' || `${state}.`.startsWith(`${source}.`)),
    )
}

/** All that a machine does besides its transitions: two machines with the same of these start and enter states alike. */
export function statesOf(machine: AnyStateMachine): readonly unknown[] {
  const ofState = (node: AnyStateNode): unknown[] => [
    [node.id, node.type, node.config.initial, actionsIn(machine, node.entry), actionsIn(machine, node.exit)],
    ...Object.values<AnyStateNode>(node.states).flatMap(ofState),
  ]
  return [machine.config.context, ...ofState(machine.root)]
}

const actionsIn = ({ implementations }: AnyStateMachine, actions: readonly unknown[]): readonly unknown[] =>
  actions.map((action) => meaningOf(implementations.actions, action))

/** A guard or an action as it is written, with all functions that it names, also through aliases, `and`, `or` and `not`. */
function meaningOf(
  named: Readonly<Record<string, unknown>>,
  written: unknown,
  seen: readonly string[] = [],
): unknown {
  if (typeof written === 'function') {
    const { guards = [] } = written as { readonly guards?: readonly unknown[] }
    return [written, ...guards.map((guard) => meaningOf(named, guard, seen))]
  }
  if (written === undefined) return undefined
  const { type, params } = typeof written === 'string' ? { type: written } : (written as Reference)
  return seen.includes(type) ? type : [type, params, meaningOf(named, named[type], [...seen, type])]
}

interface Reference {
  readonly type: string
  readonly params?: unknown
}

function nameOf(written: unknown, inline: (written: unknown) => string): string {
  if (typeof written === 'function') return inline(written)
  return typeof written === 'string' ? written : (written as Reference).type
}
