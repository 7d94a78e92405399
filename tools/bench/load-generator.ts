/** A load generator in its own process: raw sockets and prepared frames. It checks every reply's xid and error. */
import { connect, type Socket } from 'node:net'
import { connect as connectByTls } from 'node:tls'
import type { Request } from '../../spec/vocabulary/index.js'
import { Random } from '../../src/base/random/random.js'
import { FrameSplitter, JuteWriter, writeConnectRequest, writeRequest } from '../../src/core/wire/index.js'
import { Histogram } from './histogram.js'
import { idleSessions } from './idle-sessions.js'
import type { Order, Report } from './messages.js'
import { credentials, Traffic } from './traffic.js'

type LoadOrder = Extract<Order, { type: 'load' }>

const say = (report: Report) => process.send?.(report)
const frame = (write: (writer: JuteWriter) => void) => {
  const writer = new JuteWriter()
  write(writer)
  return writer.take()
}

/** The handshake of every generated connection. */
export const hello = frame((writer) =>
  writeConnectRequest(writer, {
    protocolVersion: 0,
    lastZxidSeen: 0n,
    timeOut: 300_000,
    sessionId: 0n,
    passwd: new Uint8Array(16),
    readOnly: false,
  }),
)
const authXid = -4

/** One load on one server. */
class Generation {
  private readonly lines: Line[] = []
  private readonly latencies = new Histogram()
  private measuring = false
  private stopping = false
  private from = 0
  private allReplies = 0
  private pacer: NodeJS.Timeout | undefined
  private cpu: NodeJS.CpuUsage | undefined
  /** Requests that may still be sent. */
  left: number
  now = 0

  constructor(readonly order: LoadOrder) {
    this.left = order.requests ?? Number.POSITIVE_INFINITY
  }

  async connect(): Promise<void> {
    for (let i = 0; i < this.order.connections; i++) this.lines.push(new Line(this, i))
    await Promise.all(this.lines.map((line) => line.established))
    say({ type: 'ready' })
  }

  start(): void {
    this.now = performance.now()
    if (this.order.rate !== undefined) this.sendAtRate(this.order.rate)
    else for (const line of this.lines) line.send(this.order.outstanding)
    if (this.order.requests !== undefined) {
      this.begin()
      return
    }
    setTimeout(() => {
      this.begin()
      setTimeout(() => this.end(), this.order.measureMs)
    }, this.order.leadInMs)
  }

  /** A Poisson process, as independent clients make one. Each millisecond sends the requests that are due. */
  private sendAtRate(rate: number): void {
    const random = new Random(1)
    let due = this.now
    this.pacer = setInterval(() => {
      this.now = performance.now()
      for (; due <= this.now; due -= (Math.log(1 - random.part()) * 1000) / rate) {
        const line = random.pick(this.lines)
        if (line.waiting < this.order.outstanding) line.send(1)
        else fail(new Error(`the server doesn't keep up with ${rate} requests a second`))
      }
    }, 1)
  }

  private begin(): void {
    this.measuring = true
    this.from = performance.now()
    this.cpu = process.cpuUsage()
  }

  private end(): void {
    const ms = performance.now() - this.from
    const { user, system } = process.cpuUsage(this.cpu)
    this.measuring = false
    this.stopping = true
    clearInterval(this.pacer)
    say({
      type: 'result',
      replies: this.latencies.total,
      allReplies: this.allReplies,
      ms,
      latencies: this.latencies.sparse(),
      cpu: (user + system) / 1000 / ms,
    })
  }

  async leave(): Promise<void> {
    await Promise.all(this.lines.map((line) => line.leave()))
    say({ type: 'ready' })
  }

  answered(ms: number): void {
    this.allReplies++
    if (this.measuring) this.latencies.add(ms)
  }

  /** The number of requests to send after `count` replies. */
  allow(count: number): number {
    if (this.stopping) return 0
    const allowed = Math.min(count, this.left)
    this.left -= allowed
    if (this.left === 0 && this.lines.every((line) => line.waiting === 0)) this.end()
    return allowed
  }
}

/** One connection. */
class Line {
  readonly established: Promise<void>
  private readonly socket: Socket
  private readonly traffic: Traffic
  private readonly times: Float64Array
  private readonly splitter = new FrameSplitter(0x7fff_ffff)
  /** Takes the next reply that isn't part of the load. */
  private onReply: ((error: number) => void) | undefined
  private isLeaving = false
  private answered = 0

  constructor(
    private readonly generation: Generation,
    index: number,
  ) {
    const { ports, request, name, outstanding, isSecure = false } = generation.order
    this.traffic = new Traffic(request, `${name}-${index}`, outstanding)
    this.times = new Float64Array(outstanding)
    const options = {
      port: ports[index % ports.length]!,
      host: '127.0.0.1',
      noDelay: true,
      onread: {
        buffer: Buffer.allocUnsafeSlow(64 * 1024),
        callback: (count: number, bytes: Uint8Array) =>
          this.received(Buffer.from(bytes.buffer, bytes.byteOffset, count)),
      },
    }
    this.socket = isSecure
      ? connectByTls({ ...options, rejectUnauthorized: false }).setNoDelay(true) // Node ignores the option here
      : connect(options)
    this.established = this.greet()
    this.socket.on('error', (error) => fail(error))
    this.socket.on('close', () => {
      // A server may close the connection in place of answering `closeSession`.
      if (this.isLeaving) this.onReply!(0)
      else fail(new Error('the server closed a connection'))
    })
  }

  /** Requests without a reply. */
  get waiting(): number {
    return this.traffic.sent - this.answered
  }

  send(count: number): void {
    const allowed = this.generation.allow(count)
    if (allowed === 0) return
    const first = this.traffic.sent + 1
    for (let i = 0; i < allowed; i++) this.times[this.traffic.slotOf(first + i)] = this.generation.now
    this.traffic.next(allowed, (bytes) => this.socket.write(bytes))
  }

  async leave(): Promise<void> {
    // Otherwise a faster server, or one with a longer warm-up, would be measured with a larger tree.
    if (this.generation.order.requests === undefined)
      for (const deletion of this.traffic.deletions()) await this.ask(0, deletion)
    this.isLeaving = true
    await this.ask(0, { op: 'closeSession' })
    this.socket.destroy()
  }

  private async greet(): Promise<void> {
    await this.exchange(hello)
    if (this.generation.order.request === 'getProtected')
      await this.ask(authXid, { op: 'auth', authType: 0, scheme: 'digest', auth: credentials })
  }

  private async ask(xid: number, request: Request): Promise<void> {
    const error = await this.exchange(frame((writer) => writeRequest(writer, xid, request)))
    if (error !== 0) throw new Error(`${request.op} failed with error ${error}`)
  }

  private exchange(bytes: Uint8Array): Promise<number> {
    this.socket.write(bytes)
    return new Promise((resolve) => (this.onReply = resolve))
  }

  private received(bytes: Buffer): boolean {
    const { generation } = this
    generation.now = performance.now()
    const before = this.answered
    const { splitter } = this
    splitter.push(bytes)
    while (splitter.next()) {
      const { bytes: chunk, start } = splitter
      if (this.waiting === 0) {
        this.onReply!(chunk.readInt32BE(start + 12))
        continue
      }
      const xid = ++this.answered
      if (chunk.readInt32BE(start) !== xid || chunk.readInt32BE(start + 12) !== 0)
        fail(
          new Error(
            `request ${xid} was answered by xid ${chunk.readInt32BE(start)}, error ${chunk.readInt32BE(start + 12)}`,
          ),
        )
      generation.answered(generation.now - (this.times[this.traffic.slotOf(xid)] as number))
    }
    if (this.answered > before && generation.order.rate === undefined) this.send(this.answered - before)
    return true
  }
}

function fail(error: Error): void {
  say({ type: 'failed', message: error.message })
  process.exitCode = 1
  process.disconnect?.()
  setImmediate(() => process.exit(1))
}

let generation: Generation | undefined
process.on('message', (order: Order) => {
  if (order.type === 'go') generation!.start()
  if (order.type === 'leave') generation!.leave().catch(fail)
  if (order.type === 'idle') idleSessions(order).then(() => say({ type: 'ready' }), fail)
  if (order.type === 'load') {
    generation = new Generation(order)
    generation.connect().catch(fail)
  }
})
process.on('disconnect', () => process.exit(0))
