/** A reference model for tests: a map of sessions, run by the machine `session`. */
import { changedMap } from '../../spec/notation/changed-map.js'
import { ErrorCode, type Bytes, type SessionId } from '../../spec/vocabulary/index.js'
import { specSession } from '../../spec/service/step-session.js'
import type { Session, Sessions } from '../../spec/session/session-invariants.js'
import type { ConnectionId, SessionContext, SessionEvents } from '../../spec/session/session-machine.js'
import type { SessionSettings } from '../../spec/session/timeouts.js'

export type { ConnectionId, Session, Sessions }
export * from '../../spec/session/timeouts.js'

/** A server, by its number in the ensemble (`myid`). */
export type ServerId = number

export const noSessions: Sessions = new Map()

/** The result of a handshake that names a session. */
export interface Reattached {
  readonly sessions: Sessions
  readonly renewed: boolean
  /** The connection that the session was on, which the server closes first (SESSION-44). */
  readonly closes: ConnectionId | null
  /** The rule that decided. */
  readonly rule: string
}

/** A new session on a connection (SESSION-16), touched now (SESSION-27). */
export function open(
  sessions: Sessions,
  id: SessionId,
  timeOut: number,
  connection: ConnectionId,
  now: number,
  settings: SessionSettings,
): Sessions {
  const { context } = specSession.initial({ id, settings, asked: timeOut, connection, now })
  // A new session has no owner yet, and isn't closing.
  return put(sessions, context, null, false)
}

/** Stores a machine's context as a session. `changedMap` copies a map with one entry set, or deleted by `undefined`. */
function put(
  sessions: Sessions,
  { id, timeOut, expiresAt, connection }: SessionContext,
  owner: ServerId | null,
  closing: boolean,
): Sessions {
  return changedMap(sessions, [id, { id, timeOut, expiresAt, connection, owner, closing }])
}

/** The sessions after an event of one of them, and the rule of the machine's transition; undefined if none takes it. */
function step(
  sessions: Sessions,
  id: SessionId,
  event: SessionEvents,
  settings?: SessionSettings,
): { readonly sessions: Sessions; readonly rule: string } | undefined {
  const session = sessions.get(id)
  if (session === undefined) return undefined
  const state = session.closing ? 'closing' : session.connection === null ? 'detached' : 'attached'
  // Only handshakes and touches read the settings.
  const context = { ...session, settings } as SessionContext
  const after = specSession.step(state, context, event)
  if (after === null) return undefined
  const changed = put(sessions, after.context, session.owner, after.value === 'closing')
  return { sessions: changed, rule: after.transition.rules[0]! }
}

/** Touches a session (SESSION-25); undefined if it doesn't exist or its end is decided (SESSION-32). */
export function touch(
  sessions: Sessions,
  id: SessionId,
  now: number,
  settings: SessionSettings,
): Sessions | undefined {
  return step(sessions, id, { type: 'TOUCH', now }, settings)?.sessions
}

/** The overdue sessions whose end is not decided yet (SESSION-31). */
export function overdue(sessions: Sessions, now: number): readonly SessionId[] {
  return [...sessions.keys()].filter((id) => step(sessions, id, { type: 'CHECK_EXPIRY', now }) !== undefined)
}

/** Decides a session's end, because it is overdue or its client has asked to close it (SESSION-32, SESSION-60). */
export function giveUp(sessions: Sessions, id: SessionId): Sessions {
  return step(sessions, id, { type: 'CLOSE' })?.sessions ?? sessions
}

/** The closeSession transaction takes effect: the session no longer exists (SESSION-33, SESSION-61). */
export function close(sessions: Sessions, id: SessionId): Sessions {
  return changedMap(sessions, [id, undefined])
}

/** A handshake that names a session (SESSION-40 to SESSION-45). */
export function reattach(
  sessions: Sessions,
  id: SessionId,
  passwd: Bytes,
  asked: number,
  connection: ConnectionId,
  now: number,
  settings: SessionSettings,
): Reattached {
  const after = step(sessions, id, { type: 'RENEW', passwd, asked, connection, now }, settings)
  return {
    sessions: after?.sessions ?? sessions,
    renewed: after?.sessions.get(id)?.connection === connection,
    closes: sessions.get(id)?.connection ?? null,
    rule: after?.rule ?? 'SESSION-42',
  }
}

/** A connection has ended; its session stays until it is overdue (SESSION-46). */
export function detach(sessions: Sessions, connection: ConnectionId): Sessions {
  const session = [...sessions.values()].find((each) => each.connection === connection)
  return (session && step(sessions, session.id, { type: 'DISCONNECT', now: 0 })?.sessions) ?? sessions
}

/** Sets a session's owner: the server on which it was opened or renewed (SESSION-50). */
export function claim(sessions: Sessions, id: SessionId, owner: ServerId): Sessions {
  const session = sessions.get(id)
  return session === undefined || session.closing
    ? sessions
    : changedMap(sessions, [id, { ...session, owner }])
}

/** The error for a request on a session that comes through a server, if any (SESSION-51): an {@link ErrorCode}. */
export function check(sessions: Sessions, id: SessionId, through: ServerId): number {
  const session = sessions.get(id)
  if (session === undefined || session.closing) return ErrorCode.SessionExpired
  return session.owner === null || session.owner === through ? ErrorCode.Ok : ErrorCode.SessionMoved
}
