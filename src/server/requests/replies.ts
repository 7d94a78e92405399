/**
 * Executes reads and sends replies, in the order of each session's requests. A read behind a write is executed only after that
 * write is applied, so that a client reads its own writes.
 *
 * Its `order` is the session's queue of such requests. `order.keeps` queues a request if earlier ones are unanswered, and
 * returns whether it did. `takeFinal` removes the oldest write or `sync`, and `takeRead` a read behind it. `pending.ready`
 * is a reply that was known in advance.
 */
import {
  ErrorCode,
  OpCode,
  type Reply,
  type Result,
  type SessionId,
  type Zxid,
} from '../../../spec/vocabulary/index.js'
import { type JuteReader, writeReply } from '../../core/wire/index.js'
import { answerHot } from '../pipeline/hot-reads.js'
import type { Client, PendingRequest } from '../pipeline/session-order.js'
import type { ServerContext } from '../server-context.js'
import { ReadMeter } from '../metrics/read-meter.js'
import { type Outcome } from './outcome.js'
import type { Notifications } from './notifications.js'

export class Replies {
  private readonly reads: ReadMeter

  /** @param endLocal called after the reply to a local session's `closeSession` */
  constructor(
    private readonly context: ServerContext,
    private readonly notifications: Notifications,
    private readonly endLocal: (id: SessionId) => void,
  ) {
    this.reads = new ReadMeter(context.metrics.read)
  }

  /** Answers `getData` or `exists` at once. Throws a MarshallingError when the record isn't one. */
  answerHot(connection: Client, xid: number, type: number, reader: JuteReader): void {
    const { context } = this
    const { state } = context.parts
    const out = context.output.of(connection)
    const before = out.length
    const path = answerHot(state, type, xid, connection.identities, connection.id, reader, out)
    const bytes = out.length - before
    this.answered(connection, bytes, type, xid, state.lastZxid, context.now())
    context.metrics.reads.add(0) // within one input no time passes
    if (path !== undefined) this.reads.read(path, bytes, context.inputs)
  }

  /** Answers a request that needs no replication, once all earlier ones of its session are answered. */
  answer(pending: PendingRequest): void {
    if (!pending.order.keeps(pending)) this.answerRead(pending)
  }

  /**
   * Answers a committed write or a completed `sync`, and then the reads that waited for it.
   * @param outcome the write's result; undefined for a `sync`
   */
  answerFinal({ order }: PendingRequest, outcome?: Outcome): void {
    const final = order.takeFinal()
    if (outcome === undefined) this.answerRead(final)
    else this.answerWrite(final, outcome)
    for (let read = order.takeRead(); read !== undefined; read = order.takeRead()) this.answerRead(read)
  }

  /** Answers any request without a transaction. That includes the `closeSession` of a local session. */
  private answerRead(pending: PendingRequest): void {
    this.read(pending)
    if (pending.type === OpCode.closeSession) this.endLocal(pending.sessionId) // SESSION-94
  }

  /** Executes a read. Its reply has the last applied zxid (SERVICE-30, WIRE-33). */
  private read(pending: PendingRequest): void {
    const { connection } = pending
    const { state } = this.context.parts
    // SERVICE-44: the read of a closed connection is skipped. It could set a watch that nothing would remove.
    if (connection.isOver) return this.context.throttle.finish(pending)
    // Queued notifications come first, or the client would see a change before its watch has fired.
    this.notifications.catchUp(connection)
    // SERVICE-24: earlier writes of the session may have been answered since the request was throttled.
    if (pending.ready?.err === ErrorCode.ThrottledOp)
      return this.reply(pending, { ...pending.ready, zxid: state.lastZxid })
    if (pending.ready !== undefined) return this.reply(pending, pending.ready)
    const asker = { sessionId: connection.session.id, identities: pending.identities }
    const { err, result } =
      pending.malformed ?? state.read(pending.request!, asker, connection.id, this.notifications.missed)
    this.reply(pending, replyOf(pending.xid, state.lastZxid, err, result))
  }

  private answerWrite(pending: PendingRequest, outcome: Outcome): void {
    this.context.audit?.answered(pending, outcome, this.context.parts.state.access)
    if (isOfMovedSession(outcome)) return this.closeMoved(pending)
    const { result } = outcome
    // SESSION-97: a local session may have tried to create an ephemeral. The leader doesn't know such a session, and
    // reports it as expired. `localErr` has the real reason, which this server noted when the request arrived.
    const err = outcome.err === ErrorCode.SessionExpired ? (pending.localErr ?? outcome.err) : outcome.err
    const { zxid } = pending.transaction!.header
    this.notifications.catchUp(pending.connection) // SERVICE-42
    this.reply(pending, replyOf(pending.xid, zxid, err, result))
  }

  /** SESSION-52: the session is on another server now, and its client speaks to that one. */
  private closeMoved(pending: PendingRequest): void {
    const { connection } = pending
    this.context.throttle.finish(pending)
    this.context.info('moved', connection.logFields, 'connection closed: its session moved to another server')
    connection.step({ type: 'END' })
  }

  private reply(pending: PendingRequest, reply: Reply): void {
    const { context } = this
    const { connection } = pending
    context.throttle.finish(pending)
    if (connection.isOver) return
    const out = context.output.of(connection)
    const before = out.length
    writeReply(out, reply, pending.type)
    const bytes = out.length - before
    if (bytes > context.parts.limits.maxReplyLength)
      context.evict(connection, 'maxReplyLength', `a reply of ${bytes} bytes fits no frame`)
    context.trace?.reply(connection, reply)
    this.measure(pending, bytes, reply.err)
    this.answered(connection, bytes, pending.type, pending.xid, reply.zxid, pending.arrived)
    if (connection.isFinishing && connection.session.outstanding === 0) connection.step({ type: 'ANSWERED' })
  }

  private measure(pending: PendingRequest, bytes: number, err: number): void {
    const { transaction, request, arrived } = pending
    const { metrics, slow } = this.context
    const took = this.context.now() - arrived
    const path = request !== undefined && 'path' in request ? request.path : null
    if (slow.wants(took, pending.type, path)) this.keepSlow(pending, path, took)
    if (transaction !== undefined) metrics.updates.add(took)
    else {
      metrics.reads.add(took)
      if (path !== null && err === ErrorCode.Ok) this.reads.read(path, bytes, this.context.inputs)
    }
  }

  private keepSlow(
    { type, sessionId: session, connection }: PendingRequest,
    path: string | null,
    ms: number,
  ): void {
    this.context.slow.add({ ms, at: this.context.now(), type, path, session, peer: connection.peer })
  }

  /** Hands an encoded reply to the output, and updates the statistics. `bytes` includes the frame's 4-byte length. */
  private answered(
    connection: Client,
    bytes: number,
    type: number,
    xid: number,
    zxid: Zxid,
    arrived: number,
  ): void {
    const { stats, metrics } = this.context
    const now = this.context.now()
    this.context.output.wrote(connection, bytes)
    connection.flow.progressed()
    metrics.responseBytes.value += bytes
    stats.responseSizes.add(bytes - 4)
    stats.latency.add(now - arrived)
    connection.stats.answered(type, xid, zxid, arrived, now)
    this.context.sent(connection)
  }
}

function replyOf(xid: number, zxid: Zxid, err: number, result: Result | undefined): Reply {
  return result === undefined ? { xid, zxid, err } : { xid, zxid, err, result }
}

/** Whether a write failed because its session has moved; a multi has that error in its parts. */
function isOfMovedSession({ err, result }: Outcome): boolean {
  if (result?.op !== 'multi') return err === ErrorCode.SessionMoved
  return result.results.some((part) => part.op === 'error' && part.err === ErrorCode.SessionMoved)
}
