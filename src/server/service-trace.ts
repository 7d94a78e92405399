/**
 * Writes the events of `--trace` that concern clients: handshakes, requests, commits, notifications and replies, in the order
 * in which they take effect. `src/compare` validates them against the spec.
 */
import {
  type ConnectResponse,
  ErrorCode,
  OpCode,
  type Notification,
  type Reply,
  type Request,
  type SessionId,
} from '../../spec/vocabulary/index.js'
import type { SaslStep } from '../base/sasl/exchange.js'
import { passwordOf } from '../core/session/password.js'
import type { ServiceInput } from './trace/client-input.js'
import type { Tracer } from './trace/trace-event.js'
import type { Connection } from './connection/connection.js'
import { newConfiguration, type Transaction, type Txn } from '../core/tree/txn.js'
import type { TouchedSession } from '../core/wire/peer/quorum-message.js'
import type { Origin } from './replication/replication.js'

export class ServiceTrace {
  constructor(
    private readonly tracer: Tracer,
    private readonly now: () => number,
  ) {}

  /** Traces every step of a connection's machine. */
  follow(connection: Connection): void {
    connection.traceSteps((type, before, after) => {
      const instance = String(connection.id)
      this.tracer({ time: this.now(), subsystem: 'connection', instance, input: { type }, before, after })
    })
  }

  /** A handshake has arrived. Before it, only a TLS certificate can have proved an identity other than `ip`. */
  connect(connection: Connection, isPasswordRight: boolean): void {
    const certified = connection.identities.filter(({ scheme }) => scheme !== 'ip')
    this.trace(connection, {
      type: 'connect',
      connection: connection.id,
      address: connection.ip,
      ...(certified.length === 0 ? {} : { certified }),
      request: withoutPassword(connection.session.handshake!, isPasswordRight),
    })
  }

  connected(connection: Connection, response: ConnectResponse): void {
    const shown = withoutPassword(response, response.sessionId !== 0n)
    this.trace(connection, { type: 'connected', connection: connection.id, response: shown })
  }

  /** `request` is undefined if it couldn't be decoded. `isPathNull` marks a null path as the reason. */
  request(
    connection: Connection,
    xid: number,
    opcode: number,
    request: Request | undefined,
    isPathNull = false,
  ): void {
    const known = request === undefined ? (isPathNull ? { isPathNull } : {}) : { request }
    this.trace(connection, { type: 'request', connection: connection.id, xid, opcode, ...known })
  }

  /** A `sasl` request. `finding` is the mechanism's result for its token; undefined if SASL is not configured. */
  token(
    connection: Connection,
    xid: number,
    request: Request,
    finding: SaslStep | 'failed' | undefined,
  ): void {
    const known = finding === undefined ? { request } : { request, finding }
    this.trace(connection, { type: 'request', connection: connection.id, xid, opcode: OpCode.sasl, ...known })
  }

  /**
   * The `cause` is a client's `request`, `createSession`, `expire`, `reap` (of a container or TTL node), or `elsewhere`. In
   * that last case the trace has no request for the transaction, so the event carries the transaction itself.
   */
  commit({ header, txn }: Transaction, origin: Origin): void {
    const { zxid, time, clientId } = header
    const { cause } = origin
    const configuration = newConfiguration({ header, txn })
    const isMoved = cause === 'request' && isOfMovedSession(txn)
    this.trace(cause === 'request' ? origin.pending.connection : undefined, {
      type: 'commit',
      zxid,
      time,
      session: clientId,
      ...describeCause({ header, txn }, origin),
      ...(isMoved ? { isMoved } : {}),
      ...(configuration === undefined ? {} : { configuration }),
    })
  }

  /** SESSION-53: the leader has confirmed or denied a session for a client of this learner. */
  revalidated(connection: Connection, isAlive: boolean): void {
    this.trace(connection, { type: 'revalidated', connection: connection.id, isAlive })
  }

  /** SESSION-54: this leader has confirmed or denied a session for a learner's client. */
  renewed(session: SessionId, timeOut: number, isAlive: boolean): void {
    this.trace(undefined, { type: 'renewed', session, timeOut, isAlive })
  }

  /** BROADCAST-59: learners have reported these sessions as active. */
  sessionsTouched(sessions: readonly TouchedSession[]): void {
    if (sessions.length === 0) return
    const touched = sessions.map(({ sessionId: session, timeout: timeOut }) => ({ session, timeOut }))
    this.trace(undefined, { type: 'heard', sessions: touched })
  }

  /** The server has decided to expire a session; its end is about to be proposed. */
  giveUp(session: SessionId): void {
    this.trace(undefined, { type: 'giveUp', session })
  }

  notification(connection: Connection, notification: Notification): void {
    this.trace(connection, { type: 'notification', connection: connection.id, notification })
  }

  reply(connection: Connection, reply: Reply): void {
    this.trace(connection, { type: 'reply', connection: connection.id, reply })
  }

  /** The server ends a connection. */
  closed(connection: Connection): void {
    if (!connection.session.hasHandshake) return
    const reason = connection.input.fault === '' ? {} : { reason: connection.input.fault }
    this.trace(connection, { type: 'closed', connection: connection.id, ...reason })
  }

  /** A connection has closed, but not by the server. */
  disconnect(connection: Connection): void {
    if (connection.session.hasHandshake)
      this.trace(connection, { type: 'disconnect', connection: connection.id })
  }

  private trace(connection: Connection | undefined, input: ServiceInput): void {
    const instance = connection === undefined ? 'server' : String(connection.id)
    this.tracer({ time: this.now(), subsystem: 'service', instance, input })
  }
}

/** A trace reveals no secret password (SESSION-14c). It shows the public one in place of a right password, and zeros for a wrong one. */
function withoutPassword<Message extends Pick<ConnectResponse, 'sessionId' | 'passwd'>>(
  message: Message,
  isRight: boolean,
): Message {
  return {
    ...message,
    passwd: isRight ? passwordOf(message.sessionId) : new Uint8Array(message.passwd.length),
  }
}

/** SESSION-51: whether a write was rejected because its session has moved. */
function isOfMovedSession(txn: Txn): boolean {
  if (txn.op === 'multi') return txn.txns.some(isOfMovedSession)
  return txn.op === 'error' && txn.err === ErrorCode.SessionMoved
}

function describeCause({ header, txn }: Transaction, origin: Origin) {
  const { cause } = origin
  const err = txn.op === 'error' ? txn.err : 0
  switch (cause) {
    case 'request':
      return { cause, err, connection: origin.pending.connection.id, xid: header.cxid }
    case 'createSession':
      return { cause, err, connection: origin.connection.id, passwd: passwordOf(header.clientId) }
    case 'expire':
      return { cause, err }
    case 'reap':
      return { cause, err, path: origin.path }
    case 'elsewhere':
      return { cause, err, txn }
  }
}
