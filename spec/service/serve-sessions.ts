/**
 * Guards and actions of `service-machine.ts` for sessions (SERVICE-50 to SERVICE-59). They pass handshakes, client activity,
 * disconnections and expiries to the machine `session`, and perform the effects that it names.
 */
import { KeeperState, type ConnectResponse, type SessionId, type Zxid } from '../vocabulary/index.js'
import type { SessionEvents } from '../session/session-machine.js'
import type { Evaluation } from '../tree/tree-types.js'
import type { ConnectionId, On, ServiceEvent } from './service-events.js'
import { type Submodels, withhold } from './submodels.js'
import { type Connection, type Service, type Session, put, without } from './service-state.js'
import {
  namedSession,
  newRecord,
  noPassword,
  type SessionStep,
  specSession,
  stepExpiry,
  stepOpening,
  stepRenewal,
  stepSession,
  toRecord,
} from './step-session.js'

export type { On }

type Parts = Submodels<unknown>

/** Variants may omit the submodels where the spec's machine has no effect on tree or watches. */
export const noSubmodels = {} as Parts

/** The client has seen a later write than this service knows of (SERVICE-54). An epoch's first zxid is no write (SERVICE-62). */
export const isClientAhead = (
  { zxid, epoch = 0 }: Service,
  { request }: Pick<On<'connect'>, 'request'>,
): boolean => {
  const { lastZxidSeen: seen } = request
  const isEpoch = (seen & 0xffff_ffffn) === 0n && seen >> 32n <= BigInt(epoch)
  return seen > zxid && !isEpoch
}

export const asksForNewSession = (_: Service, { request }: On<'connect'>): boolean => request.sessionId === 0n

/** SERVICE-51: the machine accepts the handshake, and no `closeSession` waits. Identities don't count (AUTHENTICATION-11). */
export const canRenew = (service: Service, event: On<'connect'>, submodels = noSubmodels): boolean =>
  !isClosing(service, event.request.sessionId) &&
  welcomes(stepRenewal(service, namedSession(service, event), event, submodels))

/** Whether a session's `closeSession` has arrived and waits. */
export function isClosing(service: Service, id: SessionId): boolean {
  for (const { session, waiting } of service.connections.values()) {
    if (session === id && waiting.some(({ request }) => request.op === 'closeSession')) return true
  }
  return false
}

/** SERVICE-54: closed without an answer. */
export const refuseAhead = (service: Service, event: On<'connect'>): Service =>
  turnAway(begin(service, event, 'SERVICE-54'), event)

/** SERVICE-50: a session's creation is a write. */
export function createSession(service: Service, event: On<'connect'>, submodels: Parts): Service {
  const evaluation: Evaluation = { tree: service.tree, err: 0, changes: [], rule: 'SERVICE-50' }
  const written = event.isUnnumbered ? service : commit(service, event.grant.sessionId, evaluation, event.now)
  return openSession({ ...written, rules: ['SERVICE-50'] }, event, submodels)
}

/** A new session on a new connection. It is touched at its write's place in the order (SESSION-27). */
export function openSession(
  service: Service,
  event: On<'connect'>,
  submodels: Parts,
  isLocal = false,
): Service {
  const step = stepOpening(service, event, submodels)
  const { sessionId: id, passwd } = event.grant
  const session = newRecord(id, passwd, step.context.timeOut, event.now, service.zxid)
  const connections = put(service.connections, event.connection, newcomer(id, event))
  const opening = { ...service, now: event.now, outputs: [], connections }
  return perform(opening, isLocal ? { ...session, isLocal } : session, step, submodels, { handshake: event })
}

/** SERVICE-51: the same session on a new connection, and SERVICE-53: its earlier connection is closed. */
export function renewSession(service: Service, event: On<'connect'>, submodels: Parts): Service {
  const session = namedSession(service, event)
  let step = stepRenewal(service, session, event, submodels)
  if (!welcomes(step)) {
    // A variant's guard has overruled the machine, so the session is renewed as an open one with this password.
    const state = session.connection === null ? 'detached' : 'attached'
    step = stepRenewal(service, { ...session, state, passwd: event.request.passwd }, event, submodels)
  }
  const rules = session.connection === null ? ['SERVICE-51'] : ['SERVICE-51', 'SERVICE-53']
  const renewed = perform(begin(service, event, ...rules), session, step, submodels, { handshake: event })
  const left = event.isMoving ? service.sessions.get(session.id)?.connection : null
  return typeof left === 'number' ? goneFrom(renewed, left, submodels) : renewed
}

/** SERVICE-52: refused and closed. The session's connection to this server is closed too. */
export function refuseSession(service: Service, event: On<'connect'>, submodels: Parts): Service {
  const session = namedSession(service, event)
  const refusing = begin(service, event, 'SERVICE-52')
  if (!event.isMoving && !isClosing(service, session.id)) {
    const step = stepRenewal(service, session, event, submodels)
    if (!welcomes(step)) return perform(refusing, session, step, submodels, { handshake: event })
  }
  return refuse(close(refusing, session.connection, submodels), event)
}

/** SERVICE-16, SERVICE-55: a connection is lost, and its watches with it (SERVICE-44). */
export const lose = (service: Service, event: On<'disconnect'>, submodels: Parts): Service =>
  goneFrom(begin(service, event, 'SERVICE-55'), event.connection, submodels)

/** SESSION-25. The clocks of two servers can differ, and the later touch counts. */
export function touch(service: Service, session: Session, submodels: Parts): Service {
  const now = Math.max(service.now, session.heard)
  const step = stepSession(service.settings, session, { type: 'TOUCH', now }, submodels)
  return perform(service, session, step, submodels, { now })
}

/** The machine finds that the session has been silent for too long (SERVICE-56). */
export function isOverdue(service: Service, { session: id, now }: On<'giveUp'>, submodels: Parts): boolean {
  const session = service.sessions.get(id)
  return session !== undefined && stepExpiry(service, session, now, submodels) !== null
}

/** SERVICE-56. If a variant's guard gives up a session that is not overdue, the machine closes it. */
export function giveUp(service: Service, event: On<'giveUp'>, submodels = noSubmodels): Service {
  const session = service.sessions.get(event.session)!
  const step =
    stepExpiry(service, session, event.now, submodels) ??
    stepSession(service.settings, session, { type: 'CLOSE' }, submodels)
  return perform(begin(service, event, 'SERVICE-56'), session, step, submodels)
}

/** SERVICE-56: the connection is closed last (SESSION-34), so it is still notified of its ephemerals (WATCHER-71). */
export const expire = (service: Service, event: On<'expire'>, submodels: Parts): Service =>
  closeSession(begin(service, event, 'SERVICE-56'), service.sessions.get(event.session)!, submodels)

/** Asks the machine to close a session, and commits the closeSession that it has ordered (SESSION-60, SESSION-61). */
export function closeSession(
  service: Service,
  session: Session,
  submodels: Parts,
  reply?: Occasion['reply'],
): Service {
  const closing = session.givenUp && !reply ? service : send(service, session, { type: 'CLOSE' }, submodels)
  const ordered = closing.sessions.get(session.id)
  if (ordered?.givenUp !== true) return closing
  const step = stepSession(service.settings, ordered, { type: 'ENDED' }, submodels)
  return perform(closing, { ...ordered, givenUp: false }, step, submodels, { isCommit: true, reply })
}

/** A closeSession transaction that the machine has not ordered, such as that of a session that has already ended. */
export function endSession(service: Service, id: SessionId, now: number, submodels: Parts): Service {
  const ended = { ...service, now, sessions: without(service.sessions, id), rules: [] }
  return commitEnd(ended, service.sessions.get(id) ?? { id }, true, submodels)
}

/** The service at the start of a step. */
export const begin = (service: Service, { now }: ServiceEvent, ...rules: string[]): Service => ({
  ...service,
  now,
  outputs: [],
  rules,
})

/** Sends an event to a session's machine, and performs its effects. */
export function send(service: Service, session: Session, event: SessionEvents, submodels: Parts): Service {
  const step = stepSession(service.settings, session, event, submodels)
  // SESSION-72: an uncommitted closeSession is lost with its leader.
  return perform(
    service,
    event.type === 'NEW_LEADER' ? { ...session, givenUp: false } : session,
    step,
    submodels,
  )
}

// --- the effects ---

/** The part of the service's step that the machine's event doesn't carry. */
interface Occasion {
  readonly handshake?: On<'connect'>
  /** The time of a touch, if it is not that of the step. */
  readonly now?: number
  /** The closeSession transaction takes effect. */
  readonly isCommit?: boolean
  /** Answers the client's `closeSession`, after its notifications and before its connection closes. */
  readonly reply?: ((service: Service) => Service) | undefined
}

function perform(
  before: Service,
  session: Session,
  step: SessionStep,
  submodels: Parts,
  occasion: Occasion = {},
): Service {
  if (step === null) return before
  const { handshake, now = before.now, isCommit, reply } = occasion
  const orders = (effect: string) => step.transition.actions.includes(effect)
  const after = toRecord(orders('orderCloseSession') ? { ...session, givenUp: true } : session, step, now)
  let service = store(before, after, step, submodels)
  if (isCommit || orders('deleteEphemerals'))
    service = commitEnd(service, session, orders('deleteEphemerals'), submodels)
  if (reply) service = reply(service)
  if (orders('closeEarlierConnection')) service = close(service, session.connection, submodels)
  if (handshake && orders('welcome')) service = answer(service, after, handshake)
  if (handshake && orders('refuse')) service = refuse(service, handshake)
  return orders('closeConnection') ? close(service, session.connection, submodels) : service
}

/** The service forgets a session that has ended. Its own rules describe the spec's machine, so only a changed one adds any. */
function store(
  service: Service,
  session: Session,
  step: NonNullable<SessionStep>,
  submodels: Parts,
): Service {
  const hasEnded = /^ended(\.|$)/.test(step.value)
  const isChanged = (submodels.session ?? specSession) !== specSession
  return {
    ...service,
    sessions: hasEnded ? without(service.sessions, session.id) : put(service.sessions, session.id, session),
    rules: isChanged ? [...service.rules, ...step.transition.rules] : service.rules,
  }
}

/** SERVICE-57, SERVICE-59: a session's end deletes its ephemerals in one write, without checking permissions (ACL-60). */
function commitEnd(
  service: Service,
  { id, isLocal }: Pick<Session, 'id' | 'isLocal'>,
  deletes: boolean,
  submodels: Parts,
): Service {
  const { tree, zxid, now, rules } = service
  // SESSION-94: it owns no znodes, and no other server knows it.
  if (isLocal === true) return { ...service, rules: [...rules, 'SESSION-94'] }
  const deletion = submodels.closeSession(tree, id, { zxid: zxid + 1n, now })
  const evaluation = deletes ? deletion : { ...deletion, tree, changes: [] }
  return notify(
    { ...commit(service, id, evaluation, now), rules: [...rules, evaluation.rule] },
    evaluation,
    submodels,
  )
}

/** Adds a write, even a failed one, to the order (SERVICE-20). */
export function commit(service: Service, session: SessionId, evaluation: Evaluation, now: number): Service {
  const { tree, err } = evaluation
  const zxid: Zxid = service.zxid + 1n
  return {
    ...service,
    now,
    zxid,
    tree,
    history: { zxid, time: now, session, err, tree, before: service.history },
    rules: [],
  }
}

/**
 * SERVICE-40, SERVICE-41, SERVICE-42, WATCHER-42: a write's notifications, in the order of its changes, before any other
 * output, to the connections that may get them (WATCHER-39). The xid is -1 on the wire; the zxid and the state are set here
 * (SERVICE-46). Only watches cause notifications, and a one-shot watch is removed with it (SERVICE-47).
 */
export function notify(service: Service, evaluation: Evaluation, submodels: Submodels<unknown>): Service {
  let watches = service.watches
  const outputs = [...service.outputs]
  const rules: string[] = []
  for (const change of evaluation.changes) {
    const mayRead = (connection: ConnectionId) =>
      submodels.mayHear(change, service.connections.get(connection)!.identities, service.settings)
    const fired = withhold(submodels.fire(watches, change, service.settings, mayRead), mayRead)
    watches = fired.watches
    for (const { connection, event } of fired.notifications) {
      outputs.push({
        type: 'notification',
        connection,
        notification: {
          zxid: service.settings.tellsZxid === true ? service.zxid : -1n,
          event: { ...event, state: KeeperState.SyncConnected },
        },
      })
    }
    if (fired.notifications.length > 0 || fired.hasWithheld) rules.push(fired.rule)
  }
  return { ...service, watches, outputs, rules: [...service.rules, ...rules] }
}

/** A connection is lost: its watches end (SERVICE-44), and its session's machine learns of it (SERVICE-55). */
function goneFrom(service: Service, id: ConnectionId, submodels: Parts): Service {
  const connection = service.connections.get(id)
  if (connection === undefined) return service
  const session = service.sessions.get(connection.session)
  const gone: Service = {
    ...service,
    watches: submodels.forget(service.watches, id),
    connections: put(service.connections, id, { ...connection, life: 'gone' }),
  }
  return session?.connection === id
    ? send(gone, session, { type: 'DISCONNECT', now: service.now }, submodels)
    : gone
}

/** The service closes a connection after its last output. */
export function close(service: Service, connection: ConnectionId | null, submodels: Parts): Service {
  if (connection === null || service.connections.get(connection)?.life !== 'open') return service
  return goneFrom(
    { ...service, outputs: [...service.outputs, { type: 'closed', connection }] },
    connection,
    submodels,
  )
}

function answer(service: Service, session: Parameters<typeof welcome>[0], handshake: On<'connect'>): Service {
  const { connection } = handshake
  return {
    ...service,
    connections: put(service.connections, connection, newcomer(session.id, handshake)),
    outputs: [...service.outputs, { type: 'connected', connection, response: welcome(session, handshake) }],
  }
}

const refuse = (service: Service, handshake: On<'connect'>): Service =>
  turnAway(answer(service, { id: 0n, timeOut: 0, passwd: noPassword }, handshake), handshake)

const turnAway = (service: Service, handshake: On<'connect'>): Service => ({
  ...service,
  connections: put(service.connections, handshake.connection, { ...newcomer(0n, handshake), life: 'gone' }),
  outputs: [...service.outputs, { type: 'closed', connection: handshake.connection }],
})

const welcomes = (step: SessionStep): boolean => step?.transition.actions.includes('welcome') === true

/** Initially only its client's address is known, and its certificate (ACL-12). A session brings nothing along (SESSION-45). */
function newcomer(session: SessionId, { connection, address, certified = [] }: On<'connect'>): Connection {
  const identities = [{ scheme: 'ip', id: address }, ...certified]
  return { id: connection, session, identities, waiting: [], life: 'open' }
}

/** The handshake's answer (SESSION-18), without `readOnly` if the request had none (WIRE-22). */
function welcome(
  session: Pick<Session, 'id' | 'timeOut' | 'passwd'>,
  { request }: On<'connect'>,
): ConnectResponse {
  return {
    protocolVersion: 0,
    timeOut: session.timeOut,
    sessionId: session.id,
    passwd: session.passwd,
    ...(request.readOnly === undefined ? {} : { readOnly: false }),
  }
}
