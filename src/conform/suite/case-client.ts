/** One client connection of a conformance case. It sends requests and pings, and buffers the server's messages until the test oracle checks them. */
import { setTimeout as sleep } from 'node:timers/promises'
import {
  type ConnectRequest,
  type ConnectResponse,
  type Reply,
  type Request,
  Xid,
  type Zxid,
} from '../../../spec/vocabulary/index.js'
import type { Asked, ConnectionId, ServiceOutput } from '../../../spec/service/service-events.js'
import type { Client } from '../../client/recording-client.js'
import { type ClientEvent, UnreadableAnswer } from '../../client/recorded-events.js'
import { malformedFrame } from '../../compare/scenario/malformed-frame.js'
import { requestNames } from '../../core/wire/index.js'
import { explainSilence } from './ask-within.js'
import { DeviationError } from './oracle/deviation.js'
import { placeOf } from './oracle/parallel-spec.js'
import { stillOpen } from './oracle/still-open.js'
import { type AnsweredOperation, wrongBytes } from './oracle/wrong-bytes.js'
import { usualRequests } from './target/own-requests.js'
import { inTime } from './with-limit.js'
import { nameOfOperation } from './oracle/wrong-output.js'

/** A sent request with its xid and its reply, which is undefined if the connection ended without one. */
interface SentRequest {
  readonly xid: number
  readonly request: Asked
  readonly reply: Promise<Reply | undefined>
}

export class CaseClient {
  private nextXid = 1
  private readEvents = 0
  /** The case's requests by xid; of several with the same xid, the last one. */
  readonly requests = new Map<number, Asked>()
  /** Answers to the suite's own requests, which are no part of a case. */
  private readonly probeReplies = new Set<Reply>()
  /** When the client was created, and when it last sent something, by `performance.now()`. */
  private readonly connectedAt = performance.now()
  private lastRequest = 0
  /** The same without the suite's own pings and probes. */
  private lastOfCase = 0
  /** When the server may have restarted the session's timeout by itself. */
  private renewed = 0
  /** Its messages no longer count: its server crashed, or its session moved to another server (SESSION-54). */
  isIgnored = false
  /** It has stopped pinging, because its session should expire. */
  isSilent = false
  /** The request that keeps its session alive, instead of a ping. */
  renewal: Request | undefined
  /** The request whose reply has not come in time. */
  unanswered: Asked | undefined
  /** The first frame with bytes that the rules don't allow, although it can be read. */
  wrongBytes: DeviationError | undefined
  /** Its server has all of the case's writes up to this zxid of the spec. */
  reached: Zxid = 0n

  constructor(
    readonly id: ConnectionId,
    readonly name: string,
    readonly client: Client,
    /** Which of the case's servers it is connected to, from 1. */
    readonly server: number,
    /** Time limit for answers, in milliseconds. */
    private readonly replyTimeout: number,
    private readonly own = usualRequests,
  ) {
    client.onFrame = (frame, event) => {
      if (event.type === 'reply') {
        const { reply, op } = event
        if (isProbeXid(reply.xid) && !this.requests.has(reply.xid)) return
        if (!isProbeXid(reply.xid) && placeOf(op, reply) > this.reached) this.reached = reply.zxid
      }
      this.wrongBytes ??= wrongBytes(frame, this.answeredBy(event))
    }
  }

  /** The handshake; undefined if the connection ends without an answer. */
  greet(hello: ConnectRequest): Promise<ConnectResponse | undefined> {
    this.lastRequest = this.lastOfCase = performance.now()
    const answer = this.client.greet(hello).catch(() => undefined)
    return this.answered(answer, 'SERVICE-10', 'the handshake', 'connect')
  }

  /**
   * The connection was reset, which happens if the client sends anything, even a ping, after a `closeSession` or a failed `auth`. Earlier
   * replies may be lost.
   */
  get isCutShort(): boolean {
    const error = this.client.heard('closed')[0]?.error
    return error !== undefined && !(error instanceof UnreadableAnswer)
  }

  /** The unreadable message that ended the connection. */
  get unreadable(): UnreadableAnswer | undefined {
    const error = this.client.heard('closed')[0]?.error
    return error instanceof UnreadableAnswer ? error : undefined
  }

  send(request: Asked): SentRequest {
    const { client } = this
    const xid = fixedXids.get(request.op) ?? this.nextXid++
    this.requests.set(xid, request)
    // A later ping could reset the connection, and so lose the reply.
    this.isOver ||= request.op === 'closeSession'
    this.noteLateness()
    this.lastRequest = this.lastOfCase = performance.now()
    if (request.op !== 'malformed')
      return { xid, request, reply: client.request(request, xid).catch(() => undefined) }
    client.sendRaw(malformedFrame(request, xid))
    return { xid, request, reply: this.answerTo(xid) }
  }

  /** For how long it has been connected, in milliseconds. */
  get age(): number {
    return performance.now() - this.connectedAt
  }

  /** Time since the client last sent something, in milliseconds. */
  get silence(): number {
    return performance.now() - this.lastRequest
  }

  /** A request's reply. Throws {@link DeviationError} if the target doesn't answer at all. */
  answer({ request, reply }: SentRequest): Promise<Reply | undefined> {
    return inTime(reply, this.replyTimeout, () => {
      this.unanswered = request
      const { rule, code, message, cause } = explainSilence(this.client, request, 0, this.replyTimeout)
      return new DeviationError(rule, code, message, [], cause)
    })
  }

  /** Waits until all messages have arrived that its server has sent so far. */
  async receiveAll(): Promise<void> {
    if (this.client.isClosed) return
    const { probe } = this.own
    this.noteLateness()
    this.lastRequest = performance.now()
    this.unanswered = probe
    await this.answered(this.probe(probe), 'SERVICE-12', probe.op, probe.op)
    this.unanswered = undefined
  }

  /** On a busy machine, the client may have been silent for so long that its session has expired. */
  wasLate = false
  /** It sends no more pings, because its connection is ending. */
  isOver = false

  /** Pings are a tenth of the timeout apart, not more frequent, since hundreds of sessions may be waiting at the same time. */
  private get idleTime(): number {
    return Math.max(0, (this.client.response?.timeOut ?? 0) / 10 - minPingInterval)
  }

  /** Sends a ping without waiting for the reply. */
  keepAlive(): void {
    if (this.isOver) return
    this.isOver = this.client.isClosed
    this.noteLateness()
    if (this.isOver || this.silence < this.idleTime) return
    this.lastRequest = performance.now()
    void this.probe(this.renewal ?? this.own.keepAlive)
  }

  /** After a stall of the suite, a request of the case can come before the next ping. */
  private noteLateness(): void {
    // A refused client has no session that could expire.
    const { timeOut = 0 } = this.client.response ?? {}
    this.wasLate ||= timeOut > 0 && this.silence > timeOut / 2
  }

  /** Sends a request that is not part of the case and doesn't count for the session's timeout. Undefined if no reply comes. */
  async requestAside(request: Asked): Promise<Reply | undefined> {
    return request.op === 'malformed' ? undefined : this.sendAside(request, fixedXids.get(request.op))
  }

  /** Like {@link requestAside}, with the time limit of {@link answer}. */
  askAside(request: Asked): Promise<Reply | undefined> {
    return this.answer({ xid: 0, request, reply: this.requestAside(request) })
  }

  /** The shortest time for which the session has had no request, in milliseconds. */
  get minSilence(): number {
    return performance.now() - Math.max(this.lastRequest, this.renewed)
  }

  /** The longest such time. Whether the suite's own requests come much later than the case's is chance, so they don't count. */
  get maxSilence(): number {
    return performance.now() - Math.min(this.lastRequest, this.lastOfCase)
  }

  /** SESSION-70, SESSION-72: a restart or a new leader touches every session, at some moment between `from` and now. */
  countAsActive(from: number): void {
    this.renewed = performance.now()
    this.lastRequest = this.lastOfCase = from
  }

  /**
   * A server of the ensemble has crashed: requests since `lost` may not have reached the leader, and a new leader may have restarted the
   * sessions' timeouts at any moment until now.
   */
  noteCrash(lost: number): void {
    // The last ping may be `idleTime` before `lost`. The handshake has certainly reached the leader, so it is the lower bound.
    this.lastRequest = Math.min(this.lastRequest, Math.max(lost - this.idleTime, this.connectedAt))
    this.renewed = performance.now()
  }

  private async sendAside(request: Request, xid: number | undefined): Promise<Reply | undefined> {
    const reply = await this.client.request(request, xid).catch(() => undefined)
    if (reply !== undefined) this.probeReplies.add(reply)
    return reply
  }

  private probe(request: Request): Promise<Reply | undefined> {
    return this.sendAside(request, fixedXids.get(request.op) ?? probeXid)
  }

  private answeredBy(event: ClientEvent): AnsweredOperation {
    if (event.type !== 'reply') return event.type === 'connected' ? 'connect' : undefined
    const request = this.requests.get(event.reply.xid)
    return event.op ?? (request?.op === 'malformed' ? requestNames.get(request.opcode) : undefined)
  }

  private answered<T>(answer: Promise<T>, rule: string, what: string, op: string): Promise<T> {
    const cause = `${nameOfOperation(op)} is not answered`
    const why = `${what} is not answered within ${this.replyTimeout / 1000} s`
    return inTime(
      answer,
      this.replyTimeout,
      () => new DeviationError(rule, `unanswered ${op}`, why, [], cause),
    )
  }

  /** Expects the server to close the connection because of one of these rules. */
  end(rules: readonly string[]): Promise<void> {
    // A server closes any connection that is silent for its session's timeout, and an ignored client doesn't ping.
    const untilIdle = this.isIgnored ? (this.client.response?.timeOut ?? Infinity) - this.silence : Infinity
    return inTime(this.client.closed, Math.min(this.replyTimeout, untilIdle), () => stillOpen(rules))
  }

  /** The target's new messages, without the replies to {@link receiveAll}. */
  newOutputs(): readonly ServiceOutput[] {
    const events = this.client.events.slice(this.readEvents)
    this.readEvents = this.client.events.length
    return events.flatMap((event) => this.outputOf(event) ?? [])
  }

  private outputOf(event: ClientEvent): ServiceOutput | undefined {
    const connection = this.id
    switch (event.type) {
      case 'connected':
        // SESSION-18: a server that leaves the last byte out breaks the case about it, and not all others.
        return { type: 'connected', connection, response: { readOnly: false, ...event.response } }
      case 'reply':
        if (this.probeReplies.delete(event.reply)) return undefined
        return { type: 'reply', connection, reply: event.reply }
      case 'notification':
        return { type: 'notification', connection, notification: event.notification }
      case 'closed':
        return { type: 'closed', connection }
    }
  }

  private async answerTo(xid: number): Promise<Reply | undefined> {
    const { client } = this
    for (;;) {
      const found = client.heard('reply').find(({ reply }) => reply.xid === xid)
      if (found !== undefined || client.isClosed) return found?.reply
      await sleep(1)
    }
  }
}

/** How often {@link CaseClient.keepAlive} is called, in milliseconds. */
export const minPingInterval = 300

/** Xids of requests that only test whether the server answers. */
export const probeXid = 0x7fff_0000
export const isProbeXid = (xid: number): boolean => xid === Xid.ping || xid === probeXid

/** Requests that have an xid of their own (WIRE-32). */
const fixedXids: ReadonlyMap<Asked['op'], number> = new Map([
  ['ping', Xid.ping],
  ['auth', Xid.auth],
  ['setWatches', Xid.setWatches],
  ['setWatches2', Xid.setWatches],
] as const)
