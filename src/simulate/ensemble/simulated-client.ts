/**
 * A client of a simulated ensemble. It keeps its session across connections, and misbehaves as real ones do: it changes servers
 * with writes in flight, and is silent for too long.
 */
import {
  ErrorCode,
  type ConnectResponse,
  type Request,
  type SessionId,
} from '../../../spec/vocabulary/index.js'
import { Client } from '../../client/recording-client.js'
import type { ClientEvent } from '../../client/recorded-events.js'
import type { Link } from '../../base/platform/peer-network.js'
import { connectToAny, type EnsembleClient, type EnsembleClientOptions } from './ensemble-client.js'
import type { ClientHistory } from './oracle/client-history.js'
import type { SetWatches } from './oracle/client-watches.js'
import type { Hello } from './oracle/handshake.js'
import { type KeptSession, type Requests, Workload } from './workload.js'

/** The longest pause between two requests, in milliseconds. */
const maxPause = 400
const maxInFlight = 8
/** Milliseconds until a connection without a session is given up. */
const connectTimeout = 1000

export class SimulatedClient implements EnsembleClient {
  private session: KeptSession | undefined
  /** The oracle that validates all replies and notifications of the current session. */
  private history: ClientHistory | undefined
  private connection: Client | undefined
  /** The number of the current connection, to distinguish requests. */
  private connections = 0
  /** The epoch of that connection's server when it began. */
  private serverEpoch = 0
  isReady = false
  isRecovering = false
  private nextXid = 1
  private inFlight = new Map<number, Request>()
  private watchesToSet: SetWatches | undefined
  private heardAt = 0
  /** Before `silentUntil` the client sends nothing. Before `restsUntil` it sends only pings. */
  private silentUntil = 0
  private restsUntil = 0
  private sendsLoad = true
  private haveFaultsEnded = false
  /** It has sent closeSession, and sends no more requests on that connection. */
  private isLeaving = false
  private isOver = false
  private readonly workload: Requests

  constructor(private readonly options: EnsembleClientOptions) {
    this.workload = options.requests ?? new Workload(options.random, options.name)
  }

  start(): void {
    this.connectLater(1000)
    this.work()
  }

  get name(): string {
    return this.options.name
  }

  pause(ms: number): void {
    this.silentUntil = this.options.queue.now + ms
  }

  endFaults(): void {
    this.haveFaultsEnded = true
    this.isRecovering = true
    this.silentUntil = 0
  }

  stopLoad(): void {
    this.sendsLoad = false
  }

  vanish(): void {
    this.isOver = true
    this.connection?.destroy()
  }

  /** The same as `vanish`: this client has no orderly shutdown. */
  end(): void {
    this.vanish()
  }

  get sessionId(): SessionId {
    return this.session?.id ?? 0n
  }

  private ask(connection: Client, request: Request): void {
    this.isLeaving ||= request.op === 'closeSession'
    this.inFlight.set(this.send(connection, request, this.connections), request)
  }

  /** @returns its xid */
  private send(through: Client, request: Request, connection: number): number {
    const xid = this.nextXid++
    this.history!.ask(xid, request, connection)
    void through.request(request, xid).catch(() => {})
    return xid
  }

  /** The main loop: pings, sends requests, and schedules itself again after a random pause. */
  private work(): void {
    if (this.isOver) return
    const { queue, random, minPause = 0 } = this.options
    queue.after(random.part() * Math.min(maxPause, this.timeout / 4), () => this.work())
    const { connection } = this
    if (connection === undefined || !this.isReady || queue.now < this.silentUntil) return
    this.endSilence()
    this.keepAlive(connection)
    if (!this.sendsLoad || this.isLeaving || !this.isReady || queue.now < this.restsUntil) return
    this.restsUntil = queue.now + minPause
    if (this.workload.isPrompt !== true || this.inFlight.size === 0) this.askSome(connection)
    if (!this.isLeaving) this.misbehave(connection)
  }

  /** After a long silence it continues as if it had just heard from the server. */
  private endSilence(): void {
    if (this.silentUntil > 0) this.heardAt = this.options.queue.now
    this.silentUntil = 0
  }

  /** Sends one request, or several at once. */
  private askSome(connection: Client): void {
    const { random } = this.options
    const count = random.below(6) === 0 ? 2 + random.below(5) : 1
    for (let asked = 0; asked < count && !this.isLeaving && this.inFlight.size < maxInFlight; asked++)
      this.ask(connection, this.workload.next())
  }

  /** Rarely changes its server with writes in flight, or is silent for too long. */
  private misbehave(connection: Client): void {
    const { random, mayBeRefused } = this.options
    // Refusals can outlast a session, so a move is then a fault.
    if (mayBeRefused && this.haveFaultsEnded) return
    const draw = random.below(200)
    if (draw < 8) {
      for (let left = random.below(4); left > 0; left--) this.ask(connection, this.workload.write())
      if (draw < 3) this.leave(connection)
      else this.useTwoConnections(connection)
    } else if (draw === 8 && !this.haveFaultsEnded) this.pause(random.part() * 2 * this.timeout)
  }

  private keepAlive(connection: Client): void {
    const silence = this.options.queue.now - this.heardAt
    if (silence > (this.timeout * 2) / 3) connection.destroy()
    else if (silence > this.timeout / 3) void connection.ping().catch(() => {})
  }

  /** The session's timeout in milliseconds, or `connectTimeout` while there is no session. */
  private get timeout(): number {
    return this.session?.timeOut ?? connectTimeout
  }

  /** Drops its connection, whatever is in flight, for another one. */
  private leave(connection: Client): void {
    this.forgetConnection()
    connection.destroy()
    void this.connect()
  }

  /** Connects to another server, and continues to write through both connections. */
  private useTwoConnections(former: Client): void {
    const { queue, random } = this.options
    const { session, connections: number } = this
    this.forgetConnection()
    void this.connect()
    const writeOn = () => {
      if (former.isClosed || this.isOver || this.session !== session) return
      if (this.isReady && !this.isLeaving) this.send(former, this.workload.write(), number)
      if (random.below(4) === 0) former.destroy()
      else queue.after(random.part() * 40, writeOn)
    }
    queue.after(random.part() * 40, writeOn)
  }

  private connectLater(max = this.timeout / 4): void {
    const { queue, random } = this.options
    queue.after(random.part() * max, () => {
      if (!this.isOver) void this.connect()
    })
  }

  private async connect(): Promise<void> {
    try {
      await connectToAny(this.options, this.timeout / 3, (link, host) => this.use(link, host))
    } catch {
      this.connectLater()
    }
  }

  private use(link: Link, host: string) {
    const { queue } = this.options
    const client = new Client(link)
    this.connection = client
    this.connections++
    this.serverEpoch = this.options.epochAt(host)
    this.heardAt = queue.now
    const asked = this.greet(client, host)
    queue.after(this.timeout / 3, () => {
      if (client.response === undefined) client.destroy()
    })
    return {
      received: (bytes: Buffer) => {
        if (client === this.connection) this.heardAt = queue.now
        client.received(bytes)
        this.take(client, asked)
      },
      drained: () => {},
      ended: () => {
        client.ended()
        if (client === this.connection) this.lost()
      },
    }
  }

  private greet(client: Client, host: string): Hello {
    const { random, timeOut, greeted } = this.options
    const { session, history } = this
    // One reconnect in 30 deliberately sends a wrong password. That is a fault, since the retry can come too late for the session.
    const hasPassword = session === undefined || random.below(30) > 0 || this.haveFaultsEnded
    const own = session && { sessionId: session.id, passwd: hasPassword ? session.passwd : Buffer.alloc(16) }
    history?.claims()
    void client.greet({ timeOut, lastZxidSeen: history?.lastSeen ?? 0n, ...own }).catch(() => {})
    return greeted(host, { timeOut, session: session?.id ?? 0n, hasPassword })
  }

  private take(client: Client, asked: Hello): void {
    this.options.validate(() => {
      for (const event of client.events.splice(0))
        if (client === this.connection) this.handle(client, event, asked)
    })
  }

  private handle(client: Client, event: ClientEvent, asked: Hello): void {
    switch (event.type) {
      case 'connected':
        return this.connected(client, event.response, asked)
      case 'notification':
        return this.history!.notified(event.notification)
      case 'reply': {
        const { reply, op } = event
        this.isRecovering = false
        if (op === 'setWatches2' && reply.err === ErrorCode.ThrottledOp) return this.leave(client) // CLIENT-41
        if (op === 'setWatches2') return this.history!.watchesSet(this.watchesToSet!, reply.zxid)
        const request = this.inFlight.get(reply.xid)
        this.inFlight.delete(reply.xid)
        this.history!.replied(reply)
        if (request !== undefined) this.workload.answered(request, reply)
        if (this.writesAgain) this.ask(client, this.workload.write())
        return
      }
      case 'closed':
    }
  }

  private get writesAgain(): boolean {
    const isActive = !this.haveFaultsEnded && !this.isLeaving && this.options.queue.now >= this.silentUntil
    return this.workload.isPrompt === true && isActive && this.inFlight.size === 0
  }

  private connected(connection: Client, response: ConnectResponse, asked: Hello): void {
    this.options.sessionOpened(asked, response)
    const { timeOut, sessionId, passwd } = response
    // A timeout of 0 is a refusal. With the right password, it means that the session has expired.
    if (timeOut === 0) {
      this.history?.refused()
      if (asked.hasPassword) {
        this.history?.expired()
        this.forgetSession()
      }
      connection.destroy()
      return
    }
    this.isReady = true
    if (this.session === undefined) {
      this.session = { id: sessionId, passwd, timeOut }
      this.history = this.options.historyOf(sessionId, this.connections)
      this.nextXid = 1
      this.workload.newSession()
      this.ask(connection, this.workload.identity)
      return
    }
    this.watchesToSet = this.history!.moved(this.connections, this.serverEpoch)
    this.ask(connection, this.workload.identity)
    if (this.watchesToSet !== undefined) void connection.request(this.watchesToSet).catch(() => {})
  }

  /** The next connection begins another session. */
  private forgetSession(): void {
    this.session = undefined
    this.history = undefined
    this.isLeaving = false
  }

  private forgetConnection(): void {
    this.isReady = false
    this.inFlight = new Map()
    this.connection = undefined
  }

  private lost(): void {
    this.forgetConnection()
    if (this.isLeaving) this.forgetSession()
    this.connectLater()
  }
}
