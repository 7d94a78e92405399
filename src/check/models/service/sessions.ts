/** Checks the invariants of the machine `session` on each step of the service, whichever action has changed a session. */
import type { Service, Session } from '../../../../spec/service/service-state.js'
import {
  sessionInvariants,
  type Sessions,
  sessionStepInvariants,
} from '../../../../spec/session/session-invariants.js'
import { endOfTick } from '../../../../spec/session/timeouts.js'
import { type StepViolation, violationsOf } from '../statements.js'
import { formatCause } from './format-service.js'
import { servedIn, type ServiceTransition } from './taken.js'

export const sessionStatements = [...sessionInvariants, ...sessionStepInvariants]

export function checkSessions(transition: ServiceTransition): readonly StepViolation[] {
  const { before, event, after } = transition
  const changed = [...after.sessions.values()].filter((each) =>
    hasChanged(before.sessions.get(each.id), each),
  )
  if (changed.length === 0) return []
  const found = () =>
    `after ${formatCause(transition)}, ${changed.map((each) => formatSession(each, event.now)).join('; ')}`
  const ids = changed.map(({ id }) => id)
  const [was, is] = [sessionsOf(before, ids), sessionsOf(after, ids)]
  const heardBefore = new Map(ids.map((id) => [id, before.sessions.get(id)?.heard ?? event.now]))
  // `heard` is a session's last contact. A step may only set it to the current time, so that is what the invariants get.
  const heard = new Map(
    changed.map(({ id, heard }) => [id, heard === heardBefore.get(id) ? heard : event.now]),
  )
  // Only closeSession may end a session before its timeout. Any other step is checked like an expiry.
  const cause = servedIn(transition)?.request.op === 'closeSession' ? 'other' : 'expiry'
  return [
    ...violationsOf(sessionInvariants, found, is, after.settings, heard),
    ...violationsOf(sessionStepInvariants, found, was, is, event.now, cause, heardBefore),
  ]
}

/** `guarantees.ts` checks connections (SERVICE-53), and sessions that end (SERVICE-56). */
const hasChanged = (was: Session | undefined, is: Session): boolean =>
  was?.timeOut !== is.timeOut || was.heard !== is.heard || was.givenUp !== is.givenUp

function sessionsOf({ sessions, settings }: Service, ids: readonly bigint[]): Sessions {
  const records = ids.flatMap((id) => sessions.get(id) ?? [])
  return new Map(
    records.map(({ id, timeOut, heard, connection, givenUp: closing }) => {
      const expiresAt = endOfTick(heard + timeOut, settings.tickTime)
      return [id, { id, timeOut, expiresAt, connection, closing, owner: null }]
    }),
  )
}

const formatSession = ({ id, timeOut, heard, givenUp }: Session, now: number): string =>
  `session ${id} ${givenUp ? 'is given up with' : 'has'} ${heard + timeOut - now} ms left of a timeout of ${timeOut} ms`
