/**
 * Checks of the client suite's test oracle (`validate-run.ts`): each API call sends the right request, in order, and returns the
 * right result.
 *
 * Of a call, `needed` is the request that it should send, `sent` the matching requests on the wire, and `told` the result that
 * the application got. `replies` are those of `sent` whose reply explains that result. `at` is a time, and a conversation is one
 * connection. `finding` takes the rule, a code, what was found, and what is allowed.
 */
import { ErrorCode, type Request } from '../../../../spec/vocabulary/index.js'
import { formatRequest } from '../../../compare/traces/format-request.js'
import type { Deviation } from '../../suite/oracle/deviation.js'
import { type Answer, errorOf, isLost } from '../calls.js'
import { clipped } from '../transcript.js'
import { isForCall, isWrite, keyOf, outcomeOf } from './call-meaning.js'
import { type Check, finding } from './finding.js'
import {
  endsSession,
  type ServedRequest,
  type ClientHistory,
  isWelcomed,
  type CallRecord,
} from './history.js'
import { differingKeys, masked } from '../../suite/oracle/failure-code.js'

/** Each write on the wire is that of one call. */
export const validateWrites: Check = (history) => {
  const calls = history.calls.filter(({ needed }) => isWrite(needed))
  const byKey = Map.groupBy(calls, ({ needed }) => keyOf(needed))
  const sent = new Set<CallRecord>()
  for (const { request, at, conversation } of history.exchanges) {
    // A server takes no request behind a handshake that it doesn't accept (WIRE-24).
    if (!isWrite(request) || !isWelcomed(conversation)) continue
    // CLIENT-27: a client can create its chroot.
    if ('flags' in request && `${history.recording.chroot}/`.startsWith(`${request.path}/`)) continue
    const equal = (byKey.get(keyOf(request)) ?? []).filter((each) => each.at < at)
    const own = equal.find((each) => !sent.has(each))
    if (own !== undefined) {
      sent.add(own)
      continue
    }
    // No call accounts for this write. It is a repetition, a pending call's request with wrong fields, or invented.
    const unsent = calls.filter((each) => each.at < at && !sent.has(each) && (each.told?.at ?? Infinity) > at)
    const meant = unsent.find(({ needed }) => pathsOf(needed) === pathsOf(request))
    if (equal.length > 0 && meant === undefined)
      return finding(
        'CLIENT-33',
        'write-repeated',
        `the write of call ${equal.at(-1)!.id} is sent again`,
        'it is sent once',
      )
    const nearest = meant ?? unsent[0]
    if (nearest) return wrongRequest(history, nearest, request)
    return finding(
      'CLIENT-29',
      `unasked-write ${requestCode(request)}`,
      `the client sends ${clipped(formatRequest(request))}, which no call asked for`,
      'the writes of the calls',
    )
  }
  return undefined
}

/**
 * Each call has at most one result. A success, or an error that only a server can know, must match a reply to the call's request.
 */
export const validateResults: Check = (history) => {
  const answered = new Set<number>()
  for (const output of history.recording.told) {
    if (output.type !== 'answer') continue
    if (answered.has(output.id))
      return finding('CLIENT-65', 'answered-twice', `call ${output.id} is answered twice`, 'one outcome')
    answered.add(output.id)
  }
  for (const record of history.calls) {
    const { id, call, needed, told, sent, replies, at } = record
    if (told === undefined || replies.length > 0 || !needsServerReply(told.answer)) continue
    const outcome = masked(formatAnswer(told.answer))
    const gets = `call ${id} gets ${formatAnswer(told.answer)}`
    const reply = sent.findLast((each) => each.reply && each.reply.at < told.at)?.reply
    const { chroot } = history.recording
    if (reply) {
      const isPath = chroot !== '' && told.answer.type === 'result' && /^(create|multi)/.test(call.op)
      return finding(
        isPath ? 'CLIENT-48' : 'CLIENT-44',
        `wrong-outcome ${requestCode(needed)} ${outcome}`,
        gets,
        outcomeOf(call, reply, chroot).text,
      )
    }
    const claimed = new Set(history.calls.flatMap((each) => each.replies as readonly ServedRequest[]))
    const other = history.exchanges.find(
      (each) => each.at > at && each.at < told.at && isForCall(each.request) && !claimed.has(each),
    )
    if (other && sent.length === 0) return wrongRequest(history, record, other.request)
    const rule = isWrite(needed) && sent.length > 0 ? 'CLIENT-33' : 'CLIENT-44'
    return finding(
      rule,
      `invented-outcome ${outcome}`,
      `${gets}, which no server has answered`,
      'the answer to its request',
      'ConnectionLoss',
    )
  }
  return undefined
}

/** Each error that the client makes itself has a cause. */
export const validateOwnErrors: Check = (history) => {
  const { calls, conversations, closedAt } = history
  const endedAt = conversations.find(endsSession)?.response!.at ?? Infinity
  const { timedOutAt } = history
  // A call can fail by the client's own session timeout before the client reports Expired.
  const isExpired = (at: number): boolean =>
    at >= Math.min(endedAt, timedOutAt) || (timedOutAt < Infinity && history.isTimedOut(at))
  for (const { id, call, at, needed, told, sent, replies } of calls) {
    if (
      told?.answer.type !== 'error' ||
      replies.length > 0 ||
      needsServerReply(told.answer) ||
      // A closed library has errors of its own.
      told.at > closedAt ||
      history.isGarbledDuring(at, told.at)
    )
      continue
    const { error } = told.answer
    const outcome = masked(errorOf(told.answer))
    const fails = `call ${id} fails with ${errorOf(told.answer)}`
    // The client has read the reply if it has passed on a later one.
    const read =
      sent.length === 1
        ? sent.find(
            ({ reply, conversation }) =>
              reply && reply.at < conversation.readUntil && conversation.connection.endedAt === undefined,
          )
        : undefined
    if (read && !calls.some((each) => each.replies.some((reply) => reply === read)))
      return finding(
        'CLIENT-44',
        `reply-ignored ${requestCode(needed)} ${outcome}`,
        fails,
        outcomeOf(call, read.reply!, history.recording.chroot).text,
      )
    if (isLost(told.answer)) continue
    const reply = sent.findLast((each) => each.reply && each.reply.at < told.at)?.reply
    if (reply && !isExpired(told.at))
      return finding(
        'CLIENT-44',
        `reply-replaced ${requestCode(needed)} ${outcome}`,
        fails,
        outcomeOf(call, reply, history.recording.chroot).text,
        'ConnectionLoss',
      )
    if (isWrite(needed) && sent.some(({ conversation }) => isWelcomed(conversation)))
      return finding(
        'CLIENT-33',
        `write-denied ${outcome}`,
        `${fails}, though it may have taken effect`,
        'ConnectionLoss',
      )
    const isReadOnly =
      error === ErrorCode.NotReadOnly && conversations.some(({ response }) => response?.readOnly)
    if (!isExpired(told.at) && !isReadOnly)
      return finding(
        error === ErrorCode.SessionExpired ? 'CLIENT-16' : 'CLIENT-44',
        `invented-error ${outcome}`,
        `${fails}, which no server has answered`,
        'the answer to its request',
        'ConnectionLoss',
      )
  }
  return undefined
}

/**
 * Requests are sent in the order of their calls. Equal calls look alike, so each gets the earliest request that keeps the order.
 */
export const validateOrder: Check = ({ calls }) => {
  let last = { id: 0, at: 0 }
  for (const { id, needed, told, replies } of calls) {
    // A read can wait for its persistent watch (CLIENT-40), and overtakes writes on a read-only server (CLIENT-72).
    const mayBeReordered = ({ request, conversation }: ServedRequest): boolean =>
      conversation.response?.readOnly === true ||
      ('watch' in needed && 'watch' in request && needed.watch !== request.watch)
    if (told === undefined || replies.length === 0 || replies.some(mayBeReordered)) continue
    const own = replies.find(({ at }) => at >= last.at)
    if (own === undefined)
      return finding(
        'CLIENT-30',
        'requests-reordered',
        `the request of call ${id} overtakes that of call ${last.id}`,
        'the order of the calls',
      )
    last = { id, at: own.at }
  }
  return undefined
}

function wrongRequest({ recording }: ClientHistory, { id, needed }: CallRecord, sent: Request): Deviation {
  const rule = recording.chroot !== '' && pathsOf(sent) !== pathsOf(needed) ? 'CLIENT-47' : 'CLIENT-29'
  return finding(
    rule,
    `wrong-request ${requestCode(needed)} ${requestCode(sent)} ${differingKeys(sent, needed)}`,
    `call ${id} is sent as ${clipped(formatRequest(sent))}`,
    formatRequest(needed),
  )
}

const requestCode = (request: Request): string => `${request.op} ${masked(clipped(pathsOf(request)))}`

const pathsOf = (request: Request): string =>
  request.op === 'multi' ? request.ops.map(pathsOf).join(' ') : 'path' in request ? request.path : ''

/** Errors about znodes and watches, which no client can know by itself. */
const { NoNode, NoAuth, BadVersion, NoChildrenForEphemerals, NodeExists, NotEmpty } = ErrorCode
const serverErrors = new Set<unknown>([
  NoNode,
  NoAuth,
  BadVersion,
  NoChildrenForEphemerals,
  NodeExists,
  NotEmpty,
])

const needsServerReply = (answer: Answer): boolean =>
  answer.type === 'result' || serverErrors.has(answer.error)

const formatAnswer = (answer: Answer): string =>
  clipped(answer.type === 'error' ? errorOf(answer) : JSON.stringify(answer.result))
