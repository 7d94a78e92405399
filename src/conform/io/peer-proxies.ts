/** Proxies between each pair of servers, which can delay messages and the closing of connections. */
import { type AddressInfo, createConnection, createServer, type Server, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cut } from './peer-chunks.js'

/** A message in transit, or null for the end of the connection. */
type UnderWay<T> = T | null

interface ProxyOptions<T> {
  /** Splits one direction of a new connection. `isCaller`: from the side that has opened it. */
  readonly cut: (from: number, to: number, isCaller: boolean) => Cut<T>
  /** Whether only the newest waiting message of a connection is kept. */
  readonly keepsNewest?: boolean
  /** Milliseconds that a server is waited for that doesn't listen yet. */
  readonly replyTimeout?: number
}

/** A server has closed a connection; `heard` are the messages that it received there, oldest first. */
export interface Leaving<T> {
  readonly who: number
  readonly whom: number
  readonly heard: readonly T[]
}

/** Whether a message must wait. `before`: those that have passed on the same connection. */
type Holds<T> = (what: UnderWay<T>, before: readonly T[]) => boolean

/** One direction of one connection. */
interface Flow<T> {
  readonly target: Socket
  readonly before: T[]
}

interface Held<T> {
  readonly what: UnderWay<T>
  readonly bytes: Buffer | undefined
  readonly flow: Flow<T>
}

/** A direction of a pair of servers, over all their connections. */
class Way<T> {
  readonly passed: T[] = []
  private held: Held<T>[] = []
  private holds: Holds<T> = () => false

  get waiting(): readonly UnderWay<T>[] {
    return this.held.map(({ what }) => what)
  }

  setHolds(holds: Holds<T>): void {
    this.holds = holds
    this.goOn()
  }

  put(held: Held<T>, keepsNewest: boolean): void {
    const last = this.held.at(-1)
    if (keepsNewest && last?.flow === held.flow && last.what !== null) this.held.pop()
    this.held.push(held)
    this.goOn()
  }

  /** Delivers the oldest, whether or not it must wait. */
  pass(): void {
    const [oldest] = this.held
    if (oldest !== undefined) this.send(oldest)
    this.goOn()
  }

  forget(flow: Flow<T>): void {
    this.held = this.held.filter((held) => held.flow !== flow)
  }

  drop(): void {
    this.held = this.held.filter(({ what }) => what === null)
  }

  /** Delivers all that need not wait, in order on each connection. */
  private goOn(): void {
    const stuck = new Set<Flow<T>>()
    for (const held of [...this.held]) {
      const { flow, what } = held
      if (stuck.has(flow) || this.holds(what, flow.before)) stuck.add(flow)
      else this.send(held)
    }
  }

  private send(held: Held<T>): void {
    const { what, bytes, flow } = held
    this.held.splice(this.held.indexOf(held), 1)
    if (what === null || bytes === undefined) return void flow.target.destroy()
    flow.target.write(bytes)
    flow.before.push(what)
    this.passed.push(what)
  }
}

export class PeerProxies<T> {
  /** Called for each connection that a server closes. */
  onLeaving: (leaving: Leaving<T>) => void = () => {}
  private readonly servers = new Map<string, Server>()
  private readonly ways = new Map<string, Way<T>>()
  private readonly sockets = new Map<Socket, string>()
  private readonly apart = new Set<string>()
  private wake: () => void = () => {}
  private comes: Promise<void> | undefined

  constructor(private readonly options: ProxyOptions<T>) {}

  /** One for each server and each other. @param ports where servers 1, 2, ... listen for each other */
  async open(ports: readonly number[]): Promise<void> {
    for (const [from, to] of pairs(ports.length)) await this.openOne(from, to, ports[to - 1]!)
  }

  /** Where a server finds another; undefined for itself. */
  portOf(from: number, to: number): number | undefined {
    const address = this.servers.get(`${from} ${to}`)?.address() as AddressInfo | undefined
    return address?.port
  }

  /** Delays messages from one server to another. `holds` is called again after each change. */
  hold(from: number, to: number, holds: Holds<T>): void {
    this.way(from, to).setHolds(holds)
  }

  release(from: number, to: number): void {
    this.hold(from, to, () => false)
  }

  /** The waiting messages, oldest first. */
  waiting(from: number, to: number): readonly UnderWay<T>[] {
    return this.way(from, to).waiting
  }

  /** Resolves with the next message, or after some milliseconds. */
  async more(ms: number): Promise<void> {
    this.comes ??= new Promise((resolve) => (this.wake = resolve))
    const late = new AbortController()
    await Promise.race([this.comes, sleep(ms, undefined, { signal: late.signal })])
    late.abort()
  }

  /** Delivers the oldest. */
  pass(from: number, to: number): void {
    this.way(from, to).pass()
  }

  /** Drops all waiting messages, but not the ends of connections. */
  drop(from: number, to: number): void {
    this.way(from, to).drop()
  }

  /** All delivered messages, oldest first, over all connections. */
  passed(from: number, to: number): readonly T[] {
    return this.way(from, to).passed
  }

  /** Cuts the network between two servers until {@link heal}. Both have yet to notice that their connections are lost. */
  cut(a: number, b: number): void {
    const pair = nameOf(a, b)
    this.apart.add(pair)
    for (const [socket, between] of this.sockets) if (between === pair) socket.emit('lost')
  }

  heal(a: number, b: number): void {
    this.apart.delete(nameOf(a, b))
  }

  close(): void {
    for (const server of this.servers.values()) server.close()
    for (const socket of this.sockets.keys()) socket.destroy()
  }

  private openOne(from: number, to: number, port: number): Promise<void> {
    const server = createServer({ noDelay: true }, (caller) => void this.connect(from, to, port, caller))
    this.servers.set(`${from} ${to}`, server)
    return new Promise((resolve, reject) => {
      server.on('error', reject) // for good: accepting may fail later
      server.listen(0, '127.0.0.1', resolve)
    })
  }

  private async connect(from: number, to: number, port: number, caller: Socket): Promise<void> {
    caller.on('error', () => {})
    const pair = nameOf(from, to)
    const called = this.apart.has(pair) ? undefined : await this.reach(port, caller)
    if (called === undefined) return void caller.destroy()
    for (const socket of [caller, called]) {
      this.sockets.set(socket, pair)
      socket.on('close', () => this.sockets.delete(socket))
    }
    const there = this.carry(from, to, caller, called, true)
    const back = this.carry(to, from, called, caller, false)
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

  private carry(from: number, to: number, source: Socket, target: Socket, isCaller: boolean): Flow<T> {
    const way = this.way(from, to)
    const flow: Flow<T> = { target, before: [] }
    const cut = this.options.cut(from, to, isCaller)
    let rest = Buffer.alloc(0)
    let isOver = false
    // Waiting messages are lost with their connection.
    const end = () => {
      if (isOver) return
      isOver = true
      way.forget(flow)
      if (!target.destroyed) way.put({ what: null, bytes: undefined, flow }, false)
    }
    source.on('data', (bytes: Buffer) => {
      if (isOver || target.destroyed) return
      const found = cut(Buffer.concat([rest, bytes]))
      rest = Buffer.from(found.rest)
      for (const chunk of found.chunks) way.put({ ...chunk, flow }, this.options.keepsNewest ?? false)
      this.comes = undefined
      this.wake()
    })
    source.on('lost', end)
    source.on('close', () => {
      if (!isOver && !target.destroyed) source.emit('left')
      end()
    })
    target.on('close', () => way.forget(flow))
    return flow
  }

  private way(from: number, to: number): Way<T> {
    const key = `${from} ${to}`
    const way = this.ways.get(key) ?? new Way<T>()
    this.ways.set(key, way)
    return way
  }
}

const nameOf = (a: number, b: number): string => [a, b].sort().join()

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
