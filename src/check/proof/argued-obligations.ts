/** The verification conditions of a proof that names its premises (PROOF-120 to PROOF-122). A mistake here could prove anything. */
import type { Argument, Claim, Claims, Instance } from '../../../spec/proof/argument.js'
import {
  all,
  type AnySort,
  type AnyTerm,
  before,
  type Formula,
  implies,
  orderedSorts,
  same,
  type Term,
  type OrderedSort,
  zero,
} from '../../../spec/proof/logic.js'
import type { Statement, Step } from '../../../spec/proof/protocol.js'
import { checkArgument } from './check-argument.js'
import { affects, nothingHolds, type Obligation } from './obligations.js'

type StatementsByName = Readonly<Record<string, Statement>>
type Question = Pick<Obligation<AnySort>, 'premises' | 'goal' | 'constants'>

/** It keeps the names apart from those of the proof for fixed members. */
export const changingPrefix = 'changing-'

/** Throws an Error for a malformed argument, and for a premise that is not proved before its use. */
export function arguedObligations(argument: Argument): readonly Obligation<AnySort>[] {
  checkArgument(argument)
  const { axioms, lemmas, consequences, steps, guarantees } = argument
  const known = { ...axioms, ...lemmas, ...consequences }
  return [
    ...ofStart(argument),
    ...ofClaims('lemmas-imply', consequences, { ...axioms, ...lemmas }),
    ...Object.keys(steps).flatMap((name) => ofStep(argument, name, known)),
    ...Object.entries(guarantees).map(([name, goal]) => ({
      name: `lemmas-imply-${name}`,
      kind: 'guarantee' as const,
      ...ask(goal, known),
    })),
  ].map((obligation) => ({ ...obligation, name: `${changingPrefix}${obligation.name}` }))
}

function ofStart({
  axioms,
  relations,
  fields = [],
  fixed,
  start,
  lemmas,
}: Argument): readonly Obligation<AnySort>[] {
  const premises = [
    ...Object.values(axioms).map(({ holds }) => holds),
    ...nothingHolds(relations.filter(({ id }) => !fixed.includes(id))),
    ...fields.map(({ id, owner, sort }) =>
      all([owner], (each) => same<AnySort>({ name: id, sort, owner: each }, zero(sort as OrderedSort))),
    ),
  ]
  return Object.entries(lemmas).map(([name, goal]) => ({
    name: `start-has-${name}`,
    kind: 'start',
    premises,
    step: start,
    goal,
  }))
}

/** Each claim may use those before it. The claims of a step are about the state before it. */
function ofClaims(
  prefix: string,
  claims: Claims,
  statements: StatementsByName,
  step?: Step<AnySort>,
): readonly Obligation<AnySort>[] {
  return Object.entries(claims).map(([name, claim], at, entries) => {
    const {
      premises,
      goal,
      constants = [],
    } = ask(claim, { ...statements, ...Object.fromEntries(entries.slice(0, at)) })
    return {
      name: `${prefix}-${name}`,
      kind: 'claim',
      premises: [
        ...guardsOf(step),
        ...premises,
        ...(claim.byInduction ? [hypothesis(claim, constants)] : []),
      ],
      constants: [...(step?.parameters ?? []), ...constants],
      goal,
    }
  })
}

function ofStep(
  { steps, lemmas, claims, records }: Argument,
  stepName: string,
  always: StatementsByName,
): readonly Obligation<AnySort>[] {
  const [step, own = {}] = [steps[stepName]!, claims[stepName]]
  const known = { ...always, ...own }
  const isOfOtherStep = (name: string) =>
    !(name in known) && Object.values(claims).some((each) => name in each)
  const keeps = (name: string, claim: Claim, quantifier: 'all' | 'some'): readonly Obligation<AnySort>[] => {
    if (!affects(step, claim.holds)) return []
    const question = ask({ ...claim, by: claim.by.filter((each) => !isOfOtherStep(each)) }, known, quantifier)
    // As a premise, the goal is read before the step.
    const premises = [...guardsOf(step), question.goal.holds, ...question.premises]
    return [{ ...question, name: `${stepName}-keeps-${name}`, kind: 'step', step, premises }]
  }
  return [
    ...ofClaims(`${stepName}-implies`, own, always, step),
    ...Object.entries(lemmas).flatMap(([name, lemma]) => keeps(name, lemma, 'all')),
    ...Object.entries(records).flatMap(([name, record]) => keeps(`all-${name}`, record, 'some')),
  ]
}

const guardsOf = (step?: Step<AnySort>): readonly Formula[] =>
  Object.values(step?.guards ?? {}).map(({ holds }) => holds)

/** The goal's outermost variables become arbitrary constants, so that instances can name them. */
function ask(claim: Claim, statements: StatementsByName, quantifier: 'all' | 'some' = 'all'): Question {
  const { rule, says, holds, by } = claim
  const outer = 'body' in holds && holds.is === quantifier ? holds : undefined
  const constants = outer?.sorts.map((sort, at) => ({ sort, name: `any${at}` })) ?? []
  const instances = claim.at?.(...constants) ?? []
  return {
    premises: [
      ...by.map((name) => lookUp(name, statements)),
      ...instances.map((each) => instantiate(each, statements)),
    ],
    goal: { rule, says, holds: outer?.body(...constants) ?? holds },
    constants,
  }
}

function lookUp(name: string, statements: StatementsByName): Formula {
  if (!Object.hasOwn(statements, name)) throw new Error(`proof: ${name} is no axiom, lemma or earlier claim`)
  return statements[name]!.holds
}

/** PROOF-121: the instance is made from the proved formula, so an argument can't state one of its own. */
function instantiate([name, value]: Instance, statements: StatementsByName): Formula {
  const formula = lookUp(name, statements)
  if (formula.is !== 'all' || formula.sorts.join() !== value.sort)
    throw new Error(
      `proof: ${name} has no instance, since it is not about all values of the sort ${value.sort}`,
    )
  return formula.body(value)
}

/** PROOF-122: strong induction. It is sound because the ordered sorts are natural numbers, which the solver doesn't know. */
function hypothesis({ says, holds }: Claim, [value]: readonly AnyTerm[]): Formula {
  const sort = orderedSorts.find((each) => each === value?.sort)
  if (holds.is !== 'all' || holds.sorts.length > 1 || sort === undefined)
    throw new Error(`proof: induction needs a claim about all values of one ordered sort, found "${says}"`)
  return all([sort], (earlier) => implies(before(earlier, value as Term<OrderedSort>), holds.body(earlier)))
}
