/**
 * A slow and simple explorer, to check the checker: breadth first over plain objects, which are compared by their JSON with
 * sorted keys. It shares nothing with `src/check/engine`.
 */
import type { Exemption } from '../../../src/check/model/model.js'

/** Something that must hold, and doesn't. */
interface FoundViolation {
  readonly kind: 'invariant' | 'deadlock' | 'goal' | 'error'
  readonly rule: string
  /** Steps to the state in which it was found. */
  readonly steps: number
}

/** A model, as little as it takes. */
export interface SimpleModel {
  initial(): readonly unknown[]
  /** What follows from a state, and whether by a fault, or what else the way to the goal may not go by. */
  steps(state: unknown): Iterable<{ readonly after: unknown; readonly isFault: boolean }>
  /** The rules that a state breaks. */
  broken(state: unknown): readonly string[]
  /** The rule of messages that a state doesn't speak of, where one arrives. */
  refused(state: unknown): string | null
  mayEnd(state: unknown): boolean
  readonly goal?: {
    readonly rule: string
    /** Whether it is shown where nothing goes on, and not where it is lost. */
    readonly isShownAtStandstill: boolean
    holds(state: unknown): boolean
    isDone(state: unknown): boolean
    excuse(state: unknown): Exemption | null
  }
}

interface VisitedState {
  readonly state: unknown
  readonly depth: number
  /** Keys of what follows without a fault. */
  readonly next: string[]
}

export interface SimpleResult {
  /** All states by their keys. */
  readonly states: ReadonlyMap<string, VisitedState>
  /** New states at each depth. */
  readonly levels: readonly number[]
  /** What is broken first; what is found while states of the same depth are expanded is found at once. */
  readonly found: readonly FoundViolation[]
  /** Whether every reachable state was expanded. */
  readonly isWhole: boolean
}

/** @param max states after which no further level is begun */
export function explore(model: SimpleModel, max = Infinity): SimpleResult {
  const states = new Map<string, VisitedState>()
  const found: FoundViolation[] = []
  const add = (state: unknown, depth: number): string => {
    const key = keyOf(state)
    if (states.has(key)) return key
    states.set(key, { state, depth, next: [] })
    for (const rule of model.broken(state)) found.push({ kind: 'invariant', rule, steps: depth })
    return key
  }
  const expand = ({ state, depth, next }: VisitedState): void => {
    let isStuck = true
    for (const { after, isFault } of model.steps(state)) {
      isStuck = false
      const key = add(after, depth + 1)
      if (!isFault) next.push(key)
    }
    const refused = model.refused(state)
    if (refused !== null) found.push({ kind: 'invariant', rule: refused, steps: depth })
    else if (isStuck && !model.mayEnd(state)) found.push({ kind: 'deadlock', rule: 'deadlock', steps: depth })
  }

  for (const state of model.initial()) add(state, 0)
  const levels: number[] = []
  let level = [...states.values()]
  while (level.length > 0) {
    levels.push(level.length)
    if (found.length > 0 || states.size > max) return { states, levels, found, isWhole: false }
    const before = states.size
    for (const visitedState of level) {
      try {
        expand(visitedState)
      } catch {
        found.push({ kind: 'error', rule: 'exception', steps: visitedState.depth })
      }
    }
    level = [...states.values()].slice(before)
  }
  return { states, levels, found: found.length > 0 ? found : outOfReach(model, states), isWhole: true }
}

/** The states nearest to the first from which the goal is out of reach; the first, where all is never done. */
function outOfReach(
  { goal }: SimpleModel,
  states: ReadonlyMap<string, VisitedState>,
): readonly FoundViolation[] {
  if (goal === undefined) return []
  const { rule } = goal
  const hopeful = new Set<string>()
  const spread = (begins: (state: unknown) => boolean, passes: (state: unknown) => boolean): void => {
    for (let before = -1; before < hopeful.size;) {
      before = hopeful.size
      for (const [key, { state, next }] of [...states].reverse())
        if (begins(state) || (passes(state) && next.some((after) => hopeful.has(after)))) hopeful.add(key)
    }
  }
  spread(goal.holds, () => true)
  // What the bounds cut off is no fault of the protocol.
  spread(
    (state) => ![null, 'last try', 'not asked'].includes(goal.excuse(state)),
    (state) => goal.excuse(state) !== null,
  )
  spread(
    (state) => goal.excuse(state) === 'not asked',
    () => false,
  )
  const isDone = [...states.values()].some(({ state }) => goal.isDone(state))
  const stuck = [...states].filter(([key]) => !hopeful.has(key))
  if (stuck.length === 0) return isDone ? [] : [{ kind: 'goal', rule, steps: 0 }]
  const first = Math.min(...stuck.map(([, { depth }]) => depth))
  const still = stuck.filter(([key, { next }]) => next.every((after) => after === key))
  const isAtFirst = !goal.isShownAtStandstill || still.length === 0 || (!isDone && first === 0)
  return [{ kind: 'goal', rule, steps: isAtFirst ? first : Math.min(...still.map(([, { depth }]) => depth)) }]
}

/** Texts of what was seen before: nothing changes an object. */
const texts = new WeakMap<object, string>()

/** JSON with sorted keys. */
export function keyOf(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const known = texts.get(value)
  if (known !== undefined) return known
  const text = Array.isArray(value)
    ? `[${value.map(keyOf).join()}]`
    : `{${Object.entries(value)
        .filter(([, field]) => field !== undefined)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([name, field]) => `${name}:${keyOf(field)}`)
        .join()}}`
  texts.set(value, text)
  return text
}
