/** Implements the client library's `Runtime` (connections and timers) in the simulation, as a process that can be paused or killed. */
import type { SessionConnection } from '../../client/session/session-connection.js'
import type { Runtime } from '../../client/start-client.js'
import type { Cancel } from '../../base/platform/clock.js'
import type { Link, LinkListener } from '../../base/platform/peer-network.js'
import { type ClientMachine, connectToAny } from '../ensemble/ensemble-client.js'

interface ProcessHostOptions extends ClientMachine {
  /** Called for each new connection. */
  opened(host: string): void
  /** What the client sends, and what it gets from its current connection. */
  sent(bytes: Uint8Array): void
  received(bytes: Buffer): void
}

/** Milliseconds after which the system gives a connection up. The client does so earlier. */
const maxAttempt = 60_000

export class ProcessHost implements Runtime {
  connection!: SessionConnection
  /** When an answer last began a lease after a gap, without a handshake. */
  leaseResumedAt = -Infinity
  private link: Link | undefined
  /** The number of the newest connection. Older ones are nobody's. */
  private connections = 0
  /** Selects the next server. */
  private turn: number | undefined
  private isStopped = false
  private isKilled = false
  /** The client's timers that have yet to run. */
  private readonly timers = new Set<object>()
  /** The callbacks that are deferred until the process resumes. */
  private readonly held: (() => void)[] = []

  constructor(private readonly options: ProcessHostOptions) {}

  open(): void {
    const number = ++this.connections
    const { hosts, random } = this.options
    // CLIENT-10
    this.turn ??= random.below(hosts.length)
    const host = hosts[this.turn++ % hosts.length]!
    connectToAny({ ...this.options, hosts: [host] }, maxAttempt, (link) => this.use(link, number)).catch(() =>
      this.lost(number),
    )
  }

  send(bytes: Uint8Array): void {
    if (this.link === undefined) return
    this.options.sent(bytes)
    this.link.send(bytes)
  }

  close(): void {
    this.connections++
    this.link?.close()
    this.link = undefined
  }

  now(): number {
    return this.options.queue.now
  }

  after(ms: number, action: () => void): Cancel {
    const timer = {}
    this.timers.add(timer)
    this.later(ms, () => {
      if (this.timers.delete(timer)) action()
    })
    return () => void this.timers.delete(timer)
  }

  /** For the application, whose timers are its own affair. */
  later(ms: number, action: () => void): void {
    this.options.queue.after(ms, () => this.happen(action))
  }

  /** The resources that the client has not released. */
  get left(): readonly string[] {
    return [...(this.link === undefined ? [] : ['a connection']), ...[...this.timers].map(() => 'a timer')]
  }

  warn(): void {}

  random(): number {
    return this.options.random.part()
  }

  /** 32 digits. One id is never the beginning of another. */
  newId(): string {
    const word = () => this.options.random.word().toString(16).padStart(8, '0')
    return word() + word() + word() + word()
  }

  holding<T>(promise: Promise<T>): Promise<T> {
    return promise
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.later(ms, resolve))
  }

  stop(): void {
    this.isStopped = true
  }

  goOn(): void {
    if (!this.isStopped) return
    this.isStopped = false
    this.catchUp()
  }

  /** The system closes its connection, unless the whole machine is dead. */
  kill(): void {
    this.isKilled = true
    if (this.options.random.below(2) === 0) this.link?.close()
  }

  private use(link: Link, number: number): LinkListener {
    const ifCurrent = (action: () => void) =>
      this.happen(() => {
        if (number === this.connections) action()
      })
    if (number === this.connections) this.link = link
    else link.close()
    ifCurrent(() => {
      this.options.opened(link.peer)
      this.connection.opened()
    })
    return {
      received: (bytes) =>
        ifCurrent(() => {
          this.options.received(bytes)
          const { lease, isConnected } = this.connection
          this.connection.received(bytes)
          if (isConnected && this.connection.lease !== lease) this.leaseResumedAt = this.now()
        }),
      drained: () => {},
      ended: () => this.lost(number),
    }
  }

  private lost(number: number): void {
    this.happen(() => {
      if (number !== this.connections) return
      this.link = undefined
      this.connection.lost()
    })
  }

  private happen(action: () => void): void {
    if (this.isKilled) return
    if (this.isStopped || this.held.length > 0) this.held.push(action)
    else action()
  }

  /** Each thing that is held happens in a turn of its own, so that promises settle in between. */
  private catchUp(): void {
    if (this.isStopped || this.isKilled) return
    this.held.shift()?.()
    if (this.held.length > 0) this.options.queue.after(0, () => this.catchUp())
  }
}
