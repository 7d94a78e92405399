/** TREE-14: recognizes a wrong error code that also applies to the request. The server then only validates in another order, a milder failure. */
import { next } from '../../../../spec/service/serve-requests.js'
import {
  type Checked,
  checkOrder,
  findRefusal,
  type Must,
  type Validator,
} from '../../../../spec/tree/check-order.js'
import * as checks from '../../../../spec/tree/checks.js'
import { multiBy } from '../../../../spec/tree/multi.js'
import type { Tree } from '../../../../spec/tree/tree-types.js'
import { type SingleWrite, write } from '../../../../spec/tree/writes.js'
import { formatError } from '../../../compare/traces/format-event.js'
import type { CaseClient } from '../case-client.js'
import { type Deviation, errorsOf } from './deviation.js'
import type { ServedRequest } from './parallel-spec.js'
import { errorIn, replyAmong } from './reply-error.js'

/** Whether each request with this wrong error also fails the check that the error stands for. */
export function isOfLaterCheck(
  deviation: Deviation,
  refused: readonly ServedRequest[],
  clients: readonly CaseClient[],
): boolean {
  const errors = errorsOf(deviation)
  if (errors === undefined) return false
  const alike = refused.filter((request) => {
    const due = replyAmong(request.outputs)!
    const replies = clients.find(({ id }) => id === request.connection)?.client.heard('reply')
    const found = replies?.findLast(({ reply }) => reply.xid === due.xid)?.reply
    return found && formatError(errorIn(found)) === errors.found && formatError(errorIn(due)) === errors.due
  })
  return alike.length > 0 && alike.every((request) => findAllErrors(request).includes(errors.found))
}

/** Re-evaluates a write on the spec's state before it, and collects the error of every failed check, not only the first. */
function findAllErrors({ before, connection }: ServedRequest): readonly string[] {
  const { tree, settings, connections, zxid, now } = before
  const { session: sessionId, identities } = connections.get(connection)!
  const { request } = next(before, connection)!
  const errors: string[] = []
  const validate: Validator = (kind, asked) => {
    errors.push(...failedChecks(kind, asked))
    return findRefusal(kind, asked)
  }
  const evaluate = (current: Tree, part: SingleWrite) =>
    write(current, part, { sessionId, identities }, { zxid, now }, settings, tree, validate)
  if (request.op === 'multi') multiBy(evaluate, request, tree, settings)
  else if ('flags' in request || 'version' in request) evaluate(tree, request)
  return errors
}

function* failedChecks(kind: Checked, asked: checks.Asked): Iterable<string> {
  if (!checks.pathIsOne(asked) && !('flags' in asked.request && asked.request.path.endsWith('/')))
    yield 'BadArguments'
  for (const { check, err } of Object.values<Must>(checkOrder[kind])) {
    if (checks[check](asked)) continue
    yield err
    // The later checks presume a znode.
    if (err === 'NoNode' || check.startsWith('path')) return
  }
}
