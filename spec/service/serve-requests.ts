/**
 * Guards and actions of `service-machine.ts` that serve a connection's oldest queued request (SERVICE-11 to SERVICE-45).
 * `spec/tree` computes the effect on the znodes; this file assigns the zxid, and emits notifications and the reply.
 */
import {
  ErrorCode,
  type Id,
  isTreeRead,
  OpCode,
  operationsWith,
  type Reply,
  type Request,
  type Result,
  Xid,
} from '../vocabulary/index.js'
import { specAccess } from '../tree/access-control.js'
import { checksOf } from '../tree/check-order.js'
import type { Evaluation } from '../tree/tree-types.js'
import type { Asked, ConnectionId, Malformed, ServiceOutput } from './service-events.js'
import { outcomeOfMalformed } from './malformed.js'
import type { MayRead } from '../watcher/watcher-model.js'
import { type Submodels, withhold } from './submodels.js'
import { hangUp, replyOf, sendReply, success, take } from './take-request.js'
import { closeSession, commit, endSession, noSubmodels, notify, type On, touch } from './serve-sessions.js'
import { type Connection, type Service, type Waiting, put } from './service-state.js'

export { replyOf, sendReply, take } from './take-request.js'
export { refuseUnproved, serveAuth, serveSasl } from './serve-proofs.js'

/** Every request that is a write: it takes a place in the order, even if it fails (SERVICE-20). */
export const writes: ReadonlySet<Asked['op']> = new Set(operationsWith({ kind: 'write' }))

const watchRequests: ReadonlySet<Asked['op']> = new Set(operationsWith({ on: 'watches' }))

/** Requests that are served whatever the state of their session (SERVICE-58). */
const askNoSession: ReadonlySet<Asked['op']> = new Set(['closeSession', 'deleteContainer'] as const)

/** Operations that clients may not send, including those that only servers use (WIRE-53). */
const forbidden: ReadonlySet<number> = new Set([OpCode.notification, OpCode.createSession, OpCode.error])
const known: ReadonlySet<number> = new Set(Object.values(OpCode).filter((code) => !forbidden.has(code)))
const names = new Map(Object.entries(OpCode).map(([name, code]) => [code as number, name as Asked['op']]))

/** Whether a request is a write (SERVICE-20). */
export function isWriteRequest(request: Asked): boolean {
  if (request.op !== 'malformed') return writes.has(request.op)
  return writes.has(names.get(request.opcode) ?? 'malformed') && outcomeOfMalformed(request).takesZxid
}

// --- the kind of request (the machine's guards, in its order) ---

/** A connection's next request. */
export function next(service: Service, connection: ConnectionId): Waiting | undefined {
  return service.connections.get(connection)?.waiting[0]
}

type ServeGuard = (service: Service, event: On<'serve'>) => boolean
const asks =
  (test: (request: Asked) => boolean): ServeGuard =>
  (service, { connection }) => {
    const waiting = next(service, connection)
    return waiting !== undefined && test(waiting.request)
  }

export const isAuth = asks(({ op }) => op === 'auth')
export const isSasl = asks(({ op }) => op === 'sasl')
/** WIRE-58: the service requires an authentication that the connection lacks. */
export function isUnproved(service: Service, { connection }: On<'serve'>): boolean {
  const { enforcedSchemes } = service.settings
  const identities = service.connections.get(connection)?.identities ?? []
  if (enforcedSchemes === undefined || next(service, connection) === undefined) return false
  return !identities.some(({ scheme }) => enforcedSchemes.includes(scheme))
}
const isUnknown = asks((request) => request.op === 'malformed' && !known.has(request.opcode))
const isCheck = asks(
  (request) => (request.op === 'malformed' ? names.get(request.opcode) : request.op) === 'check',
)
/** SERVICE-34, WIRE-54: an unknown opcode, or a `check` outside a multi if the release refuses that. */
export const isForbidden: ServeGuard = (service, event) =>
  isUnknown(service, event) || (service.settings.refusesCheck === true && isCheck(service, event))
/** The session has ended or was given up: its requests have no effect (SERVICE-58, SESSION-35). */
export function isLapsed(service: Service, event: On<'serve'>): boolean {
  const connection = service.connections.get(event.connection)
  const waiting = connection?.waiting[0]
  if (connection === undefined || waiting === undefined || askNoSession.has(waiting.request.op)) return false
  const session = service.sessions.get(connection.session)
  return session === undefined || waiting.isLate
}
export const isMalformed = asks(({ op }) => op === 'malformed')
export const isPing = asks(({ op }) => op === 'ping')
export const isWhoAmI = asks(({ op }) => op === 'whoAmI')
export const isSync = asks(({ op }) => op === 'sync')
export const isReconfig = asks(({ op }) => op === 'reconfig')
export const isCloseSession = asks(({ op }) => op === 'closeSession')
export const isWatchRequest = asks(({ op }) => watchRequests.has(op))
export const isWrite = asks(isWriteRequest)
export const isRead = asks((request) => !isWriteRequest(request))

// --- the result (the machine's actions) ---

/** SERVICE-34: an operation that clients may not send is refused, and the connection closed. */
export function refuseForbidden(
  service: Service,
  event: On<'serve'>,
  submodels: Submodels<unknown>,
): Service {
  const { from, waiting, rest } = take(service, event)
  const reply: Reply = { xid: waiting.xid, zxid: -1n, err: ErrorCode.Unimplemented }
  return hangUp(sendReply(rest, from, reply, ['SERVICE-34']), from, submodels)
}

/** SERVICE-58: a request after the end of its session fails; a write still takes a place in the order. */
export function serveLapsed(service: Service, event: On<'serve'>): Service {
  const { request } = next(service, event.connection)!
  if (request.op !== 'multi') return failing(ErrorCode.SessionExpired, 'SERVICE-58')(service, event)
  // Each part of a multi checks the session, so the first one fails, as TREE-81 says.
  const results = request.ops.map((_, at) => ({
    op: 'error' as const,
    err: at === 0 ? ErrorCode.SessionExpired : ErrorCode.RuntimeInconsistency,
  }))
  return failing(ErrorCode.Ok, 'SERVICE-58', { op: 'multi', results })(service, event)
}

/** SERVICE-39, WIRE-42, WIRE-45: a request with an unreadable record fails; one with a null path may succeed. */
export function serveMalformed(service: Service, event: On<'serve'>): Service {
  const request = next(service, event.connection)!.request as Malformed
  const { err, rule, result } = outcomeOfMalformed(request)
  return failing(err, rule, result)(service, event)
}

/** SERVICE-36, WIRE-56 */
export const refuseReconfig = failing(ErrorCode.ReconfigDisabled, 'SERVICE-36')

/** SERVICE-32: a ping's reply always has the reserved xid. */
export function servePing(service: Service, event: On<'serve'>): Service {
  const { from, rest } = take(service, event)
  return sendReply(rest, from, success({ xid: Xid.ping }, service, { op: 'ping' }), ['SERVICE-32'])
}

/** SERVICE-38: an identity, as the client may see it. */
export const describeIdentity = ({ scheme, id }: Id) => ({
  authScheme: scheme,
  user: scheme === 'digest' ? id.split(':')[0]! : id,
})

export function serveWhoAmI(service: Service, event: On<'serve'>): Service {
  const { from, waiting, rest } = take(service, event)
  const clientInfo = from.identities.map(describeIdentity)
  return sendReply(rest, from, success(waiting, service, { op: 'whoAmI', clientInfo }), ['SERVICE-38'])
}

/** SERVICE-33: later requests see everything that was committed before it was served. */
export function serveSync(service: Service, event: On<'serve'>, submodels = noSubmodels): Service {
  if (isDenied(service, event, submodels)) return deny(service, event)
  const { from, waiting, rest } = take(service, event)
  const { path } = waiting.request as Extract<Request, { op: 'sync' }>
  return sendReply(rest, from, success(waiting, service, { op: 'sync', path }), ['SERVICE-33'])
}

/** SERVICE-57: the session's end is a write; then comes its reply; then the connection closes. */
export function serveCloseSession(
  service: Service,
  event: On<'serve'>,
  submodels: Submodels<unknown>,
): Service {
  const { from, waiting, rest } = take(service, event)
  const session = service.sessions.get(from.session)
  const reply = (ended: Service) =>
    sendReply(ended, from, success(waiting, ended, { op: 'closeSession' }), ['SERVICE-57', ...ended.rules])
  if (session !== undefined) return closeSession(rest, session, submodels, reply)
  return hangUp(reply(endSession(rest, from.session, event.now, submodels)), from, submodels)
}

/** SERVICE-43: requests about watches; their notifications come before their reply. */
export function serveWatchRequest(
  service: Service,
  event: On<'serve'>,
  submodels: Submodels<unknown>,
): Service {
  if (isDenied(service, event, submodels)) return deny(service, event)
  const { from, waiting, rest } = take(service, event)
  const request = waiting.request as Request
  if (from.life === 'gone') return { ...rest, rules: ['SERVICE-55'] }
  const mayRead = mayHearMissed(service, submodels)
  const watched = submodels.watch(
    service.watches,
    from.id,
    request,
    0,
    service.tree,
    service.settings,
    mayRead,
  )
  const { watches, notifications: heard, hasWithheld, err, rule } = withhold(watched, mayRead)
  const outputs: ServiceOutput[] = heard.map(({ connection, event: watcherEvent }) => ({
    type: 'notification',
    connection,
    notification: { zxid: -1n, event: watcherEvent },
  }))
  const reply: Reply = { xid: waiting.xid, zxid: service.zxid, err }
  const done = err === ErrorCode.Ok ? { ...reply, result: { op: request.op } as Result } : reply
  const rules = heard.length > 0 ? ['SERVICE-43', rule] : [rule]
  const withheld = hasWithheld ? ['WATCHER-67'] : []
  return sendReply({ ...rest, watches, outputs }, from, done, [...rules, ...withheld])
}

/** WATCHER-67: a missed change needs the permission that a change of the current znode needs. */
export const mayHearMissed =
  ({ tree, connections, settings }: Service, { mayHear }: Pick<Submodels<unknown>, 'mayHear'>): MayRead =>
  (connection, path) => {
    const acl = tree.get(path)?.acl
    if (acl === undefined || settings.missedNeedsRead !== true) return true
    return mayHear({ type: 'dataChanged', path, acl }, connections.get(connection)!.identities, settings)
  }

/**
 * SERVICE-20, SERVICE-21: a write is evaluated at its place in the order; then come its notifications (WATCHER-40, WATCHER-41),
 * then its reply.
 */
export function serveWrite(service: Service, event: On<'serve'>, submodels: Submodels<unknown>): Service {
  const { from, waiting, rest } = take(service, event)
  const evaluation = evaluate(service, from, waiting, event, service.zxid + 1n, submodels)
  const written = notify(commit(rest, from.session, evaluation, event.now), evaluation, submodels)
  const rules = ['SERVICE-20', evaluation.rule, ...written.rules]
  return sendReply(written, from, replyOf(waiting, written, evaluation), rules)
}

/** SERVICE-25: a read is evaluated on the current tree; then its watch is set, for later writes (WATCHER-43). */
export function serveRead(service: Service, event: On<'serve'>, submodels: Submodels<unknown>): Service {
  if (isDenied(service, event, submodels)) return deny(service, event)
  const { from, waiting, rest } = take(service, event)
  const evaluation = evaluate(service, from, waiting, event, service.zxid, submodels)
  const request = waiting.request as Request
  const rules = ['SERVICE-25', evaluation.rule]
  if (!('watch' in request && request.watch) || from.life === 'gone')
    return sendReply(rest, from, replyOf(waiting, rest, evaluation), rules)
  const { watches, rule } = submodels.watch(
    service.watches,
    from.id,
    request,
    evaluation.err,
    service.tree,
    service.settings,
  )
  const read = { ...rest, watches }
  return sendReply(read, from, replyOf(waiting, read, evaluation), [...rules, rule])
}

/** SERVICE-55: drops the waiting requests of a lost connection. */
export function abandon(service: Service, { connection, now }: On<'abandon'>): Service {
  const from = service.connections.get(connection)!
  return {
    ...service,
    now,
    connections: put(service.connections, connection, { ...from, waiting: [] }),
    outputs: [],
    rules: ['SERVICE-55'],
  }
}

/** SERVICE-11, SERVICE-14, SERVICE-23: a request waits for its connection's earlier ones; its arrival renews the session (SESSION-25). */
export function enqueue(service: Service, event: On<'request'>, submodels = noSubmodels): Service {
  const { connection, xid, request, finding, now } = event
  const from = service.connections.get(connection)!
  const session = service.sessions.get(from.session)
  const waiting: Waiting = { xid, request, isLate: session?.givenUp === true, ...(finding && { finding }) }
  const queued: Service = {
    ...service,
    now,
    connections: put(service.connections, connection, { ...from, waiting: [...from.waiting, waiting] }),
    outputs: [],
    rules: ['SERVICE-11', 'SERVICE-14'],
  }
  const isTouch = session !== undefined && request.op !== 'auth' && request.op !== 'sasl'
  return isTouch ? touch(queued, session, submodels) : queued
}

/** SERVICE-60: the service's own write, which can find that the node may no longer be deleted. */
export function reap(service: Service, { path, now }: On<'reap'>, submodels: Submodels<unknown>): Service {
  const evaluation = evaluateReaping(service, path, now, submodels)
  const reaped = notify(commit({ ...service, outputs: [] }, 0n, evaluation, now), evaluation, submodels)
  return { ...reaped, rules: ['SERVICE-60', evaluation.rule, ...reaped.rules] }
}

/** The result of a reaping. */
export function evaluateReaping(
  service: Service,
  path: string,
  now: number,
  submodels: Submodels<unknown>,
): Evaluation {
  const by = { sessionId: 0n, identities: [] }
  const at = { zxid: service.zxid + 1n, now }
  return submodels.evaluate(service.tree, { op: 'reap', path }, by, at, service.settings)
}

// --- helpers ---

/** ACL-50: the machine `permission` also decides the requests for which the tree has no checks. */
function isDenied(
  { tree, connections, settings }: Service,
  event: On<'serve'>,
  submodels: Submodels<unknown>,
): boolean {
  const { session: sessionId, identities, waiting } = connections.get(event.connection)!
  const request = waiting[0]!.request as Request
  const isUncheckedRead =
    isTreeRead(request) && request.op !== 'multiRead' && checksOf(request.op) === undefined
  if (request.op !== 'sync' && !isUncheckedRead && !watchRequests.has(request.op)) return false
  const { isPermitted = specAccess.isPermitted } = submodels
  return !isPermitted({ tree, request, by: { sessionId, identities }, settings })
}

const deny = failing(ErrorCode.NoAuth, 'ACL-50')

/** Evaluates on the tree that all earlier writes have produced, at one time (SERVICE-22). */
function evaluate(
  service: Service,
  from: Connection,
  waiting: Waiting,
  { now }: On<'serve'>,
  zxid: bigint,
  submodels: Submodels<unknown>,
): Evaluation {
  const by = { sessionId: from.session, identities: from.identities }
  return submodels.evaluate(service.tree, waiting.request as Request, by, { zxid, now }, service.settings)
}

/** A request that fails whatever it contains. */
export function failing(err: number, rule: string, result?: Result) {
  return (service: Service, event: On<'serve'>): Service => {
    const { from, waiting, rest } = take(service, event)
    const failed = { tree: service.tree, err, changes: [], rule }
    const evaluation: Evaluation = result === undefined ? failed : { ...failed, result }
    const after = isWriteRequest(waiting.request) ? commit(rest, from.session, evaluation, event.now) : rest
    return sendReply(after, from, replyOf(waiting, after, evaluation), [rule])
  }
}
