/** Wraps a user's model, and validates every value that its functions return. The checker then sees only frozen plain data. */
import { excuses } from '../coverage/exemptions.js'
import { canonical, isFields } from '../values/canonical.js'
import {
  describeValue,
  entriesOf,
  fromPlain,
  toText,
  toPlain,
  toPlainState,
  UnsupportedValue,
} from '../values/user-values.js'
import { InputError } from './input-error.js'
import type { Goal, Invariant, StepDescription } from './model.js'
import type { ShownPart, ShownState, ShownValue } from './shown.js'
import type { AnyModel } from './space.js'
import { askUser, askUserStrictly, callUser, changedArgument, ModelError, wrongResult } from './user-calls.js'

/** Converts a stored state or action for the user's functions. */
type Open = (plain: unknown) => unknown

/** `next` is tested for purity in its first calls, and then in a sample. */
const [firstCalls, oneOf] = [1000, 61]

/** Throws an {@link InputError} for a field of the wrong kind. */
export function checkedModel(path: string, model: AnyModel): AnyModel {
  validateFields(path, model)
  const [state, action] = [cachedOpen(), cachedOpen()]
  const { goal } = model
  let calls = 0
  const nextOf = (before: unknown, taken: unknown) =>
    stored(
      'next',
      callUser('next', () => model.next(before, taken)),
      toPlainState,
    )
  return {
    ...model,
    name: model.name,
    processes: model.processes,
    initial() {
      const states = listOf('initial', () => model.initial(), toPlainState)
      if (states.length === 0) throw wrongResult('initial', states, 'an array with at least one state')
      return states
    },
    actions: (before) => listOf('actions', () => model.actions(state(before))),
    next(before, taken) {
      const after = nextOf(state(before), action(taken))
      if (++calls <= firstCalls || calls % oneOf === 0) requirePurity(nextOf, before, taken, after)
      return after
    },
    invariants: model.invariants.map((each) => checkedInvariant(each, state)),
    mayEnd: (last) => askUser('mayEnd', () => model.mayEnd?.(state(last))),
    ...(goal && { goal: checkedGoal(goal, state, action) }),
    tell: (before, taken, after) =>
      toDescription(callUser('tell', () => model.tell(state(before), action(taken), state(after)))),
    show: (shown) => toShownState(callUser('show', () => model.show(state(shown)))),
    view(viewed) {
      const view = stored(
        'view',
        callUser('view', () => (model.view ? model.view(state(viewed)) : state(viewed))),
      )
      return isFields(view) ? view : { state: view }
    },
  }
}

function validateFields(path: string, model: AnyModel): void {
  const expect = (name: string, value: unknown, isRight: boolean, expected: string): void => {
    if (!isRight) throw new InputError(`${path}: ${name} is ${describeValue(value)}; expected ${expected}`)
  }
  const expectFunctions = (owner: object, prefix: string, names: readonly string[]): void => {
    for (const name of names) {
      const value: unknown = Reflect.get(owner, name)
      expect(prefix + name, value, typeof value === 'function', 'a function')
    }
  }
  const { processes, invariants, goal, mayEnd } = model
  expectFunctions(model, '', ['initial', 'actions', 'next', 'tell', 'show', ...(mayEnd ? ['mayEnd'] : [])])
  expect('processes', processes, Array.isArray(processes), 'an array of names')
  expect('invariants', invariants, Array.isArray(invariants), 'an array')
  for (const [at, each] of invariants.entries()) {
    expect(`invariants[${at}]`, each, isFields(each), '{ rule, name, broken }')
    expectFunctions(each, `invariants[${at}].`, ['broken'])
  }
  if (!goal) return
  expect('goal', goal, isFields(goal), '{ rule, name, holds, isFault }')
  expectFunctions(goal, 'goal.', ['holds', 'isFault'])
}

/** The engine alternates between a state and its successor, so two entries save nearly all conversions. */
function cachedOpen(): Open {
  let [latest, earlier]: (readonly [plain: unknown, opened: unknown])[] = []
  return (plain) => {
    if (latest !== undefined && latest[0] === plain) return latest[1]
    ;[latest, earlier] = [
      earlier !== undefined && earlier[0] === plain ? earlier : [plain, fromPlain(plain)],
      latest,
    ]
    return latest[1]
  }
}

function stored(name: string, value: unknown, convert = toPlain): unknown {
  const expected =
    'plain data: objects, arrays, Sets, Maps, strings, finite numbers, bigints, booleans or null'
  if (value === undefined || value instanceof Promise) throw wrongResult(name, value, expected)
  try {
    return convert(value)
  } catch (error) {
    if (!(error instanceof UnsupportedValue)) throw error
    throw new ModelError(`${name} returned a value that contains ${error.message}; expected ${expected}`)
  }
}

function listOf(name: string, call: () => Iterable<unknown>, convert = toPlain): readonly unknown[] {
  const items = callUser(name, () => {
    const list: unknown = call()
    if (typeof list !== 'object' || list === null || !(Symbol.iterator in list))
      throw wrongResult(name, list, 'an array')
    return [...(list as Iterable<unknown>)]
  })
  return items.map((item) => stored(name, item, convert))
}

/** Repeats a step on a copy that isn't frozen, because code outside of strict mode changes a frozen object without any error. */
function requirePurity(
  nextOf: (before: unknown, taken: unknown) => unknown,
  before: unknown,
  taken: unknown,
  after: unknown,
): void {
  const copy = structuredClone(fromPlain(before))
  const again = nextOf(copy, fromPlain(taken))
  if (canonical(toPlainState(copy)) !== canonical(before)) throw changedArgument('next')
  if (canonical(again) !== canonical(after))
    throw new ModelError(
      'next returned two different states for the same arguments; it may depend on nothing else',
    )
}

function checkedInvariant(invariant: Invariant<unknown>, open: Open): Invariant<unknown> {
  const { rule, name } = invariant
  const called = `broken of the invariant ${rule}`
  return {
    rule,
    name,
    broken(state) {
      const found: unknown = callUser(called, () => invariant.broken(open(state)))
      if (found === null || found === false) return null
      if (found === true) return 'its function broken returns true'
      if (typeof found === 'string') return found
      throw wrongResult(called, found, 'a description or true for a violation, and otherwise null or false')
    },
  }
}

function checkedGoal(goal: Goal<unknown, unknown>, state: Open, action: Open): Goal<unknown, unknown> {
  return {
    rule: goal.rule,
    name: goal.name,
    holds: (last) => askUser('goal.holds', () => goal.holds(state(last))),
    isFault: (taken, before) =>
      askUserStrictly('goal.isFault', () => goal.isFault(action(taken), state(before))),
    ...(goal.isDone && { isDone: (last) => askUser('goal.isDone', () => goal.isDone!(state(last))) }),
    ...(goal.lacks && {
      lacks(last) {
        const text: unknown = callUser('goal.lacks', () => goal.lacks!(state(last)))
        if (typeof text !== 'string') throw wrongResult('goal.lacks', text, 'a string')
        return text
      },
    }),
    ...(goal.excuse && {
      excuse(last) {
        const excuse = callUser('goal.excuse', () => goal.excuse!(state(last))) || null
        if (!excuses.includes(excuse)) throw wrongResult('goal.excuse', excuse, "'over', 'last try' or null")
        return excuse
      },
    }),
  }
}

function toDescription(told: unknown): StepDescription {
  if (!isFields(told) || typeof told['text'] !== 'string') throw wrongResult('tell', told, '{ text, rules }')
  return { rules: [], ...told, text: told['text'] }
}

function toShownState(shown: unknown): ShownState {
  if (!isFields(shown) || shown instanceof Promise || shown instanceof Date)
    throw wrongResult('show', shown, 'an object')
  return Object.fromEntries(entriesOf(shown).map(([name, part]) => [name, toShownPart(part)]))
}

const toShownPart = (part: unknown): ShownPart =>
  isFields(part) && !(part instanceof Set)
    ? Object.fromEntries(entriesOf(part).map(([name, value]) => [name, toShownValue(value)]))
    : toShownValue(part)

const toShownValue = (value: unknown): ShownValue =>
  Array.isArray(value) || value instanceof Set ? [...value].map(toText) : toText(value ?? '')
