/** Builds the model checker's `Violation` records: for a violated invariant, a deadlock, an unreachable goal, or an exception in the model. */
import { formatPart } from './changes.js'
import type { Violation } from './counterexample.js'
import { formatErrorPlace } from './error-place.js'
import { isComparison } from './model.js'
import type { AnyModel, Path } from './space.js'
import { ModelError } from './user-calls.js'

/** A violation, and the fingerprint of its state. */
export interface Finding {
  readonly low: number
  readonly high: number
  readonly violation: Violation
}

export interface BrokenPath extends Path {
  readonly violation: Violation
  /** For an unreachable goal: the last state. */
  readonly end?: Int32Array
}

/** Every invariant that a state violates, and each of its differences from the spec. */
export function allBrokenIn(model: AnyModel, state: unknown): Violation[] {
  return model.invariants.flatMap((invariant) => {
    const found = invariant.broken(state)
    const { rule, name } = invariant
    return found === null ? [] : [{ kind: 'invariant' as const, rule, name, found }]
  })
}

/** The violations of a state that a search reports. A difference from the spec is one only if no rule is violated. */
export function brokenIn(model: AnyModel, state: unknown): Violation[] {
  const all = allBrokenIn(model, state)
  return all.every(isComparison) ? all : all.filter((each) => !isComparison(each))
}

/** A state as one line. */
export const tellState = (model: AnyModel, state: unknown): string =>
  Object.entries(model.show(state))
    .map(([what, part]) => `${what}: ${formatPart(part)}`)
    .join('; ')

/** The violation for a state without a next step. */
export function deadlock(model: AnyModel, state: unknown): Violation {
  return {
    kind: 'deadlock',
    rule: 'deadlock',
    name: 'every state must have a next step',
    found: tellState(model, state),
  }
}

/** The violation for a state that can't reach the goal. */
export function goalViolation(model: AnyModel, state: unknown): Violation {
  const { goal } = model
  const found =
    goal?.lacks?.(state) ?? `only faults can lead to the goal from here: ${tellState(model, state)}`
  return { kind: 'goal', rule: goal?.rule ?? '', name: goal?.name ?? 'the goal', found }
}

/** The violation for an exception in a function of the model. Throws errors about the checker's own memory again. */
export function thrown(error: unknown): Violation {
  if (isOutOfMemory(error)) throw error
  if (error instanceof ModelError)
    return {
      kind: 'error',
      rule: 'exception',
      name: 'a function of the model is faulty',
      found: error.message,
    }
  const found =
    error instanceof Error ? `${error.name}: ${error.message}${formatErrorPlace(error)}` : String(error)
  return {
    kind: 'error',
    rule: 'exception',
    name: 'a function of a model must not throw',
    found,
  }
}

/** Whether an error is about missing memory for a larger table. */
export function isOutOfMemory(error: unknown): boolean {
  return (
    error instanceof RangeError &&
    /allocation failed|typed array length|array length|buffer length|maximum size/i.test(error.message)
  )
}

/** Violations with the same key are the same, in different states. */
export function keyOf({ kind, rule, name }: Violation): string {
  return `${kind} ${rule} ${name}`
}
