/**
 * The simulation's consistency oracle for one client: FIFO order, monotonic reads, and the results that the spec computes.
 * `client-watches.ts` checks its watches.
 */
import { writes } from '../../../../spec/service/serve-requests.js'
import {
  ErrorCode,
  type Notification,
  type Reply,
  type Request,
  type SessionId,
  type Zxid,
} from '../../../../spec/vocabulary/index.js'
import { isSameOutput } from '../../../compare/traces/compare-outputs.js'
import { counterOf, epochOf, formatHex } from '../../../core/tree/zxid.js'
import { inspect } from 'node:util'
import { ClientWatches, type SetWatches } from './client-watches.js'
import type { SpecOrder } from './spec-order.js'
import { Violation } from './violation.js'

interface RequestRecord {
  readonly request: Request
  /** The last acknowledged write of any client when this was sent. */
  readonly acknowledged: Zxid
  /** The number of the connection that it was sent on. */
  readonly connection: number
  /** If the session had left that connection, the epoch of the server that it had moved to. */
  readonly leftIn: number | undefined
  /** The previous write on the same connection, until this one is ordered. */
  previous: RequestRecord | undefined
  isOrdered: boolean
}

export interface SharedHistory {
  readonly order: SpecOrder
  /** WIRE-80: whether the settings let a request fail with ThrottledOp. */
  readonly mayThrottle?: boolean
  /** The last acknowledged write of any client. */
  acknowledged: Zxid
  /** The numbers of reads that could not be checked, and that were. */
  unvalidated: number
  validated: number
  /** Requests that were answered. */
  answered: number
  /** Sessions that have expired. */
  expired: number
  /** SESSION-92: how many of those were local when their clients tried to renew them. */
  lostLocal: number
}

export class ClientHistory {
  private readonly asked = new Map<number, RequestRecord>()
  /** The spec's results of writes that are committed but not answered. */
  private readonly due = new Map<number, Reply>()
  private seen: Zxid = 0n
  /** The zxid that the client must see after a sync. */
  private synced: Zxid = 0n
  private readonly watches: ClientWatches
  /** The number of the connection that has the session. */
  private current: number
  /** The epoch of the server that it has moved to. */
  private movedIn = 0
  /** Handshakes without an answer, which may still move the session to another server. */
  private unanswered = 0
  /** Whether the session was local at its last handshake. */
  private wasLocal = false
  /** The epoch in which a write was rejected with SessionExpired. */
  private expiredIn: number | undefined
  private lastWrite: RequestRecord | undefined
  /** The xid of the last write that took effect. */
  private lastEffect = 0
  /** The zxid at which the session ended. */
  private end: Zxid | undefined

  constructor(
    readonly session: SessionId,
    private readonly shared: SharedHistory,
    connection: number,
  ) {
    this.current = connection
    const { order } = shared
    this.watches = new ClientWatches(order, this.name, order.state.sessions.get(session)?.seen ?? 0n)
  }

  get lastSeen(): Zxid {
    return this.seen
  }

  requestOf(xid: number): Request | undefined {
    return this.asked.get(xid)?.request
  }

  /** @param connection the number of its connection */
  ask(xid: number, request: Request, connection: number): void {
    const { acknowledged, order } = this.shared
    const isWrite = writes.has(request.op)
    const previous = isWrite && this.lastWrite?.connection === connection ? this.lastWrite : undefined
    const leftIn = connection < this.current ? this.movedIn : undefined
    const record: RequestRecord = { request, acknowledged, connection, leftIn, previous, isOrdered: false }
    this.asked.set(xid, record)
    if (isWrite) this.lastWrite = record
    if (request.op === 'auth') order.authenticate(this.session, request)
  }

  /** The client requests the session from a server. */
  claims(): void {
    this.unanswered++
    this.wasLocal = this.shared.order.isLocal(this.session)
  }

  /** A server has rejected the session. */
  refused(): void {
    this.unanswered--
  }

  /** The session is on a connection now. @param epoch that of its server, if it is known */
  moved(connection: number, epoch = Infinity): SetWatches | undefined {
    this.movedIn = epoch
    this.current = connection
    this.unanswered--
    this.due.clear()
    return this.watches.reconnected(this.seen)
  }

  /** A write has its place in the order. `refusal`: the error of its session, so that it changes nothing. */
  ordered(xid: number, refusal: number, zxid: Zxid): void {
    const record = this.asked.get(xid)
    if (record === undefined) return
    const { previous, connection } = record
    record.isOrdered = true
    record.previous = undefined
    if (refusal === ErrorCode.SessionMoved && connection === this.current && this.unanswered === 0)
      throw new Violation(
        'SESSION-50',
        `${this.name}: ${this.text(xid)} gets SessionMoved from the server that the session moved to`,
      )
    if (refusal === ErrorCode.SessionExpired) this.expiredIn = epochOf(zxid)
    if (refusal !== 0) return
    if (this.expiredIn === epochOf(zxid) && this.end === undefined && record.request.op !== 'closeSession')
      throw new Violation(
        'SESSION-51',
        `${this.name}: ${this.text(xid)} takes effect, although the same leader has called its session expired`,
      )
    // SESSION-54: a deposed leader still renews sessions, and its successor never hears of that.
    if (record.leftIn !== undefined && record.leftIn >= epochOf(zxid))
      throw new Violation(
        'SESSION-51',
        `${this.name}: ${this.text(xid)} takes effect through a connection that the session has left`,
      )
    if (xid < this.lastEffect)
      throw new Violation(
        'SERVICE-23',
        `${this.name}: ${this.text(xid)} takes effect after ${this.lastEffect}`,
      )
    // A throttled write leaves such a gap. Any other answer to it fails in `write`.
    if (previous?.isOrdered === false && this.shared.mayThrottle !== true)
      throw new Violation(
        'SERVICE-55',
        `${this.name}: ${this.text(xid)} takes effect, but an earlier request of its connection does not`,
      )
    this.lastEffect = xid
  }

  /** The session has ended. */
  ended(zxid: Zxid): void {
    this.end ??= zxid
  }

  /** A write is committed with this result. */
  served(reply: Reply): void {
    this.due.set(reply.xid, reply)
  }

  /** The session has expired. */
  expired(): void {
    this.shared.expired++
    if (this.wasLocal) this.shared.lostLocal++
  }

  watchesSet(request: SetWatches, zxid: Zxid): void {
    this.watches.setAgain(request, zxid)
    this.see(zxid)
  }

  notified({ event }: Notification): void {
    this.watches.notified(event)
  }

  replied(reply: Reply): void {
    const record = this.asked.get(reply.xid)
    if (record === undefined) return this.see(reply.zxid)
    this.asked.delete(reply.xid)
    this.shared.answered++
    const { request, acknowledged } = record
    if (this.end !== undefined && reply.zxid >= this.end && request.op !== 'closeSession')
      throw new Violation(
        'SESSION-34',
        `${this.name} gets a reply at ${formatHex(reply.zxid)}, but ended at ${formatHex(this.end)}`,
      )
    if (reply.err === ErrorCode.SessionMoved || reply.err === ErrorCode.SessionExpired) return
    if (request.op === 'auth') {
      if (reply.err === ErrorCode.Ok) return
      throw new Violation('WIRE-80', `${this.name}: a right password gets error ${reply.err}`)
    }
    if (
      reply.err === ErrorCode.ThrottledOp &&
      this.shared.mayThrottle === true &&
      request.op !== 'closeSession'
    ) {
      if (!record.isOrdered) return this.see(reply.zxid)
      throw new Violation('WIRE-80', `${this.name}: ${request.op} gets ThrottledOp, but is committed`)
    }
    // SESSION-94: the end of a local session is no write.
    if (request.op === 'closeSession' && this.shared.order.isLocal(this.session)) return this.see(reply.zxid)
    if (writes.has(request.op)) this.write(request, reply, acknowledged)
    else if (request.op === 'sync') this.synced = acknowledged
    else this.read(request, reply)
    this.see(reply.zxid)
    this.watches.answered(request, reply)
    if (request.op === 'sync') return
    if (reply.zxid < this.synced)
      throw new Violation(
        'SERVICE-33',
        `${this.name} reads ${formatHex(reply.zxid)} after a sync that was sent when ${formatHex(this.synced)} was acknowledged`,
      )
  }

  private write(request: Request, reply: Reply, acknowledged: Zxid): void {
    const due = this.due.get(reply.xid)
    if (due === undefined)
      throw new Violation(
        'SERVICE-26',
        `${this.name}: ${request.op} ${formatHex(reply.zxid)} is acknowledged, but not committed`,
      )
    this.due.delete(reply.xid)
    this.compare(request, due, reply)
    if (reply.zxid <= acknowledged)
      throw new Violation(
        'SERVICE-20',
        `${this.name}: ${request.op} ${formatHex(reply.zxid)} was sent after ${formatHex(acknowledged)} was acknowledged`,
      )
    if (reply.zxid > this.shared.acknowledged) this.shared.acknowledged = reply.zxid
  }

  private read(request: Request, reply: Reply): void {
    if (request.op === 'addWatch' || request.op === 'removeWatches') return
    const due = this.shared.order.read(this.session, reply.xid, request, reply.zxid)
    if (due === undefined) this.shared.unvalidated++
    else {
      this.shared.validated++
      this.compare(request, { ...due, zxid: reply.zxid }, reply)
    }
  }

  private compare(request: Request, due: Reply, reply: Reply): void {
    const output = (of: Reply) => ({ type: 'reply', connection: 0, reply: of }) as const
    if (isSameOutput(output(due), output(reply))) return
    throw new Violation(
      'SERVICE-22',
      `${this.name}: ${inspect(request, { breakLength: Infinity })} at ${formatHex(reply.zxid)} returns ` +
        `${inspect(reply, { depth: 6, breakLength: Infinity })}, not ${inspect(due, { depth: 6, breakLength: Infinity })}`,
    )
  }

  /** The client sees a zxid: never an older one again, and no watch is due before it. */
  private see(zxid: Zxid): void {
    // SERVICE-62: an epoch's first zxid names the same state as the last write before it.
    if (zxid < this.seen && counterOf(this.seen) === 0n && this.shared.order.at(this.seen)?.zxid === zxid)
      return
    if (zxid < this.seen)
      throw new Violation(
        'SERVICE-24',
        `${this.name} sees ${formatHex(zxid)} after it saw ${formatHex(this.seen)}`,
      )
    this.seen = zxid
    this.watches.reach(zxid)
  }

  private text(xid: number): string {
    return `${this.asked.get(xid)!.request.op} (xid ${xid})`
  }

  private get name(): string {
    return `session ${formatHex(this.session)}`
  }
}
