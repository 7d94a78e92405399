/** The verification conditions of `zoospec prove`: the lemmas hold initially, each step preserves them, and they imply the guarantees. */
import {
  all,
  type AnySort,
  type Formula,
  not,
  reads,
  type Sort,
  type Term,
} from '../../../spec/proof/logic.js'
import { refusedAxiom } from '../../../spec/proof/meaning.js'
import type { Protocol, Statement, Step } from '../../../spec/proof/protocol.js'
import { records } from '../../../spec/proof/zab-lemmas.js'
import { InputError } from '../model/input-error.js'

/** The premises must imply the goal; if there is a step, in the state after it. */
export interface Obligation<Of extends AnySort = Sort> {
  /** For files: `copy-keeps-acksStay`. */
  readonly name: string
  readonly kind: 'start' | 'step' | 'claim' | 'guarantee'
  readonly premises: readonly Formula[]
  readonly step?: Step<Of>
  /** Arbitrary values that the premises and the goal may name, besides the step's parameters. */
  readonly constants?: readonly Term<Of>[]
  readonly goal: Statement
}

/** Throws an {@link InputError} for an axiom that must not be assumed (PROOF-61). */
export function obligationsOf(protocol: Protocol): readonly Obligation[] {
  const refusal = refusedAxiom(protocol)
  if (refusal !== undefined) throw new InputError(`proof: ${refusal}`)
  const { relations, axioms, steps, lemmas, guarantees } = protocol
  const assumed = Object.values(axioms).map(({ holds }) => holds)
  const known = [...assumed, ...Object.values(lemmas).map(({ holds }) => holds)]
  const ofStep = (stepName: string, step: Step) =>
    Object.entries(lemmas)
      .filter(([, { holds }]) => affects(step, holds))
      .map(([name, goal]): Obligation => {
        const premises = [...known, ...Object.values(step.guards).map(({ holds }) => holds)]
        return { name: `${stepName}-keeps-${name}`, kind: 'step', premises, step, goal }
      })
  return [
    ...Object.entries(lemmas).map(([name, goal]): Obligation => ({
      name: `start-has-${name}`,
      kind: 'start',
      premises: [...assumed, ...nothingHolds(relations)],
      goal,
    })),
    ...Object.entries(steps).flatMap(([name, step]) => [
      ...ofStep(name, step),
      ...ofRecords(name, step, known),
    ]),
    ...Object.entries(guarantees).map(([name, goal]): Obligation => ({
      name: `lemmas-imply-${name}`,
      kind: 'guarantee',
      premises: known,
      goal,
    })),
  ]
}

/** PROOF-63: `records` are append-only relations. Extra parameters name an arbitrary fact, which the step must keep. */
const ofRecords = (name: string, step: Step, known: readonly Formula[]): readonly Obligation[] =>
  records
    .filter(({ id }) => step.effects.some(({ relation }) => relation === id))
    .map(({ id, sorts }) => {
      const terms = sorts.map((sort, at) => ({ sort, name: `kept${at}` }))
      const fact: Formula = { is: 'fact', relation: id, terms }
      return {
        name: `${name}-keeps-all-${id}`,
        kind: 'step',
        premises: [...known, ...Object.values(step.guards).map(({ holds }) => holds), fact],
        step: { ...step, parameters: [...step.parameters, ...terms] },
        goal: { rule: 'PROOF-63', says: `no fact is ever removed from ${id}`, holds: fact },
      }
    })

export const nothingHolds = (relations: Protocol<AnySort>['relations']): readonly Formula[] =>
  relations.map(({ id, sorts }) => all(sorts, (...terms) => not({ is: 'fact', relation: id, terms })))

export const listAssigned = ({ effects, updates = [] }: Step<AnySort>): readonly string[] => [
  ...effects.map(({ relation }) => relation),
  ...updates.map(({ field }) => field),
]

/** A step keeps every formula that reads none of the relations and fields that it assigns. */
export const affects = (step: Step<AnySort>, formula: Formula): boolean =>
  listAssigned(step).some((id) => reads(formula, id))
