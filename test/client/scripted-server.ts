/** A server for tests of the client's core: it answers what the test says, on a clock that the test moves. */
import { ErrorCode, type Request, type Result, Xid } from '../../spec/vocabulary/index.js'
import type { ClientEvents, ClientHost, SessionOptions } from '../../src/client/client-host.js'
import { SessionConnection } from '../../src/client/session/session-connection.js'
import { ZooKeeperError } from '../../src/client/zookeeper-error.js'
import {
  FrameSplitter,
  JuteReader,
  JuteWriter,
  readConnectRequest,
  readRequest,
  requestNames,
  writeConnectResponse,
  writeNotification,
  writeReply,
} from '../../src/core/wire/index.js'

interface Timer {
  readonly at: number
  readonly action: () => void
}

export class ScriptedServer implements ClientHost {
  /** `open`, `close`, and what the application is told, in order. */
  readonly log: string[] = []
  readonly greetings: ReturnType<typeof readConnectRequest>[] = []
  readonly requests: { readonly xid: number; readonly request: Request }[] = []
  readonly client: SessionConnection
  /** Takes the answers to questions for a server that takes writes. */
  readonly searches: ((isWritable: boolean) => void)[] = []
  private time = 0
  watched: ReturnType<ClientEvents['watches']> = { persistent: [], recursive: [] }
  private readonly timers = new Set<Timer>()
  private readonly writer = new JuteWriter()
  private splitter = new FrameSplitter()
  private isGreeted = false

  constructor(options: Partial<SessionOptions> = {}) {
    const told = (what: string) => () => void this.log.push(what)
    this.client = new SessionConnection(
      this,
      {
        connected: told('connected'),
        disconnected: told('disconnected'),
        expired: told('expired'),
        closed: told('closed'),
        notified: ({ path }) => void this.log.push(`notified ${path}`),
        watches: () => this.watched,
      },
      { timeout: 6000, servers: 2, identities: [], maxBuffer: 0xfffff, readOnly: false, ...options },
    )
  }

  // The client's host

  open(): void {
    this.log.push('open')
    this.isGreeted = false
    this.splitter = new FrameSplitter()
  }

  close(): void {
    this.log.push('close')
  }

  send(bytes: Uint8Array): void {
    const { splitter } = this
    splitter.push(Buffer.from(bytes))
    while (splitter.next()) {
      const reader = new JuteReader(splitter.bytes, splitter.start, splitter.end)
      if (!this.isGreeted) {
        this.isGreeted = true
        this.greetings.push(readConnectRequest(reader))
        continue
      }
      const xid = reader.int()
      this.requests.push({ xid, request: readRequest(requestNames.get(reader.int())!, reader) })
    }
  }

  after(ms: number, action: () => void): () => void {
    const timer = { at: this.time + ms, action }
    this.timers.add(timer)
    return () => void this.timers.delete(timer)
  }

  random(): number {
    return 0.5
  }

  askWritable(answered: (isWritable: boolean) => void): void {
    this.searches.push(answered)
  }

  now(): number {
    return this.time
  }

  // What a test does

  /** Lets time go on, with all timers that are due. */
  pass(ms: number): void {
    const until = this.time + ms
    while (this.runTimer(until));
    this.time = until
  }

  /** Lets time go on while the client's process is paused: its timers run later. */
  pause(ms: number): void {
    this.time += ms
  }

  /** Pauses the client for longer than it waits for a server, and lets it run again. */
  resume(): void {
    this.pause(20_000)
    this.pass(0)
  }

  /** Lets time go on until the client opens or closes a connection. */
  passUntil(what: 'open' | 'close'): void {
    const before = this.log.length
    while (!this.log.includes(what, before) && this.runTimer(Infinity));
  }

  /** Runs the next timer, if it is due by then. */
  private runTimer(until: number): boolean {
    const [next] = [...this.timers].filter(({ at }) => at <= until).sort((a, b) => a.at - b.at)
    if (next === undefined) return false
    this.timers.delete(next)
    this.time = Math.max(this.time, next.at)
    next.action()
    return true
  }

  /** Connects, and welcomes the client in a session; timeout 0 refuses it. */
  welcome(sessionId: bigint, timeOut = 6000, readOnly = false): void {
    this.client.opened()
    writeConnectResponse(this.writer, {
      protocolVersion: 0,
      timeOut,
      sessionId,
      passwd: new Uint8Array(16),
      readOnly,
    })
    this.client.received(this.writer.take())
  }

  answer(xid: number, zxid: bigint, result: Result): void {
    writeReply(this.writer, { xid, zxid, err: 0, result })
    this.client.received(this.writer.take())
  }

  fail(xid: number, err: number): void {
    writeReply(this.writer, { xid, zxid: 1n, err })
    this.client.received(this.writer.take())
  }

  answerPing(): void {
    this.fail(Xid.ping, ErrorCode.Ok)
  }

  refuseIdentity(): void {
    this.fail(Xid.auth, ErrorCode.AuthFailed)
  }

  /** Answers the `closeSession` that the client has sent last. */
  answerClosing(): void {
    const { xid } = this.requests.at(-1)!
    writeReply(this.writer, { xid, zxid: 1n, err: 0, result: { op: 'closeSession' } })
    this.client.received(this.writer.take())
  }

  notify(path: string): void {
    writeNotification(this.writer, { zxid: -1n, event: { type: 3, state: 3, path } })
    this.client.received(this.writer.take())
  }

  /** Sends a request, and notes its outcome: `create /a: ConnectionLoss unknown`. */
  ask(request: Request) {
    const asked = {
      operation: request.op,
      request,
      done: (outcome: unknown) => {
        const about = outcome instanceof ZooKeeperError ? `${outcome.code} ${outcome.effect}` : 'ok'
        this.log.push(`${request.op}${'path' in request ? ` ${request.path}` : ''}: ${about}`)
      },
    }
    this.client.ask(asked)
    return asked
  }

  /** The operations that were received since the last call. */
  received(): readonly string[] {
    return this.requests
      .splice(0)
      .map(({ request }) => `${request.op}${'path' in request ? ` ${request.path}` : ''}`)
  }
}
