/** Steps the spec's service and holds its state, for the trace validator, the conformance suite, the simulation and the tests. */
import type { Step, SteppedService } from '../../spec/service/abstract-service.js'
import { next } from '../../spec/service/serve-requests.js'
import type { Asked, ConnectionId, ServiceEvent } from '../../spec/service/service-events.js'
import type { Service } from '../../spec/service/service-state.js'
import { service as standard } from '../../spec/service/standard-service.js'
import { deadlineOf } from '../../spec/service/step-session.js'
import type { Tree } from '../../spec/tree/tree-types.js'
import type { Bytes, SessionId, Zxid } from '../../spec/vocabulary/index.js'
import { compilePure } from '../core/machine/compile-pure.js'
import { withOneState } from '../core/machine/compile-steady.js'

export type TakenStep = Extract<Step, { readonly ok: true }>

interface Observer {
  readonly stepped?: (step: TakenStep, before: Service, event: ServiceEvent) => void
  /** The error to throw for an event that no rule allows. */
  readonly refused?: (rule: string, why: string, event: ServiceEvent) => Error
}

export class ServiceDriver {
  constructor(
    readonly service: SteppedService,
    public state: Service,
    private readonly observer: Observer = {},
  ) {}

  step(event: ServiceEvent): void {
    const { stepped, refused } = this.observer
    const before = this.state
    const step = this.tryStep(before, event)
    if (!step.ok)
      throw refused?.(step.rule, step.why, event) ?? new Error(`${event.type}: ${step.why} (${step.rule})`)
    this.state = step.state
    stepped?.(step, before, event)
  }

  /** The result of an event in any state. The driver's own state stays. */
  tryStep(state: Service, event: ServiceEvent): Step {
    return (this.service === standard && compiledStep(state, event)) || this.service.step(state, event)
  }

  /** A request arrives, and is served at once. @param configuration the ensemble's answer to a `reconfig` */
  call(
    connection: ConnectionId,
    xid: number,
    request: Asked,
    now: number,
    configuration?: Bytes | number,
  ): void {
    this.step({ type: 'request', connection, xid, request, now })
    this.step({ type: 'serve', connection, now, ...(configuration !== undefined && { configuration }) })
  }

  /** SERVICE-25: serves a waiting read from a prefix of the order, as a server that lags does. */
  serveAt(prefix: { readonly zxid: Zxid; readonly tree: Tree }, connection: ConnectionId, now: number): void {
    const { zxid, tree } = this.state
    this.state = { ...this.state, ...prefix }
    this.step({ type: 'serve', connection, now })
    this.state = { ...this.state, zxid, tree }
  }

  isOpen(connection: ConnectionId): boolean {
    return this.state.connections.get(connection)?.life === 'open'
  }

  /** Does nothing if the connection has ended. */
  disconnect(connection: ConnectionId, now: number): void {
    if (this.isOpen(connection)) this.step({ type: 'disconnect', connection, now })
  }

  skipTo(zxid: Zxid): void {
    if (zxid !== this.state.zxid) this.step({ type: 'skip', zxid, now: this.state.now })
  }

  /** Gives up an open session at its deadline, for callers that can't see its client's silence. */
  giveUp(id: SessionId): void {
    const session = this.state.sessions.get(id)
    if (session?.givenUp === false) this.step({ type: 'giveUp', session: id, now: deadlineOf(session) })
  }

  /** Frees the trees of earlier writes. */
  dropHistory(): void {
    this.state = { ...this.state, history: null }
  }
}

/** SERVICE-45: whether the notifications of a step may come in any order. */
export const endsSession = (before: Service, event: ServiceEvent): boolean =>
  event.type === 'expire' ||
  (event.type === 'serve' && next(before, event.connection)?.request.op === 'closeSession')

const flat = withOneState(standard.machine)
const compiled = flat && compilePure(flat, () => {})

/** The standard service's step without xstate's overhead. Null if no rule allows it, which xstate's step then explains. */
function compiledStep(before: Service, event: ServiceEvent): Step | null {
  const taken = compiled?.step(compiled.values[0]!, before, event)
  if (!taken) return null
  const state = taken.context as Service
  const { actions, rules } = taken.transition
  const transition = `${event.type}:${actions[0] ?? ''}:${rules[0] ?? ''}`
  return { ok: true, state, outputs: state.outputs, rules: state.rules, transition }
}
