/**
 * Runs `flow-machine.ts` for all connections: keeps their queues, pauses their sockets, and measures their timeouts
 * (WIRE-86, WIRE-92). The machine describes one wait: WAIT begins it, TICK checks its timeouts, and PROCEED ends it. It
 * calls the guards and actions at the end of this class.
 *
 * A connection waits for its client, a commit, a time slice, or a limit of the server; `awaits` is that cause. Requests
 * that can't be served collect in its `backlog`, and its socket is paused when that is full. To "evict" a
 * connection is to close it without its pending output. Its session stays open.
 *
 * `tick` advances the durations in each connection's `flow`.
 */
import { assert } from '../../core/assert.js'
import { compile } from '../../core/machine/compile.js'
import { capacities, type Cause } from '../connection/flow-state.js'
import type { Limits } from '../limits.js'
import type { Client } from '../pipeline/session-order.js'
import type { Notifications } from '../requests/notifications.js'
import type { ServerContext } from '../server-context.js'
import { type FlowEvent, type FlowHost, flowMachine } from './flow-machine.js'
import { InputMemory } from './input-memory.js'

const machine = compile(flowMachine)

/** The waits that last as long as this client, or those before it, take to read. */
const pacedByClients: ReadonlySet<Cause> = new Set(['client', 'replies', 'hugeReply', 'listings'])

export class FlowControl implements FlowHost {
  /** The waiting connections by cause, oldest first, and their number. */
  readonly queues = new Map<Cause, Set<Client>>(
    [...capacities, 'timeSlice' as const].map((cause) => [cause, new Set()]),
  )
  queued = 0
  /** Connections that try their next request again, after the current input. */
  readonly retries = new Set<Client>()
  private readonly input: InputMemory
  private readonly limits: Limits
  private tickedAt: number

  constructor(
    private readonly context: ServerContext,
    private readonly notifications: Notifications,
  ) {
    this.limits = context.parts.limits
    this.input = new InputMemory(this.limits, this.queues.get('input')!)
    this.tickedAt = context.now()
  }

  /** Whether any connection is queued for a cause. */
  isAwaited(cause: Cause): boolean {
    return this.queued > 0 && this.queues.get(cause)!.size > 0
  }

  /** Begins, changes or ends a wait. A connection keeps its place if the cause is the same. */
  setWait(connection: Client, cause: Cause | undefined): void {
    if (cause === connection.awaits) return
    this.step(connection, 'PROCEED')
    if (cause === undefined) return
    connection.flow.beginWait(machine.initial, cause, this.context.now())
    this.step(connection, 'WAIT')
  }

  step(connection: Client, type: FlowEvent['type']): void {
    const { flow } = connection
    if (flow.wait !== undefined) flow.stepWait(machine, this, { type, connection })
  }

  /**
   * Pauses or resumes a socket, after the connection's input or state has changed.
   * @param hasServed whether one of its requests was just served
   */
  regulate(connection: Client, hasServed = false): void {
    if (hasServed) connection.flow.frameServed()
    if (hasServed && !connection.input.isReading) connection.flow.heard()
    const hasMemory = this.input.mayRead(connection, hasServed)
    if (hasMemory && !connection.isOpening && !connection.input.isAwaitingSasl) connection.input.resume()
    else connection.input.pause()
    if (!hasMemory && connection.input.backlog === undefined) this.setWait(connection, 'input')
    else if (connection.awaits === 'input') this.setWait(connection, undefined)
  }

  /** Continues with the requests that have waited for the handshake or for SASL, and resumes the paused socket. */
  resumeRequests(connection: Client): void {
    connection.flow.progressed()
    this.step(connection, 'ANSWERED')
    this.regulate(connection, /* hasServed */ true)
  }

  /** A connection's waiting requests are tried now, so they need no retry. */
  cancelRetry(connection: Client): void {
    this.retries.delete(connection)
  }

  /** Resumes the incomplete frames that have memory now. */
  resumeInput(): void {
    if (!this.isAwaited('input')) return
    for (const connection of this.input.grant()) {
      connection.flow.heard() // the server's pause doesn't count as the client's silence
      this.regulate(connection)
    }
  }

  /** Drops the input of a connection that takes no more requests. */
  forget(connection: Client): void {
    connection.input.discard()
    this.setWait(connection, undefined)
    this.regulate(connection)
    assert(connection.flow.inputBytes === 0, 'WIRE-84', 'a connection without input holds no input memory')
  }

  /** Records that a full socket has drained, which is the only sign that its client reads. */
  hasRead({ awaits, flow }: Client): void {
    flow.heard()
    if (awaits === 'client') flow.progressed()
  }

  tick(connections: Iterable<Client>): void {
    // A longer interval was a pause of this process, which counts against no client.
    const elapsed = Math.min(this.context.now() - this.tickedAt, this.limits.stallMs / 2)
    this.tickedAt = this.context.now()
    const waiting: Client[] = []
    for (const connection of connections) {
      this.observe(connection, elapsed)
      if (connection.awaits !== undefined) waiting.push(connection)
    }
    this.input.tick()
    // The fewest evictions free the memory if the largest holders come first.
    for (const connection of waiting.sort((a, b) => b.output.unsent - a.output.unsent))
      this.step(connection, 'TICK')
  }

  /**
   * Advances a connection's durations. It also starts the waits that block no further request, such as a slow commit. Finding
   * those on the timer saves each ordinary write a step of the machine.
   */
  private observe(connection: Client, elapsed: number): void {
    const { flow, input } = connection
    if (connection.isEnding && connection.input.bytes > 0) this.forget(connection)
    if (connection.input.backlog !== undefined) this.regulate(connection)
    const cause = findCause(connection)
    const wasIdle = flow.idleMs > 0
    // A commit counts as a wait only if a second tick finds it without progress.
    const isFreshCommit = cause === 'commit' && !wasIdle && connection.input.backlog === undefined
    this.setWait(connection, isFreshCommit ? undefined : cause)
    if (cause === undefined) return flow.reset()
    // The buffers of kernels and relays hold megabytes, so a steady reader's socket may not drain for a long time.
    if (connection.output.isBlocked && !wasIdle) flow.allowReading(this.limits.maxWaitMs)
    flow.waited(elapsed)
    if (input.isReading && flow.inputBytes > 0 && input.backlog === undefined) flow.spentOnFrame(elapsed)
    // The server can't see pings on a socket that it has paused. Without this touch, a live client's session could expire.
    if (!input.isReading && connection.isConnected && flow.silentMs <= this.limits.pauseGraceMs)
      this.context.touch(connection) // WIRE-86
  }

  // --- guards ---

  needsClient({ connection }: FlowEvent): boolean {
    return connection.awaits === 'client'
  }

  needsCommit({ connection }: FlowEvent): boolean {
    return connection.awaits === 'commit'
  }

  needsTimeSlice({ connection }: FlowEvent): boolean {
    return connection.awaits === 'timeSlice'
  }

  hasBacklog({ connection }: FlowEvent): boolean {
    return connection.input.backlog !== undefined
  }

  /** The client may be reading, but stays behind its watch notifications, whose memory others need. */
  lagsBehindEvents({ connection }: FlowEvent): boolean {
    return (
      Math.min(connection.output.queue?.eventBytes ?? 0, connection.output.unsent) > this.limits.shortReply &&
      this.waitedMs(connection) > this.limits.stallMs &&
      this.findContended(connection) === 'replies'
    )
  }

  /** A slow sender of an incomplete request must yield its memory to fast ones. If it has stalled, it must yield to any. */
  sendsTooSlowly({ connection }: FlowEvent): boolean {
    const { flow, input } = connection
    const hasStalled = input.isReading && flow.silentMs > this.limits.stallMs
    return (
      input.backlog === undefined &&
      this.input.isSlow(connection) &&
      this.input.isNeededBy(hasStalled ? 'any' : 'fast')
    )
  }

  /**
   * SESSION-57: the server touches a session while its socket is paused or its backlog is served. Without this timeout, that
   * would keep a dead client's session alive.
   */
  isSilentTooLong({ connection }: FlowEvent): boolean {
    const { awaits, flow, input, isConnected, session } = connection
    const isKeptAlive = !input.isReading || (input.backlog !== undefined && awaits !== 'client')
    return isConnected && isKeptAlive && flow.silentMs > session.timeout + this.limits.silenceMs
  }

  /** A wait for readers has no timeout, unless others need this connection's memory. */
  makesNoProgress({ connection }: FlowEvent): boolean {
    return (
      connection.flow.idleMs > Math.max(this.limits.maxWaitMs, connection.session.timeout) &&
      (!pacedByClients.has(connection.awaits!) || this.findContended(connection) !== undefined)
    )
  }

  becomesLong({ connection }: FlowEvent): boolean {
    return !connection.flow.wait!.isLogged && this.waitedMs(connection) > this.limits.stallMs
  }

  // --- actions ---

  enqueue({ connection }: FlowEvent): void {
    this.queues.get(connection.awaits!)!.add(connection)
    this.queued++
  }

  dequeue({ connection }: FlowEvent): void {
    const wasQueued = this.queues.get(connection.awaits!)!.delete(connection)
    assert(wasQueued, 'WIRE-92', 'a connection leaves only a queue that it has joined')
    this.queued--
  }

  retry({ connection }: FlowEvent): void {
    this.retries.add(connection)
  }

  logCause({ connection }: FlowEvent): void {
    const { logFields, awaits: cause, flow } = connection
    flow.waitLogged()
    const message = `connection has waited ${this.waitedMs(connection)} ms for ${describe(cause!)}`
    this.context.info(`waits for ${cause}`, { ...logFields, cause }, message)
  }

  recordWait({ connection }: FlowEvent): void {
    this.context.metrics.waits.of(connection.awaits!).add(this.waitedMs(connection))
    this.retries.delete(connection)
    connection.flow.endWait()
  }

  evictReader({ connection }: FlowEvent): void {
    const output =
      connection.input.word === ''
        ? `${connection.output.unsent} bytes`
        : `the answer to ${connection.input.word}`
    this.evict(
      connection,
      this.findContended(connection)!,
      `its client has ${output} left to read, and other clients need that memory`,
    )
  }

  evictSender({ connection }: FlowEvent): void {
    const sent = `${connection.input.bytes} bytes of a request in ${connection.flow.frameMs} ms`
    this.evict(connection, 'input', `its client has sent only ${sent}, and other clients need that memory`)
  }

  evictSilent({ connection }: FlowEvent): void {
    this.evict(
      connection,
      'silenceMs',
      `its requests wait, and its client has not been heard for ${connection.flow.silentMs} ms`,
    )
  }

  evictOverdue(event: FlowEvent): void {
    const { connection } = event
    if (connection.output.isBlocked && this.findContended(connection) !== undefined)
      return this.evictReader(event)
    this.evict(connection, 'maxWaitMs', `it has waited ${connection.flow.idleMs} ms without progress`)
  }

  private evict(connection: Client, limit: keyof Limits, why: string): void {
    this.context.evict(connection, limit, why)
    this.context.output.drop(connection)
    this.forget(connection)
  }

  /** A limit that other connections wait for, and of which this reader holds a part. */
  private findContended({ awaits, flow, input, output }: Client): keyof Limits | undefined {
    const othersAwait = (cause: Cause) => this.queues.get(cause)!.size > (awaits === cause ? 1 : 0)
    if (input.word !== '') return othersAwait('listings') ? 'listings' : undefined
    if (othersAwait('hugeReply') && output.queue?.hasHugeReply === true) return 'hugeReply'
    const isOutputAwaited = othersAwait('replies') || this.notifications.isBlocked
    if (isOutputAwaited && output.unsent > 0 && this.context.output.bytes >= this.limits.replies)
      return 'replies'
    return flow.inputBytes > 0 && this.input.isNeededBy('any') ? 'input' : undefined
  }

  private waitedMs({ flow }: Client): number {
    return this.context.now() - flow.wait!.since
  }
}

/** What a connection waits for now. If it has a backlog or is in a queue, the cause is already recorded. */
function findCause(connection: Client): Cause | undefined {
  if (connection.input.backlog !== undefined || connection.isQueued) return connection.awaits
  if (connection.output.isBlocked || connection.output.queue !== undefined || connection.flow.inputBytes > 0)
    return 'client'
  const isInProgress =
    connection.session.outstanding > 0 || connection.isOpening || connection.input.isAwaitingSasl
  return isInProgress && !connection.isOver ? 'commit' : undefined
}

function describe(cause: Cause): string {
  if (cause === 'client') return 'its client to read or send'
  if (cause === 'commit') return 'a commit, or another answer of the leader or of SASL'
  return cause === 'timeSlice' ? 'a time slice' : `capacity (limit "${cause}")`
}
