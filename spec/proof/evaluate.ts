/** Evaluates the first-order formulas and steps of the abstract protocol on finite states, for the refinement mapping and `zoospec prove`. */
import type { AnySort, AnyTerm, Assignment, Formula, Sort } from './logic.js'
import type { Guard, Step } from './protocol.js'

/**
 * The facts that hold. A key is a relation with its first arguments, as in `acked 1 2`; its value lists the last ones, ascending.
 * A field with its owner is a key too. It lists the field's value, unless that is 0.
 */
export type State = Readonly<Record<string, readonly number[]>>

/** The finite domain of each sort (type), such as servers or quorums. Epochs and zxids are ordered as numbers. */
export interface Universe<Of extends AnySort = Sort> {
  readonly elements: Readonly<Record<Of, readonly number[]>>
  isMember(server: number, sort: Of, quorum: number): boolean
  epochOf(zxid: number): number
}

/** It needs only the sorts of the formulas that are evaluated in it. */
export interface AnyUniverse extends Omit<Universe<AnySort>, 'elements'> {
  readonly elements: Partial<Universe<AnySort>['elements']>
}

/** The values of a step's parameters, by name. */
export type Arguments = Readonly<Record<string, number>>

/** The last arguments with which a relation holds. */
export const factsOf = (state: State, relation: string, ...first: readonly number[]): readonly number[] =>
  state[[relation, ...first].join(' ')] ?? []

export const holds = (
  formula: Formula,
  universe: AnyUniverse,
  state: State,
  given: Arguments = {},
): boolean => cached(formula, () => compile(formula, 0))({ universe, state, given, bound: [] })

/** The first guard of a step that is false; undefined if the step can be taken. */
export const lackedGuard = (
  step: Step<AnySort>,
  universe: AnyUniverse,
  state: State,
  given: Arguments,
): Guard | undefined =>
  Object.values(step.guards).find((guard) => !holds(guard.holds, universe, state, given))

/**
 * The state after a step. An effect redefines one key: it lists each value for which the effect's formula held before the step.
 */
export function after(
  { effects, updates = [] }: Step<AnySort>,
  universe: AnyUniverse,
  state: State,
  given: Arguments,
): State {
  const scope: Scope = { universe, state, given, bound: [] }
  const next = { ...state }
  const put = (key: string, facts: readonly number[]) => {
    if (facts.length > 0) next[key] = facts
    else delete next[key]
  }
  for (const effect of effects) {
    const { sort, each } = effect
    const test = cached(effect, () => compile(effect.holds(variable(sort, 0), each && variable(each, 1)), 2))
    const key = keyOf(effect.relation, effect.first)(scope)
    const list = (other = 0) =>
      universe.elements[sort]!.filter((last) => {
        scope.bound[0] = last
        scope.bound[1] = other
        return test(scope)
      })
    if (each === undefined) put(key, list())
    else for (const other of universe.elements[each]!) put(`${key} ${other}`, list(other))
  }
  for (const { field, owner, value, when } of updates) {
    const number = valueOf(value)(scope)
    if (holds(when, universe, state, given)) put(keyOf(field, [owner])(scope), number === 0 ? [] : [number])
  }
  return next
}

interface Scope {
  readonly universe: AnyUniverse
  readonly state: State
  readonly given: Arguments
  /** The values of the bound variables, outermost first. */
  readonly bound: number[]
}
type Test = (scope: Scope) => boolean

// The checker evaluates the same few formulas millions of times, so each is turned into a function once.
const tests = new WeakMap<Formula | Assignment, Test>()
const cached = (of: Formula | Assignment, make: () => Test): Test =>
  tests.get(of) ?? tests.set(of, make()).get(of)!

/** A bound variable is named by its place in {@link Scope.bound}. */
const variable = (sort: AnySort, place: number): AnyTerm => ({ sort, name: String(place) })

function valueOf({ name, epochOf, owner, isZero }: AnyTerm): (scope: Scope) => number {
  if (isZero) return () => 0
  if (owner !== undefined) {
    const key = keyOf(name, [owner])
    return (scope) => scope.state[key(scope)]?.[0] ?? 0
  }
  if (epochOf !== undefined) {
    const zxid = valueOf(epochOf)
    return (scope) => scope.universe.epochOf(zxid(scope))
  }
  const place = Number(name)
  if (Number.isInteger(place)) return ({ bound }) => bound[place]!
  return ({ given }) => {
    if (given[name] === undefined)
      throw new Error(`proof: a formula reads ${name}, which is no parameter of its step`)
    return given[name]
  }
}

function keyOf(relation: string, first: readonly AnyTerm[]): (scope: Scope) => string {
  const values = first.map(valueOf)
  return (scope) => values.reduce((key, value) => `${key} ${value(scope)}`, relation)
}

/** Compiles a formula to a closure. `depth` counts the quantified variables around it. Quantifiers become nested loops. */
function compile(formula: Formula, depth: number): Test {
  if (formula.is === 'fact') {
    const key = keyOf(formula.relation, formula.terms.slice(0, -1))
    const last = valueOf(formula.terms.at(-1)!)
    return (scope) => scope.state[key(scope)]?.includes(last(scope)) === true
  }
  if ('terms' in formula) {
    const [a, b] = [valueOf(formula.terms[0]), valueOf(formula.terms[1])]
    if (formula.is === 'same') return (scope) => a(scope) === b(scope)
    if (formula.is === 'upTo') return (scope) => a(scope) <= b(scope)
    return (scope) => scope.universe.isMember(a(scope), formula.terms[1].sort, b(scope))
  }
  if ('parts' in formula) {
    const parts = formula.parts.map((part) => compile(part, depth))
    if (formula.is === 'not') return (scope) => !parts[0]!(scope)
    const combine = formula.is === 'and' ? 'every' : 'some'
    return (scope) => parts[combine]((part) => part(scope))
  }
  const variables = formula.sorts.map((sort, at) => variable(sort, depth + at))
  const combine = formula.is === 'all' ? 'every' : 'some'
  return variables.reduceRight(
    (inner: Test, { sort }, at): Test =>
      (scope) =>
        scope.universe.elements[sort]![combine]((value) => {
          scope.bound[depth + at] = value
          return inner(scope)
        }),
    compile(formula.body(...variables), depth + variables.length),
  )
}
