/**
 * Guards and actions of `read-only-machine.ts`, a server without a quorum (SESSION-48, SESSION-49, SERVICE-82 to SERVICE-85). It
 * opens local sessions, and leaves the ensemble's sessions unchanged.
 */
import { ErrorCode, OpCode, type Reply } from '../vocabulary/index.js'
import { next, sendReply, serveCloseSession, take, writes } from './serve-requests.js'
import {
  canRenew as canRenewAny,
  expire as expireAny,
  isOverdue as isAnyOverdue,
  type On,
  openSession,
  refuseAhead,
  refuseSession as refuse,
  renewSession as renew,
} from './serve-sessions.js'
import type { Service } from './service-state.js'
import type { Submodels } from './submodels.js'

const refusedCodes: ReadonlySet<number> = new Set(
  [...writes, 'sync' as const].flatMap((op) => (op === 'malformed' ? [] : [OpCode[op]])),
)

const isLocal = (service: Service, id: bigint): boolean => service.sessions.get(id)?.isLocal === true

/** SESSION-48: the client doesn't accept a read-only server. */
export const wantsWrites = (_: Service, { request }: On<'connect'>): boolean => request.readOnly !== true

/** SESSION-49: whether the client asks for a global session, which only a quorum can renew. */
export const isEnsembles = (service: Service, { request }: On<'connect'>): boolean =>
  service.sessions.has(request.sessionId) && !isLocal(service, request.sessionId)

/** SESSION-48, SESSION-49: closed without an answer. */
export const turnAway = (service: Service, event: On<'connect'>): Service => ({
  ...refuseAhead(service, event),
  rules: [wantsWrites(service, event) ? 'SESSION-48' : 'SESSION-49'],
})

export const canRenew: typeof canRenewAny = (service, event, submodels) =>
  isLocal(service, event.request.sessionId) && canRenewAny(service, event, submodels)

/** SERVICE-85: the ensemble's sessions don't expire here. */
export const isOverdue = (service: Service, event: On<'giveUp'>, submodels: Submodels<unknown>): boolean =>
  isLocal(service, event.session) && isAnyOverdue(service, event, submodels)

export const isGivenUp = (service: Service, { session }: On<'expire'>): boolean =>
  isLocal(service, session) && service.sessions.get(session)!.givenUp

/** SERVICE-82: whether the next request is a write or `sync`, even a malformed one. `closeSession` is allowed (SERVICE-84). */
export function isRefused(service: Service, { connection }: On<'serve'>): boolean {
  const request = next(service, connection)?.request
  if (request === undefined || request.op === 'closeSession') return false
  return refusedCodes.has(request.op === 'malformed' ? request.opcode : OpCode[request.op])
}

/** SERVICE-83: the server's own session; no write creates it. */
export function createSession(
  service: Service,
  event: On<'connect'>,
  submodels: Submodels<unknown>,
): Service {
  return readOnly(openSession({ ...service, rules: ['SERVICE-83'] }, event, submodels, true))
}

export const renewSession: typeof renew = (...given) => readOnly(renew(...given))
export const refuseSession: typeof refuse = (...given) => readOnly(refuse(...given))

/** SERVICE-82: dequeues the request, and answers NotReadOnly. */
export function refuseWrite(service: Service, event: On<'serve'>): Service {
  const { from, waiting, rest } = take(service, event)
  const reply: Reply = { xid: waiting.xid, zxid: service.zxid, err: ErrorCode.NotReadOnly }
  return sendReply(rest, from, reply, ['SERVICE-82'])
}

/** SERVICE-84: no write and no zxid. */
export function closeSession(service: Service, event: On<'serve'>, submodels: Submodels<unknown>): Service {
  const { zxid, history } = service
  return { ...serveCloseSession(service, event, submodels), zxid, history, rules: ['SERVICE-84'] }
}

export const expire: typeof expireAny = (...given) => ({ ...expireAny(...given), rules: ['SERVICE-84'] })

/** SESSION-18: the handshake's answer contains the kind of server. */
function readOnly(service: Service): Service {
  const outputs = service.outputs.map((output) =>
    output.type === 'connected' ? { ...output, response: { ...output.response, readOnly: true } } : output,
  )
  return { ...service, outputs }
}
