/** The verification conditions of `zoospec prove`: the lemmas hold initially, each step preserves them, and they imply the guarantees. */
import { all, type Formula, not } from '../../../spec/proof/logic.js'
import { refusedAxiom } from '../../../spec/proof/meaning.js'
import type { Protocol, Statement, Step } from '../../../spec/proof/protocol.js'
import { records } from '../../../spec/proof/zab-lemmas.js'
import { InputError } from '../model/input-error.js'

/** The premises must imply the goal; if there is a step, in the state after it. */
export interface Obligation {
  /** For files: `copy-keeps-acksStay`. */
  readonly name: string
  readonly kind: 'start' | 'step' | 'guarantee'
  readonly premises: readonly Formula[]
  readonly step?: Step
  readonly goal: Statement
}

/** Throws an {@link InputError} for an axiom that must not be assumed (PROOF-61). */
export function obligationsOf(protocol: Protocol): readonly Obligation[] {
  const refusal = refusedAxiom(protocol)
  if (refusal !== undefined) throw new InputError(`proof: ${refusal}`)
  const { relations, axioms, steps, lemmas, guarantees } = protocol
  const assumed = Object.values(axioms).map(({ holds }) => holds)
  const known = [...assumed, ...Object.values(lemmas).map(({ holds }) => holds)]
  const nothingHolds = relations.map(({ id, sorts }) =>
    all(sorts, (...terms) => not({ is: 'fact', relation: id, terms })),
  )
  const ofStep = (stepName: string, step: Step) =>
    Object.entries(lemmas)
      // A step keeps every lemma that reads none of the relations that it assigns.
      .filter(([, { holds }]) => step.effects.some(({ relation }) => reads(holds, relation)))
      .map(([name, goal]): Obligation => {
        const premises = [...known, ...Object.values(step.guards).map(({ holds }) => holds)]
        return { name: `${stepName}-keeps-${name}`, kind: 'step', premises, step, goal }
      })
  return [
    ...Object.entries(lemmas).map(([name, goal]): Obligation => ({
      name: `start-has-${name}`,
      kind: 'start',
      premises: [...assumed, ...nothingHolds],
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

function reads(formula: Formula, relation: string): boolean {
  if (formula.is === 'fact') return formula.relation === relation
  if ('parts' in formula) return formula.parts.some((part) => reads(part, relation))
  return (
    'body' in formula && reads(formula.body(...formula.sorts.map((sort) => ({ sort, name: '' }))), relation)
  )
}
