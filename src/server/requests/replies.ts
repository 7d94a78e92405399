/** Sends replies in the order of the requests, and notifications. */
import {
  ErrorCode,
  OpCode,
  Perms,
  type Reply,
  type Result,
  type SessionId,
  type Zxid,
} from '../../../spec/vocabulary/index.js'
import { type JuteReader, type JuteWriter, writeNotification, writeReply } from '../../core/wire/index.js'
import type { ConnectionNumber } from '../effects.js'
import { answerHot } from '../pipeline/hot-reads.js'
import type { Client, Pending } from '../pipeline/session-order.js'
import type { ServerContext } from '../server-context.js'
import { ReadMeter } from '../metrics/read-meter.js'
import { type Outcome } from './outcome.js'
import type { Deliver } from '../database.js'
import type { WriteMeter } from '../metrics/write-meter.js'
import { eventOf } from './watch-requests.js'
import type { OnChange } from '../../core/tree/data-tree.js'

export class Replies {
  private readonly reads: ReadMeter

  /**
   * @param connectionOf the connection that has a number, while it is there
   * @param endLocal a local session has closed itself
   */
  constructor(
    private readonly context: ServerContext,
    private readonly writes: WriteMeter,
    private readonly connectionOf: (id: ConnectionNumber) => Client | undefined,
    private readonly endLocal: (id: SessionId) => void,
  ) {
    this.reads = new ReadMeter(context.metrics.read)
  }

  /** Answers `getData` or `exists` at once. Throws a MarshallingError when the record isn't one. */
  answerHot(connection: Client, xid: number, type: number, reader: JuteReader): void {
    const { context } = this
    const { state } = context.parts
    const out = context.outlet.of(connection)
    const before = out.position
    const path = answerHot(state, type, xid, connection.identities, connection.id, reader, out)
    this.answered(connection, out, before, type, xid, state.lastZxid, context.now())
    context.metrics.reads.add(0) // within one input no time passes
    this.reads.read(path, out.position - before, context.inputs)
  }

  /** Answers a request that needs no replication, once all earlier ones of its session are answered. */
  answer(pending: Pending): void {
    if (!pending.order.keeps(pending)) this.answerRead(pending)
  }

  /** Answers a request whose replication is over, and the reads up to the next one. @param outcome of a write */
  answerFinal({ order }: Pending, outcome?: Outcome): void {
    const final = order.takeFinal()
    if (outcome === undefined) this.answerRead(final)
    else this.answerWrite(final, outcome)
    for (let read = order.takeRead(); read !== undefined; read = order.takeRead()) this.answerRead(read)
  }

  private answerRead(pending: Pending): void {
    this.read(pending)
    if (pending.type === OpCode.closeSession) this.endLocal(pending.sessionId) // SESSION-94
  }

  /** The header has the zxid that the read's answer shows (SERVICE-30, WIRE-33). */
  private read(pending: Pending): void {
    const { connection } = pending
    const { state } = this.context.parts
    // SERVICE-44: a read without a client must not set a watch.
    if (connection.isOver) return this.context.throttle.finish(connection, pending.size)
    if (pending.ready !== undefined) return this.reply(pending, pending.ready)
    const asker = { sessionId: connection.sessionId, identities: pending.identities }
    const { err, result } =
      pending.malformed ?? state.read(pending.request!, asker, connection.id, this.deliver)
    this.reply(pending, replyOf(pending.xid, state.lastZxid, err, result))
  }

  private answerWrite(pending: Pending, outcome: Outcome): void {
    this.context.audit?.answered(pending, outcome, this.context.parts.state.access)
    if (isOfMovedSession(outcome)) return this.closeMoved(pending)
    const { result } = outcome
    // SESSION-97: the leader doesn't know the session, so its error is less precise.
    const err = outcome.err === ErrorCode.SessionExpired ? (pending.localErr ?? outcome.err) : outcome.err
    const { zxid } = pending.transaction!.header
    this.reply(pending, replyOf(pending.xid, zxid, err, result))
  }

  /** SERVICE-42, WATCHER-40, WATCHER-41: the watches on a change fire before the next change. */
  readonly changed: OnChange = (type, path, acl) => {
    const watchers = this.context.parts.state.watches.fire(type, path)
    if (watchers === undefined) return
    this.writes.fired(type, watchers.size)
    const { lastZxid } = this.context.parts.state // WATCHER-37
    for (const watcher of watchers) this.deliver(watcher, eventOf(type, path), lastZxid, acl)
  }

  /** SERVICE-40, SERVICE-46: sends the event of a watch. WATCHER-39: not to clients that may not read the znode. */
  private readonly deliver: Deliver = (id, event, zxid, acl) => {
    const connection = this.connectionOf(id)
    if (connection === undefined || connection.isOver) return
    const { access } = this.context.parts.state
    if (acl !== undefined && !access.permits(acl, Perms.READ, connection.identities)) return
    const notification = { zxid, event }
    const out = this.context.outlet.of(connection)
    const before = out.position
    writeNotification(out, notification)
    this.context.metrics.watchBytes.value += out.position - before
    this.context.trace?.notification(connection, notification)
    this.context.sent(connection)
  }

  /** SESSION-52: the session is on another server now, and its client speaks to that one. */
  private closeMoved({ connection, size }: Pending): void {
    this.context.throttle.finish(connection, size)
    this.context.note('moved', connection.about, 'connection closed: its session moved to another server')
    connection.step({ type: 'END' })
  }

  private reply(pending: Pending, reply: Reply): void {
    const { context } = this
    const { connection } = pending
    context.throttle.finish(connection, pending.size)
    if (connection.isOver) return
    const out = context.outlet.of(connection)
    const before = out.position
    writeReply(out, reply, pending.type)
    context.trace?.reply(connection, reply)
    this.measure(pending, out.position - before)
    this.answered(connection, out, before, pending.type, pending.xid, reply.zxid, pending.arrived)
    if (connection.isFinishing && connection.outstanding === 0) connection.step({ type: 'ANSWERED' })
  }

  private measure(pending: Pending, bytes: number): void {
    const { transaction, request, arrived } = pending
    const { metrics, slow } = this.context
    const took = this.context.now() - arrived
    const path = request !== undefined && 'path' in request ? request.path : null
    if (slow.wants(took, pending.type, path)) this.keepSlow(pending, path, took)
    if (transaction !== undefined) metrics.updates.add(took)
    else {
      metrics.reads.add(took)
      if (path !== null) this.reads.read(path, bytes, this.context.inputs)
    }
  }

  private keepSlow({ type, sessionId: session, connection }: Pending, path: string | null, ms: number): void {
    this.context.slow.add({ ms, at: this.context.now(), type, path, session, peer: connection.peer })
  }

  private answered(
    connection: Client,
    out: JuteWriter,
    before: number,
    type: number,
    xid: number,
    zxid: Zxid,
    arrived: number,
  ): void {
    const { stats, metrics } = this.context
    const now = this.context.now()
    const bytes = out.position - before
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
