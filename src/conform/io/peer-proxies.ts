/** Fault-injecting TCP proxies between all pairs of servers in `proxied-ensemble.ts`. They delay or drop messages, and partition the network. */
import { type AddressInfo, createConnection, createServer, type Server, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cut } from './peer-chunks.js'

/** A message in transit, or null for the end of the connection. */
type MessageOrEnd<T> = T | null

interface ProxyOptions<T> {
  /** Creates the parser that splits one direction into messages. `isCaller`: the sender has opened the connection. */
  readonly cut: (from: number, to: number, isCaller: boolean) => Cut<T>
  /** Whether only the newest waiting message of a connection is kept. */
  readonly keepsNewest?: boolean
  /** How long to retry connecting to a server that doesn't listen yet, in milliseconds. */
  readonly replyTimeout?: number
}

/** A server has closed a connection; `heard` are the messages that it received there, oldest first. */
export interface Departure<T> {
  readonly who: number
  readonly whom: number
  readonly heard: readonly T[]
}

/** Whether a message must wait. `before`: those that have passed on the same connection. */
type HoldCondition<T> = (what: MessageOrEnd<T>, before: readonly T[]) => boolean

/** One direction of one connection. */
interface Flow<T> {
  readonly target: Socket
  readonly before: T[]
}

interface HeldMessage<T> {
  readonly what: MessageOrEnd<T>
  readonly bytes: Buffer | undefined
  readonly flow: Flow<T>
}

/** The queue of messages from one server to another, over all their connections. */
class Channel<T> {
  readonly passed: T[] = []
  private held: HeldMessage<T>[] = []
  private holds: HoldCondition<T> = () => false

  get waiting(): readonly MessageOrEnd<T>[] {
    return this.held.map(({ what }) => what)
  }

  setHolds(holds: HoldCondition<T>): void {
    this.holds = holds
    this.flush()
  }

  put(message: HeldMessage<T>, keepsNewest: boolean): void {
    const last = this.held.at(-1)
    if (keepsNewest && last?.flow === message.flow && last.what !== null) this.held.pop()
    this.held.push(message)
    this.flush()
  }

  /** Delivers the oldest, whether or not it must wait. */
  pass(): void {
    const [oldest] = this.held
    if (oldest !== undefined) this.send(oldest)
    this.flush()
  }

  forget(flow: Flow<T>): void {
    this.held = this.held.filter((message) => message.flow !== flow)
  }

  drop(): void {
    this.held = this.held.filter(({ what }) => what === null)
  }

  /** Delivers every message that isn't held, in order on each connection. */
  private flush(): void {
    const stuck = new Set<Flow<T>>()
    for (const message of [...this.held]) {
      const { flow, what } = message
      if (stuck.has(flow) || this.holds(what, flow.before)) stuck.add(flow)
      else this.send(message)
    }
  }

  private send(message: HeldMessage<T>): void {
    const { what, bytes, flow } = message
    this.held.splice(this.held.indexOf(message), 1)
    if (what === null || bytes === undefined) return void flow.target.destroy()
    flow.target.write(bytes)
    flow.before.push(what)
    this.passed.push(what)
  }
}

export class PeerProxies<T> {
  /** Called for each connection that a server closes. */
  onLeaving: (departure: Departure<T>) => void = () => {}
  private readonly servers = new Map<string, Server>()
  private readonly channels = new Map<string, Channel<T>>()
  private readonly sockets = new Map<Socket, string>()
  private readonly partitioned = new Set<string>()
  private wake: () => void = () => {}
  private nextArrival: Promise<void> | undefined

  constructor(private readonly options: ProxyOptions<T>) {}

  /** Opens a proxy for each ordered pair of servers. @param ports where servers 1, 2, ... listen for each other */
  async open(ports: readonly number[]): Promise<void> {
    for (const [from, to] of pairs(ports.length)) await this.openOne(from, to, ports[to - 1]!)
  }

  /** The port of the proxy through which `from` reaches `to`; undefined if they are the same. */
  portOf(from: number, to: number): number | undefined {
    const address = this.servers.get(`${from} ${to}`)?.address() as AddressInfo | undefined
    return address?.port
  }

  /** Delays messages from one server to another. `holds` is called again after each change. */
  hold(from: number, to: number, holds: HoldCondition<T>): void {
    this.channel(from, to).setHolds(holds)
  }

  release(from: number, to: number): void {
    this.hold(from, to, () => false)
  }

  /** The waiting messages, oldest first. */
  waiting(from: number, to: number): readonly MessageOrEnd<T>[] {
    return this.channel(from, to).waiting
  }

  /** Resolves with the next message, or after some milliseconds. */
  async more(ms: number): Promise<void> {
    this.nextArrival ??= new Promise((resolve) => (this.wake = resolve))
    const late = new AbortController()
    await Promise.race([this.nextArrival, sleep(ms, undefined, { signal: late.signal })])
    late.abort()
  }

  /** Delivers the oldest. */
  pass(from: number, to: number): void {
    this.channel(from, to).pass()
  }

  /** Drops all waiting messages, but not the ends of connections. */
  drop(from: number, to: number): void {
    this.channel(from, to).drop()
  }

  /** All delivered messages, oldest first, over all connections. */
  passed(from: number, to: number): readonly T[] {
    return this.channel(from, to).passed
  }

  /** Cuts the network between two servers until {@link heal}. Both have yet to notice that their connections are lost. */
  cut(a: number, b: number): void {
    const pair = nameOf(a, b)
    this.partitioned.add(pair)
    for (const [socket, between] of this.sockets) if (between === pair) socket.emit('lost')
  }

  heal(a: number, b: number): void {
    this.partitioned.delete(nameOf(a, b))
  }

  close(): void {
    for (const server of this.servers.values()) server.close()
    for (const socket of this.sockets.keys()) socket.destroy()
  }

  private openOne(from: number, to: number, port: number): Promise<void> {
    const server = createServer({ noDelay: true }, (caller) => void this.connect(from, to, port, caller))
    this.servers.set(`${from} ${to}`, server)
    return new Promise((resolve, reject) => {
      server.on('error', reject) // stays registered: accepting may fail later
      server.listen(0, '127.0.0.1', resolve)
    })
  }

  private async connect(from: number, to: number, port: number, caller: Socket): Promise<void> {
    caller.on('error', () => {})
    const pair = nameOf(from, to)
    const called = this.partitioned.has(pair) ? undefined : await this.reach(port, caller)
    if (called === undefined) return void caller.destroy()
    for (const socket of [caller, called]) {
      this.sockets.set(socket, pair)
      socket.on('close', () => this.sockets.delete(socket))
    }
    const there = this.forward(from, to, caller, called, true)
    const back = this.forward(to, from, called, caller, false)
    caller.on('left', () => this.onLeaving({ who: from, whom: to, heard: back.before }))
    called.on('left', () => this.onLeaving({ who: to, whom: from, heard: there.before }))
  }

  /** Connects to a server, which may not listen yet. */
  private async reach(port: number, caller: Socket): Promise<Socket | undefined> {
    for (let left = this.options.replyTimeout ?? 0; !caller.destroyed; left -= 50) {
      const socket = await connected(port)
      if (socket !== undefined || left <= 0) return socket
      await sleep(50)
    }
    return undefined
  }

  private forward(from: number, to: number, source: Socket, target: Socket, isCaller: boolean): Flow<T> {
    const channel = this.channel(from, to)
    const flow: Flow<T> = { target, before: [] }
    const cut = this.options.cut(from, to, isCaller)
    let rest = Buffer.alloc(0)
    let isOver = false
    // Waiting messages are lost with their connection.
    const end = () => {
      if (isOver) return
      isOver = true
      channel.forget(flow)
      if (!target.destroyed) channel.put({ what: null, bytes: undefined, flow }, false)
    }
    source.on('data', (bytes: Buffer) => {
      if (isOver || target.destroyed) return
      const found = cut(Buffer.concat([rest, bytes]))
      rest = Buffer.from(found.rest)
      for (const chunk of found.chunks) channel.put({ ...chunk, flow }, this.options.keepsNewest ?? false)
      this.nextArrival = undefined
      this.wake()
    })
    // Two events are this class's own: `lost` for an injected partition, and `left` if the server itself has closed.
    source.on('lost', end)
    source.on('close', () => {
      if (!isOver && !target.destroyed) source.emit('left')
      end()
    })
    target.on('close', () => channel.forget(flow))
    return flow
  }

  private channel(from: number, to: number): Channel<T> {
    const key = `${from} ${to}`
    const channel = this.channels.get(key) ?? new Channel<T>()
    this.channels.set(key, channel)
    return channel
  }
}

const nameOf = (a: number, b: number): string => `${Math.min(a, b)},${Math.max(a, b)}`

function pairs(count: number): (readonly [number, number])[] {
  const all = Array.from({ length: count }, (_, at) => at + 1)
  return all.flatMap((from) => all.filter((to) => to !== from).map((to) => [from, to] as const))
}

function connected(port: number): Promise<Socket | undefined> {
  return new Promise((resolve) => {
    const socket = createConnection({ port, host: '127.0.0.1', noDelay: true })
    socket.once('connect', () => resolve(socket))
    socket.on('error', () => resolve(undefined))
  })
}
