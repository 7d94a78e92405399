/**
 * Runs `flow-machine.ts` for all connections: keeps their queues, pauses their sockets, and measures their timeouts
 * (WIRE-86, WIRE-92). The machine describes one wait: WAIT begins it, TICK checks its timeouts, and PROCEED ends it. It
 * calls the guards and actions at the end of this class.
 *
 * A connection waits for its client, a commit, a time slice, or a limit of the server; `awaits` is that cause. Requests
 * that can't be served collect in its `backlog`, and its `gate` pauses the socket when that is full. To "evict" a
 * connection is to close it without its pending output. Its session stays open.
 *
 * Each connection's `flow` has four durations, which `tick` advances:
 * - `idleMs`: without progress.
 * - `silentMs`: without a sign of the client's life. `flow.heard()` resets it.
 * - `readingMs`: left to read the output that has filled its socket. That time is no silence.
 * - `frameMs`: spent on receiving an incomplete request.
 */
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
    connection.flow.wait = { state: machine.initial, cause, since: this.context.now(), isLogged: false }
    this.step(connection, 'WAIT')
  }

  step(connection: Client, type: FlowEvent['type']): void {
    const { wait } = connection.flow
    if (wait !== undefined) wait.state = machine.step(wait.state, this, { type, connection })
  }

  /**
   * Pauses or resumes a socket, after the connection's input or state has changed.
   * @param hasServed whether one of its requests was just served
   */
  regulate(connection: Client, hasServed = false): void {
    if (hasServed) connection.flow.frameMs = 0
    if (hasServed && !connection.gate.isOpen) connection.flow.heard()
    const hasMemory = this.input.mayRead(connection, hasServed)
    connection.gate.set(hasMemory && !connection.isOpening && !connection.isAwaitingSasl)
    if (!hasMemory && connection.backlog === undefined) this.setWait(connection, 'input')
    else if (connection.awaits === 'input') this.setWait(connection, undefined)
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
    connection.backlog = undefined
    connection.splitter?.clear()
    this.setWait(connection, undefined)
    this.regulate(connection)
  }

  /** Records that a full socket has drained, which is the only sign that its client reads. */
  hasRead({ awaits, flow }: Client): void {
    flow.heard()
    if (awaits === 'client') flow.idleMs = 0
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
    for (const connection of waiting.sort((a, b) => b.unsent - a.unsent)) this.step(connection, 'TICK')
  }

  /**
   * Advances a connection's durations. It also starts the waits that block no further request, such as a slow commit. Finding
   * those on the timer saves each ordinary write a step of the machine.
   */
  private observe(connection: Client, elapsed: number): void {
    const { flow, gate } = connection
    if (connection.isEnding && connection.input > 0) this.forget(connection)
    if (connection.backlog !== undefined) this.regulate(connection)
    const cause = findCause(connection)
    const wasIdle = flow.idleMs > 0
    // A commit counts as a wait only if a second tick finds it without progress.
    const isFreshCommit = cause === 'commit' && !wasIdle && connection.backlog === undefined
    this.setWait(connection, isFreshCommit ? undefined : cause)
    if (cause === undefined) return flow.reset()
    flow.idleMs += elapsed
    // The buffers of kernels and relays hold megabytes, so a steady reader's socket may not drain for a long time.
    if (connection.isBlocked && !wasIdle) flow.readingMs = this.limits.maxWaitMs
    if (flow.readingMs > 0) flow.readingMs -= elapsed
    else flow.silentMs += elapsed
    if (gate.isOpen && flow.inputBytes > 0 && connection.backlog === undefined) flow.frameMs += elapsed
    // The server can't see pings on a socket that it has paused. Without this touch, a live client's session could expire.
    if (!gate.isOpen && connection.isConnected && flow.silentMs <= this.limits.pauseGraceMs)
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
    return connection.backlog !== undefined
  }

  /** The client may be reading, but stays behind its watch notifications, whose memory others need. */
  lagsBehindEvents({ connection }: FlowEvent): boolean {
    return (
      Math.min(connection.queue?.eventBytes ?? 0, connection.unsent) > this.limits.shortReply &&
      this.waitedMs(connection) > this.limits.stallMs &&
      this.findContended(connection) === 'replies'
    )
  }

  /** A slow sender of an incomplete request must yield its memory to fast ones. If it has stalled, it must yield to any. */
  sendsTooSlowly({ connection }: FlowEvent): boolean {
    const { backlog, flow, gate } = connection
    const hasStalled = gate.isOpen && flow.silentMs > this.limits.stallMs
    return (
      backlog === undefined &&
      this.input.isSlow(connection) &&
      this.input.isNeededBy(hasStalled ? 'any' : 'fast')
    )
  }

  /**
   * SESSION-57: the server touches a session while its socket is paused or its backlog is served. Without this timeout, that
   * would keep a dead client's session alive.
   */
  isSilentTooLong({ connection }: FlowEvent): boolean {
    const { awaits, backlog, flow, gate, isConnected, timeout } = connection
    const isKeptAlive = !gate.isOpen || (backlog !== undefined && awaits !== 'client')
    return isConnected && isKeptAlive && flow.silentMs > timeout + this.limits.silenceMs
  }

  /** A wait for readers has no timeout, unless others need this connection's memory. */
  makesNoProgress({ connection }: FlowEvent): boolean {
    return (
      connection.flow.idleMs > Math.max(this.limits.maxWaitMs, connection.timeout) &&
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
    this.queues.get(connection.awaits!)!.delete(connection)
    this.queued--
  }

  retry({ connection }: FlowEvent): void {
    this.retries.add(connection)
  }

  logCause({ connection }: FlowEvent): void {
    const { logFields, awaits: cause, flow } = connection
    flow.wait!.isLogged = true
    const message = `connection has waited ${this.waitedMs(connection)} ms for ${describe(cause!)}`
    this.context.info(`waits for ${cause}`, { ...logFields, cause }, message)
  }

  recordWait({ connection }: FlowEvent): void {
    this.context.metrics.waits.of(connection.awaits!).add(this.waitedMs(connection))
    this.retries.delete(connection)
    connection.flow.wait = undefined
  }

  evictReader({ connection }: FlowEvent): void {
    const output = connection.word === '' ? `${connection.unsent} bytes` : `the answer to ${connection.word}`
    this.evict(
      connection,
      this.findContended(connection)!,
      `its client has ${output} left to read, and other clients need that memory`,
    )
  }

  evictSender({ connection }: FlowEvent): void {
    const sent = `${connection.input} bytes of a request in ${connection.flow.frameMs} ms`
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
    if (connection.isBlocked && this.findContended(connection) !== undefined) return this.evictReader(event)
    this.evict(connection, 'maxWaitMs', `it has waited ${connection.flow.idleMs} ms without progress`)
  }

  private evict(connection: Client, limit: keyof Limits, why: string): void {
    this.context.evict(connection, limit, why)
    this.context.output.drop(connection)
    this.forget(connection)
  }

  /** A limit that other connections wait for, and of which this reader holds a part. */
  private findContended({ awaits, flow, queue, unsent, word }: Client): keyof Limits | undefined {
    const othersAwait = (cause: Cause) => this.queues.get(cause)!.size > (awaits === cause ? 1 : 0)
    if (word !== '') return othersAwait('listings') ? 'listings' : undefined
    if (othersAwait('hugeReply') && queue?.hasHugeReply === true) return 'hugeReply'
    const isOutputAwaited = othersAwait('replies') || this.notifications.isBlocked
    if (isOutputAwaited && unsent > 0 && this.context.output.bytes >= this.limits.replies) return 'replies'
    return flow.inputBytes > 0 && this.input.isNeededBy('any') ? 'input' : undefined
  }

  private waitedMs({ flow }: Client): number {
    return this.context.now() - flow.wait!.since
  }
}

/** What a connection waits for now. If it has a backlog or is in a queue, the cause is already recorded. */
function findCause(connection: Client): Cause | undefined {
  if (connection.backlog !== undefined || connection.isQueued) return connection.awaits
  if (connection.isBlocked || connection.queue !== undefined || connection.flow.inputBytes > 0)
    return 'client'
  const isInProgress = connection.outstanding > 0 || connection.isOpening || connection.isAwaitingSasl
  return isInProgress && !connection.isOver ? 'commit' : undefined
}

function describe(cause: Cause): string {
  if (cause === 'client') return 'its client to read or send'
  if (cause === 'commit') return 'a commit, or another answer of the leader or of SASL'
  return cause === 'timeSlice' ? 'a time slice' : `capacity (limit "${cause}")`
}
