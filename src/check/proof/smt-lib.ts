/**
 * Prints obligations in SMT-LIB. For a proof, the sorts are uninterpreted: they have any size. For a small counterexample, they
 * are the first few integers, and quantifiers are written out.
 */
import {
  all,
  and,
  type AnySort,
  type AnyTerm,
  type Assignment,
  Epoch,
  epochOf,
  type Formula,
  implies,
  or,
  type OrderedSort,
  orderedSorts,
  same,
  type Sort,
  sorts,
  type Update,
  upTo,
  zero,
  Zxid,
} from '../../../spec/proof/logic.js'
import type { Protocol } from '../../../spec/proof/protocol.js'
import { listAssigned, type Obligation } from './obligations.js'

export interface Solver {
  /** The solver's name and version. */
  readonly name: string
  /** How many scripts it solves at once. */
  readonly width: number
  /** Returns the solver's output. Its work is limited, not its time; each later attempt has another seed and twice the work. */
  solve(script: string, attempt: number): Promise<string>
}

export type Sizes = Readonly<Record<Sort, number>>

interface PrintOptions {
  /** Relations and fields that are read after the step. */
  readonly primed: ReadonlySet<string>
  readonly sizes: Sizes | undefined
}

/** The axioms that make `upTo` (≤) a total order. Integers don't need them. */
const orderOf = (sort: OrderedSort): readonly Formula[] => [
  all([sort, sort], (a, b) =>
    and(or(upTo(a, b), upTo(b, a)), implies(and(upTo(a, b), upTo(b, a)), same(a, b))),
  ),
  all([sort, sort, sort], (a, b, c) => implies(and(upTo(a, b), upTo(b, c)), upTo(a, c))),
]
const zxidsFollowEpochs = all([Zxid, Zxid], (a, b) => implies(upTo(a, b), upTo(epochOf(a), epochOf(b))))
const zerosComeFirst = [
  ...orderedSorts.map((sort) => all([sort], (a) => upTo(zero(sort), a))),
  same(epochOf(zero(Zxid)), zero(Epoch)),
]

/** The script whose answer is `unsat` if the obligation holds. @param sizes for a search among small states only */
export function scriptOf(
  { relations, fields = [] }: Protocol<AnySort>,
  { name, premises, step, goal, constants = [] }: Obligation<AnySort>,
  sizes?: Sizes,
): string {
  const now = { primed: new Set<string>(), sizes }
  const { effects = [], updates = [] } = step ?? {}
  const next = { primed: new Set(step && listAssigned(step)), sizes }
  const parameters = [...(step?.parameters ?? []), ...constants]
  const used = [...new Set([...sorts, ...relations.flatMap((each) => each.sorts)])]
  const ordered = orderedSorts.filter((sort) => used.includes(sort))
  // Fields begin at 0. A protocol without them needs no name for it.
  const hasZeros = fields.length > 0
  const within = (term: string, sort: AnySort) =>
    `(assert (and (<= 1 ${term}) (<= ${term} ${sizes![sort as Sort]})))`
  return [
    `; ${name}: unsat means that it holds`,
    `(set-logic ${sizes === undefined ? 'UF' : 'QF_UFLIA'})`,
    ...used.map((sort) =>
      sizes === undefined ? `(declare-sort ${sort} 0)` : `(define-sort ${sort} () Int)`,
    ),
    '(declare-fun epochOf (Zxid) Epoch)',
    ...ordered.map((sort) => `(declare-fun upTo${sort} (${sort} ${sort}) Bool)`),
    ...used
      .filter((sort) => sort.endsWith('Quorum'))
      .map((sort) => `(declare-fun member${sort} (Server ${sort}) Bool)`),
    ...relations.map(({ id, sorts: over }) => `(declare-fun ${id} (${over.join(' ')}) Bool)`),
    ...fields.map(({ id, owner, sort }) => `(declare-fun ${id} (${owner}) ${sort})`),
    ...[...(hasZeros ? ordered.map(zero) : []), ...parameters].map(
      (each) => `(declare-const ${each.name} ${each.sort})`,
    ),
    ...(sizes === undefined
      ? []
      : [
          ...parameters.map((each) => within(each.name, each.sort)),
          ...elements(sizes.Zxid).map((zxid) => within(`(epochOf ${zxid})`, Epoch)),
        ]),
    ...[
      ...(sizes === undefined ? ordered.flatMap(orderOf) : []),
      zxidsFollowEpochs,
      ...(hasZeros ? zerosComeFirst : []),
      ...premises,
    ].map((each) => `(assert ${print(each, now)})`),
    ...effects.map((effect) => define(effect, now)),
    ...updates.map((update) => defineField(update, now)),
    `(assert (not ${print(goal.holds, next)}))`,
    '(check-sat)\n',
  ].join('\n')
}

export const elements = (size: number): readonly number[] => Array.from({ length: size }, (_, at) => at + 1)

/**
 * Defines a relation's value after the step, `NAMEAfter`: `holds` where its leading arguments equal `first`, otherwise unchanged.
 */
function define({ relation, first, sort, each, holds }: Assignment, options: PrintOptions): string {
  const last = { sort, name: 'last' }
  const others = first.map((term, at) => ({ sort: term.sort, name: `first${at}` }))
  const free = each && { sort: each, name: 'each' }
  const terms = [...others, ...(free ? [free] : []), last]
  const isAssigned = print(and(...others.map((other, at) => same(other, first[at]!))), options)
  const unchanged = print({ is: 'fact', relation, terms }, options)
  return `(define-fun ${relation}After (${declared(terms)}) Bool (ite ${isAssigned} ${print(holds(last, free), options)} ${unchanged}))`
}

function defineField({ field, owner, value, when }: Update, options: PrintOptions): string {
  const isSet = print(and(same({ sort: owner.sort, name: 'owner' }, owner), when), options)
  return `(define-fun ${field}After ((owner ${owner.sort})) ${value.sort} (ite ${isSet} ${printTerm(value, options)} (${field} owner)))`
}

const declared = (variables: readonly AnyTerm[]): string =>
  variables.map(({ name, sort }) => `(${name} ${sort})`).join(' ')

const symbolOf = (id: string, { primed }: PrintOptions): string => (primed.has(id) ? `${id}After` : id)

function printTerm(term: AnyTerm, options: PrintOptions): string {
  if (term.epochOf !== undefined) return `(epochOf ${printTerm(term.epochOf, options)})`
  return term.owner === undefined
    ? term.name
    : `(${symbolOf(term.name, options)} ${printTerm(term.owner, options)})`
}

/** @param depth how many variables are bound around the formula: each gets a name of its own */
function print(formula: Formula, options: PrintOptions, depth = 0): string {
  const { sizes } = options
  const call = (name: string, terms: readonly AnyTerm[]) =>
    `(${name} ${terms.map((term) => printTerm(term, options)).join(' ')})`
  switch (formula.is) {
    case 'fact':
      return call(symbolOf(formula.relation, options), formula.terms)
    case 'same':
      return call('=', formula.terms)
    case 'upTo':
      return call(sizes === undefined ? `upTo${formula.terms[0].sort}` : '<=', formula.terms)
    case 'member':
      return call(`member${formula.terms[1].sort}`, formula.terms)
    case 'not':
    case 'and':
    case 'or': {
      const parts = formula.parts.map((part) => print(part, options, depth))
      if (parts.length > 1 || formula.is === 'not') return `(${formula.is} ${parts.join(' ')})`
      return parts[0] ?? String(formula.is === 'and')
    }
    case 'all':
    case 'some': {
      if (sizes !== undefined) {
        const cases = tuplesOf(formula.sorts as readonly Sort[], sizes).map((tuple) =>
          formula.body(...tuple.map((value, at) => ({ sort: formula.sorts[at]!, name: String(value) }))),
        )
        return print({ is: formula.is === 'all' ? 'and' : 'or', parts: cases }, options)
      }
      const variables = formula.sorts.map((sort, at) => ({
        sort,
        name: `${sort[0]!.toLowerCase()}${depth + at}`,
      }))
      const body = print(formula.body(...variables), options, depth + variables.length)
      return `(${formula.is === 'all' ? 'forall' : 'exists'} (${declared(variables)}) ${body})`
    }
  }
}

export const tuplesOf = (over: readonly Sort[], sizes: Sizes): readonly (readonly number[])[] =>
  over.reduce<number[][]>(
    (tuples, sort) => tuples.flatMap((tuple) => elements(sizes[sort]).map((value) => [...tuple, value])),
    [[]],
  )
