/**
 * Sessions by a variant's machine `session`. The service sends it the events of each session, and does only what its actions
 * order. Local sessions have another machine, and stay as the spec has them.
 */
import { named } from '../../../../spec/notation/named.js'
import * as requests from '../../../../spec/service/serve-requests.js'
import * as sessions from '../../../../spec/service/serve-sessions.js'
import type { On } from '../../../../spec/service/serve-sessions.js'
import type { ServiceEvent } from '../../../../spec/service/service-events.js'
import type { ServiceMachine } from '../../../../spec/service/service-machine.js'
import type { Service, Session } from '../../../../spec/service/service-state.js'
import type { Submodels } from '../../../../spec/service/submodels.js'
import { say, success, take } from '../../../../spec/service/take-request.js'
import { passwordOf } from '../../../../spec/session/password.js'
import {
  type SessionContext,
  type SessionEvents,
  sessionMachine,
} from '../../../../spec/session/session-machine.js'
import { mayBeExpired } from '../../../../spec/session/timeouts.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import type { SessionId } from '../../../../spec/vocabulary/index.js'
import type { PureState } from '../../../core/machine/compile-pure.js'
import { openingDifferences, sessionDifferences } from '../session/session-differences.js'
import { applySessionStep, type Occasion, type SessionStep } from './session-actions.js'
import { toMachineState } from './session-record.js'
import { type Observers, report, variedMachine } from './varied-steps.js'

type Parts = Submodels<unknown>

/** The arguments that the guards and actions below share. */
interface Using {
  readonly machine: ReturnType<typeof variedMachine<typeof sessionMachine>>
  readonly submodels: Parts
  readonly observers: Observers
}

export function withSessions(
  service: ServiceMachine,
  submodels: Parts,
  variant: Variant,
  observers: Observers,
): ServiceMachine {
  const machine = variedMachine(sessionMachine, variant, observers)
  const { when, does } = named<Service, ServiceEvent, [Using]>({ machine, submodels, observers })
  return service.provide({
    guards: {
      canRenew: when<'connect'>(canRenew),
      isOverdue: when<'giveUp'>(isOverdue),
    },
    actions: {
      createSession: does<'connect'>(createSession),
      renewSession: does<'connect'>(renewing(sessions.renewSession, 'SERVICE-51')),
      refuseSession: does<'connect'>(renewing(sessions.refuseSession, 'SERVICE-52')),
      lose: does<'disconnect'>(disconnecting(sessions.lose)),
      serveAuth: does<'serve'>(disconnecting(requests.serveAuth)),
      serveSasl: does<'serve'>(disconnecting(requests.serveSasl)),
      refuseUnproved: does<'serve'>(disconnecting(requests.refuseUnproved)),
      refuseForbidden: does<'serve'>(disconnecting(requests.refuseForbidden)),
      enqueue: does<'request'>(enqueue),
      serveCloseSession: does<'serve'>(serveCloseSession),
      giveUp: does<'giveUp'>(giveUp),
      expire: does<'expire'>(expire),
    },
  })
}

function createSession(service: Service, event: On<'connect'>, using: Using): Service {
  const { machine, submodels, observers } = using
  const { grant, request, connection, now } = event
  const created = sessions.createSession(service, event, submodels)
  const input = { id: grant.sessionId, settings: service.settings, asked: request.timeOut, connection, now }
  const first = machine.initial(input)
  report(observers, () => openingDifferences(input, first, () => 'a new session'))
  const step = stepFrom(first, { type: 'CREATED' }, using)
  const session = created.sessions.get(grant.sessionId)!
  const timeOut = step?.context.timeOut ?? session.timeOut
  return applySessionStep({ ...created, outputs: [] }, { ...session, created: timeOut }, step, submodels, {
    handshake: event,
  })
}

function canRenew(service: Service, event: On<'connect'>, using: Using): boolean {
  const session = namedSession(service, event)
  if (session === undefined) return sessions.canRenew(service, event)
  return (
    stepOf(service, session, renewal(session, event), using)?.transition.actions.includes('welcome') === true
  )
}

const renewing =
  (bySpec: typeof sessions.renewSession, rule: string) =>
  (service: Service, event: On<'connect'>, using: Using): Service => {
    const session = namedSession(service, event)
    if (session !== undefined)
      return send(begin(service, event, rule), session, renewal(session, event), using, { handshake: event })
    const after = bySpec(service, event, using.submodels)
    // SESSION-44: the service's own refusal has closed the session's connection too.
    const { sessionId } = event.request
    const connection = globalSession(service, sessionId)?.connection ?? null
    if (connection === null) return after
    return send(after, { ...after.sessions.get(sessionId)!, connection }, { type: 'DISCONNECT' }, using)
  }

/** Sends DISCONNECT after an action that has ended a session's connection. */
const disconnecting =
  <Event extends On<'disconnect' | 'serve'>>(
    bySpec: (service: Service, event: Event, submodels: Parts) => Service,
  ) =>
  (service: Service, event: Event, using: Using): Service => {
    const { connection } = event
    const after = bySpec(service, event, using.submodels)
    const session = sessionOn(after, event)
    const isLost = session?.connection === null && sessionOn(service, event)?.connection === connection
    return isLost ? send(after, { ...session, connection }, { type: 'DISCONNECT' }, using) : after
  }

function enqueue(service: Service, event: On<'request'>, using: Using): Service {
  const after = requests.enqueue(service, event)
  const session = sessionOn(service, event)
  const isTouch = session !== undefined && after.sessions !== service.sessions
  return isTouch
    ? send({ ...after, sessions: service.sessions }, session, { type: 'TOUCH', now: event.now }, using)
    : after
}

function serveCloseSession(service: Service, event: On<'serve'>, using: Using): Service {
  const session = sessionOn(service, event)
  if (session === undefined) return requests.serveCloseSession(service, event, using.submodels)
  const { from, waiting, rest } = take(service, event)
  const closing = send(begin(rest, event, 'SERVICE-57'), session, { type: 'CLOSE' }, using)
  const ordered = closing.sessions.get(session.id)
  if (ordered?.givenUp !== true) return closing
  const reply = (ended: Service) =>
    say(ended, from, success(waiting, ended, { op: 'closeSession' }), ended.rules)
  return send(closing, ordered, { type: 'ENDED' }, using, { isCommit: true, reply })
}

function isOverdue(service: Service, event: On<'giveUp'>, using: Using): boolean {
  const session = globalSession(service, event.session)
  if (session === undefined) return sessions.isOverdue(service, event, using.submodels)
  return stepOf(service, session, expiryCheck(service, session, event), using) !== null
}

function giveUp(service: Service, event: On<'giveUp'>, using: Using): Service {
  const session = globalSession(service, event.session)
  if (session === undefined) return sessions.giveUp(service, event)
  return send(begin(service, event, 'SERVICE-56'), session, expiryCheck(service, session, event), using)
}

function expire(service: Service, event: On<'expire'>, using: Using): Service {
  const session = globalSession(service, event.session)
  if (session === undefined) return sessions.expire(service, event, using.submodels)
  return send(begin(service, event, 'SERVICE-56'), session, { type: 'ENDED' }, using, { isCommit: true })
}

const begin = (service: Service, { now }: ServiceEvent, rule: string): Service => ({
  ...service,
  now,
  outputs: [],
  rules: [rule],
})

function stepFrom(
  before: PureState<SessionContext>,
  event: SessionEvents,
  { machine, observers }: Using,
): SessionStep | null {
  const step = machine.step(before.value, before.context, event)
  report(observers, () => sessionDifferences(before, event, step, () => event.type))
  return step
}

const stepOf = ({ settings }: Service, session: Session, event: SessionEvents, using: Using) =>
  stepFrom(toMachineState(session, settings), event, using)

const send = (
  service: Service,
  session: Session,
  event: SessionEvents,
  using: Using,
  occasion?: Occasion,
): Service =>
  applySessionStep(service, session, stepOf(service, session, event, using), using.submodels, occasion)

function globalSession(service: Service, id: SessionId): Session | undefined {
  const session = service.sessions.get(id)
  return session?.isLocal === true ? undefined : session
}

const sessionOn = (service: Service, { connection }: { readonly connection: number }): Session | undefined =>
  globalSession(service, service.connections.get(connection)!.session)

/** The session of a handshake. The service itself refuses one whose `closeSession` waits, and takes an unknown one for ended. */
function namedSession(
  service: Service,
  { request: { sessionId: id, timeOut }, now }: On<'connect'>,
): Session | undefined {
  if (sessions.isClosing(service, id)) return undefined
  if (service.sessions.has(id)) return globalSession(service, id)
  return {
    id,
    passwd: passwordOf(id),
    timeOut,
    created: timeOut,
    heard: now,
    connection: null,
    givenUp: false,
    seen: 0n,
    state: 'ended',
  }
}

/** The machine knows Apache's passwords, but the service accepts any that a server grants. */
function renewal(session: Session, { request, connection, now }: On<'connect'>): SessionEvents {
  const passwd = request.passwd.join() === session.passwd.join() ? passwordOf(session.id) : new Uint8Array(16)
  return { type: 'RENEW', passwd, asked: request.timeOut, connection, now }
}

/** SESSION-31: a server may find an overdue session a tick late, so a variant that waits for that tick gets it. */
const expiryCheck = (
  { settings }: Service,
  { heard, timeOut }: Session,
  { now }: On<'giveUp'>,
): SessionEvents => ({
  type: 'CHECK_EXPIRY',
  now: mayBeExpired(heard, timeOut, now) ? now + settings.tickTime : now,
})
