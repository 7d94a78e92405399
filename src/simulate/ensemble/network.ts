/**
 * The network between simulated machines. Bytes arrive in order, in chunks and late. A cut delays one direction until it heals,
 * and a dead machine doesn't close its connections.
 */
import type {
  Link,
  LinkListener,
  PeerAddress,
  PeerNetwork,
  PeerPort,
} from '../../base/platform/peer-network.js'
import type { Random } from '../../base/random/random.js'
import type { EventQueue } from './event-queue.js'
import { Connection, type End, type Wires } from './connection.js'
import type { NameService } from './name-service.js'

interface Latency {
  /** Milliseconds. */
  readonly min: number
  readonly max: number
}

export const usualLatency: Latency = { min: 0.1, max: 2 }

interface PortListener {
  readonly accept: (link: Link) => LinkListener
  readonly accepted: Set<Link>
}

export class SimulatedNetwork implements Wires {
  /** `from to`: a direction without messages. */
  private readonly cuts = new Set<string>()
  /** Where machines listen: `host:port`. */
  private readonly listening = new Map<string, PortListener>()
  private readonly off = new Set<string>()
  /** The number of times that a machine's programs have exited. */
  private readonly lives = new Map<string, number>()
  private readonly connections = new Set<Connection>()
  /** `from to`: the bytes per second of a thin link. */
  private readonly rates = new Map<string, number>()
  /** `from to`: the longest lag of a slow link, and when it recovers. */
  private readonly lags = new Map<string, { readonly max: number; readonly until: number }>()
  latency = usualLatency
  socketBuffer: number | undefined
  /** Without it, servers connect without a look-up. */
  names: NameService | undefined
  /** The number of connections that were silently dropped. */
  dropped = 0
  /** The bytes that a program reads at once, from a client and from a server. Without them, it reads all that has arrived. */
  readSizes: { readonly client: number; readonly server: number } | undefined
  /** Servers that get the packets of other servers in short chunks. */
  readonly slowHosts = new Set<string>()
  /** The end of each program's last pause. */
  readonly pausedUntil = new Map<string, number>()

  constructor(
    readonly queue: EventQueue,
    private readonly random: Random,
  ) {}

  /** Milliseconds until the next chunk arrives. */
  delay(): number {
    const { min, max } = this.latency
    const usual = min + this.random.part() * (max - min)
    // One in a hundred is late.
    return this.random.part() < 0.01 ? usual * 10 : usual
  }

  lag(from: string, to: string): number {
    const lag = this.lags.size === 0 ? undefined : this.lags.get(`${from} ${to}`)
    if (lag === undefined || lag.until <= this.queue.now) return 0
    return Math.min(this.random.part() * lag.max, lag.until - this.queue.now)
  }

  setLag(from: string, to: string, max: number, until: number): void {
    this.lags.set(`${from} ${to}`, { max, until })
  }

  /** The size of the next chunk: bytes arrive in arbitrary chunks. */
  chunkOf(length: number): number {
    return this.random.part() < 0.9 ? length : 1 + this.random.below(length)
  }

  get capacity(): number {
    return this.readSizes?.client ?? 64 * 1024
  }

  readSize(from: string, to: string): number {
    const { readSizes } = this
    if (readSizes === undefined) return Infinity
    if (!isServer(from)) return readSizes.client
    return this.slowHosts.has(to) ? readSizes.client / 4 : readSizes.server
  }

  rate(from: string, to: string): number {
    return this.rates.size === 0 ? Infinity : (this.rates.get(`${from} ${to}`) ?? Infinity)
  }

  isIntact(from: string, to: string): boolean {
    return !this.isCut(from, to) && this.rate(from, to) === Infinity && !this.slowHosts.has(to)
  }

  setRate(from: string, to: string, rate: number): void {
    if (rate === Infinity) this.rates.delete(`${from} ${to}`)
    else this.rates.set(`${from} ${to}`, rate)
  }

  /** Both ends of all connections between servers. */
  get serverEnds(): readonly End[] {
    return [...this.connections].flatMap(({ ends }) => (ends.every(({ host }) => isServer(host)) ? ends : []))
  }

  /** Silently drops a server's connections to other servers, if they have been idle for some milliseconds. */
  drop(host: string, idle: number): void {
    for (const connection of this.connections) {
      const hosts = connection.ends.map((end) => end.host)
      if (!hosts.includes(host) || !hosts.every(isServer)) continue
      if (connection.isDropped || this.queue.now - connection.activeAt < idle) continue
      connection.isDropped = true
      this.dropped++
    }
  }

  /** The network for the programs of a machine. After they exit, their pending connections never open. */
  of(host: string): PeerNetwork {
    const life = this.lives.get(host)
    const isAlive = () => this.lives.get(host) === life
    return {
      listen: (at, accept) => (isAlive() ? this.listen(host, at, accept) : never()),
      connect: (to, timeout, listener) =>
        isAlive() ? this.connect(host, to, timeout, listener, isAlive) : never(),
    }
  }

  isCut(from: string, to: string): boolean {
    return this.cuts.has(`${from} ${to}`)
  }

  cut(from: string, to: string): void {
    this.cuts.add(`${from} ${to}`)
  }

  heal(from: string, to: string): void {
    if (!this.cuts.delete(`${from} ${to}`)) return
    for (const connection of this.connections) connection.goOn(from, to)
  }

  healAll(): void {
    this.slowHosts.clear()
    this.rates.clear()
    this.names?.heal()
    for (const cut of [...this.cuts]) {
      const [from, to] = cut.split(' ') as [string, string]
      this.heal(from, to)
    }
  }

  /** Breaks the connections between two machines. */
  reset(a: string, b: string, hears: 'both' | 'any' = 'both'): void {
    for (const connection of [...this.connections])
      if (connection.isBetween(a, b))
        connection.reset(hears === 'both' ? hears : this.random.pick([0, 1, 'both'] as const))
  }

  /** The machine's programs exit. Its system closes their connections, unless the machine is off too. */
  leave(host: string, isOff: boolean): void {
    for (const key of [...this.listening.keys()]) if (key.startsWith(`${host}:`)) this.listening.delete(key)
    this.lives.set(host, (this.lives.get(host) ?? 0) + 1)
    if (isOff) this.off.add(host)
    for (const connection of [...this.connections]) connection.leave(host, isOff)
  }

  /** The machine runs again, and rejects messages on connections to its earlier programs. */
  join(host: string): void {
    this.off.delete(host)
    for (const connection of [...this.connections]) connection.joined(host)
  }

  /** Whether a machine listens there. */
  isOpen({ host, port }: PeerAddress): boolean {
    return this.listening.has(`${host}:${port}`)
  }

  isOff(host: string): boolean {
    return this.off.has(host)
  }

  forget(connection: Connection): void {
    this.connections.delete(connection)
  }

  private listen(
    host: string,
    { port }: PeerAddress,
    accept: (link: Link) => LinkListener,
  ): Promise<PeerPort> {
    const key = `${host}:${port}`
    if (this.listening.has(key)) return Promise.reject(new Error(`${key} is in use`))
    const listener: PortListener = { accept, accepted: new Set() }
    this.listening.set(key, listener)
    return Promise.resolve({
      close: () => {
        if (this.listening.get(key) === listener) this.listening.delete(key)
        for (const link of listener.accepted) link.close()
        return Promise.resolve()
      },
    })
  }

  private connect(
    from: string,
    to: PeerAddress,
    timeout: number,
    listener: (link: Link) => LinkListener,
    isAlive: () => boolean,
  ): Promise<Link> {
    const host = to.host!
    return new Promise((resolve, reject) => {
      const there = this.delay()
      this.queue.after(there, () => {
        if (!isAlive()) return
        if (this.isCut(from, host) || this.isCut(host, from) || this.isOff(host)) {
          this.queue.after(timeout - there, () => reject(new Error(`no answer from ${host}:${to.port}`)))
          return
        }
        const portListener = this.listening.get(`${host}:${to.port}`)
        if (portListener === undefined) {
          this.queue.after(this.delay(), () => reject(new Error(`${host}:${to.port} refuses`)))
          return
        }
        const connection = new Connection(this, from, host)
        this.connections.add(connection)
        this.accept(portListener, connection.ends[1])
        this.queue.after(this.delay(), () => {
          if (!isAlive()) return
          connection.ends[0].attach(listener)
          resolve(connection.ends[0])
        })
      })
    })
  }

  private accept({ accept, accepted }: PortListener, end: End): void {
    accepted.add(end)
    end.attach((link) => {
      const listener = accept(link)
      return {
        received: (bytes) => listener.received(bytes),
        drained: () => listener.drained(),
        ended: () => {
          accepted.delete(end)
          listener.ended()
        },
      }
    })
  }
}

const isServer = (host: string): boolean => host.startsWith('server')

function never<T>(): Promise<T> {
  return new Promise(() => {})
}
