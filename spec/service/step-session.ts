/** Adapts the abstract ZooKeeper's session records to `session-machine.ts`, and steps it. `serve-sessions.ts` performs the effects. */
import { type MachineState, type MachineStep, stepper } from '../notation/stepper.js'
import { isSamePassword, passwordOf } from '../session/password.js'
import { type SessionContext, type SessionEvents, sessionMachine } from '../session/session-machine.js'
import { endOfTick, mayBeExpired, negotiate, type SessionSettings } from '../session/timeouts.js'
import type { Bytes, SessionId } from '../vocabulary/index.js'
import type { On } from './service-events.js'
import type { Service, Session } from './service-state.js'
import type { Submodels } from './submodels.js'

/** Null if the machine ignores the event. */
export type SessionStep = MachineStep<SessionContext> | null

type Parts = Partial<Submodels<unknown>>

export const specSession = stepper(sessionMachine)

export const noPassword = new Uint8Array(16)

export function stepSession(
  settings: SessionSettings,
  session: Session,
  event: SessionEvents,
  { session: machine = specSession }: Parts,
): SessionStep {
  const { id, timeOut, connection, state = impliedState(session) } = session
  return machine.step(state, { id, settings, timeOut, connection, expiresAt: deadlineOf(session) }, event)
}

/** The service answers a handshake in the step that commits its createSession. */
export function stepOpening(
  service: Service,
  handshake: On<'connect'>,
  parts: Parts,
): NonNullable<SessionStep> {
  const { grant, request, connection, now } = handshake
  const { session: machine = specSession } = parts
  const settings = boundsFor(service, handshake, parts)
  const first = machine.initial({ id: grant.sessionId, settings, asked: request.timeOut, connection, now })
  return (
    machine.step(first.value, first.context, { type: 'CREATED' }) ?? {
      ...first,
      transition: { actions: [], rules: [] },
    }
  )
}

export function stepRenewal(
  service: Service,
  session: Session,
  handshake: On<'connect'>,
  parts: Parts,
): SessionStep {
  const { request, connection, now } = handshake
  // The machine knows Apache's passwords, but the service accepts any that a server grants.
  const passwd = isSamePassword(request.passwd, session.passwd) ? passwordOf(session.id) : noPassword
  const renewal = { type: 'RENEW', passwd, asked: request.timeOut, connection, now } as const
  return stepSession(boundsFor(service, handshake, parts), session, renewal, parts)
}

/** SESSION-31: a server may find an overdue session a tick late, so a machine that waits for that tick gets it. */
export function stepExpiry({ settings }: Service, session: Session, time: number, parts: Parts): SessionStep {
  const deadline = deadlineOf(session)
  const isLate = (parts.isOverdue ?? mayBeExpired)(session.heard, session.timeOut, time, settings)
  const now = isLate ? Math.max(time, deadline) + settings.tickTime : Math.min(time, deadline - 1)
  return stepSession(settings, session, { type: 'CHECK_EXPIRY', now }, parts)
}

/** The session of a handshake, as the handshake's server knows it. An unknown one has ended. */
export function namedSession(service: Service, { request, isMoving, now }: On<'connect'>): Session {
  const { sessionId: id, timeOut } = request
  const session = service.sessions.get(id) ?? {
    ...newRecord(id, passwordOf(id), timeOut, now),
    state: 'ended',
  }
  return isMoving ? { ...session, connection: null } : session
}

export function newRecord(id: SessionId, passwd: Bytes, timeOut: number, heard: number, seen = 0n): Session {
  return { id, passwd, timeOut, created: timeOut, heard, connection: null, givenUp: false, seen }
}

/** A session's record after a step at the time `now`. */
export function toRecord(
  before: Session,
  { value, context }: MachineState<SessionContext>,
  now: number,
): Session {
  const { timeOut, expiresAt, connection, settings } = context
  const session = { ...before, timeOut, connection }
  if (expiresAt !== deadlineOf(session))
    session.heard = expiresAt === endOfTick(now + timeOut, settings.tickTime) ? now : expiresAt - timeOut - 1
  if (value !== impliedState(session)) session.state = value
  else if ('state' in session) delete session.state
  return session
}

/** The first time at which a session can be overdue. The service allows any phase of the ticks (SESSION-30). */
export const deadlineOf = ({ heard, timeOut }: Session): number => heard + timeOut + 1

const impliedState = ({ givenUp, connection }: Session): string =>
  givenUp ? 'closing' : connection === null ? 'detached' : 'attached'

/** Submodels with a `negotiate` of their own leave the machine no choice. */
function boundsFor({ settings }: Service, { request }: On<'connect'>, parts: Parts): SessionSettings {
  if (parts.negotiate === undefined || parts.negotiate === negotiate) return settings
  const timeOut = parts.negotiate(request.timeOut, settings)
  return { ...settings, minSessionTimeout: timeOut, maxSessionTimeout: timeOut }
}
