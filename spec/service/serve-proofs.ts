/** Actions of `service-machine.ts` for authentication: `auth`, SASL, and rejecting unauthenticated clients (SERVICE-13, 35, 37, WIRE-58). */
import { ErrorCode, type Id, type Reply, type Request } from '../vocabulary/index.js'
import { adding } from '../acl/acl-model.js'
import { namesEnsemble } from '../acl/identities.js'
import { answerToken } from '../authentication/answer-token.js'
import { hangUp, sendReply, take } from './take-request.js'
import type { On } from './serve-sessions.js'
import { type Service, put } from './service-state.js'
import type { Submodels } from './submodels.js'

/** SERVICE-13, SERVICE-37: adds an identity, or closes the connection. The reply's zxid is 0. */
export function serveAuth(service: Service, event: On<'serve'>, submodels: Submodels<unknown>): Service {
  const { from, waiting, rest } = take(service, event)
  const { scheme, auth } = waiting.request as Extract<Request, { op: 'auth' }>
  const identities = submodels.authenticate(scheme, auth, from.identities, service.settings)
  const reply = { xid: waiting.xid, zxid: 0n }
  const isName = namesEnsemble(scheme, service.settings)
  if (identities === undefined) {
    if (isName) return { ...hangUp(rest, from, submodels), rules: ['ACL-35'] }
    const failed = sendReply(rest, from, { ...reply, err: ErrorCode.AuthFailed }, ['SERVICE-37'])
    return hangUp(failed, from, submodels)
  }
  const proved = withIdentities(rest, from.id, identities)
  return sendReply(proved, from, { ...reply, err: ErrorCode.Ok, result: { op: 'auth' } }, [
    isName ? 'ACL-34' : 'SERVICE-13',
  ])
}

/** SERVICE-35, WIRE-55: adds the identities that the exchange proves, or closes the connection. The reply's zxid is 0. */
export function serveSasl(service: Service, event: On<'serve'>, submodels: Submodels<unknown>): Service {
  const { from, waiting, rest } = take(service, event)
  const { settings } = service
  const { err, token, proved, closes, rule } = answerToken(
    waiting.finding,
    settings,
    settings.enforcedSchemes,
  )
  const reply = { xid: waiting.xid, zxid: 0n, err }
  const rules = ['SERVICE-35', rule]
  if (closes) return hangUp(sendReply(rest, from, reply, rules), from, submodels)
  const joined = withIdentities(rest, from.id, proved.reduce(adding, from.identities))
  return sendReply(joined, from, { ...reply, result: { op: 'sasl', token } }, rules)
}

function withIdentities(service: Service, id: number, identities: readonly Id[]): Service {
  const connection = { ...service.connections.get(id)!, identities }
  return { ...service, connections: put(service.connections, id, connection) }
}

/** WIRE-58: rejects any request of a client that lacks a required authentication, and closes its connection. */
export function refuseUnproved(service: Service, event: On<'serve'>, submodels: Submodels<unknown>): Service {
  const { from, waiting, rest } = take(service, event)
  const reply: Reply = { xid: waiting.xid, zxid: 0n, err: ErrorCode.SessionClosedRequireSaslAuth }
  return hangUp(sendReply(rest, from, reply, ['WIRE-58']), from, submodels)
}
