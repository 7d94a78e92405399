/**
 * The part of a server that serves clients, without I/O. It is the same for standalone servers, leaders and learners, which
 * differ in their `Replication`. `subsystems.ts` connects the subsystems, and hands each commit to them.
 *
 * An "input" is one event from outside: received bytes, a completed fsync, a commit or a timer. Each has a method here. Replies
 * are buffered until the caller ends the input with `flush`.
 *
 * Long work is divided into time slices, between which the event loop runs. `flow` tracks what each connection waits for,
 * and `words` answers four-letter words. An "evicted" connection has exceeded a limit, and is closed in `flush`.
 *
 * Each connection has two machines. `connection.step` runs its life from handshake to close, with the actions of
 * `clientSessions`. `flow.step` reports that a wait may be over: the client has read its output (DRAINED), or earlier
 * requests are complete (ANSWERED). A `flush` or time slice then retries the waiting requests. `context.beginInput` reads the
 * clock once for the whole input.
 */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { Connection } from './connection/connection.js'
import type { ConnectionNumber } from './effects.js'
import { ClientSessions } from './requests/client-sessions.js'
import { ClientInput } from './requests/client-input.js'
import { RequestDispatch } from './requests/request-dispatch.js'
import { Admission } from './flow/admission.js'
import { FlowControl } from './flow/flow-control.js'
import { TimeSlicer } from './flow/time-slicer.js'
import { WordAnswers } from './four-letter/word-answers.js'
import { Notifications } from './requests/notifications.js'
import type { Client, SessionOrder } from './pipeline/session-order.js'
import { Replies } from './requests/replies.js'
import type { Decision } from './replication/replication.js'
import type { TlsProtection } from './outside.js'
import { ServerContext, type ServerParts } from './server-context.js'
import type { Database } from './database.js'
import { WriteMeter } from './metrics/write-meter.js'
import { DecisionDelivery } from './subsystems.js'

export class ServerCore {
  readonly context: ServerContext
  readonly connections = new Map<ConnectionNumber, Client>()
  readonly notifications: Notifications
  private readonly words: WordAnswers
  private readonly flow: FlowControl
  private readonly slicer: TimeSlicer
  private readonly parts: ServerParts
  private readonly clientSessions: ClientSessions
  private readonly input: ClientInput
  private readonly decisions: DecisionDelivery
  private readonly perAddress = new Map<string, number>()

  constructor(parts: ServerParts) {
    this.parts = parts
    this.context = new ServerContext(parts, (connection) => this.flow.step(connection, 'DRAINED'))
    const writes = new WriteMeter(parts.metrics, parts.wall)
    this.slicer = new TimeSlicer(parts.clock, parts.limits.clientSliceMs, () => this.runTimeSlices())
    this.notifications = new Notifications(this.context, this.connections, writes)
    const replies = new Replies(this.context, this.notifications, (id) => this.clientSessions.endLocal(id))
    this.words = new WordAnswers(this.context, () => this.flush())
    this.clientSessions = new ClientSessions(this.context, this.notifications, this.words)
    const requests = new RequestDispatch(this.context, replies, this.saslCompleted)
    this.flow = new FlowControl(this.context, this.notifications)
    const { context, clientSessions, notifications, slicer, flow } = this
    const admission = new Admission(context, notifications, this.words, flow)
    this.input = new ClientInput(context, clientSessions, requests, notifications, slicer, admission, flow)
    this.decisions = new DecisionDelivery(context, clientSessions, notifications, replies, flow, writes)
  }

  get state(): Database {
    return this.parts.state
  }

  /** Whether everything proposed has been applied. */
  get isIdle(): boolean {
    return this.parts.replication.outstanding === 0
  }

  /** The time of the current input, for the timeouts of sessions and connections. */
  now(): number {
    return this.context.now()
  }

  // --- inputs ---

  /** A client has connected. */
  connectionOpened(id: ConnectionNumber, ip: string, port: number, protection?: TlsProtection): void {
    this.context.beginInput()
    const refusal = this.findRefusal(ip)
    if (refusal !== undefined) {
      this.context.metrics.rejected.value++
      this.context.warn('refused', { peer: `${ip}:${port}` }, `connection refused: ${refusal}`)
      this.parts.transport.drop(id)
      return
    }
    this.perAddress.set(ip, (this.perAddress.get(ip) ?? 0) + 1)
    const connection = new Connection<SessionOrder>(
      this.clientSessions,
      this.parts.transport,
      id,
      ip,
      port,
      /* isSecure */ protection !== undefined,
      this.context.now(),
    )
    // TLS-30, TLS-31
    if (protection !== undefined && protection.identities.length > 0)
      connection.credentials.take(protection.identities)
    this.context.trace?.follow(connection)
    this.connections.set(id, connection)
  }

  /** A client has sent bytes. The caller must not change them during the call. */
  bytesReceived(id: ConnectionNumber, bytes: Buffer): void {
    const connection = this.connections.get(id)
    if (connection === undefined || connection.isEnding) return
    this.context.beginInput()
    this.context.metrics.bytesReceived.value += bytes.length
    this.input.receive(connection, bytes)
  }

  /** A connection has closed, on either side's initiative. An incomplete frame is dropped (WIRE-71). */
  connectionClosed(id: ConnectionNumber): void {
    const connection = this.connections.get(id)
    if (connection === undefined) return
    this.context.beginInput()
    this.connections.delete(id)
    const left = this.perAddress.get(connection.ip)! - 1
    if (left === 0) this.perAddress.delete(connection.ip)
    else this.perAddress.set(connection.ip, left)
    this.flow.forget(connection)
    this.words.forget(connection)
    if (!connection.isOver) {
      if (connection.isConnected && !connection.output.isEvicted)
        this.context.info('gone', connection.logFields, 'client disconnected without closing its session')
      this.context.metrics.dropped.value++
      this.context.trace?.disconnect(connection)
    }
    connection.step({ type: 'LOST' })
    this.context.output.drop(connection)
  }

  /** The client has read the waiting output. */
  drained(id: ConnectionNumber): void {
    const connection = this.connections.get(id)
    if (connection === undefined) return
    this.context.beginInput()
    this.flow.hasRead(connection)
    this.context.output.drained(connection)
  }

  /** Whether a connection has sent a four-letter word. */
  answersWord(id: ConnectionNumber): boolean {
    return (this.connections.get(id)?.input.word ?? '') !== ''
  }

  /** Whether a connection has requests or output that lack only processor time. */
  awaitsTimeSlice(id: ConnectionNumber): boolean {
    const connection = this.connections.get(id)
    if (connection === undefined) return false
    const isSending = connection.output.queue !== undefined && !connection.output.isBlocked
    return isSending || connection.awaits === 'timeSlice' || this.flow.retries.has(connection)
  }

  /** The log's records up to a zxid are on disk. */
  logDurable(zxid: Zxid): void {
    this.replicate(() => this.parts.replication.durable?.(zxid))
  }

  /**
   * Handles an input from the disk or another server.
   * @param input passes it to the replication, and returns the resulting commits and answers
   */
  replicate(input: () => readonly Decision[] | void): void {
    this.context.beginInput()
    for (const decision of input() ?? []) this.decisions.deliver(decision)
  }

  /**
   * Checks the timeouts of connections and sessions. Time alone has no other effect (SERVICE-15).
   * @param heardUntil SESSION-31: everything that clients sent before this time has been read. Expiring by a later time would
   * blame clients for a pause of the server
   */
  tick(heardUntil?: number): void {
    this.context.beginInput()
    const now = heardUntil ?? this.context.now()
    this.flow.tick(this.connections.values())
    for (const connection of this.connections.values()) {
      if (connection.isQueued) connection.input.restartHandshakeTimeout(now) // WIRE-86
      if (
        connection.isAwaitingHandshake &&
        connection.input.isHandshakeLate(now, this.parts.config.sessionlessCnxnTimeout)
      ) {
        connection.step({ type: 'LATE' })
      }
    }
    this.clientSessions.expireOverdue(now)
    this.context.tickLogLimits()
  }

  /**
   * SERVICE-60: deletes containers that are empty and nodes whose time is up. Called every `znode.container.checkIntervalMs`.
   * @param time milliseconds since 1970, as transactions have them
   */
  reap(time = this.context.now()): void {
    this.context.beginInput()
    if (!this.parts.replication.leads) return
    const max = Math.ceil(
      (this.parts.config.containerMaxPerMinute * this.parts.config.containerCheckIntervalMs) / 60_000,
    )
    const { tree, preparer } = this.parts.state
    for (const path of this.parts.state.reapable(time, max)) {
      // `expected` is the znode after all proposed writes. If one replaces it or restarts its TTL, the next call decides.
      const expected = preparer.outstanding.expected(path)
      if (expected !== undefined && expected.mzxid !== tree.get(path)?.mzxid) continue
      this.parts.replication.proposeOwn({ cause: 'reap', path }, { op: 'deleteContainer', path }, 0n)
    }
  }

  /** Ignores further requests. The pipeline finishes the earlier ones. */
  stop(): void {
    this.input.stop()
  }

  /** Closes every connection after its last reply. */
  closeAll(): void {
    const { size } = this.connections
    if (size > 0) this.parts.logger.info({ connections: size }, 'closing the connections of all clients')
    for (const connection of this.connections.values()) connection.step({ type: 'END' })
    this.words.closeAll()
  }

  /** Serves the requests that an input has made capacity for, and sends all output. To be called after every input. */
  flush(): void {
    const { evicted, output } = this.context
    if (this.input.needsTimeSlice) {
      this.context.beginInput()
      this.input.serveWaiting(/* isScheduled */ false)
    }
    output.flush()
    this.notifications.flushed()
    for (let connection = evicted.pop(); connection !== undefined; connection = evicted.pop()) {
      this.connectionClosed(connection.id)
      this.parts.transport.drop(connection.id)
    }
    this.flow.resumeInput()
    if (this.needsTimeSlice) this.slicer.request()
  }

  /** WIRE-85: each kind of waiting work gets some time. */
  private runTimeSlices(): void {
    const { context, slicer } = this
    if (!this.needsTimeSlice) return
    context.beginInput()
    this.input.serveWaiting(/* isScheduled */ true)
    slicer.begin()
    this.notifications.fanOut(slicer.hasTime)
    slicer.begin()
    context.output.sendLater(slicer.hasTime)
    this.words.sendChunks()
    this.flush()
  }

  private get needsTimeSlice(): boolean {
    return (
      this.input.needsTimeSlice ||
      this.notifications.needsTimeSlice ||
      this.context.output.needsTimeSlice ||
      this.words.needsTimeSlice
    )
  }

  /** Handles the asynchronous result of a SASL mechanism, as a new input. */
  private readonly saslCompleted = (connection: Client, answer: () => void): void => {
    if (!connection.isConnected) return
    this.context.beginInput()
    connection.input.saslCompleted()
    answer()
    this.flow.resumeRequests(connection)
    this.flush()
  }

  private findRefusal(ip: string): string | undefined {
    const { maxClientCnxns, maxCnxns } = this.parts.config
    const fromThere = this.perAddress.get(ip) ?? 0 // WIRE-18, TLS-40
    if (maxClientCnxns > 0 && fromThere >= maxClientCnxns) {
      return `this address has ${fromThere} connections already (maxClientCnxns)`
    }
    if (maxCnxns > 0 && this.connections.size >= maxCnxns) {
      return `there are ${this.connections.size} connections already (maxCnxns)`
    }
    return undefined
  }
}
