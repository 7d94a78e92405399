/** The guard and the action of `service-machine.ts` for a request that fails under overload: WIRE-80c, BROADCAST-50b. */
import { ErrorCode, OpCode } from '../vocabulary/index.js'
import { isWriteRequest, next } from './serve-requests.js'
import { commit } from './serve-sessions.js'
import type { On } from './service-events.js'
import type { Service } from './service-state.js'
import { replyOf, sendReply, take } from './take-request.js'

const neverThrottled = ['ping', 'closeSession', 'auth', 'sasl'] as const

export function mayThrottle(service: Service, { connection, isForwarded }: On<'throttle'>): boolean {
  const request = next(service, connection)?.request
  if (request === undefined) return false
  const isExempt = neverThrottled.some((op) =>
    request.op === 'malformed' ? request.opcode === OpCode[op] : request.op === op,
  )
  return !isExempt && (isForwarded ? isWriteRequest(request) : service.settings.throttlesRequests === true)
}

/** The request has no effect. A forwarded write takes a zxid, since only a transaction can answer it. */
export function refuseThrottled(service: Service, event: On<'throttle'>): Service {
  const { from, waiting, rest } = take(service, { ...event, type: 'serve' })
  const rule = event.isForwarded ? 'BROADCAST-50' : 'WIRE-80'
  const failed = { tree: service.tree, err: ErrorCode.ThrottledOp, changes: [], rule }
  const after = event.isForwarded ? commit(rest, from.session, failed, event.now) : rest
  return sendReply(after, from, replyOf(waiting, after, failed), [rule])
}
