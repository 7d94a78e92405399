/**
 * A domain-independence check of a variant's formulas, run before they are proved or evaluated (PROOF-61, PROOF-62). The SMT solver
 * quantifies over all epochs and zxids. The refinement mapping evaluates the same formulas over the active domain: the zxids in
 * use, and the epochs up to their latest. Both agree if each variable is range-restricted ("limited"), as in Datalog.
 */
import { type AnySort, Config, Epoch, type Formula, Offer, some, type AnyTerm, Zxid } from './logic.js'
import type { Protocol } from './protocol.js'

type Quantification = Extract<Formula, { readonly is: 'all' | 'some' }>

/** PROOF-61: the reason to refuse an axiom, if there is one. @param fixed the relations that no step changes */
export function refusedAxiom(
  { axioms }: Protocol<AnySort>,
  fixed: readonly string[] = [],
): string | undefined {
  const [name] = Object.entries(axioms).find(([, { holds }]) => !isAboutQuorums(holds, fixed)) ?? []
  return (
    name &&
    `the axiom ${name} is about the state, epochs or zxids. Axioms may describe only servers and quorums (PROOF-61); make it a lemma or a guard`
  )
}

/** PROOF-62: the reason why the mapping can't compute a step, if there is one. */
export function refusedStep({ steps }: Protocol): string | undefined {
  for (const [step, { guards, effects }] of Object.entries(steps)) {
    const formulas = [
      ...Object.entries(guards).map(([name, { holds }]) => [`guard ${name}`, holds] as const),
      ...effects.map(({ relation, sort, holds }) => [`effect on ${relation}`, some([sort], holds)] as const),
    ]
    for (const [name, formula] of formulas)
      if (hasQuantifier(formula, (each) => open(each, []).unlimited.length > 0))
        return `the ${name} of the step ${step} may depend on epochs or zxids that are not in use (PROOF-62); limit its variables by a fact, such as started(e) or history(E, z)`
  }
  return undefined
}

function isAboutQuorums(formula: Formula, fixed: readonly string[]): boolean {
  const isStateless = (term: AnyTerm) => !isOrdered(term) && term.sort !== Offer && term.owner === undefined
  if ('parts' in formula) return formula.parts.every((part) => isAboutQuorums(part, fixed))
  if ('body' in formula) {
    const variables = variablesOf(formula)
    return variables.every(isStateless) && isAboutQuorums(formula.body(...variables), fixed)
  }
  // Versions are zxids. A comparison of them could limit the number of reconfigs.
  const isAllowed =
    formula.is === 'fact' ? fixed.includes(formula.relation) : formula.terms[0].sort !== Config
  return isAllowed && formula.terms.every(isStateless)
}

const isOrdered = ({ sort }: AnyTerm): boolean => sort === Epoch || sort === Zxid

/** Variables are compared by identity, so they need no names. */
const variablesOf = ({ sorts }: Quantification): readonly AnyTerm[] =>
  sorts.map((sort) => ({ sort, name: '' }))

function hasQuantifier(formula: Formula, test: (quantified: Quantification) => boolean): boolean {
  if ('parts' in formula) return formula.parts.some((part) => hasQuantifier(part, test))
  return 'body' in formula && (test(formula) || hasQuantifier(formula.body(...variablesOf(formula)), test))
}

/**
 * A quantifier's body, and the variables whose unused values may decide it.
 * @param outer the variables around it that may have unused values
 */
function open(
  formula: Quantification,
  outer: readonly AnyTerm[],
): { body: Formula; unlimited: readonly AnyTerm[] } {
  const variables = variablesOf(formula)
  const body = formula.body(...variables)
  // A variable is limited if an unused value makes the body true under `all`, or false under `some`, and so can't matter. In "all
  // e: started(e) implies …", e is limited. One can limit another: "a is before b, and b has started".
  const narrow = (left: readonly AnyTerm[]): readonly AnyTerm[] => {
    const fewer = left.filter((each) => truthWith(each, body, [...outer, ...left]) !== (formula.is === 'all'))
    return fewer.length < left.length ? narrow(fewer) : left
  }
  return { body, unlimited: narrow(variables.filter(isOrdered)) }
}

/** Three-valued evaluation: a formula's truth if one variable has an unused value; undefined if that doesn't decide it. */
function truthWith(unused: AnyTerm, formula: Formula, unlimited: readonly AnyTerm[]): boolean | undefined {
  if (formula.is === 'fact') return formula.terms.includes(unused) ? false : undefined
  if ('terms' in formula) {
    const [a, b] = formula.terms
    const other = a === unused ? b : a
    if (!formula.terms.includes(unused) || unlimited.includes(other.epochOf ?? other)) return undefined
    if (formula.is === 'same') return false
    // An unused epoch is later than all used ones. An unused zxid may lie anywhere.
    return unused.sort === Epoch ? b === unused : undefined
  }
  if ('parts' in formula) {
    const parts = formula.parts.map((part) => truthWith(unused, part, unlimited))
    if (formula.is === 'not') return parts[0] === undefined ? undefined : !parts[0]
    const deciding = formula.is === 'or'
    if (parts.includes(deciding)) return deciding
    return parts.includes(undefined) ? undefined : !deciding
  }
  const inner = open(formula, unlimited)
  return truthWith(unused, inner.body, [...unlimited, ...inner.unlimited])
}
