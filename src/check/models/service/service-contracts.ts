/** Checks the contracts of spec/service and spec/tree on a step of the checker's model `service`. */
import { connectionInvariants } from '../../../../spec/service/connection-invariants.js'
import { lifetimeInvariants } from '../../../../spec/service/lifetime-invariants.js'
import type { Evaluate } from '../../../../spec/tree/tree-types.js'
import { type StepViolation, type Statement, violationsOf } from '../statements.js'
import { checkRequestContracts, requestContracts } from '../tree/request-contracts.js'
import { formatCause, formatOutput } from './format-service.js'
import { replyIn, servedIn, type ServiceTransition } from './taken.js'

export const serviceContracts: readonly Statement[] = [
  ...connectionInvariants,
  ...lifetimeInvariants,
  ...requestContracts,
]

/** @param evaluate answers the parts of a multi one by one */
export function checkServiceContracts(
  transition: ServiceTransition,
  evaluate: Evaluate,
): readonly StepViolation[] {
  const { before, event, after } = transition
  const violations = [
    ...violationsOf(connectionInvariants, () => formatOutputs(transition), transition),
    ...violationsOf(lifetimeInvariants, () => formatDeletions(transition), transition),
  ]
  const [served, reply] = [servedIn(transition), replyIn(after)]
  if (served === undefined || reply === undefined || served.request.op === 'malformed') return violations
  const answered = {
    before: before.tree,
    request: served.request,
    by: served.by,
    at: { zxid: after.zxid, now: event.now },
    settings: before.settings,
    err: reply.err,
    result: reply.result,
    after: after.tree,
  }
  return [...violations, ...checkRequestContracts(answered, evaluate)]
}

const formatOutputs = (transition: ServiceTransition): string =>
  `after ${formatCause(transition)}, the service sends: ${transition.after.outputs.map((output) => formatOutput(output).short).join(', ') || 'nothing'}`

function formatDeletions(transition: ServiceTransition): string {
  const deleted = [...transition.before.tree]
    .filter(([path]) => !transition.after.tree.has(path))
    .map(([path, { mtime }]) => `${path} (written ${transition.event.now - mtime} ms ago)`)
  return `${formatCause(transition)} deletes ${deleted.join(', ') || 'nothing'}`
}
