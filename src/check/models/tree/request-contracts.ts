/** Checks the contracts of spec/tree on an answered request and on each of its parts, for the models `tree` and `service`. */
import type { Answered } from '../../../../spec/tree/answered.js'
import { effectInvariants } from '../../../../spec/tree/effect-invariants.js'
import { answerParts, multiInvariants } from '../../../../spec/tree/multi-invariants.js'
import { refusalInvariants } from '../../../../spec/tree/refusal-invariants.js'
import type { Evaluate } from '../../../../spec/tree/tree-types.js'
import type { Operation } from '../../../../spec/variants/step-invariants.js'
import { formatError } from '../format-codes.js'
import { type StepViolation, type Statement, violationsOf } from '../statements.js'
import { formatRequest } from './format-tree.js'

const ofOneRequest = [...refusalInvariants, ...effectInvariants]

export const requestContracts: readonly Statement[] = [...ofOneRequest, ...multiInvariants]

/** @param evaluate answers the parts of a multi one by one */
export function checkRequestContracts(answered: Answered, evaluate: Evaluate): readonly StepViolation[] {
  const found = () => `${formatRequest(answered.request as Operation)} is answered ${formatErrors(answered)}`
  const inParts = answerParts(answered, evaluate)
  if (inParts === undefined) return violationsOf(ofOneRequest, found, answered)
  return [
    ...inParts.parts.flatMap((part) => violationsOf(ofOneRequest, found, part)),
    ...violationsOf(multiInvariants, found, inParts),
  ]
}

const formatErrors = ({ err, result }: Answered): string =>
  result && 'results' in result
    ? `(${result.results.map((part) => formatError(part.op === 'error' ? part.err : err)).join(', ')})`
    : formatError(err)
