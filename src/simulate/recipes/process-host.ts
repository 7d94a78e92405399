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
  /** When a reply last restored the client's lapsed lease (its certainty that the session lives) without a reconnect. */
  leaseResumedAt = -Infinity
  private link: Link | undefined
  /** The number of the newest connection. Events of older ones are ignored. */
  private connections = 0
  /** Selects the next server. */
  private nextHost: number | undefined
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
    // CLIENT-10: the servers are tried in turn, from a random one.
    this.nextHost ??= random.below(hosts.length)
    const host = hosts[this.nextHost++ % hosts.length]!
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

  /** A timer of the application. Unlike those of `after`, it doesn't count as a leak of the client. */
  later(ms: number, action: () => void): void {
    this.options.queue.after(ms, () => this.runOrDefer(action))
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

  /** Kills the process. In half of the cases its machine dies too, so that the connection isn't closed. */
  kill(): void {
    this.isKilled = true
    if (this.options.random.below(2) === 0) this.link?.close()
  }

  private use(link: Link, number: number): LinkListener {
    const ifCurrent = (action: () => void) =>
      this.runOrDefer(() => {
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
    this.runOrDefer(() => {
      if (number !== this.connections) return
      this.link = undefined
      this.connection.lost()
    })
  }

  private runOrDefer(action: () => void): void {
    if (this.isKilled) return
    if (this.isStopped || this.held.length > 0) this.held.push(action)
    else action()
  }

  /** Runs the deferred callbacks, each in its own event, so that promises settle in between. */
  private catchUp(): void {
    if (this.isStopped || this.isKilled) return
    this.held.shift()?.()
    if (this.held.length > 0) this.options.queue.after(0, () => this.catchUp())
  }
}
