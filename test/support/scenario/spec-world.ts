/** Runs scenarios on the spec's service, which serves every request as soon as it arrives. */
import type { Settings } from '../../../spec/tree/tree-types.js'
import type { ConnectionId, ServiceEvent, ServiceOutput } from '../../../spec/service/service-events.js'
import type { Service } from '../../../spec/service/service-state.js'
import type { SteppedService, Step } from '../../../spec/service/abstract-service.js'
import { readOnlyService } from '../../../spec/service/standard-service.js'
import { passwordOf } from '../../../spec/session/password.js'
import type { Command } from '../../../src/compare/scenario/scenario-command.js'
import { ServiceDriver } from '../../../src/compare/service-driver.js'
import type { ClientOutput } from './format-reply.js'
import { SessionNamer } from './session-names.js'
import { scenarioStart, withSetting } from './scenario-settings.js'
import type { WorldOutput, World } from './scenario-world.js'

/** Called after each step with its result, the state before it and the event. */
type OnStep = (step: Step, before: Service, event: ServiceEvent) => void

export class SpecWorld implements World {
  readonly start = undefined as number | undefined
  /** Names of sessions in the order in which they should expire, where the rules allow several. */
  expiryOrder: readonly string[] = []
  private readonly naming = new SessionNamer()
  private now = scenarioStart
  private settings: Settings
  private driver: ServiceDriver
  private readonly onStep: OnStep | undefined
  private readonly current = new Map<string, ConnectionId>()
  private readonly clients = new Map<ConnectionId, string>()
  private readonly operations = new Map<ConnectionId, string[]>()
  private connections = 0
  private sessions = 0n
  private xid = 0
  private happened: WorldOutput[] = []

  constructor(
    private readonly whole: SteppedService,
    settings: Settings,
    onStep?: OnStep,
  ) {
    this.onStep = onStep
    this.settings = settings
    this.driver = this.drive(whole)
  }

  get state(): Service {
    return this.driver.state
  }

  get names(): ReadonlyMap<bigint, string> {
    return this.naming.names
  }

  async perform(commands: readonly Command[]): Promise<readonly WorldOutput[]> {
    this.happened = []
    for (const command of commands) this.do(command)
    return this.happened.sort((a, b) => a.connection - b.connection)
  }

  async end(): Promise<void> {}

  private do(command: Command): void {
    switch (command.type) {
      case 'set':
        this.settings = withSetting(this.settings, command.key, command.value)
        this.driver = this.drive(this.driver.service)
        return
      case 'connect':
        return this.connect(command)
      case 'disconnect':
        this.driver.disconnect(this.connectionOf(command.client), this.now)
        return
      case 'request': {
        const connection = this.connectionOf(command.client)
        if (!this.driver.isOpen(connection)) return // its client can't send anything
        const xid = ++this.xid
        this.operations.get(connection)!.push(command.request.op)
        this.driver.step({ type: 'request', connection, xid, request: command.request, now: this.now })
        for (const event of this.driver.service.allowed(this.state, this.now))
          if (event.type === 'makeGlobal') this.driver.step(event)
        this.driver.step({ type: 'serve', connection, now: this.now })
        return
      }
      case 'wait':
        this.now += command.ms
        this.endOverdue()
        return
      case 'reap':
        for (const event of this.driver.service.allowed(this.state, this.now))
          if (event.type === 'reap') this.driver.step(event)
        return
      case 'restart':
        return this.restart(this.driver.service)
      case 'lose-quorum':
        return this.restart(readOnlyService)
      case 'find-quorum':
        return this.restart(this.whole)
    }
  }

  private connect(command: Extract<Command, { type: 'connect' }>): void {
    const connection = ++this.connections
    this.current.set(command.client, connection)
    this.clients.set(connection, command.client)
    this.operations.set(connection, [])
    const asked = command.session === undefined ? 0n : this.naming.of(command.session)
    const grant = (0x100n << 48n) + ++this.sessions
    this.driver.step({
      type: 'connect',
      connection,
      address: '127.0.0.1',
      request: {
        protocolVersion: 0,
        lastZxidSeen: command.seen,
        timeOut: command.timeOut,
        sessionId: asked,
        passwd: asked === 0n || command.wrongPassword ? new Uint8Array(16) : passwordOf(asked),
        readOnly: command.readOnly,
      },
      grant: { sessionId: grant, passwd: passwordOf(grant) },
      now: this.now,
    })
    if (this.state.sessions.has(grant)) this.naming.given(command.client, grant)
  }

  /** Ends the sessions that are overdue. */
  private endOverdue(): void {
    this.driver.step({ type: 'tick', now: this.now })
    for (const event of this.driver.service.allowed(this.state, this.now))
      if (event.type === 'giveUp') this.driver.step(event)
    const ending = this.driver.service
      .allowed(this.state, this.now)
      .filter((event) => event.type === 'expire')
    const rank = ({ session }: { session: bigint }): number =>
      this.expiryOrder.indexOf(this.names.get(session) ?? '')
    for (const event of ending.sort((a, b) => rank(a) - rank(b))) this.driver.step(event)
  }

  /** Starts another server, or the same one again, with the data on disk. */
  private restart(service: SteppedService): void {
    this.now++ // a restart takes a moment
    const restarting = this.drive(this.whole, this.state)
    restarting.step({ type: 'restart', now: this.now })
    this.driver = this.drive(service, restarting.state)
  }

  private drive(
    service: SteppedService,
    state = service.initial(this.settings, { now: this.now }),
  ): ServiceDriver {
    return new ServiceDriver(service, state, {
      stepped: (step, before, event) => {
        this.onStep?.(step, before, event)
        for (const output of step.outputs) this.tell(output)
      },
    })
  }

  private tell(output: ServiceOutput): void {
    const seen: ClientOutput =
      output.type === 'reply'
        ? { type: 'reply', op: this.operations.get(output.connection)!.shift()!, reply: output.reply }
        : output
    const { connection } = output
    this.happened.push({ connection, client: this.clients.get(connection)!, seen })
  }

  private connectionOf(client: string): ConnectionId {
    const connection = this.current.get(client)
    if (connection === undefined) throw new Error(`${client} has not connected`)
    return connection
  }
}
