/** PROOF-60: checks the names and sorts in a user's first-order formulas at run time, because their file is loaded without a type check. */
import {
  type AnySort,
  type AnyTerm,
  type Assignment,
  type Formula,
  orderedSorts,
  same,
  Server,
  sorts,
  type Update,
  zero,
  Zxid,
} from './logic.js'

/** The names that a formula may use. */
export interface Vocabulary {
  readonly relations: readonly { readonly id: string; readonly sorts: readonly AnySort[] }[]
  /** Only a protocol with fields may name 0, or assign a relation as a whole. */
  readonly fields?: readonly { readonly id: string; readonly owner: AnySort; readonly sort: AnySort }[]
  readonly terms: readonly AnyTerm[]
}

const listSorts = ({ relations }: Vocabulary): readonly AnySort[] => [
  ...new Set([...sorts, ...relations.flatMap((each) => each.sorts)]),
]

const listSignatures = (used: readonly AnySort[]) => ({
  same: used.map((sort) => [sort, sort]),
  upTo: orderedSorts.filter((sort) => used.includes(sort)).map((sort) => [sort, sort]),
  member: used.filter((sort) => sort.endsWith('Quorum')).map((sort) => [Server, sort]),
})

/** Throws an Error that describes the first mistake. */
export function checkFormula(formula: Formula, known: Vocabulary): void {
  switch (formula?.is) {
    case 'fact': {
      const relation = known.relations.find(({ id }) => id === formula.relation)
      if (relation === undefined)
        throw new Error(
          `${formula.relation} is no relation; there are ${known.relations.map(({ id }) => id).join(', ')}`,
        )
      return checkTerms(relation.id, formula.terms, [relation.sorts], known)
    }
    case 'same':
    case 'upTo':
    case 'member':
      return checkTerms(formula.is, formula.terms, listSignatures(listSorts(known))[formula.is], known)
    case 'not':
    case 'and':
    case 'or':
      return formula.parts.forEach((part) => checkFormula(part, known))
    case 'all':
    case 'some': {
      const used = listSorts(known)
      if (!Array.isArray(formula.sorts) || !formula.sorts.every((sort) => used.includes(sort)))
        throw new Error(`${formula.is} takes a list of the sorts ${used.join(', ')}`)
      const variables = formula.sorts.map(variableOf)
      return checkFormula(formula.body(...variables), { ...known, terms: [...known.terms, ...variables] })
    }
    default:
      throw new Error(`expected a formula, found ${typeof formula}`)
  }
}

/** Throws an Error that describes the first mistake. */
export function checkEffects(effects: readonly Assignment[], known: Vocabulary): void {
  if (!Array.isArray(effects) || !effects.every((effect) => typeof effect?.holds === 'function'))
    throw new Error('expected a list of effects, made by add or assign')
  const assigned = new Set<string>()
  for (const { relation, first, sort, each, holds } of effects) {
    if (assigned.has(relation)) throw new Error(`two effects assign ${relation}; join them in one assign`)
    if (each !== undefined && known.fields === undefined)
      throw new Error(`the effect on ${relation} must be made by add or assign`)
    assigned.add(relation)
    const last = variableOf(sort)
    const free = each === undefined ? [] : [variableOf(each)]
    for (const formula of [{ is: 'fact', relation, terms: [...first, ...free, last] }, holds(last, free[0])])
      checkFormula(formula, { ...known, terms: [...known.terms, ...free, last] })
  }
}

/** Throws an Error that describes the first mistake. */
export function checkUpdates(updates: readonly Update[], known: Vocabulary): void {
  for (const [at, { field, owner, value, when }] of updates.entries()) {
    if (updates.slice(0, at).some((each) => each.field === field)) throw new Error(`two effects set ${field}`)
    checkFormula(same({ name: field, sort: value.sort, owner }, value), known)
    checkFormula(when, known)
  }
}

export const variableOf = (sort: AnySort): AnyTerm => ({ sort, name: 'a variable' })

function checkTerms(
  name: string,
  terms: readonly AnyTerm[],
  allowed: readonly (readonly AnySort[])[],
  known: Vocabulary,
): void {
  const found = terms.map((term) => term?.sort ?? typeof term).join(', ')
  const expected = allowed.map((each) => each.join(', '))
  if (!expected.includes(found))
    throw new Error(`${name} takes (${expected.join(') or (')}), found (${found})`)
  for (const term of terms) checkTerm(term, known)
}

function checkTerm(term: AnyTerm, known: Vocabulary): void {
  const { name, sort, owner, isZero } = term
  if ('epochOf' in term) return checkTerms('epochOf', [term.epochOf!], [[Zxid]], known)
  const field = known.fields?.find((each) => each.id === name && each.sort === sort)
  if (owner && field) return checkTerms(name, [owner], [[field.owner]], known)
  const named = isZero ? (known.fields ? orderedSorts.map(zero) : []) : known.terms
  if (owner || !named.some((each) => each.name === name && each.sort === sort))
    throw new Error(`${name} is no parameter here; bind it with all or some`)
}
