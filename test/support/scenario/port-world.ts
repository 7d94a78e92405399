/**
 * Runs scenarios on any server behind a port, also Apache's. The server can't be restarted or delayed, and must already have
 * the scenario's settings. Its earlier history is ignored.
 */
import type { Request, Stat } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/recording-client.js'
import { connectClient, openClient } from '../../../src/client/io/client-socket.js'
import type { Command } from '../../../src/compare/scenario/scenario-command.js'
import { type WorldOutput, type World, performInTurns } from './scenario-world.js'

/** The path of the `sync` with which the world waits for pending output. */
const settlePath = '/settled'

/** A server that has run other scenarios before: its zxids count from the start of this one. */
export class PortWorld implements World {
  readonly names = new Map<bigint, string>()
  private readonly passwords = new Map<bigint, Uint8Array>()
  private readonly connections: { name: string; client: Client; told: number }[] = []
  private readonly hungUp = new Set<Client>()
  private readonly port: number
  private readonly observer: Client
  private readonly first: bigint

  private constructor(port: number, observer: Client, first: bigint) {
    this.port = port
    this.observer = observer
    this.first = first
  }

  static async on(port: number): Promise<PortWorld> {
    const observer = await connectClient({ port, timeOut: 40_000 })
    // It fails but takes a zxid: otherwise a learner without a write of its leader's epoch would answer an older one.
    const { zxid } = await observer.request({ op: 'delete', path: settlePath, version: -1 })
    return new PortWorld(port, observer, zxid)
  }

  async perform(commands: readonly Command[]): Promise<readonly WorldOutput[]> {
    await performInTurns(
      commands,
      (command) => this.do(command),
      () => this.settle(),
    )
    return this.connections.flatMap((each) => this.news(each))
  }

  /** Ends all sessions and deletes all nodes, for the next scenario. */
  async end(): Promise<void> {
    for (const [id] of this.names) {
      const client = await connectClient({ port: this.port, sessionId: id, passwd: this.passwords.get(id)! })
      if (client.sessionId !== 0n) await client.close()
    }
    await this.observer.request({
      op: 'auth',
      authType: 0,
      scheme: 'digest',
      auth: Buffer.from('super:test'),
    })
    await this.deleteBelow('/')
    await this.observer.close()
  }

  private async deleteBelow(path: string): Promise<void> {
    const { result } = await this.observer.request({ op: 'getChildren', path, watch: false })
    if (result?.op !== 'getChildren') return
    for (const name of result.children) {
      const child = `${path === '/' ? '' : path}/${name}`
      if (child === '/zookeeper') continue
      await this.deleteBelow(child)
      await this.observer.request({ op: 'delete', path: child, version: -1 })
    }
  }

  private async do(command: Command): Promise<void> {
    switch (command.type) {
      case 'connect':
        return this.connect(command)
      case 'disconnect': {
        const client = this.current(command.client)
        this.hungUp.add(client)
        client.destroy()
        return client.closed
      }
      case 'request': {
        const client = this.current(command.client)
        if (command.request.op === 'malformed') throw new Error('malformed is not for this world')
        if (!client.isClosed) void client.request(this.later(command.request)).catch(() => {})
        return
      }
      case 'set':
        return
      default:
        throw new Error(`${command.type} is not for this world`)
    }
  }

  private async connect(command: Extract<Command, { type: 'connect' }>): Promise<void> {
    const client = await openClient({ port: this.port })
    this.connections.push({ name: command.client, client, told: 0 })
    const named = [...this.names].find(([, name]) => name === command.session)?.[0]
    const sessionId = command.session === undefined ? 0n : (named ?? 1n)
    const response = await client
      .greet({
        lastZxidSeen: command.seen === 0n ? 0n : command.seen + this.first,
        timeOut: command.timeOut,
        sessionId,
        passwd: (command.wrongPassword ? undefined : this.passwords.get(sessionId)) ?? new Uint8Array(16),
      })
      .catch(() => undefined)
    if (response === undefined || response.timeOut <= 0) return client.closed
    if (sessionId === 0n) this.names.set(response.sessionId, command.client)
    this.passwords.set(response.sessionId, response.passwd)
  }

  /** Waits for all replies, and then for everything that the requests have caused. */
  private async settle(): Promise<void> {
    for (let round = 0; round < 2; round++) await this.hearAll()
  }

  private async hearAll(): Promise<void> {
    for (const { client } of this.connections) {
      if (!client.isClosed) await client.request({ op: 'sync', path: settlePath }).catch(() => client.closed)
    }
  }

  private news(connected: { name: string; client: Client; told: number }): WorldOutput[] {
    const { client, name, told } = connected
    const connection = this.connections.indexOf(connected) + 1
    const events = client.events.slice(told)
    connected.told = client.events.length
    return events.flatMap((event): WorldOutput[] => {
      switch (event.type) {
        case 'reply': {
          const { result, zxid } = event.reply
          // A sync after a closeSession can be refused (SESSION-63).
          if (event.op === 'sync' && (result?.op !== 'sync' || result.path === settlePath)) return []
          const reply = this.earlier({ ...event.reply, zxid: zxid <= 0n ? zxid + this.first : zxid })
          return [{ client: name, connection, seen: { type: 'reply', op: event.op ?? '?', reply } }]
        }
        case 'closed':
          return this.hungUp.has(client) ? [] : [{ client: name, connection, seen: { type: 'closed' } }]
        default:
          return [{ client: name, connection, seen: event }]
      }
    })
  }

  /** A request with the server's zxids. */
  private later(request: Request): Request {
    return 'relativeZxid' in request
      ? { ...request, relativeZxid: request.relativeZxid + this.first }
      : request
  }

  /** A value with its zxids counted from the scenario's start. */
  private earlier<T>(value: T): T {
    if (Array.isArray(value)) return value.map((each: unknown) => this.earlier(each)) as T
    if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value
    const zxids: readonly string[] = ['zxid', 'czxid', 'mzxid', 'pzxid'] satisfies (keyof Stat | 'zxid')[]
    return Object.fromEntries(
      Object.entries(value).map(([key, each]) => [
        key,
        zxids.includes(key) ? (each as bigint) - this.first : this.earlier<unknown>(each),
      ]),
    ) as T
  }

  private current(name: string): Client {
    const found = this.connections.findLast((each) => each.name === name)
    if (found === undefined) throw new Error(`${name} has not connected`)
    return found.client
  }
}
