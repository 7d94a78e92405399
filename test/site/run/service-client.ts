/** Clients of the spec's service, for walks that do what the labels of a running full diagram say. */
import type { Finding, ServiceEvent, ServiceOutput } from '../../../spec/service/service-events.js'
import type { Service } from '../../../spec/service/service-state.js'
import { service } from '../../../spec/service/standard-service.js'
import { passwordOf } from '../../../spec/session/password.js'
import { apacheSettings } from '../../../spec/tree/default-settings.js'
import type { Settings } from '../../../spec/tree/tree-types.js'
import type { ConnectRequest, Id, Request } from '../../../spec/vocabulary/index.js'
import { handshake } from '../../support/requests.js'

type UntimedEvent<Event> = Event extends unknown ? Omit<Event, 'now'> : never

export class RunningService {
  state: Service
  now = 0
  connections = 0
  readonly outputs: ServiceOutput[] = []

  constructor(settings: Partial<Settings> = {}) {
    this.state = service.initial({ ...apacheSettings, ...settings })
  }

  /** Throws if no rule allows the event. */
  step(event: UntimedEvent<ServiceEvent>): readonly ServiceOutput[] {
    const step = service.step(this.state, { ...event, now: this.now })
    if (!step.ok) throw new Error(`${step.rule}: ${step.why}`)
    this.state = step.state
    this.outputs.push(...step.outputs)
    return step.outputs
  }
}

export class ServiceClient {
  connection = 0
  /** Zero until it has a session. */
  id = 0n

  constructor(
    readonly server: RunningService,
    private readonly certified: readonly Id[] = [],
  ) {}

  get session() {
    return this.server.state.sessions.get(this.id)
  }

  get isConnected(): boolean {
    return this.server.state.connections.get(this.connection)?.life === 'open'
  }

  /** Opens or renews its session, and returns whether the service has accepted that. */
  connect(fields: Partial<ConnectRequest> = {}): boolean {
    const connection = (this.connection = ++this.server.connections)
    const request = handshake({ sessionId: this.id, passwd: passwordOf(this.id), ...fields })
    this.id ||= BigInt(connection)
    const grant = { sessionId: this.id, passwd: passwordOf(this.id) }
    this.server.step({
      type: 'connect',
      connection,
      request,
      address: '10.0.0.7',
      certified: this.certified,
      grant,
    })
    return this.isConnected
  }

  disconnect(): void {
    this.server.step({ type: 'disconnect', connection: this.connection })
  }

  send(request: Request, finding?: Finding): readonly ServiceOutput[] {
    return this.server.step({ type: 'request', connection: this.connection, xid: 1, request, finding })
  }

  serve(): readonly ServiceOutput[] {
    return this.server.step({ type: 'serve', connection: this.connection })
  }

  /** Returns the error of the reply, or undefined without a reply. */
  ask(request: Request, finding?: Finding): number | undefined {
    this.send(request, finding)
    return this.serve().find((output) => output.type === 'reply')?.reply.err
  }

  expire(): void {
    this.server.now += apacheSettings.maxSessionTimeout + 1
    this.server.step({ type: 'giveUp', session: this.id })
    this.server.step({ type: 'expire', session: this.id })
  }
}
