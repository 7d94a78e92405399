/**
 * A server core and the spec's service in lockstep, without sockets and disk. The first difference between their outputs throws,
 * with the transcript up to there. The core has no tracer, so it takes its fast path for reads.
 */
import type { SteppedService } from '../../../spec/service/abstract-service.js'
import type { ServiceOutput } from '../../../spec/service/service-events.js'
import type { Service } from '../../../spec/service/service-state.js'
import { passwordOf } from '../../../spec/session/password.js'
import type { Settings } from '../../../spec/tree/tree-types.js'
import type { ConnectRequest, Id, Request } from '../../../spec/vocabulary/index.js'
import { Client } from '../../../src/client/recording-client.js'
import { parseRequest } from '../../../src/compare/scenario/scenario-command.js'
import { ServiceDriver } from '../../../src/compare/service-driver.js'
import type { ServerConfig } from '../../../src/server/config/config.js'
import type { ServerCore } from '../../../src/server/core.js'
import { Bench } from '../../support/bench.js'
import { formatSeen, type ClientOutput } from '../../support/scenario/format-reply.js'

/** A client's action. Requests are written as in scenarios, unless they have a null that scenarios can't express. */
export type Action =
  | { readonly client: string; readonly send: readonly (string | Request)[] }
  | { readonly client: string; readonly connect: Origin }
  | { readonly client: string; readonly disconnect: true }

export interface Origin {
  readonly address?: string
  /** The identities that a certificate proves. */
  readonly certified?: readonly Id[]
  /** The client continues its session. */
  readonly renews?: boolean
}

/** The requests go out in one piece, so the reads among them wait for the writes before them. */
export const send = (client: string, ...requests: readonly (string | Request)[]): Action => ({
  client,
  send: requests,
})
export const connect = (client: string, origin: Origin = {}): Action => ({ client, connect: origin })
export const disconnect = (client: string): Action => ({ client, disconnect: true })

interface Connection {
  readonly id: number
  readonly name: string
  readonly client: Client
  readonly unsent: Buffer[]
  /** The operations that the spec has yet to answer. */
  readonly unanswered: string[]
  readonly expected: ClientOutput[]
  /** The number of the client's events that were compared. */
  compared: number
}

export class Lockstep {
  private readonly driver: ServiceDriver
  private readonly bench: Bench
  private readonly connections: Connection[] = []
  private readonly names = new Map<bigint, string>()
  private readonly transcript: string[] = []

  /** @param settings the spec's form of `config` */
  constructor(service: SteppedService, settings: Settings, config: Partial<ServerConfig> = {}) {
    const { tickTime, minSessionTimeout, maxSessionTimeout } = settings
    const release = settings.existsNeedsRead === true ? '3.9' : '3.8'
    this.bench = new Bench({ tickTime, minSessionTimeout, maxSessionTimeout, release, ...config })
    this.driver = new ServiceDriver(service, service.initial(settings, { now: this.bench.now }), {
      stepped: ({ outputs }) => this.expect(outputs),
    })
  }

  get state(): Service {
    return this.driver.state
  }

  get core(): ServerCore {
    return this.bench.core
  }

  perform(action: Action): void {
    const current = this.connections.findLast(({ name }) => name === action.client)
    if ('connect' in action) this.connect(action.client, action.connect, current)
    else if (current === undefined || current.client.isClosed) return
    else if ('send' in action) this.send(current, action.send)
    else this.disconnect(current)
    for (const connection of this.connections) {
      const found = connection.client.events
        .slice(connection.compared)
        .map((event) => this.format(event as ClientOutput))
      connection.compared += found.length
      const expected = connection.expected.splice(0).map((output) => this.format(output))
      this.transcript.push(...expected.map((line) => `  ${connection.name} < ${line}`))
      this.mustAgree(`the outputs for ${connection.name}`, expected, found)
    }
  }

  /** Throws with the transcript if spec and server differ. */
  mustAgree(subject: string, expected: readonly string[], found: readonly string[]): void {
    if (expected.join('\n') === found.join('\n')) return
    const lines = [
      ...this.transcript,
      `${subject}, by the spec:`,
      ...expected,
      'but on the server:',
      ...found,
    ]
    throw new Error(lines.join('\n'))
  }

  private connect(name: string, origin: Origin, earlier: Connection | undefined): void {
    const { address = '127.0.0.1', certified, renews = false } = origin
    this.transcript.push(`${name}: connect ${JSON.stringify(origin)}`)
    const id = this.connections.length + 1
    const unsent: Buffer[] = []
    const ignore = () => {}
    const link = { end: ignore, close: ignore, pause: ignore, resume: ignore }
    const client = new Client({ ...link, send: (bytes) => void unsent.push(Buffer.from(bytes)) })
    const connection = { id, name, client, unsent, unanswered: [], expected: [], compared: 0 }
    this.connections.push(connection)
    const sessionId = renews ? (earlier?.client.sessionId ?? 0n) : 0n
    const request: ConnectRequest = {
      protocolVersion: 0,
      lastZxidSeen: 0n,
      timeOut: 10_000,
      readOnly: false,
      sessionId,
      passwd: passwordOf(sessionId),
    }
    this.core.connectionOpened(id, address, id, certified && { identities: certified })
    void client.greet(request)
    this.exchange(connection)
    this.names.set(client.sessionId, name)
    const grant = { sessionId: client.sessionId, passwd: passwordOf(client.sessionId) }
    const { now } = this.bench
    this.driver.step({
      type: 'connect',
      connection: id,
      request,
      address,
      grant,
      now,
      ...(certified && { certified }),
    })
  }

  private send(connection: Connection, requests: readonly (string | Request)[]): void {
    const { id, name, client, unanswered } = connection
    const { now } = this.bench
    for (const each of requests) {
      this.transcript.push(`${name}: ${typeof each === 'string' ? each : JSON.stringify(each)}`)
      const request = typeof each === 'string' ? parseRequest(each) : each
      void client.request(request)
      if (!this.driver.isOpen(id)) continue
      unanswered.push(request.op)
      this.driver.call(id, 1, request, now)
    }
    this.exchange(connection)
  }

  private disconnect({ id, name, client, expected }: Connection): void {
    this.transcript.push(`${name}: disconnect`)
    client.ended()
    expected.push({ type: 'closed' })
    this.core.connectionClosed(id)
    this.driver.step({ type: 'disconnect', connection: id, now: this.bench.now })
  }

  /** Delivers a client's bytes, syncs the log, and delivers the server's output. */
  private exchange({ id, unsent }: Connection): void {
    const { bench, core } = this
    core.bytesReceived(id, Buffer.concat(unsent.splice(0)))
    core.flush()
    if (!core.isIdle) bench.durable()
    for (const [to, chunks] of bench.sent) this.connections[to - 1]!.client.received(Buffer.concat(chunks))
    bench.sent.clear()
    for (const ended of bench.ended.splice(0)) {
      this.connections[ended - 1]!.client.ended()
      core.connectionClosed(ended)
    }
  }

  private expect(outputs: readonly ServiceOutput[]): void {
    for (const output of outputs) {
      const { expected, unanswered } = this.connections[output.connection - 1]!
      expected.push(output.type === 'reply' ? { ...output, op: unanswered.shift()! } : output)
    }
  }

  private format(output: ClientOutput): string {
    const line = formatSeen(output, { names: this.names })
    if (output.type !== 'notification') return line
    return `${line} state=${output.notification.event.state} zxid=${output.notification.zxid}`
  }
}
