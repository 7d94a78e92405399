/** Checks a server's response to a connecting client. */
import type { ConnectResponse, SessionId } from '../../../../spec/vocabulary/index.js'
import { negotiate } from '../../../../spec/session/session-model.js'
import { formatHex } from '../../../core/tree/zxid.js'
import type { SpecOrder } from './spec-order.js'
import { Violation } from './violation.js'

/** A client's handshake, and the state of its session then. */
export interface Hello {
  readonly timeOut: number
  /** 0 where it wants a new session. */
  readonly session: SessionId
  readonly hasPassword: boolean
  /** Whether the session was alive to some leader when the client requested it. */
  readonly wasAlive: boolean
}

/** Throws a {@link Violation} for an answer that no rule allows. @param isLate whether the new session has expired before its answer (SESSION-27) */
export function validateHandshake(
  order: SpecOrder,
  asked: Hello,
  response: ConnectResponse,
  isLate = false,
): void {
  const { timeOut, sessionId } = response
  const name = `session ${formatHex(asked.session)}`
  if (timeOut === 0) {
    if (asked.session === 0n)
      throw new Violation('SERVICE-50', 'a client that requests a new session gets none')
    if (sessionId !== 0n || response.passwd.some((byte) => byte !== 0))
      throw new Violation('SESSION-42', `${name} is rejected by a response that names a session`)
    return
  }
  if (asked.session === 0n ? !order.isAlive(sessionId) && !isLate : sessionId !== asked.session)
    throw new Violation(
      asked.session === 0n ? 'SESSION-17' : 'SESSION-43',
      `a client that requests ${name} gets session ${formatHex(sessionId)}, which ${order.isAlive(sessionId) ? 'is another one' : 'does not exist'}`,
    )
  if (!asked.hasPassword) throw new Violation('SESSION-41', `a client gets ${name} without its password`)
  if (asked.session !== 0n && !asked.wasAlive)
    throw new Violation('SESSION-42', `a client gets ${name}, which it requested after the session ended`)
  const due = negotiate(asked.timeOut, order.state.settings)
  if (timeOut !== due)
    throw new Violation(
      'SESSION-20',
      `a client that requests a timeout of ${asked.timeOut} ms gets ${timeOut}, not ${due}`,
    )
}
