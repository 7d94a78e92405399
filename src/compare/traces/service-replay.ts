/**
 * Steps the spec's model of the client-facing service for `service-validator.ts`, and rejects the trace if a step isn't allowed.
 * It queues the spec's outputs per connection, until the trace shows them in the same order.
 */
import type { AbstractService, Step } from '../../../spec/service/abstract-service.js'
import { isForbidden, isUnproved, isWriteRequest } from '../../../spec/service/serve-requests.js'
import type { Asked, ConnectionId, ServiceOutput } from '../../../spec/service/service-events.js'
import { mayThrottle } from '../../../spec/service/serve-throttled.js'
import type { Settings } from '../../../spec/tree/tree-types.js'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { endsSession, ServiceDriver, type TakenStep } from '../service-driver.js'
import { ExpectedOutputs, type Mismatch, explainUnwatched } from './expected-output.js'
import { formatEvent, formatOutput } from './format-event.js'
import { RejectionError } from './rejection.js'
import type { Coverage } from './rule-coverage.js'

export class ServiceReplay extends ServiceDriver {
  /** When the event happened that is replayed. */
  time = 0
  readonly expected = new ExpectedOutputs()

  constructor(
    service: AbstractService,
    settings: Settings,
    private readonly coverage?: Coverage,
  ) {
    super(service, service.initial(settings), {
      stepped: (step, before, event) => this.expect(step, endsSession(before, event)),
      refused: (rule, why, event) => this.reject(rule, `${formatEvent(event)}: ${why}`),
    })
  }

  /** Starts the server with its recovered state. */
  start(settings: Settings, from: Parameters<AbstractService['initial']>[1]): void {
    this.state = this.service.initial(settings, from)
    this.expected.clear()
  }

  /** Adopts the step of another server's write. `what` names it. */
  adopt(step: Step, what: string): void {
    if (!step.ok) return this.reject(step.rule, `${what}: ${step.why}`)
    this.state = step.state
    this.expect(step, false)
  }

  private expect(step: TakenStep, unordered: boolean): void {
    this.coverage?.record(step)
    this.expected.add(step.outputs, step.rules, unordered)
  }

  /** Passes a closed connection's reads and throttled writes, up to the write `xid`. No reply in the trace triggers them. */
  passReads(id: ConnectionId, xid: number): void {
    const throttle = { type: 'throttle', connection: id, now: this.time } as const
    for (;;) {
      const waiting = this.state.connections.get(id)?.waiting[0]
      if (waiting === undefined) return
      // A server doesn't decode a request that it throttles.
      const isSkipped = waiting.xid !== xid && waiting.request.op === 'malformed'
      if (isSkipped && mayThrottle(this.state, throttle)) this.step(throttle)
      else if (this.isOrdered(waiting.request, id)) return
      else this.step({ type: 'serve', connection: id, now: this.time })
    }
  }

  /** Whether a request gets its reply only after its commit: a write, except those that are refused before (WIRE-54, WIRE-58). */
  private isOrdered(request: Asked, connection: ConnectionId): boolean {
    const serve = { type: 'serve', connection, now: this.time } as const
    return isWriteRequest(request) && !isUnproved(this.state, serve) && !isForbidden(this.state, serve)
  }

  /** Checks an output of the trace. */
  checkOutput(output: ServiceOutput): void {
    if (this.expected.first(output.connection) === undefined) this.serveRead(output)
    const head = this.expected.first(output.connection)
    if (head === undefined) return this.rejectUnexpected(output)
    if (!this.expected.remove(output)) this.rejectMismatch(this.expected.mismatch(head, output))
  }

  /** A trace doesn't record when a read is served, so the spec serves it when its first output appears. */
  private serveRead(output: ServiceOutput): void {
    const connection = this.state.connections.get(output.connection)
    const waiting = connection?.life === 'open' ? connection.waiting[0] : undefined
    const isThrottled = output.type === 'reply' && output.reply.err === ErrorCode.ThrottledOp
    if (waiting === undefined || (!isThrottled && this.isOrdered(waiting.request, output.connection))) return
    this.step({ type: isThrottled ? 'throttle' : 'serve', connection: output.connection, now: this.time })
  }

  /** The trace closes a connection: whether the spec has closed it, too. */
  closes(connection: ConnectionId): boolean {
    this.checkAllSent(connection, `connection ${connection} was closed before it got all that was due`)
    if (this.expected.first(connection) === undefined) return false
    this.expected.forget(connection)
    return true
  }

  checkNothingMissing(): void {
    for (const connection of this.expected.connections())
      this.checkAllSent(connection, `the trace ends before connection ${connection} got all that was due`)
  }

  private checkAllSent(connection: ConnectionId, ending: string): void {
    const unsaid = this.expected.missingBeforeEnd(connection, ending)
    if (unsaid !== undefined) this.rejectMismatch(unsaid)
  }

  private rejectMismatch({ rule, why, due, fields }: Mismatch): never {
    throw new RejectionError(rule, why, due, fields)
  }

  private rejectUnexpected(output: ServiceOutput): never {
    const connection = this.state.connections.get(output.connection)
    const waiting = connection?.waiting[0]
    if (connection?.life !== 'open') {
      return this.reject('SERVICE-10', `${formatOutput(output)}: the connection is not open`)
    }
    if (output.type === 'notification') {
      const { rule, why } = explainUnwatched(output)
      return this.reject(rule, why)
    }
    if (waiting === undefined)
      return this.reject('SERVICE-12', `${formatOutput(output)}: the connection has no pending request`)
    const write = `${waiting.request.op} with xid ${waiting.xid}`
    return this.reject('SERVICE-26', `${formatOutput(output)}: ${write} has not been committed`, [
      `the commit of ${write}`,
    ])
  }

  private possible(): readonly string[] {
    return this.service.allowed(this.state, this.time).slice(0, 12).map(formatEvent)
  }

  reject(rule: string, why: string, allowed: readonly string[] = this.possible()): never {
    throw new RejectionError(rule, why, allowed)
  }
}
