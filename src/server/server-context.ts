/**
 * The state that all parts of a `ServerCore` share: clock, counters, output buffers, limits and trace. An "input" is one event
 * that the core handles, such as a socket's read or a timer.
 */
import type { Zxid } from '../../spec/vocabulary/index.js'
import type { Clock } from '../base/platform/clock.js'
import type { Logger } from '../base/platform/logger.js'
import type { SaslMechanism } from '../base/sasl/exchange.js'
import type { Passwords } from '../core/session/password.js'
import type { SessionTracker } from '../core/session/session-tracker.js'
import type { Tracer } from './trace/trace-event.js'
import { AuditLog } from './audit/audit-log.js'
import type { ServerConfig } from './config/config.js'
import type { Connection } from './connection/connection.js'
import type { Transport } from './effects.js'
import type { Limits } from './limits.js'
import { OutputBuffers } from './requests/output-buffers.js'
import type { Client } from './pipeline/session-order.js'
import type { Replication } from './replication/replication.js'
import { RepeatLimit } from './repeat-limit.js'
import { ServiceTrace } from './service-trace.js'
import type { Database } from './database.js'
import type { ClientMetrics } from './metrics/client-metrics.js'
import { ServerStats } from './stats.js'
import { SlowRequests } from './slow-requests.js'
import { Throttle } from './flow/throttle.js'
import { ConnectionThrottle } from './connection-throttle.js'
import type { Inspection } from './four-letter/inspection.js'

export interface ServerParts {
  readonly config: ServerConfig
  readonly limits: Limits
  /** Measures time slices, and schedules the next one. */
  readonly clock: Pick<Clock, 'elapsed' | 'soon'>
  readonly state: Database
  readonly sessions: SessionTracker
  readonly replication: Replication
  readonly transport: Transport
  readonly logger: Logger
  /** The time for sessions and connections (`Clock.steady`). */
  readonly now: () => number
  /** Milliseconds since 1970 by the machine's clock, as in transactions. */
  readonly wall: () => number
  readonly metrics: ClientMetrics
  readonly tracer?: Tracer | undefined
  /** For clients that authenticate by SASL. */
  readonly sasl?: SaslMechanism | undefined
  /** As `Math.random`; without it `connection_throttle_freeze_time` has no effect. */
  readonly random?: () => number
  /** This server has no quorum, and serves reads (SERVICE-80). */
  readonly isReadOnly?: boolean | undefined
  /** In an ensemble, the zxid that begins the epoch in which this member serves. */
  readonly epochZxid?: Zxid | undefined
  /** SESSION-14c: absent where the passwords are Apache's. */
  readonly passwords?: Passwords | undefined
  /** The data for four-letter words. */
  readonly inspection: Inspection
}

export class ServerContext {
  readonly config: ServerConfig
  readonly stats: Readonly<ServerStats> = new ServerStats()
  readonly metrics: ClientMetrics
  readonly slow = new SlowRequests()
  readonly output: OutputBuffers
  readonly throttle: Throttle
  /** Connections that have exceeded a limit. `ServerCore.flush` closes them after the current input. */
  readonly evicted: Client[] = []
  readonly connectionThrottle: ConnectionThrottle
  /** Traces what clients can see, if there is a trace. */
  readonly trace: ServiceTrace | undefined
  /** Undefined unless `audit.enable` is set. */
  readonly audit: AuditLog | undefined
  private readonly warnings: RepeatLimit
  private readonly infos: RepeatLimit
  /** The time at which the server was created. */
  readonly started: number
  private time: number
  /** Inputs so far. */
  inputs = 0

  constructor(
    readonly parts: ServerParts,
    readonly onDrained: (connection: Client) => void,
  ) {
    this.config = parts.config
    this.metrics = parts.metrics
    this.time = this.started = parts.now()
    this.trace = parts.tracer === undefined ? undefined : new ServiceTrace(parts.tracer, () => this.time)
    this.output = new OutputBuffers(parts.transport, parts.limits, this)
    this.throttle = new Throttle(parts.config, parts.limits)
    this.connectionThrottle = new ConnectionThrottle(parts.config, this.time, parts.random ?? (() => 1))
    this.audit = parts.config.auditEnabled ? new AuditLog(parts.logger, userOf(parts.inspection)) : undefined
    this.warnings = new RepeatLimit((fields, message) => parts.logger.warn(fields, message))
    this.infos = new RepeatLimit((fields, message) => parts.logger.info(fields, message))
  }

  /** The time of the current input, for sessions and connections. It doesn't depend on changes of the machine's clock. */
  now(): number {
    return this.time
  }

  /** Reads the clock once for everything that the next input causes. */
  beginInput(): void {
    this.inputs++
    this.time = this.parts.now()
  }

  /** Closes a connection after its last reply. */
  end(connection: Client): void {
    this.output.end(connection)
    this.trace?.closed(connection)
  }

  /** WIRE-84: closes a connection without its output, after the current input. */
  evict(connection: Client, limit: keyof Limits, why: string): void {
    if (!connection.output.evict()) return
    this.evicted.push(connection)
    this.metrics.evictions.of(limit).value++
    const message = `connection closed: ${why} (limit "${limit}": ${this.parts.limits[limit]})`
    this.warn(limit, connection.logFields, message)
  }

  /** Counts a sign of a client's life. @returns whether its session is open */
  touch(connection: Client): boolean {
    return this.parts.sessions.touch(connection.session.id, connection.session.timeout, this.time) // SERVICE-14, SESSION-25
  }

  /** Logs a warning about a client. Each `kind` is rate-limited. */
  warn(kind: string, fields: Readonly<Record<string, unknown>>, message: string): void {
    this.warnings.write(kind, this.time, fields, message)
  }

  /** Logs a normal event, such as the end of a session. Each `kind` is rate-limited. */
  info(kind: string, fields: Readonly<Record<string, unknown>>, message: string): void {
    this.infos.write(kind, this.time, fields, message)
  }

  /** Logs how many lines were dropped, when it is due. */
  tickLogLimits(): void {
    this.warnings.tick(this.time)
    this.infos.tick(this.time)
  }

  received(connection: Connection): void {
    connection.stats.countReceived()
    this.stats.countReceived()
  }

  /** Counts a sent message, which doesn't renew the session (SESSION-28). */
  sent(connection: Connection): void {
    connection.stats.countSent()
    this.stats.countSent()
  }
}

function userOf(inspection: Inspection): string {
  return new Map(inspection.environment()).get('user.name') ?? ''
}
