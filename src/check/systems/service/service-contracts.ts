/** Checks the contracts of spec/service and spec/tree on a step of the checker's model `service`. */
import { connectionInvariants } from '../../../../spec/service/connection-invariants.js'
import { lifetimeInvariants } from '../../../../spec/service/lifetime-invariants.js'
import type { Evaluate } from '../../../../spec/tree/tree-types.js'
import { type Broken, type Statement, violationsOf } from '../statements.js'
import { checkRequestContracts, requestContracts } from '../tree/request-contracts.js'
import { formatCause, formatOutput } from './format-service.js'
import { replyIn, servedIn, type Taken } from './taken.js'

export const serviceContracts: readonly Statement[] = [
  ...connectionInvariants,
  ...lifetimeInvariants,
  ...requestContracts,
]

/** @param evaluate answers the parts of a multi one by one */
export function checkServiceContracts(taken: Taken, evaluate: Evaluate): readonly Broken[] {
  const { before, event, after } = taken
  const broken = [
    ...violationsOf(connectionInvariants, () => formatOutputs(taken), taken),
    ...violationsOf(lifetimeInvariants, () => formatDeletions(taken), taken),
  ]
  const [served, reply] = [servedIn(taken), replyIn(after)]
  if (served === undefined || reply === undefined || served.request.op === 'malformed') return broken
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
  return [...broken, ...checkRequestContracts(answered, evaluate)]
}

const formatOutputs = (taken: Taken): string =>
  `after ${formatCause(taken)}, the service sends: ${taken.after.outputs.map((output) => formatOutput(output).short).join(', ') || 'nothing'}`

function formatDeletions(taken: Taken): string {
  const deleted = [...taken.before.tree]
    .filter(([path]) => !taken.after.tree.has(path))
    .map(([path, { mtime }]) => `${path} (written ${taken.event.now - mtime} ms ago)`)
  return `${formatCause(taken)} deletes ${deleted.join(', ') || 'nothing'}`
}
