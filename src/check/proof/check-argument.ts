/** Refuses a proof for changing members that would assume something unproved, or prove less than its verdict reports. */
import type { Argument, Claim } from '../../../spec/proof/argument.js'
import { changingZab } from '../../../spec/proof/changing-proof.js'
import { type AnyTerm, same } from '../../../spec/proof/logic.js'
import { refusedAxiom } from '../../../spec/proof/meaning.js'
import { checkEffects, checkFormula, checkUpdates, variableOf } from '../../../spec/proof/well-formed.js'
import { InputError } from '../model/input-error.js'
import { listAssigned } from './obligations.js'

type Statements = Readonly<Record<string, Pick<Claim, 'holds' | 'at'>>>

/** Throws an {@link InputError} for a malformed part (PROOF-60), or for an axiom that must not be assumed (PROOF-61). */
export function checkArgument(argument: Argument): void {
  const { relations, fields = [], fixed, start, steps, claims } = argument
  const checkStatements = (statements: Statements = {}, parameters: readonly AnyTerm[] = []): void => {
    for (const [name, statement] of Object.entries(statements))
      checkPart('formula of', name, () => {
        const { holds } = statement
        checkFormula(holds, { relations, fields, terms: parameters })
        const variables = 'body' in holds ? holds.sorts.map(variableOf) : []
        // A quantifier of the lemma could capture any other name. The parameters of steps can't be captured.
        const terms = [...variables, ...Object.values(steps).flatMap((step) => step.parameters)]
        for (const [, value] of statement.at?.(...variables) ?? [])
          checkFormula(same(value, value), { relations, fields, terms })
      })
  }
  for (const kind of ['axioms', 'lemmas', 'consequences', 'guarantees', 'records'] as const)
    checkStatements(argument[kind])
  for (const [name, step] of [['start', start] as const, ...Object.entries(steps)]) {
    const terms = step.parameters
    checkPart('step', name, () => {
      // The variables of the solver's scripts begin with a small letter.
      const clash = terms.find((each) => !/^[A-Z]\w*$/.test(each.name))
      if (clash) throw new Error(`the parameter ${clash.name} must begin with a capital letter`)
      checkEffects(step.effects, { relations, fields, terms })
      checkUpdates(step.updates ?? [], { relations, fields, terms })
      const changed = listAssigned(step).find((id) => fixed.includes(id))
      if (changed)
        throw new Error(`it changes ${changed}, which is fixed so that axioms may describe it (PROOF-61)`)
    })
    checkStatements(step.guards, terms)
    checkStatements(claims[name], terms)
  }
  const refusal = refusedAxiom(argument, fixed)
  if (refusal !== undefined) throw new InputError(`proof: ${refusal}`)
}

/** PROOF-60, PROOF-63: throws an {@link InputError} unless the argument has the spec's steps, guarantees and records. */
export function checkCompleteness(argument: Argument): void {
  for (const name of Object.keys(changingZab.steps))
    if (!Object.hasOwn(argument.steps, name)) throw new InputError(`proof: the step ${name} can't be removed`)
  for (const kind of ['guarantees', 'records'] as const)
    for (const [name, { holds }] of Object.entries(changingZab[kind]))
      if (argument[kind][name]?.holds !== holds)
        throw new InputError(`proof: ${name} is one of the ${kind}, which can't be changed or removed`)
}

function checkPart(kind: string, name: string, check: () => void): void {
  try {
    if (!/^\w+$/.test(name)) throw new Error('its name may have only letters and digits')
    check()
  } catch (error) {
    throw new InputError(`proof: the ${kind} ${name}: ${(error as Error).message}`)
  }
}
