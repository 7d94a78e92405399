/** Calls the functions of a user's file. A wrong result must never count as a pass: a promise, for example, is always truthy. */
import { describeValue } from '../values/user-values.js'
import { formatErrorPlace } from './error-place.js'
import { InputError } from './input-error.js'
import { withoutOutsideReads } from '../values/outside-reads.js'

/** A function of a user's model has misbehaved. In a run, this is the verdict `failed`. Elsewhere only its message is printed. */
export class ModelError extends InputError {
  override readonly name = 'ModelError'
}

export function wrongResult(name: string, value: unknown, expected: string): ModelError {
  // A rejection would otherwise end the process with a stack trace.
  if (value instanceof Promise) value.catch(() => {})
  const advice = value instanceof Promise ? '; remove async' : ''
  return new ModelError(`${name} returned ${describeValue(value)}; expected ${expected}${advice}`)
}

export const changedArgument = (name: string, detail = ''): ModelError =>
  new ModelError(
    `${name} changes its argument${detail}; make a copy instead, as in { ...state, line: [...state.line, item] }`,
  )

const readsOutside = (name: string, source: string): ModelError =>
  new ModelError(
    `${name} calls ${source}, but may depend only on its arguments; make each random outcome an action, and keep the time in the state`,
  )

/** Adds the function's name to its errors. Its arguments should be frozen, so that a change throws. */
export function callUser<Result>(name: string, call: () => Result): Result {
  try {
    return withoutOutsideReads(call, (source) => readsOutside(name, source))
  } catch (error) {
    if (error instanceof InputError) throw error
    const place = formatErrorPlace(error)
    if (error instanceof TypeError && /read only|not extensible|Cannot delete property/.test(error.message))
      throw changedArgument(name, place)
    throw new ModelError(`${name} threw ${String(error)}${place}`)
  }
}

/** For a condition whose `false` is the cautious answer. So any falsy result is accepted, as from `state.leader && …`. */
export function askUser(name: string, call: () => unknown): boolean {
  const result = callUser(name, call)
  if (result && result !== true) throw wrongResult(name, result, 'true or false')
  return result === true
}

/** For a condition whose `false` would hide a violation, so that a forgotten `return` must be noticed. */
export function askUserStrictly(name: string, call: () => unknown): boolean {
  const result = callUser(name, call)
  if (typeof result !== 'boolean') throw wrongResult(name, result, 'true or false')
  return result
}
