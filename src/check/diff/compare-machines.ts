/** The structural diff of two versions of the spec's state machines, for `zoospec diff`: states, transitions, guards and actions. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { nothing } from '../../base/text/changed-part.js'
import { chartOf, type ChartState, type ChartTransition } from '../../diagram/chart.js'
import { compareFunctions, type ReplacedFunction } from './compare-functions.js'
import type { CapturedVariable } from './function-source.js'
import { sameSource, sourceOf } from './function-source.js'

/** A changed field: `guard`, `target`, `actions`, ... */
export interface FieldChange {
  readonly field: string
  readonly before: string
  readonly after: string
}

export type TransitionDiff =
  | { readonly kind: 'same' | 'added' | 'removed'; readonly transition: ChartTransition }
  | {
      readonly kind: 'changed'
      readonly before: ChartTransition
      readonly after: ChartTransition
      readonly fields: readonly FieldChange[]
    }

export interface StateDiff {
  readonly path: string
  readonly kind: 'same' | 'added' | 'removed' | 'changed'
  readonly before: ChartState | undefined
  readonly after: ChartState | undefined
  /** The changes of the state itself, without its transitions. */
  readonly fields: readonly FieldChange[]
  readonly transitions: readonly TransitionDiff[]
}

export interface MachineDiff {
  readonly id: string
  readonly kind: 'same' | 'added' | 'removed' | 'changed'
  readonly states: readonly StateDiff[]
  readonly functions: readonly ReplacedFunction[]
}

/**
 * Compares machines with the same id, and adds new ones at the end. @param isOneCheckout whether unchanged functions
 * are the same objects in both versions
 */
export function compareMachines(
  before: readonly AnyStateMachine[],
  after: readonly AnyStateMachine[],
  isOneCheckout = true,
  capturedBy?: (made: unknown) => readonly CapturedVariable[],
): readonly MachineDiff[] {
  const ids = [...new Set([...before, ...after].map(({ id }) => id))]
  return ids.map((id) => {
    const [a, b] = [before, after].map((machines) => machines.find((machine) => machine.id === id))
    const states = compareStates(a, b)
    const functions =
      a === undefined || b === undefined ? [] : compareFunctions(a, b, isOneCheckout, capturedBy)
    const isSame =
      functions.length === 0 &&
      states.every(
        ({ kind, transitions }) => kind === 'same' && transitions.every((each) => each.kind === 'same'),
      )
    const kind = a === undefined ? 'added' : b === undefined ? 'removed' : isSame ? 'same' : 'changed'
    return { id, kind, states, functions }
  })
}

/** A state, with the source text of each transition's inline (unnamed) guard and actions. */
interface StateSource {
  readonly state: ChartState
  readonly unnamed: readonly string[]
}

function compareStates(a: AnyStateMachine | undefined, b: AnyStateMachine | undefined): StateDiff[] {
  const before = statesOf(a)
  const after = statesOf(b)
  const paths = [...new Set([...before.keys(), ...after.keys()])]
  return paths.map((path): StateDiff => {
    const [from, to] = [before.get(path), after.get(path)]
    const transitions = compareTransitions(from, to)
    if (from === undefined || to === undefined) {
      const kind = from === undefined ? 'added' : 'removed'
      return { path, kind, before: from?.state, after: to?.state, fields: [], transitions }
    }
    const fields = stateFields(from.state, to.state)
    return {
      path,
      kind: fields.length > 0 ? 'changed' : 'same',
      before: from.state,
      after: to.state,
      fields,
      transitions,
    }
  })
}

function statesOf(machine: AnyStateMachine | undefined): ReadonlyMap<string, StateSource> {
  const found = new Map<string, StateSource>()
  const visit = (state: ChartState, node: AnyStateNode): void => {
    // In the order in which a chart reads them.
    const unnamed = [...node.transitions.values(), node.always ?? []].flat().map((transition) =>
      [transition.guard, ...transition.actions]
        .filter((each) => typeof each === 'function')
        .map(sourceOf)
        .join('\n'),
    )
    found.set(state.path, { state, unnamed })
    for (const inner of state.states) {
      const child = (node.states as Record<string, AnyStateNode>)[inner.name]
      if (child !== undefined) visit(inner, child)
    }
  }
  if (machine !== undefined) visit(chartOf(machine).root, machine.root)
  return found
}

function stateFields(before: ChartState, after: ChartState): FieldChange[] {
  const of = ({ kind, initial, entry, exit, rules }: ChartState) => ({
    kind,
    initial,
    entry: list(entry),
    exit: list(exit),
    rules: list(rules),
  })
  return changes(of(before), of(after))
}

/** A transition, with the source text of its inline functions. */
interface SourcedTransition {
  readonly transition: ChartTransition
  readonly unnamed: string
}

function compareTransitions(from: StateSource | undefined, to: StateSource | undefined): TransitionDiff[] {
  const turns = (source: StateSource | undefined): SourcedTransition[] =>
    (source?.state.transitions ?? []).map((transition, at) => ({
      transition,
      unnamed: source?.unnamed[at] ?? '',
    }))
  const [before, after] = [turns(from), turns(to)]
  const events = [...new Set([...before, ...after].map(({ transition }) => transition.event))]
  return events.flatMap((event) => {
    const of = (all: readonly SourcedTransition[]) =>
      all.filter(({ transition }) => transition.event === event)
    return compareEvent(of(before), of(after))
  })
}

function compareEvent(
  before: readonly SourcedTransition[],
  after: readonly SourcedTransition[],
): TransitionDiff[] {
  const pairs = pairsOf(before, after)
  const inOrder = isAscending(after.flatMap((turn) => indexIn(before, pairs.get(turn))))
  const left = before.filter((turn) => ![...pairs.values()].includes(turn))
  const compared = after.map((turn): TransitionDiff => {
    const was = pairs.get(turn)
    if (was === undefined) return { kind: 'added', transition: turn.transition }
    const fields = transitionFields(was, turn)
    const moved = !inOrder && before.indexOf(was) !== after.indexOf(turn)
    if (moved)
      fields.push({
        field: 'order',
        before: `#${before.indexOf(was) + 1}`,
        after: `#${after.indexOf(turn) + 1}`,
      })
    return fields.length === 0
      ? { kind: 'same', transition: turn.transition }
      : { kind: 'changed', before: was.transition, after: turn.transition, fields }
  })
  return [...compared, ...left.map(({ transition }): TransitionDiff => ({ kind: 'removed', transition }))]
}

/** Maps new transitions to old ones: equal ones first, then by rule, guard and target. If one of each is left, they pair too. */
function pairsOf(
  before: readonly SourcedTransition[],
  after: readonly SourcedTransition[],
): ReadonlyMap<SourcedTransition, SourcedTransition> {
  const pairs = new Map<SourcedTransition, SourcedTransition>()
  const taken = new Set<SourcedTransition>()
  const ways: readonly ((turn: SourcedTransition) => string)[] = [
    ({ transition, unnamed }) => JSON.stringify([{ ...transition, turn: 0 }, unnamed]),
    ({ transition }) => (transition.rules.length === 0 ? '' : list(transition.rules)),
    ({ transition }) => transition.guard ?? '',
    ({ transition }) => transition.target ?? '',
  ]
  for (const way of ways) {
    for (const turn of after) {
      if (pairs.has(turn) || way(turn) === '') continue
      const was = before.find((each) => !taken.has(each) && way(each) === way(turn))
      if (was === undefined) continue
      pairs.set(turn, was)
      taken.add(was)
    }
  }
  const [lone, ...others] = after.filter((turn) => !pairs.has(turn))
  const [was, ...more] = before.filter((turn) => !taken.has(turn))
  if (lone !== undefined && was !== undefined && others.length === 0 && more.length === 0)
    pairs.set(lone, was)
  return pairs
}

function transitionFields(before: SourcedTransition, after: SourcedTransition): FieldChange[] {
  const of = ({ transition, unnamed }: SourcedTransition) => ({
    guard: transition.guard,
    target: transition.target ?? '(stays)',
    actions: list(transition.actions),
    rules: list(transition.rules),
    function: unnamed,
  })
  return changes(of(before), of(after))
}

function changes(
  before: Readonly<Record<string, string | undefined>>,
  after: Readonly<Record<string, string | undefined>>,
): FieldChange[] {
  return Object.keys(before).flatMap((field) => {
    const [was = '', is = ''] = [before[field], after[field]]
    if (was === is || (field === 'function' && sameSource(was, is))) return []
    return [{ field, before: was === '' ? nothing : was, after: is === '' ? nothing : is }]
  })
}

function list(values: readonly string[]): string {
  return values.join(', ')
}

function indexIn(turns: readonly SourcedTransition[], turn: SourcedTransition | undefined): number[] {
  return turn === undefined ? [] : [turns.indexOf(turn)]
}

function isAscending(numbers: readonly number[]): boolean {
  return numbers.every((number, at) => at === 0 || number > (numbers[at - 1] ?? -1))
}
