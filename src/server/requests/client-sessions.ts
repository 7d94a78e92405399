/**
 * The sessions of this server's clients: opens, renews, rejects and expires them. Implements the actions of a connection's machine,
 * four-letter words included (WIRE-21).
 *
 * `connection.step` runs that machine (`connection-machine.ts`), which calls back the methods from `needsQuorum` to
 * `hasUnanswered`. The session id 0 means none. To "renew" is to reconnect to a session.
 *
 * `parts.sessions` tracks the global sessions, and its `has` finds only those. `sessions.local` tracks the local ones, and
 * exists only if this server offers them.
 */
import { counterOf, formatHex } from '../../core/tree/zxid.js'
import type { ConnectRequest, SessionId } from '../../../spec/vocabulary/index.js'
import type { ConnectionHost } from '../connection/connection-machine.js'
import { sessionTimeouts } from '../config/config.js'
import { passwordOf, type Passwords } from '../../core/session/password.js'
import { type Client, SessionOrder } from '../pipeline/session-order.js'
import { kindOf } from '../repeat-limit.js'
import type { ServerContext, ServerParts } from '../server-context.js'
import { ThrottleError } from '../flow/throttle.js'
import { JuteReader, readConnectRequest, writeConnectResponse } from '../../core/wire/index.js'
import type { WordAnswers } from '../four-letter/word-answers.js'
import type { Notifications } from './notifications.js'

const noPassword = new Uint8Array(16)

/** A session's current connection, and its unanswered requests, which can outlive a connection. */
interface Attachment {
  connection: Client | undefined
  readonly order: SessionOrder
}

export class ClientSessions implements ConnectionHost<Client> {
  private readonly attachments = new Map<SessionId, Attachment>()
  private readonly parts: ServerParts

  constructor(
    private readonly context: ServerContext,
    private readonly notifications: Notifications,
    private readonly words: WordAnswers,
  ) {
    this.parts = context.parts
  }

  /** The connection that serves a session. */
  connectionOf(id: SessionId): Client | undefined {
    return this.attachments.get(id)?.connection
  }

  /** A connection's first frame, whose protocolVersion doesn't matter (SESSION-19). Throws when it isn't a handshake (WIRE-23). */
  connect(connection: Client, bytes: Buffer, start: number, end: number): void {
    const request = readConnectRequest(new JuteReader(bytes, start, end))
    const { min, max } = sessionTimeouts(this.context.config)
    const timeout = Math.min(Math.max(request.timeOut, min), max) // SESSION-20, SESSION-82
    connection.session.beginHandshake(request, timeout)
    this.context.metrics.greeted.value++
    this.checkThrottle(request)
    this.context.trace?.connect(connection, this.isPasswordRight(connection.session.handshake!))
    connection.step({ type: 'CONNECT' })
  }

  /** WIRE-83: takes the handshake's tokens from the rate limiter. A refusal throws, which closes the connection. */
  private checkThrottle({ sessionId }: ConnectRequest): void {
    const kind = sessionId !== 0n ? 'renewed' : this.parts.sessions.local !== undefined ? 'local' : 'global'
    const { connectionThrottle, metrics } = this.context
    const isAdmitted = connectionThrottle.admits(kind, this.context.now())
    metrics.tokenDeficit.add(connectionThrottle.deficit)
    if (isAdmitted) return
    metrics.rejected.value++
    throw new ThrottleError('too many sessions are opened at once (connection_throttle_tokens)')
  }

  /**
   * Expires the sessions whose timeout has passed. A global session ends when its `closeSession` is committed (SESSION-33,
   * SERVICE-56). `overdue` marks the sessions that it returns as closing, so each expires only once.
   */
  expireOverdue(now: number): void {
    const { replication, sessions } = this.parts
    for (const id of sessions.local?.overdue(now) ?? []) {
      this.reportExpired(id, sessions.local!.timeoutOf(id))
      this.endLocal(id)
    }
    // SERVICE-85: only the leader hears of all clients. Any other server would expire sessions that are active elsewhere.
    if (!replication.leads) return
    for (const id of sessions.overdue(now)) {
      this.reportExpired(id, sessions.timeoutOf(id))
      this.context.trace?.giveUp(id)
      replication.proposeOwn({ cause: 'expire' }, { op: 'closeSession' }, id)
    }
  }

  /** SESSION-94: a local session ends without a transaction. */
  endLocal(id: SessionId): void {
    this.parts.sessions.local?.remove(id)
    this.sessionClosed(id)
  }

  /** A session has ended: so does its connection. */
  sessionClosed(id: SessionId): void {
    const attachment = this.attachments.get(id)
    this.attachments.delete(id)
    attachment?.connection?.step({ type: 'END' }) // SESSION-34
  }

  /** Whether a read-only server must refuse the client, because that accepts no such server or has a global session. */
  needsQuorum(connection: Client): boolean {
    const request = connection.session.handshake!
    const { isReadOnly = false, sessions } = this.parts
    return isReadOnly && (request.readOnly !== true || sessions.has(request.sessionId)) // SESSION-48, SESSION-49
  }

  /** A client that has seen a later zxid would read older data here than it has read before. */
  isClientAhead(connection: Client): boolean {
    const { lastZxidSeen: seen } = connection.session.handshake!
    const { state, epochZxid = 0n } = this.parts
    // The zxid (epoch, 0) is no transaction, so a server of that epoch or a later one lacks nothing.
    const isEpoch = counterOf(seen) === 0n && seen <= epochZxid // SERVICE-62
    return seen > state.tree.lastProcessedZxid && !isEpoch // SESSION-47, SERVICE-24, SERVICE-54
  }

  asksForNewSession({ session }: Client): boolean {
    return session.id === 0n
  }

  getsLocalSession({ session }: Client): boolean {
    return session.id === 0n && this.parts.sessions.local !== undefined
  }

  /** A learner can't renew a global session alone. The leader may have expired it, and must record its new server. */
  needsLeader(connection: Client): boolean {
    const request = connection.session.handshake!
    const { replication, sessions } = this.parts
    if (sessions.local?.has(request.sessionId) === true) return false // SESSION-91
    return replication.revalidate !== undefined && this.isPasswordRight(request) // SESSION-53
  }

  canRenew(connection: Client): boolean {
    const request = connection.session.handshake!
    return this.isPasswordRight(request) && this.parts.sessions.isOpen(request.sessionId) // SESSION-41, SESSION-42, AUTHENTICATION-11
  }

  createSession(connection: Client): void {
    const { replication, sessions } = this.parts
    const id = sessions.create(connection.session.timeout, this.context.now()) // SESSION-16, SERVICE-50
    this.attach(connection, id)
    replication.proposeSession(connection)
  }

  openLocalSession(connection: Client): void {
    const id = this.parts.sessions.openLocal(connection.session.timeout, this.context.now()) // SESSION-90
    this.attach(connection, id)
  }

  askLeader(connection: Client): void {
    this.attach(connection, connection.session.id)
    this.parts.replication.revalidate!(connection.session.id, connection.session.timeout)
  }

  renewSession(connection: Client): void {
    this.context.metrics.renewed.value++
    // The leader has confirmed it, but its creation may not have arrived here yet.
    if (connection.isRevalidating)
      this.parts.sessions.learn(connection.session.id, connection.session.timeout, this.context.now())
    this.parts.sessions.touch(connection.session.id, connection.session.timeout, this.context.now()) // SESSION-27, SESSION-43, SERVICE-51
    this.parts.replication.renewed?.(connection.session.id)
    this.attach(connection, connection.session.id)
  }

  closeEarlierConnection(connection: Client): void {
    const earlier = this.attachments.get(connection.session.id)?.connection
    if (earlier === undefined) return
    this.context.info(
      'replaced',
      earlier.logFields,
      `connection closed: its session has a new one from ${connection.peer}`,
    )
    earlier.step({ type: 'END' }) // SESSION-44, SESSION-80, SERVICE-53
  }

  sendSession(connection: Client): void {
    const { id, timeout } = connection.session
    this.respond(connection, timeout, id, this.passwordsOf(id)[0]) // SESSION-18
  }

  /** Responds with zeros for timeout, id and password, which the client reports as an expired session. */
  rejectSession(connection: Client): void {
    const request = connection.session.handshake!
    const isWrong = this.parts.sessions.isOpen(request.sessionId) && !this.isPasswordRight(request)
    const why = isWrong ? 'wrong password' : 'it has expired or was closed'
    this.context.warn('no-session', connection.logFields, `session refused: ${why}; connection closed`)
    connection.session.refuse()
    this.respond(connection, 0, 0n, noPassword) // SESSION-42, SERVICE-52, WIRE-25
  }

  rejectWithoutQuorum(connection: Client): void {
    this.context.warn(
      'for-quorum',
      connection.logFields,
      'session refused: there is no leader, and the client accepts no read-only server; connection closed',
    )
    connection.session.refuse()
  }

  rejectAhead(connection: Client): void {
    const { lastZxidSeen } = connection.session.handshake!
    this.context.warn(
      'ahead',
      { ...connection.logFields, seen: formatHex(lastZxidSeen), last: formatHex(this.parts.state.lastZxid) },
      'session refused: the client has seen a later zxid than this server; connection closed',
    )
    connection.session.refuse()
  }

  answerWord(connection: Client): void {
    this.words.begin(connection)
  }

  reportBadInput(connection: Client): void {
    // Errors before a handshake have rate limits of their own, so that port scans don't hide the errors of real clients.
    const kind = connection.session.hasHandshake ? 'bad-input' : kindOf(connection.input.fault)
    this.context.warn(kind, connection.logFields, `connection closed: ${connection.input.fault}`)
  }

  reportLate(connection: Client): void {
    this.context.metrics.late.value++
    this.context.warn('late', { peer: connection.peer }, 'connection closed: no handshake came in time')
  }

  /** Closes a connection after its last reply. A four-letter word whose answer is still being sent closes it later. */
  end(connection: Client): void {
    if (!this.words.has(connection)) this.context.end(connection)
  }

  /** Queued notifications are sent first, because removing the watches would lose some of them. */
  detach(connection: Client): void {
    this.notifications.catchUp(connection) // SESSION-34
    this.parts.state.watches.forget(connection.id) // SERVICE-44, SESSION-45, WATCHER-70
    this.leaveSession(connection)
  }

  /**
   * The connection no longer serves its session, which lives on (SERVICE-55). If requests are still in progress, the
   * attachment stays, so that those of the next connection queue behind them.
   */
  leaveSession(connection: Client): void {
    const attachment = this.attachments.get(connection.session.id)
    if (attachment?.connection !== connection) return
    attachment.connection = undefined
    if (attachment.order.isClear) this.attachments.delete(connection.session.id)
  }

  hasUnanswered({ session }: Client): boolean {
    return session.outstanding > 0
  }

  /** Operators search for the id that an application reports, so no limit on repeats applies. */
  private reportExpired(id: SessionId, timeout: number | undefined): void {
    const connection = this.connectionOf(id)
    // Without a connection here, the client may be paused, gone, or connected to a server whose reports don't arrive.
    this.parts.logger.info(
      { ...(connection?.logFields ?? { session: formatHex(id) }), timeout },
      connection === undefined
        ? `session expired: no activity is known within its timeout of ${timeout} ms`
        : `session expired: nothing from its client for ${timeout} ms; connection closed`,
    )
    this.context.metrics.expired.value++
  }

  private attach(connection: Client, sessionId: SessionId): void {
    const order = this.attachments.get(sessionId)?.order ?? new SessionOrder()
    connection.session.attach(sessionId, order)
    this.attachments.set(sessionId, { connection, order })
  }

  private respond(connection: Client, timeOut: number, sessionId: SessionId, passwd: Uint8Array): void {
    const isOld = connection.session.handshake!.readOnly === undefined // WIRE-22
    const { isReadOnly: readOnly = false } = this.parts // SESSION-18
    const response = { protocolVersion: 0, timeOut, sessionId, passwd, ...(isOld ? {} : { readOnly }) }
    const out = this.context.output.of(connection)
    writeConnectResponse(out, response)
    this.context.output.wrote(connection, out.length)
    this.context.trace?.connected(connection, response)
    connection.session.endHandshake()
    this.context.sent(connection)
  }

  /** SESSION-41: whether a client has the password of its session. */
  private isPasswordRight({ sessionId, passwd }: ConnectRequest): boolean {
    return this.passwordsOf(sessionId).some((right) => equal(passwd, right))
  }

  private passwordsOf(id: SessionId): ReturnType<Passwords> {
    return this.parts.passwords?.(id) ?? [passwordOf(id)]
  }
}

/** Compares all bytes, so that the time of a refusal doesn't show how much of a password was right. */
function equal(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.reduce((difference, byte, at) => difference | (byte ^ b[at]!), 0) === 0
}
