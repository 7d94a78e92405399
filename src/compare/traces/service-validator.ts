/**
 * Replays a server's `service` events on the spec's service and finds the first event that no rule allows.
 * The spec serves a write at its `commit` event, and a read at its first output.
 */
import { mayBeTooLong, refusedWrite } from '../../../spec/tree/transaction-length.js'
import { ErrorCode, type SessionId } from '../../../spec/vocabulary/index.js'
import type { Settings, Tree } from '../../../spec/tree/tree-types.js'
import type { ConnectionId } from '../../../spec/service/service-events.js'
import { isClientAhead } from '../../../spec/service/serve-sessions.js'
import { isWriteRequest } from '../../../spec/service/serve-requests.js'
import { passwordOf } from '../../../spec/session/password.js'
import type { Connection, Service } from '../../../spec/service/service-state.js'
import type { AbstractService } from '../../../spec/service/abstract-service.js'
import { isSame } from './compare-outputs.js'
import { listOverdue, listUnanswered } from './deadlines/client-delays.js'
import type { Coverage } from './rule-coverage.js'
import type { TraceEvent } from '../../server/trace/trace-event.js'
import type { Txn } from '../../core/tree/txn.js'
import { withSession, writeElsewhere } from './other-servers.js'
import { decided } from './trace-inputs.js'
import { isSameTree, recovered } from './recovered-state.js'
import { RejectionError, type Rejection } from './rejection.js'
import { epochOf, formatHex, makeZxid } from '../../core/tree/zxid.js'
import { formatError } from './format-event.js'
import { ServiceReplay } from './service-replay.js'
import type { Commit, ServiceInput } from '../../server/trace/client-input.js'

export class ServiceValidator {
  private readonly replay: ServiceReplay
  /** Handshakes that wait for their session's creation. */
  private readonly handshakes = new Map<
    ConnectionId,
    { input: Extract<ServiceInput, { type: 'connect' }>; time: number; isGone: boolean }
  >()
  /** Sessions that expired before their creation was committed, with the time of the expiry. */
  private readonly expiredEarly = new Map<SessionId, number>()
  /** On a leader: the connections whose session it has since confirmed to a learner (SESSION-54). */
  private readonly superseded = new Set<ConnectionId>()
  private isStarted = false
  private isStopped = false
  /** Zxid of the last write that clients may have seen. */
  private lastWrite = 0n
  /** The server's role in its ensemble, if it belongs to one. */
  private role: Extract<ServiceInput, { type: 'start' }>['role']
  private epoch = 0

  constructor(
    service: AbstractService,
    settings: Settings,
    private readonly coverage?: Coverage,
  ) {
    this.replay = new ServiceReplay(service, settings, coverage)
  }

  /** The spec's state after the events so far. */
  get state(): Service {
    return this.replay.state
  }

  /** Checks the next event. After a rejection, no more events may follow. */
  accept(event: TraceEvent<'service'>): Rejection | undefined {
    this.replay.time = event.time
    return this.catchRejection(event, () => this.take(event.input))
  }

  /** Checks at the end of the trace that no expected output is missing. */
  end(): Rejection | undefined {
    return this.catchRejection(undefined, () => this.stop())
  }

  private stop(): void {
    this.replay.checkNothingMissing()
    if (this.isStopped) return
    this.isStopped = true
    for (const connection of this.state.connections.values()) listUnanswered(connection, this.coverage)
    for (const session of this.state.sessions.keys()) this.listIfOverdue(session)
  }

  /** A learner doesn't see the touches at other servers. */
  private listIfOverdue(id: SessionId): void {
    const { state, replay, coverage } = this
    if (!isLearner(this.role)) listOverdue(state, state.sessions.get(id), replay.time, coverage)
  }

  private catchRejection(event: TraceEvent | undefined, work: () => void): Rejection | undefined {
    try {
      work()
      return undefined
    } catch (error) {
      if (!(error instanceof RejectionError)) throw error
      const { rule, message: why, allowed, fields } = error
      return { event, rule, why, allowed, fields }
    }
  }

  private take(input: ServiceInput): void {
    switch (input.type) {
      case 'start':
        return this.start(input)
      case 'connect':
        return this.connect(this.withoutLostWrite(input))
      case 'request': {
        const { connection, xid, opcode, isPathNull = false, finding } = input
        const request = input.request ?? { op: 'malformed' as const, opcode, isPathNull }
        this.replay.step({ type: 'request', connection, xid, request, finding, now: this.replay.time })
        return
      }
      case 'commit':
        return this.commit(input)
      case 'giveUp':
        this.listIfOverdue(input.session)
        // The session's creation may wait for the disk or a quorum until after its timeout.
        if (!this.state.sessions.has(input.session) && (this.handshakes.size > 0 || this.role === 'leading'))
          this.expiredEarly.set(input.session, this.replay.time)
        else this.replay.step({ type: 'giveUp', session: input.session, now: this.replay.time })
        return
      case 'revalidated':
        return this.revalidated(input)
      case 'renewed':
        return this.renewed(input)
      case 'heard':
        for (const { session, timeOut } of input.sessions)
          this.replay.step({ type: 'report', session, timeOut, now: this.replay.time })
        return
      case 'connected':
      case 'notification':
      case 'reply':
        return this.replay.checkOutput(input)
      case 'closed':
        if (this.replay.closes(input.connection)) return
        this.coverage?.recordUnchecked("why a server closed a client's connection") // SERVICE-16
        return this.disconnect(input.connection)
      case 'disconnect':
        listUnanswered(this.state.connections.get(input.connection), this.coverage)
        return this.disconnect(input.connection)
      case 'stop':
        return this.stop()
    }
  }

  private start(input: Extract<ServiceInput, { type: 'start' }>): void {
    const from = recovered(input, this.replay.time)
    if (this.isStarted && from.tree !== undefined) this.compareRestart(from.zxid, from.tree)
    // A zxid whose counter (the low 32 bits) is 0 marks the start of an epoch, and is no write.
    if ((from.zxid & 0xffff_ffffn) !== 0n) this.lastWrite = from.zxid
    this.role = input.role
    this.epoch = input.epoch ?? 0
    this.replay.start(input.settings, { ...from, epoch: this.epoch })
    this.isStarted = true
    this.isStopped = false
    this.handshakes.clear()
    this.expiredEarly.clear()
    this.superseded.clear()
  }

  private compareRestart(zxid: bigint, tree: Tree): void {
    if (zxid < this.lastWrite) {
      this.replay.reject(
        'SERVICE-70',
        `the server restarts with zxid ${formatHex(zxid)}, but clients have seen ${formatHex(this.lastWrite)}`,
      )
    }
    if (zxid === this.lastWrite && !isSameTree(tree, this.state.tree))
      this.replay.reject('SERVICE-70', 'the server restarts with another tree at the same zxid')
  }

  /** SERVICE-62d: for a leader, a zxid of an earlier epoch counts as the start of its own. */
  private withoutLostWrite(input: Extract<ServiceInput, { type: 'connect' }>): typeof input {
    const start = makeZxid(this.epoch)
    const isLost =
      this.role === 'leading' && isClientAhead(this.state, input) && input.request.lastZxidSeen < start
    return isLost ? { ...input, request: { ...input.request, lastZxidSeen: start } } : input
  }

  private connect(input: Extract<ServiceInput, { type: 'connect' }>): void {
    const { sessionId, passwd } = input.request
    // SESSION-53: a learner asks its leader, but refuses a wrong password itself.
    const leaderDecides = isLearner(this.role) && isSame(passwd, passwordOf(sessionId))
    const isAwaited = !isClientAhead(this.state, input) && (sessionId === 0n || leaderDecides)
    if (isAwaited) this.handshakes.set(input.connection, { input, time: this.replay.time, isGone: false })
    else this.replay.step({ ...input, grant: noGrant, now: this.replay.time })
  }

  /** SESSION-53: the leader's answer renews the session or refuses it. */
  private revalidated({ connection, isAlive }: Extract<ServiceInput, { type: 'revalidated' }>): void {
    const handshake = this.handshakes.get(connection)
    if (handshake === undefined || handshake.input.request.sessionId === 0n)
      return this.replay.reject(
        'SESSION-53',
        `connection ${connection} has not asked for an existing session`,
      )
    this.handshakes.delete(connection)
    const { sessionId, timeOut } = handshake.input.request
    if (isAlive) this.replay.state = withSession(this.state, sessionId, timeOut, this.replay.time)
    else this.replay.giveUp(sessionId)
    this.replay.step({ ...handshake.input, grant: noGrant, now: this.replay.time })
    if (handshake.isGone) this.disconnect(connection)
  }

  /** SESSION-54: a leader confirms only sessions that are alive. */
  private renewed({ session, timeOut, isAlive }: Extract<ServiceInput, { type: 'renewed' }>): void {
    this.requireEnsemble('SESSION-54', 'answers a learner')
    const existing = this.state.sessions.get(session)
    if (isAlive && existing?.givenUp !== false) {
      const why = existing === undefined ? 'does not exist' : 'has already expired'
      return this.replay.reject('SESSION-54', `session ${formatHex(session)} is reported alive, but ${why}`)
    }
    for (const connection of this.state.connections.values())
      if (isAlive && connection.session === session) this.superseded.add(connection.id)
    if (isAlive) this.replay.step({ type: 'report', session, timeOut, now: this.replay.time })
    else this.replay.giveUp(session)
  }

  private commit(input: Commit): void {
    this.expectNextZxid(input.zxid)
    this.lastWrite = input.zxid
    this.applyWrite(input)
    this.compareResult(input)
  }

  /** SERVICE-20: zxids count up by one, and start at 1 in each epoch. */
  private expectNextZxid(zxid: bigint): void {
    const last = this.state.zxid
    const next = epochOf(last) < this.epoch ? makeZxid(this.epoch, 1) : last + 1n
    if (zxid !== next)
      this.replay.reject('SERVICE-20', `zxid ${formatHex(zxid)} follows ${formatHex(last)}`, [
        `a write with zxid ${formatHex(next)}`,
      ])
    this.replay.skipTo(next - 1n)
  }

  private applyWrite(input: Commit): void {
    const { session, time: now } = input
    switch (input.cause) {
      case 'createSession':
        return this.createSession(input)
      case 'expire':
        // The trace may lack the `giveUp` event.
        if (this.state.sessions.get(session)?.givenUp === false)
          this.replay.step({ type: 'giveUp', session, now })
        return this.replay.step({ type: 'expire', session, now })
      case 'reap':
        return this.replay.step({ type: 'reap', path: input.path, now })
      case 'elsewhere':
        return this.writeElsewhere(input)
      case 'request':
        return this.serveWrite(input)
    }
  }

  private compareResult({ zxid, err, isMoved }: Commit): void {
    const { history, rules } = this.state
    if (history?.zxid !== zxid)
      return this.replay.reject('SERVICE-20', `zxid ${formatHex(zxid)} belongs to no write`)
    if (err !== undefined && isMoved !== true && history.err !== err) {
      const rule = rules.find((id) => !id.startsWith('SERVICE-')) ?? rules[0] ?? 'SERVICE-22'
      this.replay.reject(rule, `the write returned ${formatError(err)}`, [formatError(history.err)])
    }
    this.replay.dropHistory()
  }

  private createSession(input: Commit & { readonly cause: 'createSession' }): void {
    const { connection } = input
    const handshake = this.handshakes.get(connection)
    if (handshake === undefined) {
      return this.replay.reject('SERVICE-50', `connection ${connection} has not asked for a session`)
    }
    this.handshakes.delete(connection)
    // SESSION-30: the timeout counts from the handshake. The transaction's time comes from another clock.
    const grant = { sessionId: input.session, passwd: passwordOf(input.session) }
    this.replay.step({ ...handshake.input, grant, now: handshake.time })
    if (handshake.isGone) this.disconnect(connection)
    this.replayEarlyExpiry(input.session)
  }

  private writeElsewhere(input: Commit & { readonly txn: Txn }): void {
    this.requireEnsemble('SERVICE-12', 'commits a write of another server')
    const { txn, session, zxid } = input
    if (txn.op === 'closeSession' && this.state.sessions.has(session)) {
      // The leader has decided whether its client closed the session or it expired.
      this.replay.giveUp(session)
      this.replay.step({ type: 'expire', session, now: input.time })
    } else
      this.replay.adopt(
        writeElsewhere(this.replay, input, this.replay.time),
        `${txn.op} ${formatHex(zxid)} of another server's client`,
      )
    this.replayEarlyExpiry(session)
  }

  /** SESSION-27: the timeout must have passed at the expiry, however late the creation is committed. */
  private replayEarlyExpiry(session: SessionId): void {
    const now = this.expiredEarly.get(session)
    this.expiredEarly.delete(session)
    if (now !== undefined) this.replay.step({ type: 'giveUp', session, now })
  }

  private requireEnsemble(rule: string, action: string): void {
    if (this.role === undefined) this.replay.reject(rule, `a standalone server ${action}`)
  }

  private serveWrite(input: Commit & { readonly cause: 'request' }): void {
    const { connection: id, xid } = input
    if (this.state.connections.get(id)?.life === 'gone') this.replay.passReads(id, xid)
    const connection = this.state.connections.get(id)
    if (connection === undefined)
      return this.replay.reject('SERVICE-12', `connection ${id} of the write does not exist`)
    const [waiting] = connection.waiting
    if (waiting === undefined) {
      return this.replay.reject('SERVICE-12', `connection ${id} of the write has no pending request`)
    }
    if (!isWriteRequest(waiting.request) || waiting.xid !== xid) {
      const oldest = `the oldest request of connection ${id} is ${waiting.request.op} with xid ${waiting.xid}`
      return this.replay.reject('SERVICE-11', `the write with xid ${xid} took effect too early: ${oldest}`)
    }
    if (input.err === ErrorCode.ThrottledOp && isLearner(this.role))
      return this.replay.step({ type: 'throttle', connection: id, isForwarded: true, now: input.time })
    if (input.isMoved === true) return this.refuseMoved(input, connection)
    if (input.err === ErrorCode.BadArguments) this.allowTooLong(connection)
    const serve = { type: 'serve', connection: id, now: input.time } as const
    const isReconfig = waiting.request.op === 'reconfig'
    if (isReconfig && isLearner(this.role)) {
      // RECONFIGURATION-11: the leader's setting decides, and a learner's trace doesn't have it.
      const reconfigEnabled = input.err !== ErrorCode.ReconfigDisabled
      this.replay.state = { ...this.state, settings: { ...this.state.settings, reconfigEnabled } }
    }
    this.replay.step(isReconfig ? { ...serve, configuration: decided(input) } : serve)
  }

  /** TREE-89: the connection's oldest write is refused, if it is long enough for that. */
  private allowTooLong(connection: Connection): void {
    const [first, ...later] = connection.waiting
    const { request } = first!
    if (request.op === 'malformed' || !mayBeTooLong(request, connection.identities, minTransactionLimit))
      return
    const refused = { ...connection, waiting: [{ ...first!, request: refusedWrite }, ...later] }
    this.replay.state = {
      ...this.state,
      connections: new Map(this.state.connections).set(connection.id, refused),
    }
  }

  /** SESSION-52: such a request has no reply: its connection ends. */
  private refuseMoved(input: Commit, connection: Connection): void {
    // A learner's trace doesn't show the move: its leader decides.
    if (!isLearner(this.role) && !this.superseded.has(connection.id)) {
      const why = `session ${formatHex(connection.session)} is reported as moved, but no other server has renewed it`
      this.replay.reject('SESSION-51', why)
    }
    if (connection.life === 'open') this.replay.expected.forget(connection.id)
    this.replay.step({ type: 'moved', connection: connection.id, now: input.time })
  }

  private disconnect(connection: ConnectionId): void {
    this.replay.expected.forget(connection)
    const handshake = this.handshakes.get(connection)
    if (handshake !== undefined) handshake.isGone = true
    else this.replay.disconnect(connection, this.replay.time)
  }
}

/** A trace doesn't name `jute.maxbuffer`. With any value of it, the server accepts transactions of so many bytes. */
const minTransactionLimit = 1 << 20

const noGrant = { sessionId: 0n, passwd: new Uint8Array() }

const isLearner = (role: string | undefined): boolean => role === 'following' || role === 'observing'
