/** Converts between the service's record of a session and a state of the machine `session`. */
import type { Session } from '../../../../spec/service/service-state.js'
import type { SessionContext } from '../../../../spec/session/session-machine.js'
import { endOfTick, type SessionSettings } from '../../../../spec/session/timeouts.js'
import type { PureState } from '../../../core/machine/compile-pure.js'

const impliedState = ({ givenUp, connection }: Session): string =>
  givenUp ? 'closing' : connection === null ? 'detached' : 'attached'

export function toMachineState(session: Session, settings: SessionSettings): PureState<SessionContext> {
  const { id, timeOut, heard, connection, state = impliedState(session) } = session
  // SESSION-31: the service allows any phase of the ticks.
  return { value: state, context: { id, settings, timeOut, connection, expiresAt: heard + timeOut + 1 } }
}

export function toRecord(
  before: Session,
  { value, context }: PureState<SessionContext>,
  now: number,
): Session {
  const { timeOut, expiresAt, connection, settings } = context
  const isTouched = expiresAt === endOfTick(now + timeOut, settings.tickTime)
  const session = { ...before, timeOut, connection, heard: isTouched ? now : expiresAt - timeOut - 1 }
  delete session.state
  return value === impliedState(session) ? session : { ...session, state: value }
}
