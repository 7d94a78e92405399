/** An interpreter for replaying counterexamples: steps an unencoded model through given actions, and describes each step. */
import { isOver } from '../coverage/exemptions.js'
import { changesBeside, changesBetween } from '../model/changes.js'
import type { Counterexample, ModelRequest, PathStep, Violation } from '../model/counterexample.js'
import { allBrokenIn, deadlock, goalViolation, thrown } from '../model/findings.js'
import type { Model } from '../model/model.js'
import type { ShownState } from '../model/shown.js'
import type { AnyModel } from '../model/space.js'
import { canonical } from '../values/canonical.js'
import { isSameState } from './same-step.js'

/** The most states searched for a goal. */
const goalStates = 200_000

/** A refused action. */
export interface Refusal {
  readonly action: unknown
  /** The reason. */
  readonly refused: string
  /** The actions allowed instead, with their descriptions. */
  readonly allowed: readonly { readonly action: unknown; readonly text: string }[]
}

export const isRefusal = (taken: PathStep | Refusal): taken is Refusal => 'refused' in taken

/** The steps taken, and the refusal of the next action, if any. */
interface WalkResult {
  readonly steps: readonly PathStep[]
  readonly refusal: Refusal | null
}

/** A walk, at a model's first state or at a given one. */
export class ModelWalk<State = unknown, Action = unknown> {
  readonly processes: readonly string[]
  /** Whether a search for the goal has reached its limit. */
  hasGivenUp = false
  private at: State

  constructor(
    private readonly model: Model<State, Action>,
    from?: State,
  ) {
    this.processes = model.processes
    this.at = from ?? this.firstState()
  }

  /** The current state. */
  get state(): State {
    return this.at
  }

  get plain(): AnyModel {
    return this.model
  }

  /** Goes to the initial state that matches `shown`, or to the first one. @returns the state for the reader */
  start(shown?: ShownState): ShownState {
    this.at = this.firstState(shown)
    return this.model.show(this.at)
  }

  /** Takes a step, or refuses it and stays. */
  step(action: unknown): PathStep | Refusal {
    const { model, at } = this
    const wanted = canonical(action)
    const allowed = model.allActions?.(at) ?? model.actions(at)
    const found = allowed.find((each) => canonical(each) === wanted)
    if (found === undefined) {
      const instead = model.actions(at).map((each) => ({
        action: each,
        text: model.tell(at, each, model.next(at, each)).text,
      }))
      return { action, refused: 'no rule allows it here', allowed: instead }
    }
    const after = model.next(at, found)
    const { text, rules, process, messages } = model.tell(at, found, after)
    const changes = changesBeside(changesBetween(model.show(at), model.show(after)), messages, this.processes)
    this.at = after
    return {
      action: found,
      text,
      rules,
      ...(process === undefined ? {} : { process }),
      messages: messages ?? [],
      changes,
    }
  }

  /** Takes actions until one is refused. */
  take(actions: readonly unknown[]): WalkResult {
    const steps: PathStep[] = []
    for (const action of actions) {
      const taken = this.step(action)
      if (isRefusal(taken)) return { steps, refusal: taken }
      steps.push(taken)
    }
    return { steps, refusal: null }
  }

  /** Every invariant that the current state violates. */
  broken(): readonly Violation[] {
    return allBrokenIn(this.plain, this.at)
  }

  /** The violation in the current state; null if there is none. @param withGoal also searches a path to the goal */
  violation(withGoal: boolean): Violation | null {
    try {
      return this.broken()[0] ?? this.stuck() ?? (withGoal ? this.goalViolation() : null)
    } catch (error) {
      return thrown(error)
    }
  }

  /** The violation if the current state must have a next step and has none. Exceptions in steps show here too. */
  private stuck(): Violation | null {
    const { model, at } = this
    const actions = model.actions(at)
    for (const action of actions) model.next(at, action)
    return actions.length === 0 && model.mayEnd?.(at) !== true ? deadlock(this.plain, at) : null
  }

  private firstState(shown?: ShownState): State {
    const { model } = this
    const states = model.initial()
    const [first] = states
    if (first === undefined) throw new Error(`the model ${model.name} has no first state`)
    if (shown === undefined) return first
    return states.find((state) => isSameState(model.show(state), shown)) ?? first
  }

  private goalViolation(): Violation | null {
    const { goal } = this.model
    const way = this.wayToGoal(goalStates)
    this.hasGivenUp ||= way === 'given up'
    if (goal === undefined || typeof way === 'string') return null
    const found =
      way === 1
        ? "the goal doesn't hold, and no other state can follow without a fault"
        : `the goal holds in none of the ${way} states that can follow without a fault`
    return { kind: 'goal', rule: goal.rule, name: goal.name, found }
  }

  /** The fewest actions that lead to a violation of a rule; null if the first `max` states have none. */
  wayToViolation(rule: string, max: number): readonly Action[] | null {
    const { model, at } = this
    const invariants = model.invariants.filter((each) => each.rule === rule)
    const ways = new Map([[canonical(at), { state: at, actions: [] as readonly Action[] }]])
    for (const { state, actions } of ways.values()) {
      if (invariants.some(({ broken }) => broken(state) !== null)) return actions
      if (ways.size > max) continue
      for (const action of model.actions(state)) {
        const after = model.next(state, action)
        const key = canonical(after)
        if (!ways.has(key)) ways.set(key, { state: after, actions: [...actions, action] })
      }
    }
    return null
  }

  /** Searches up to `max` states for a path to the goal without faults. If there is none, returns the number of states. */
  wayToGoal(max: number): 'found' | 'given up' | number {
    const { model, at: from } = this
    const { goal } = model
    if (goal === undefined) return 'found'
    // An initial state must reach the stricter `isDone`: the goal holds, and all client requests are served.
    const isFirst = model.initial().some((state) => canonical(state) === canonical(from))
    const holds = isFirst && goal.isDone !== undefined ? goal.isDone : goal.holds
    // If the bounds already limit the attempts, such as elections, it is enough to use them up.
    const excuse = goal.excuse?.(from) ?? null
    if (excuse === 'not asked') return 'found'
    const seen = new Set([canonical(from)])
    // Depth first, because in a large model the goal is many steps away, and most paths lead there.
    const stack = [from]
    for (let state = stack.pop(); state !== undefined; state = stack.pop()) {
      if (holds(state) || (excuse !== null && isOver(goal.excuse!(state)))) return 'found'
      if (seen.size > max) return 'given up'
      for (const action of model.actions(state)) {
        if (goal.isFault(action, state)) continue
        const after = model.next(state, action)
        const key = canonical(after)
        if (seen.has(key)) continue
        seen.add(key)
        stack.push(after)
      }
    }
    return seen.size
  }
}

/** The counterexample that actions lead to. Throws an Error when the model doesn't allow them. */
export function counterexampleFrom<State, Action>(
  model: Model<State, Action>,
  request: ModelRequest,
  first: State,
  actions: readonly unknown[],
  violation: Violation,
): Counterexample {
  const named = pathWithNames(model, first, actions)
  if (named !== null) {
    const own = { ...request, bounds: { ...request.bounds, ...named.bounds } }
    return counterexampleFrom(named.model, own, named.first, named.actions, withNames(violation, named))
  }
  const walk = new ModelWalk(model, first)
  const { steps, refusal } = walk.take(actions)
  if (refusal !== null)
    throw new Error(`the plain model does not allow step ${steps.length + 1}, ${canonical(refusal.action)}`)
  const { processes } = model
  return {
    format: 'zoospec-counterexample/2',
    request,
    processes,
    violation,
    start: model.show(first),
    steps,
    end: model.show(walk.state),
  }
}

interface NamedPath<State, Action> {
  readonly bounds: Readonly<Record<string, boolean>>
  readonly model: Model<State, Action>
  readonly first: State
  readonly actions: readonly Action[]
  readonly end: State
}

/** Symmetry reduction renames processes. Returns the path with stable names; null without symmetry or a matching step. */
function pathWithNames<State, Action>(
  reduced: Model<State, Action>,
  from: State,
  actions: readonly unknown[],
): NamedPath<State, Action> | null {
  const unreduced = reduced.unreduced?.()
  if (unreduced === undefined) return null
  const { model, key, bounds } = unreduced
  const first = model.initial().find((state) => key(state) === key(from))
  if (first === undefined) return null
  let at = from
  let end = first as State
  const taken: Action[] = []
  for (const action of actions as readonly Action[]) {
    at = reduced.next(at, action)
    const aim = key(at)
    // The nearest action comes first, so others that throw are rarely taken.
    const nearest = model.actions(end).toSorted((one, other) => unlike(one, action) - unlike(other, action))
    const found = nearest.find((each) => key(model.next(end, each)) === aim)
    if (found === undefined) return null
    taken.push(found)
    end = model.next(end, found)
  }
  return { bounds, model, first, actions: taken, end }
}

/** Describes a violation again, with the names that the processes have on the path. */
function withNames<State, Action>(
  violation: Violation,
  { model, actions, end }: NamedPath<State, Action>,
): Violation {
  if (violation.kind === 'deadlock') return deadlock(model, end)
  // A goal that fails without any step may be one that no state serves, which describes no state.
  if (violation.kind === 'goal' && actions.length > 0) return goalViolation(model, end)
  const isSame = ({ rule, name }: Violation) => rule === violation.rule && name === violation.name
  return allBrokenIn(model, end).find(isSame) ?? violation
}

/** How many fields differ. Several actions can lead to the same state; the nearest one is described. */
function unlike(one: unknown, other: unknown): number {
  const a: Readonly<Record<string, unknown>> = Object(one)
  const b: typeof a = Object(other)
  return Object.keys({ ...a, ...b }).filter(
    (name) => canonical(a[name] ?? null) !== canonical(b[name] ?? null),
  ).length
}
