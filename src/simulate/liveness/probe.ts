/** A simulated client whose latency `liveness.ts` measures. It has one session on one connection, pings, and never times out. */
import type { Request, SessionId } from '../../../spec/vocabulary/index.js'
import type { Link, LinkListener } from '../../base/platform/peer-network.js'
import type { ClientEvent } from '../../client/recorded-events.js'
import { Client } from '../../client/recording-client.js'
import type { Limits } from '../../server/limits.js'
import type { End } from '../ensemble/connection.js'
import type { EnsembleClientOptions } from '../ensemble/ensemble-client.js'
import type { ClientHistory } from '../ensemble/oracle/client-history.js'
import type { Hello } from '../ensemble/oracle/handshake.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { SimulatedNetwork } from '../ensemble/network.js'
import { minRate, probeTimeout } from './bounds.js'
import type { ProbeLoad } from './probe-loads.js'

interface ProbeOptions extends EnsembleClientOptions {
  readonly load: ProbeLoad
  readonly limits: Limits
  readonly wires: SimulatedNetwork
  onReply(): void
  /** Called when all requests of a round (one batch of `load`) have succeeded. */
  onRound(): void
  onEnd(): void
}

/** The most milliseconds that a dying client waits for its replies. */
const maxLastWait = 100
const pingReplySize = 20

export class ProbeClient implements LinkListener {
  /** The time since which the probe has waited without progress; Infinity if everything is answered. */
  waitsSince: number
  /** The last time at which other readers held memory that its replies may need. */
  blockedAt = -Infinity
  isDead = false
  private readonly hello: Hello
  private readonly client: Client
  private history: ClientHistory | undefined
  private sent = 0
  private answered = 0
  /** Bytes that have arrived since the last progress. */
  private progress = 0
  private isSetUp = false
  private hasFailed = false

  constructor(
    private readonly link: Link,
    private readonly options: ProbeOptions,
  ) {
    this.client = new Client(link)
    this.waitsSince = options.queue.now
    this.hello = options.greeted(link.peer, { timeOut: probeTimeout, session: 0n, hasPassword: true })
    void this.client.greet({ timeOut: probeTimeout })
  }

  get name(): string {
    return this.options.name
  }

  get sessionId(): SessionId {
    return this.client.sessionId
  }

  /** Like `waitsSince`, but no later than the server's last send: reading old bytes from the socket's buffer isn't progress. */
  get unservedSince(): number {
    return this.waitsSince === Infinity
      ? Infinity
      : Math.min(this.waitsSince, (this.link as End).other.sentAt)
  }

  /** @param isSilent whether its machine dies too, so that the connection stays open for the server */
  die(isSilent: boolean): void {
    const { name, wires } = this.options
    if (this.client.isClosed) return
    this.isDead = true
    if (isSilent) {
      wires.cut(name, this.link.peer)
      wires.cut(this.link.peer, name)
    }
    this.client.destroy()
  }

  received(bytes: Buffer): void {
    const { client, options } = this
    client.received(bytes)
    options.validate(() => client.events.splice(0).forEach((event) => this.handle(event)))
    // A part of a long reply is progress, but the reply to a ping is not.
    this.progress += bytes.length
    if (this.progress < 2 * pingReplySize) return
    this.progress = 0
    if (options.load.thinLink === 'down') this.restartWait()
  }

  drained(): void {}

  ended(): void {
    this.client.ended()
    this.options.onEnd()
  }

  private handle(event: ClientEvent): void {
    const { options } = this
    const { name, load, limits } = options
    switch (event.type) {
      case 'connected':
        options.sessionOpened(this.hello, event.response)
        this.history = options.historyOf(this.sessionId, 1)
        this.ping()
        return this.send(load.setUp(`/${name}`, limits))
      case 'notification':
        return this.history!.notified(event.notification)
      case 'reply':
        this.history!.replied(event.reply)
        if (event.op === 'ping') return void (this.progress -= pingReplySize)
        if (event.reply.xid !== ++this.answered)
          throw new Violation(
            'SERVICE-12',
            `${name} gets reply ${event.reply.xid} in place of ${this.answered}`,
          )
        options.onReply()
        this.hasFailed ||= event.reply.err !== 0
        this.restartWait()
        return this.restIfAnswered()
      case 'closed':
        if (event.error !== undefined) throw new Violation('WIRE-30', `${name}: ${event.error.message}`)
    }
  }

  private restIfAnswered(): void {
    const { queue, random, load } = this.options
    if (this.answered < this.sent) return
    if (this.isSetUp && !this.hasFailed) this.options.onRound()
    // A writer's first round marks the end of an outage. A pause before it would count as the server's downtime.
    const isUrgent = !this.isSetUp && load.dies !== true
    queue.after(isUrgent ? 0 : random.part() * load.maxRest, () => this.sendRound())
  }

  private sendRound(): void {
    const { name, queue, random, load, limits, wires } = this.options
    if (this.client.isClosed) return
    this.isSetUp = true
    // A "thin" link runs at, or at twice, the lowest rate that the server must tolerate.
    const rate = minRate(limits) * random.pick([1, 1, 2])
    if (load.thinLink === 'down') wires.setRate(this.link.peer, name, rate)
    if (load.thinLink === 'up') wires.setRate(name, this.link.peer, rate)
    this.send(load.round(`/${name}`, limits))
    // The time to upload a frame of the maximum size doesn't count against the server.
    if (load.thinLink === 'up') this.waitsSince += (1000 * limits.frame) / rate
    if (load.dies === true) queue.after(random.part() * maxLastWait, () => this.die(random.below(2) === 0))
  }

  private send(requests: readonly Request[]): void {
    for (const request of requests) {
      this.history!.ask(++this.sent, request, 1)
      void this.client.request(request, this.sent)
    }
    this.restartWait()
  }

  private restartWait(): void {
    this.waitsSince = this.answered < this.sent ? this.options.queue.now : Infinity
  }

  private ping(): void {
    if (this.client.isClosed) return
    void this.client.ping()
    this.options.queue.after(probeTimeout / 3, () => this.ping())
  }
}
