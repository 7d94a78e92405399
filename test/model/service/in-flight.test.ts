/**
 * Several clients on a server with a delayed disk: the traces must be accepted, although sessions are lost, moved and expired during
 * pending writes.
 */
import test, { type ExecutionContext } from 'ava'
import * as fc from 'fast-check'
import { service } from '../../../spec/service/standard-service.js'
import { passwordOf } from '../../../spec/session/password.js'
import { nodeHash } from '../../../src/server/io/hash.js'
import { connectSubsystems } from '../../../src/server/subsystems.js'
import { SessionIds } from '../../../src/core/session/session-ids.js'
import { LocalReplication } from '../../../src/server/replication/local-replication.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { deriveLimits } from '../../../src/server/limits.js'
import { ServerCore } from '../../../src/server/core.js'
import { silent } from '../../../src/base/platform/logger.js'
import { ClientMetrics } from '../../../src/server/metrics/client-metrics.js'
import type { Inspection } from '../../../src/server/four-letter/inspection.js'
import { defaultSettings } from '../../../spec/tree/default-settings.js'
import { validateTrace, type Verdict } from '../../../src/compare/traces/validate-trace.js'
import { lineTracer } from '../../../src/server/trace/trace-codec.js'
import { explain } from '../../../src/compare/traces/format-rejection.js'
import { parseRequest } from '../../../src/compare/scenario/scenario-command.js'
import { DataTree } from '../../../src/core/tree/data-tree.js'
import { JuteWriter, writeConnectRequest, writeRequest } from '../../../src/core/wire/index.js'
import { runs } from '../../support/runs.js'
import { request } from './commands.js'

const names = ['a', 'b', 'c'] as const
type Name = (typeof names)[number]

/** A server without sockets and disk: `durable` tells it what has been written. */
class BareServer {
  readonly trace: string[] = []
  private now = 1_600_000_000_000
  private readonly logged: bigint[] = []
  private safe = 0n
  /** SERVICE-26: the first write that was carried out before it was on disk, if any. */
  early: bigint | undefined
  private readonly core: ServerCore
  private readonly connections = new Map<Name, number>()
  private readonly open = new Set<number>()
  private readonly sessions = new Map<number, bigint>()
  private next = 1
  private xid = 1

  constructor() {
    const { tickTime, minSessionTimeout, maxSessionTimeout } = defaultSettings
    const config = {
      ...defaultConfig(),
      tickTime,
      minSessionTimeout,
      maxSessionTimeout,
      release: '3.8' as const,
    }
    const subsystems = connectSubsystems({
      config,
      sid: 1n,
      tree: new DataTree(),
      recoveredSessions: new Map(),
      ids: new SessionIds(1, this.now),
      begins: this.now,
      replicate: (parts) =>
        new LocalReplication({ append: ({ header }) => void this.logged.push(header.zxid) }, parts),
      hash: nodeHash,
      transactionBytes: deriveLimits(config).transaction,
      now: () => this.core.now(),
      wall: () => this.core.now(),
    })
    const write = lineTracer('held', (line) => this.trace.push(line))
    write({
      time: this.now,
      subsystem: 'service',
      instance: 'server',
      input: { type: 'start', settings: defaultSettings, zxid: 0n, sessions: [] },
    })
    const end = (id: number) => {
      if (this.open.delete(id)) this.core.connectionClosed(id)
    }
    this.core = new ServerCore({
      config,
      limits: deriveLimits(config),
      clock: { elapsed: () => 0, soon: setImmediate },
      ...subsystems,
      transport: { send: () => 'taken', close: end, drop: end, pause: () => {}, resume: () => {} },
      logger: silent,
      now: () => this.now,
      wall: () => this.now,
      metrics: new ClientMetrics(),
      inspection: {} as Inspection,
      tracer: (event) => {
        const input = event.subsystem === 'service' ? event.input : undefined
        if (input?.type === 'commit' && input.zxid > this.safe) this.early ??= input.zxid
        if (input?.type === 'connected') this.sessions.set(input.connection, input.response.sessionId)
        write(event)
      },
    })
  }

  /** A new connection, with the session that the client had, or a new one. */
  connect(name: Name, isRenewal: boolean): void {
    const had = this.sessions.get(this.connections.get(name) ?? 0) ?? 0n
    const sessionId = isRenewal ? had : 0n
    const id = this.next++
    this.connections.set(name, id)
    this.open.add(id)
    this.core.connectionOpened(id, '127.0.0.1', id)
    const writer = new JuteWriter()
    writeConnectRequest(writer, {
      protocolVersion: 0,
      lastZxidSeen: 0n,
      timeOut: 4000,
      sessionId,
      passwd: passwordOf(sessionId),
      // WIRE-22: one of them is a client of before 3.4.
      ...(name === 'c' ? {} : { readOnly: false }),
    })
    this.core.bytesReceived(id, writer.take())
    this.core.flush()
  }

  send(name: Name, requests: readonly string[]): void {
    const id = this.connections.get(name)
    if (id === undefined || !this.open.has(id)) return
    const writer = new JuteWriter()
    for (const text of requests) writeRequest(writer, this.xid++, parseRequest(text))
    this.core.bytesReceived(id, writer.take())
    this.core.flush()
  }

  lose(name: Name): void {
    const id = this.connections.get(name) ?? 0
    if (this.open.delete(id)) this.core.connectionClosed(id)
    this.core.flush()
  }

  /** So many more records are on disk. */
  durable(count = this.logged.length): void {
    const last = this.logged.splice(0, count).at(-1)
    if (last === undefined) return
    this.safe = last
    this.core.logDurable(last)
    this.core.flush()
  }

  wait(ms: number): void {
    // A session is not left to expire before it exists.
    if (this.sessions.size < this.connections.size || this.sessions.size < this.next - 1) this.durable()
    this.now += ms
    this.core.tick()
    this.core.flush()
  }

  reap(): void {
    this.core.reap()
    this.core.flush()
  }

  async verdict(): Promise<Verdict> {
    while (this.logged.length > 0) this.durable()
    return validateTrace(service, this.trace)
  }
}

const name = fc.constantFrom(...names)
const act: fc.Arbitrary<(server: BareServer) => void> = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.tuple(name, fc.array(request, { minLength: 1, maxLength: 5 })).map(([who, what]) => {
      return (server: BareServer) => server.send(who, what)
    }),
  },
  {
    weight: 2,
    arbitrary: fc.tuple(name, fc.array(request, { maxLength: 3 })).map(([who, what]) => {
      return (server: BareServer) => server.send(who, [...what, 'closeSession', 'create /late'])
    }),
  },
  { weight: 8, arbitrary: fc.nat(4).map((count) => (server: BareServer) => server.durable(count + 1)) },
  { weight: 2, arbitrary: fc.constantFrom(1000, 7000).map((ms) => (server: BareServer) => server.wait(ms)) },
  { weight: 2, arbitrary: name.map((who) => (server: BareServer) => server.lose(who)) },
  {
    weight: 3,
    arbitrary: fc.tuple(name, fc.boolean()).map(
      ([who, again]) =>
        (server: BareServer) =>
          server.connect(who, again),
    ),
  },
  { weight: 1, arbitrary: fc.constant((server: BareServer) => server.reap()) },
)

async function accepted(t: ExecutionContext, server: BareServer): Promise<Verdict> {
  const verdict = await server.verdict()
  t.is(verdict.rejection === undefined ? '' : explain(verdict.rejection), '')
  return verdict
}

test('SERVICE-20, SERVICE-25, SERVICE-55: the trace of a server with pending writes is accepted', async (t) => {
  await fc.assert(
    fc.property(fc.array(act, { minLength: 5, maxLength: 60 }), async (acts) => {
      const server = new BareServer()
      for (const who of names) server.connect(who, false)
      server.durable()
      for (const each of acts) {
        each(server)
        // Lets the server finish its own steps before the next action.
        await Promise.resolve()
      }
      const { rejection } = await server.verdict()
      if (server.early !== undefined)
        throw new Error(`SERVICE-26: ${server.early} is carried out before it is on disk`)
      if (rejection !== undefined)
        throw new Error(
          `${server.trace.slice(0, rejection.event?.seq).slice(-30).join('\n')}\n${explain(rejection)}`,
        )
    }),
    { numRuns: Number(process.env.COMPARE_RUNS ?? runs(250)) },
  )
  t.pass()
})

test('SERVICE-57: closing a session also deletes ephemerals whose creation is pending', async (t) => {
  const server = new BareServer()
  server.connect('a', false)
  server.connect('b', false)
  server.durable()
  server.send('a', ['create /e mode=ephemeral', 'create /f mode=ephemeral', 'delete /f', 'closeSession'])
  server.durable()
  server.send('b', ['getChildren /'])
  const { events } = await accepted(t, server)
  t.true(events > 15)
  t.true(server.trace.some((line) => line.includes('"children":["zookeeper"]')))
})

test('SERVICE-61: a container with a pending child is not deleted, but the attempt uses a zxid', async (t) => {
  const server = new BareServer()
  server.connect('a', false)
  server.durable()
  server.send('a', ['createContainer /q', 'create /q/a', 'delete /q/a'])
  server.durable()
  server.send('a', ['create /q/b'])
  server.reap()
  server.durable()
  server.send('a', ['getChildren /q'])
  await accepted(t, server)
  t.true(server.trace.some((line) => line.includes('"cause":"reap"') && line.includes('"err":-111')))
  t.true(server.trace.some((line) => line.includes('"children":["b"]')))
})
