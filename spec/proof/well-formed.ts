/** PROOF-60: checks the names and sorts in a user's first-order formulas at run time, because their file is loaded without a type check. */
import {
  type Assignment,
  Epoch,
  EpochQuorum,
  type Formula,
  Server,
  type Sort,
  sorts,
  type AnyTerm,
  WriteQuorum,
  Zxid,
} from './logic.js'

/** The names that a formula may use. */
export interface Vocabulary {
  readonly relations: readonly { readonly id: string; readonly sorts: readonly Sort[] }[]
  readonly terms: readonly AnyTerm[]
}

const signatures = {
  same: sorts.map((sort) => [sort, sort]),
  upTo: [Epoch, Zxid].map((sort) => [sort, sort]),
  member: [EpochQuorum, WriteQuorum].map((sort) => [Server, sort]),
}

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
      return checkTerms(formula.is, formula.terms, signatures[formula.is], known)
    case 'not':
    case 'and':
    case 'or':
      return formula.parts.forEach((part) => checkFormula(part, known))
    case 'all':
    case 'some': {
      if (!Array.isArray(formula.sorts) || !formula.sorts.every((sort) => sorts.includes(sort)))
        throw new Error(`${formula.is} takes a list of the sorts ${sorts.join(', ')}`)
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
    if (each !== undefined) throw new Error(`the effect on ${relation} must be made by add or assign`)
    assigned.add(relation)
    const last = variableOf(sort)
    for (const formula of [{ is: 'fact', relation, terms: [...first, last] }, holds(last)])
      checkFormula(formula, { ...known, terms: [...known.terms, last] })
  }
}

const variableOf = (sort: Sort): AnyTerm => ({ sort, name: 'a variable' })

function checkTerms(
  name: string,
  terms: readonly AnyTerm[],
  allowed: readonly (readonly Sort[])[],
  known: Vocabulary,
): void {
  const found = terms.map((term) => term?.sort ?? typeof term).join(', ')
  const expected = allowed.map((each) => each.join(', '))
  if (!expected.includes(found))
    throw new Error(`${name} takes (${expected.join(') or (')}), found (${found})`)
  for (const term of terms)
    if ('epochOf' in term) checkTerms('epochOf', [term.epochOf!], [[Zxid]], known)
    else if (
      term.owner ||
      term.isZero ||
      !known.terms.some((each) => each.name === term.name && each.sort === term.sort)
    )
      throw new Error(`${term.name} is no parameter here; bind it with all or some`)
}
