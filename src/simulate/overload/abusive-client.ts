/** A simulated client that overloads a server on one connection. It pings however slow the replies are, and the spec validates them all. */
import type { Request, SessionId } from '../../../spec/vocabulary/index.js'
import type { Link, LinkListener } from '../../base/platform/peer-network.js'
import type { ClientEvent } from '../../client/recorded-events.js'
import { Client } from '../../client/recording-client.js'
import type { Limits } from '../../server/limits.js'
import type { EnsembleClientOptions } from '../ensemble/ensemble-client.js'
import type { ClientHistory } from '../ensemble/oracle/client-history.js'
import type { Hello } from '../ensemble/oracle/handshake.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { AbusiveLoad } from './abusive-loads.js'

/** In ms: the session timeout, the ping interval, and the longest pause between rounds. A round is a batch of requests. */
const timeOut = 1500
const pingInterval = 200
const maxRest = 1000
/** Milliseconds in which a slow reader receives as much as the longest frame. */
const slowFrame = 300

export class AbusiveClient implements LinkListener {
  /** Whether it has asked for the end of its session or its connection. */
  private isLeaving = false
  private readonly hello: Hello
  private readonly client: Client
  private history: ClientHistory | undefined
  private sent = 0
  private answered = 0
  /** The time of its last round. */
  private sentAt = 0
  /** Whether the load's set-up requests are answered, and its rounds have begun. Until then the client reads normally. */
  private isSetUp = false
  private isRetiring = false

  constructor(
    link: Link,
    private readonly load: AbusiveLoad,
    private readonly limits: Limits,
    private readonly options: EnsembleClientOptions,
    private readonly onEnd: () => void,
  ) {
    this.client = new Client(link)
    void this.client.greet({ timeOut })
    this.hello = options.greeted(link.peer, { timeOut, session: 0n, hasPassword: true })
  }

  /** Whether its session may expire, or its connection close, without a fault of the server. */
  get mayEnd(): boolean {
    const { mayBeClosed, reads } = this.load
    return this.isLeaving || (mayBeClosed === true && (reads !== 'never' || this.isSetUp))
  }

  /** WIRE-86: whether it has waited so long that the server may close a connection that it doesn't read. */
  get isOverdue(): boolean {
    return this.unanswered > 0 && this.options.queue.now - this.sentAt > timeOut + this.limits.silenceMs / 2
  }

  get sessionId(): SessionId {
    return this.client.sessionId
  }

  get unanswered(): number {
    return this.sent - this.answered
  }

  /** Sends no further round, and drops its connection once it has all replies. One that stalls drops it at once. */
  retire(): void {
    this.isRetiring = true
    if (this.unanswered > 0 && this.load.mayBeClosed !== true) return
    this.isLeaving = true
    this.client.destroy()
  }

  received(bytes: Buffer): void {
    const { client, options } = this
    client.received(bytes)
    options.validate(() => client.events.splice(0).forEach((event) => this.handle(event)))
    if (!this.isSetUp || this.isRetiring || this.load.reads !== 'slowly') return
    client.stopReading()
    options.queue.after((slowFrame * bytes.length) / this.limits.frame, () => client.startReading())
  }

  drained(): void {}

  ended(): void {
    this.client.ended()
    this.onEnd()
  }

  private handle(event: ClientEvent): void {
    const { limits, options } = this
    switch (event.type) {
      case 'connected':
        options.sessionOpened(this.hello, event.response)
        this.history = options.historyOf(this.sessionId, 1)
        if (this.load.stallsInFrame === true) return this.stall()
        this.ping()
        return this.send(this.load.setUp?.({ limits, random: options.random }) ?? [])
      case 'notification':
        return this.history!.notified(event.notification)
      case 'reply':
        this.history!.replied(event.reply)
        if (event.op === 'ping') return
        if (event.reply.xid !== ++this.answered)
          throw new Violation(
            'SERVICE-12',
            `${options.name} gets reply ${event.reply.xid} in place of ${this.answered}`,
          )
        return this.restIfAnswered()
      case 'closed':
        if (event.error !== undefined)
          throw new Violation('WIRE-30', `${options.name}: ${event.error.message}`)
    }
  }

  private send(requests: readonly Request[]): void {
    this.sentAt = this.options.queue.now
    for (const request of requests) {
      this.isLeaving ||= request.op === 'closeSession'
      this.history!.ask(++this.sent, request, 1)
      void this.client.request(request, this.sent)
    }
    this.restIfAnswered()
  }

  private restIfAnswered(): void {
    const { client, limits, load } = this
    const { queue, random } = this.options
    if (this.unanswered > 0) return
    if (this.isRetiring) return this.retire()
    queue.after(random.part() * maxRest, () => {
      if (client.isClosed || this.isLeaving) return
      this.isSetUp = true
      if (load.reads === 'never') client.stopReading()
      this.send(load.round({ limits, random }))
    })
  }

  private ping(): void {
    if (this.client.isClosed) return
    void this.client.ping()
    this.options.queue.after(pingInterval, () => this.ping())
  }

  /** Announces a frame of the maximum size, and withholds its last 4 bytes. */
  private stall(): void {
    const start = Buffer.alloc(this.limits.frame)
    start.writeInt32BE(this.limits.frame)
    this.client.sendRaw(start)
  }
}
