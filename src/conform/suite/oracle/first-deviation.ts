/**
 * Root cause analysis for `run-steps.ts`: attributes a failure to the first request with a wrong reply, in the server's order of execution.
 * After that request the server's state differs from the spec's, and a race decides which client notices it first.
 *
 * `due` is the spec's value, and `found` the server's.
 */
import { ErrorCode, type MultiOp, type Reply, type Stat } from '../../../../spec/vocabulary/index.js'
import { next } from '../../../../spec/service/serve-requests.js'
import type { Asked, ServiceOutput } from '../../../../spec/service/service-events.js'
import { multiBy } from '../../../../spec/tree/multi.js'
import { parentOf } from '../../../../spec/tree/paths.js'
import type { Tree } from '../../../../spec/tree/tree-types.js'
import { write } from '../../../../spec/tree/writes.js'
import type { DifferingField } from '../../../compare/traces/differing-fields.js'
import { formatError } from '../../../compare/traces/format-event.js'
import { type Case, hasRace } from '../case.js'
import type { CaseClient } from '../case-client.js'
import { DeviationError } from './deviation.js'
import { errorOfPart } from './reply-error.js'
import { unexpectedOutput } from './validate-output.js'
import type { ParallelSpec, ServedRequest } from './parallel-spec.js'
import { type Mistake, wrongField, wrongPzxid } from './wrong-output.js'
import { findWrongDetails } from './wrong-details.js'

interface WrongReply {
  readonly served: ServedRequest
  readonly found: Reply
  readonly due: Reply
  readonly error: DeviationError
}

/** A request, or a part of a multi, with another error code than the spec's. */
interface WrongError {
  readonly request: Asked
  readonly part?: number
  readonly found: number
  readonly due: number
}

/** Returns the cause of a failure, followed by its symptoms. @param noticed the deviation that has ended the case */
export function traceBack(
  noticed: DeviationError,
  of: Case,
  spec: ParallelSpec,
  clients: readonly CaseClient[],
): readonly DeviationError[] {
  const first = findWrongReply(spec, clients)
  if (first === undefined) return [noticed]
  const { served, error } = first
  const causedBy = ({ rule, code, cause }: Mistake) => [
    new DeviationError(rule, code, error.message, error.allowed, cause),
    error,
    noticed,
  ]
  const wrong = findWrongError(first)
  const earlier = spec.served.slice(0, spec.served.indexOf(served))
  if (wrong !== undefined && missesClose(wrong, earlier))
    return causedBy({
      rule: 'SERVICE-22',
      code: 'pending-close-ignored',
      cause: 'a deletion counts the children that a pending closeSession deletes',
    })
  if (wrong !== undefined && missesAcl(wrong, earlier))
    return causedBy({
      rule: 'ACL-61',
      code: 'pending-acl-ignored',
      cause: 'a write is checked against the ACL from before a pending setACL',
    })
  // A scripted case without a race always fails in the same way, so the output that it was written to check stays the cause.
  if (of.isGenerated !== true && !hasRace(of)) return [noticed]
  if (wrong?.part === undefined) return [error, noticed]
  return causedBy(wrongPart(served, wrong, error.rule))
}

/** Names a wrong error in a multi, or wrong data in a multiRead, like that of the request alone. Undefined for other fields. */
export function blamePart(
  spec: ParallelSpec,
  due: ServiceOutput,
  field: DifferingField,
  error: DeviationError,
): DeviationError | undefined {
  const named = ({ rule, code, cause }: Mistake) =>
    new DeviationError(rule, code, error.message, error.allowed, cause)
  if (field.path.endsWith('.data'))
    return named(wrongField('reply', 'getData', [{ ...field, path: 'data' }], 'TREE-73'))
  const part = Number(/^results\.(\d+)\.err$/.exec(field.path)?.[1])
  const servedRequest = spec.served.find(({ outputs }) => outputs.includes(due))
  const request = servedRequest && requestOf(servedRequest)
  if (request?.op !== 'multi' || Number.isNaN(part)) return undefined
  const wrong = { request: request.ops[part]!, part, found: Number(field.found), due: Number(field.due) }
  return named(wrongPart(servedRequest!, wrong, error.rule))
}

function wrongPart(
  servedRequest: ServedRequest,
  { request, part, found, due }: WrongError,
  ofMulti: string,
): Mistake {
  const field = { path: 'err', found: formatError(found), due: formatError(due) }
  return wrongField('reply', request.op, [field], rulesOfParts(servedRequest)[part!] ?? ofMulti)
}

/** WATCHER-63: `setWatches` decides by the pzxid, so a wrong one explains a wrong notification. */
export async function blamePzxid(
  noticed: DeviationError,
  spec: ParallelSpec,
  statOf: (path: string) => Promise<Stat | undefined>,
): Promise<DeviationError | undefined> {
  if (noticed.rule !== 'WATCHER-63') return undefined
  for (const servedRequest of spec.served) {
    const request = requestOf(servedRequest)
    if (!('childWatches' in request)) continue
    for (const path of request.childWatches) {
      const due = spec.subtree(path).get(path)?.stat.pzxid
      const found = (await statOf(path).catch(() => undefined))?.pzxid
      if (due === undefined || found === undefined) continue
      // The pzxid explains nothing if both values are on the same side of `relativeZxid`.
      if (found > request.relativeZxid === due > request.relativeZxid) continue
      const { rule, code, cause } = wrongPzxid()
      return new DeviationError(
        rule,
        code,
        `${noticed.message}; ${path} has a wrong pzxid`,
        noticed.allowed,
        cause,
      )
    }
  }
  return undefined
}

const requestOf = ({ before, connection }: ServedRequest): Asked => next(before, connection)!.request

export function findWrongReply(spec: ParallelSpec, clients: readonly CaseClient[]): WrongReply | undefined {
  for (const served of spec.served) {
    const due = served.outputs.find((each) => each.type === 'reply')
    const from = clients.find(({ id }) => id === served.connection)
    // Requests with a fixed xid can't be told apart.
    if (due === undefined || from === undefined || due.reply.xid < 0) continue
    const found = from.client.heard('reply').findLast(({ reply }) => reply.xid === due.reply.xid)?.reply
    // Without a reply, the request's place in the order is unknown, and so are the later results.
    if (found === undefined) return undefined
    const output = { ...due, reply: found }
    spec.times.learn(due, output)
    // The reply is right, or differs only in details that can't affect later requests.
    if (findWrongDetails(spec, output, spec.times.inTargetsTime(due)) !== undefined) continue
    const expected = { output: due, rules: served.rules, step: 0, unordered: false }
    return { served, found, due: due.reply, error: unexpectedOutput(spec, from, output, expected) }
  }
  return undefined
}

function findWrongError({ served, found, due }: WrongReply): WrongError | undefined {
  const request = requestOf(served)
  if (found.err !== due.err) return { request, found: found.err, due: due.err }
  if (request.op !== 'multi') return undefined
  for (const [part, op] of request.ops.entries()) {
    const errors = { found: errorOfPart(found, part), due: errorOfPart(due, part) }
    if (errors.found !== errors.due) return { request: op, part, ...errors }
    if (errors.due !== ErrorCode.Ok) break
  }
  return undefined
}

/** The rule that decides each part of a multi, as it would decide that request alone. */
function rulesOfParts(servedRequest: ServedRequest): readonly string[] {
  const { tree, settings, connections, zxid, now } = servedRequest.before
  const { session: sessionId, identities } = connections.get(servedRequest.connection)!
  const request = requestOf(servedRequest)
  const rules: string[] = []
  const writePart = (current: Tree, part: MultiOp) => {
    const evaluation = write(current, part, { sessionId, identities }, { zxid, now }, settings, tree)
    rules.push(evaluation.rule)
    return evaluation
  }
  if (request.op === 'multi') multiBy(writePart, request, tree, settings)
  return rules
}

/** ACL-61: a permission is wrong, and the ACL that decides it was set by a request that may still have been pending. */
function missesAcl({ request, found, due }: WrongError, earlier: readonly ServedRequest[]): boolean {
  const path = guardOf(request)
  if (path === undefined || ![found, due].includes(ErrorCode.NoAuth)) return false
  return earlier.some((request) => {
    const each = requestOf(request)
    const isDone = request.outputs.some(
      (output) => output.type === 'reply' && output.reply.err === ErrorCode.Ok,
    )
    return each.op === 'setACL' && each.path === path && isDone
  })
}

/** SERVICE-22: a znode is wrongly not empty, and one of its children went with a session whose end may still have been pending. */
function missesClose({ request, found }: WrongError, earlier: readonly ServedRequest[]): boolean {
  if (request.op !== 'delete' || found !== ErrorCode.NotEmpty) return false
  return earlier.some((servedRequest) => {
    if (requestOf(servedRequest).op !== 'closeSession') return false
    const { tree, connections } = servedRequest.before
    const { session } = connections.get(servedRequest.connection)!
    return [...tree].some(
      ([path, node]) => node.ephemeralOwner === session && parentOf(path) === request.path,
    )
  })
}

/** ACL-50: the znode whose ACL a write is checked against. */
function guardOf(request: Asked): string | undefined {
  if ('flags' in request || request.op === 'delete') return parentOf(request.path) ?? undefined
  return request.op === 'setData' || request.op === 'setACL' || request.op === 'check'
    ? request.path
    : undefined
}
