/**
 * Lists late replies and expiries as not checked. A trace doesn't show back pressure on clients, which delays replies and touches
 * sessions (WIRE-86).
 */
import type { Connection, Service, Session } from '../../../../spec/service/service-state.js'
import { deadlineOf } from '../../../../spec/service/step-session.js'
import type { Coverage } from '../rule-coverage.js'

/** SERVICE-12: call it when a connection or the trace ends. */
export function listUnanswered(connection: Connection | undefined, coverage?: Coverage): void {
  if (connection?.life === 'open' && connection.waiting.length > 0)
    coverage?.recordUnchecked("why a client's last requests got no reply")
}

/** SESSION-30, SESSION-31b: a session is overdue at the end of a tick, and is given up within the next one. */
export function listOverdue(
  { settings }: Service,
  session: Session | undefined,
  now: number,
  coverage?: Coverage,
): void {
  if (session?.givenUp === false && now > deadlineOf(session) + 2 * settings.tickTime)
    coverage?.recordUnchecked('why a session outlived its timeout')
}
