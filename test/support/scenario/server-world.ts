/** Runs scenarios on a real server in this process, on a free port and in a folder of its own. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from '../../../src/client/recording-client.js'
import { openClient } from '../../../src/client/io/client-socket.js'
import { startServer } from '../../../src/server/io/server.js'
import type { ServerCore } from '../../../src/server/core.js'
import { startWithoutQuorum } from '../members.js'
import { apacheSettings } from '../../../spec/tree/default-settings.js'
import { hideSecrets } from '../../../src/server/io/hide-secrets.js'
import { lineTracer } from '../../../src/server/trace/trace-codec.js'
import { malformedFrame } from '../../../src/compare/scenario/malformed-frame.js'
import type { Command } from '../../../src/compare/scenario/scenario-command.js'
import type { ServerConfig } from '../../../src/server/config/config.js'
import { SessionNamer } from './session-names.js'
import { scenarioStart, withSetting } from './scenario-settings.js'
import { type WorldOutput, type World, performInTurns } from './scenario-world.js'
import { newFolder, removeFolder } from '../folders.js'

/** A server that runs, whole or without its quorum. */
interface StartedServer {
  readonly port: number
  readonly core: ServerCore
  stop(): Promise<void>
}

interface ConnectedClient {
  readonly name: string
  readonly client: Client
  /** Events that were already returned. */
  told: number
  /** Requests that have been sent. */
  asked: number
}

export class ServerWorld implements World {
  /** The trace so far, a line an event. */
  readonly trace: string[] = []
  /** Sessions in the order in which the server ended them, in the last block, by name. */
  expired: string[] = []
  readonly start = undefined as number | undefined
  private readonly naming = new SessionNamer()
  private readonly passwords = new Map<bigint, Uint8Array>()
  private readonly connections: ConnectedClient[] = []
  /** Clients that dropped their connections themselves. */
  private readonly hungUp = new Set<Client>()
  private readonly tracer
  private readonly dataDir = newFolder()
  private server: StartedServer | undefined
  private now = scenarioStart

  constructor(private settings = apacheSettings) {
    // As in `serve --trace`, so that every scenario shows that the stand-ins for passwords keep a trace valid.
    const write = hideSecrets(
      lineTracer('server', (line) => this.trace.push(line)),
      'sha1',
    )
    this.tracer = (event: Parameters<typeof write>[0]) => {
      const { subsystem, input } = event
      if (subsystem === 'service' && input.type === 'commit' && input.cause === 'expire') {
        this.expired.push(this.names.get(input.session) ?? '')
      }
      write(event)
    }
  }

  get names(): ReadonlyMap<bigint, string> {
    return this.naming.names
  }

  async perform(commands: readonly Command[]): Promise<readonly WorldOutput[]> {
    this.expired = []
    await performInTurns(
      commands,
      (command) => this.do(command),
      () => this.settle(),
    )
    return this.connections.flatMap((each) => this.news(each))
  }

  async end(): Promise<void> {
    await this.server?.stop()
    removeFolder(this.dataDir)
  }

  private async do(command: Command): Promise<void> {
    if (command.type === 'set') {
      if (this.server !== undefined) throw new Error('set stands before the first connect')
      this.settings = withSetting(this.settings, command.key, command.value)
      return
    }
    const server = (this.server ??= await this.startServer())
    switch (command.type) {
      case 'connect':
        return this.connect(server, command)
      case 'disconnect': {
        const { client } = this.current(command.client)
        if (!client.isClosed) this.hungUp.add(client)
        client.destroy()
        await client.closed
        return this.settle()
      }
      case 'request': {
        const connection = this.current(command.client)
        if (connection.client.isClosed) return
        connection.asked++
        if (command.request.op === 'malformed')
          connection.client.sendRaw(malformedFrame(command.request, 1_000_000))
        else void connection.client.request(command.request).catch(() => {})
        return
      }
      case 'wait':
        return this.wait(server, command.ms)
      case 'reap':
        server.core.reap()
        server.core.flush()
        return
      case 'restart':
      case 'find-quorum':
        return this.startAgain(server, () => this.startServer())
      case 'lose-quorum':
        return this.startAgain(server, () =>
          startWithoutQuorum({ ...this.config(), dataDir: this.dataDir }, () => this.now),
        )
    }
  }

  private async startAgain(server: StartedServer, start: () => Promise<StartedServer>): Promise<void> {
    await server.stop()
    this.now++ // session ids come from the clock
    this.server = await start()
  }

  private async connect(
    server: StartedServer,
    command: Extract<Command, { type: 'connect' }>,
  ): Promise<void> {
    const client = await openClient({ port: server.port })
    this.connections.push({ name: command.client, client, told: 0, asked: 0 })
    const sessionId = command.session === undefined ? 0n : this.naming.of(command.session)
    const passwd = command.wrongPassword ? undefined : this.passwords.get(sessionId)
    const response = await client
      .greet({
        lastZxidSeen: command.seen,
        timeOut: command.timeOut,
        sessionId,
        passwd: passwd ?? new Uint8Array(16),
        readOnly: command.readOnly,
      })
      .catch(() => undefined)
    if (sessionId === 0n && response !== undefined) {
      this.naming.given(command.client, response.sessionId)
      this.passwords.set(response.sessionId, response.passwd)
    }
    if (response === undefined || response.timeOut <= 0) await client.closed
  }

  /** Time passes in ticks, so that sessions expire in order. */
  private async wait(server: StartedServer, ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= this.settings.tickTime) {
      this.now += Math.min(left, this.settings.tickTime)
      server.core.tick()
      server.core.flush()
      await this.until(() => server.core.isIdle)
    }
  }

  /** Waits until every request has its reply, and every connection has received all outputs. */
  private async settle(): Promise<void> {
    const { server } = this
    if (server === undefined) return
    await this.until(() => {
      const open = this.connections.filter(({ client }) => !client.isClosed)
      return (
        server.core.isIdle &&
        server.core.connections.size === open.length &&
        open.every((each) => this.hasHeardAll(server, each))
      )
    })
  }

  private hasHeardAll({ core }: StartedServer, connection: ConnectedClient): boolean {
    const { client, asked } = connection
    if (client.heard('reply').length < asked) return false
    const latest = this.connections.findLast((each) => each.client.sessionId === client.sessionId)
    if (latest !== connection) return false // its session has moved: its end is on the way
    for (const { isConnected, session, stats } of core.connections.values()) {
      if (isConnected && session.id === client.sessionId) return stats.sent === client.events.length
    }
    return false
  }

  private async until(holds: () => boolean): Promise<void> {
    for (let tries = 0; !holds(); tries++) {
      if (tries > 20_000) throw new Error('the server does not come to rest')
      await sleep(tries < 50 ? 0 : 1)
    }
  }

  private news(connection: ConnectedClient): WorldOutput[] {
    const { client, name, told } = connection
    const events = client.events.slice(told)
    connection.told = client.events.length
    return events.flatMap((event): WorldOutput[] => {
      const of = { connection: this.connections.indexOf(connection) + 1, client: name }
      if (event.type === 'reply')
        return [{ ...of, seen: { type: 'reply', op: event.op ?? 'malformed', reply: event.reply } }]
      // A client also notices when it disconnects itself; scenarios only contain the server's actions.
      if (event.type === 'closed') return this.hungUp.has(client) ? [] : [{ ...of, seen: { type: 'closed' } }]
      return [{ ...of, seen: event }]
    })
  }

  private current(name: string): ConnectedClient {
    const found = this.connections.findLast((each) => each.name === name)
    if (found === undefined) throw new Error(`${name} has not connected`)
    return found
  }

  private startServer(): Promise<StartedServer> {
    return startServer({
      port: 0,
      dataDir: this.dataDir,
      config: this.config(),
      now: () => this.now,
      tracer: this.tracer,
    })
  }

  private config(): Partial<ServerConfig> {
    const {
      skipAcl,
      extendedTypes,
      enforceQuota,
      reconfigEnabled = false,
      enforcedSchemes,
      ensembleNames,
      neverUsedInterval,
      superDigest,
      tickTime,
      minSessionTimeout,
      maxSessionTimeout,
    } = this.settings
    return {
      release: this.settings.existsNeedsRead === true ? '3.9' : '3.8',
      skipAcl,
      extendedTypes,
      enforceQuota,
      reconfigEnabled,
      enforceAuth: enforcedSchemes !== undefined,
      enforcedSchemes: enforcedSchemes ?? [],
      hasEnsembleScheme: ensembleNames !== undefined,
      ensembleNames: ensembleNames ?? [],
      superDigest,
      tickTime,
      minSessionTimeout,
      maxSessionTimeout,
      containerCheckIntervalMs: 1_000_000,
      containerMaxNeverUsedIntervalMs: neverUsedInterval ?? 0,
    }
  }
}
