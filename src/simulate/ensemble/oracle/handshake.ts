/** The simulation's oracle for session handshakes: checks a server's response to a connecting client against the session's state. */
import type { ConnectResponse, SessionId, Zxid } from '../../../../spec/vocabulary/index.js'
import { negotiate } from '../../../../spec/session/timeouts.js'
import { epochOf, formatHex } from '../../../core/tree/zxid.js'
import type { EventQueue } from '../event-queue.js'
import type { InjectedFaults } from './injected-faults.js'
import type { Roles } from './roles.js'
import type { SpecOrder } from './spec-order.js'
import { Violation } from './violation.js'

/** A client's handshake. */
export interface Greeting {
  readonly timeOut: number
  /** 0 where it wants a new session. */
  readonly session: SessionId
  readonly hasPassword: boolean
}

/** A handshake, and the state of its session then. */
export interface Hello extends Greeting {
  /** Whether the session was alive to the server's leader when the client requested it. */
  readonly wasAlive: boolean
  readonly sentAt: number
}

interface HandshakesOptions {
  readonly order: SpecOrder
  readonly queue: Pick<EventQueue, 'now'>
  readonly roles: Roles
  readonly faults: InjectedFaults
  /** The most milliseconds from a session's deadline until the commit of its expiry. */
  readonly expiryDelay: number
}

/**
 * Records when sessions end, for two exceptions: expiry during a slow handshake (SESSION-27), and a deposed leader (SESSION-53).
 */
export class Handshakes {
  private readonly ends = new Map<SessionId, { readonly epoch: number; readonly at: number }>()
  private readonly atRiskUntil = new Map<SessionId, number>()

  constructor(private readonly options: HandshakesOptions) {}

  /** SESSION-53: a deposed leader doesn't know that its successor has ended a session. */
  sent(sid: number, greeting: Greeting): Hello {
    const { order, queue, roles } = this.options
    const { session } = greeting
    const end = this.ends.get(session)
    const wasAlive = order.isAlive(session) || (end !== undefined && roles.hasLeaderBefore(sid, end.epoch))
    return { ...greeting, wasAlive, sentAt: queue.now }
  }

  answered(asked: Hello, response: ConnectResponse): void {
    const { order, queue, expiryDelay } = this.options
    const { sessionId, timeOut } = response
    validateHandshake(order, asked, response, this.measureLife(sessionId, asked.sentAt) >= timeOut)
    if (asked.session === 0n && queue.now - asked.sentAt >= timeOut / 3)
      this.atRiskUntil.set(sessionId, queue.now + timeOut + expiryDelay)
  }

  ended(session: SessionId, zxid: Zxid): void {
    this.ends.set(session, { epoch: epochOf(zxid), at: this.options.queue.now })
  }

  /** SESSION-27: whether a slow handshake has used up so much of a session's first timeout that it may expire now. */
  isAtRisk(session: SessionId): boolean {
    return this.options.queue.now <= (this.atRiskUntil.get(session) ?? -1)
  }

  /** The milliseconds from a time until a session's end, on the clock of the leader that ended it. */
  private measureLife(session: SessionId, since: number): number {
    const { faults, roles } = this.options
    const end = this.ends.get(session)
    if (end === undefined) return 0
    const leader = roles.leaderOf(end.epoch)
    const rates = faults
      .affecting(leader, leader, since)
      .map((fault) => (fault.type === 'clockRate' ? fault.rate : 1))
    return (end.at - since) * Math.max(1, ...rates)
  }
}

/** Throws a {@link Violation} for an answer that no rule allows. @param isLate whether the new session has expired before its answer (SESSION-27) */
export function validateHandshake(
  order: SpecOrder,
  asked: Omit<Hello, 'sentAt'>,
  response: ConnectResponse,
  isLate = false,
): void {
  const { timeOut, sessionId } = response
  const name = `session ${formatHex(asked.session)}`
  // A timeout of 0 is a refusal.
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
