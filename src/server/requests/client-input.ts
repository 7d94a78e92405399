/**
 * Splits a connection's bytes into frames (length-prefixed requests) or a four-letter word, and serves them.
 *
 * A request is served if the connection's time slice isn't over, and `Admission` has memory for it. Otherwise it waits in the
 * connection's backlog. All later requests wait behind it, because a session's requests must stay in order.
 *
 * A connection's `splitter` is a cursor: after `next()`, it is itself the current frame. A frame follows its 4-byte length,
 * and starts with 4 bytes each of xid and type. "Hot" requests are `getData` and `exists`.
 */
import { OpCode } from '../../../spec/vocabulary/index.js'
import { AssertionError } from '../../core/assert.js'
import { FrameError, MarshallingError } from '../../core/wire/index.js'
import { detectNonClient } from '../../core/wire/foreign-protocol.js'
import type { Frame } from '../connection/backlog.js'
import type { Cause } from '../connection/flow-state.js'
import type { Admission } from '../flow/admission.js'
import type { FlowControl } from '../flow/flow-control.js'
import { ThrottleError } from '../flow/throttle.js'
import type { TimeSlicer } from '../flow/time-slicer.js'
import { wordOf } from '../four-letter/commands.js'
import { listings } from '../four-letter/listings.js'
import { isHot } from '../pipeline/hot-reads.js'
import type { Client } from '../pipeline/session-order.js'
import type { ServerContext, ServerParts } from '../server-context.js'
import type { ClientSessions } from './client-sessions.js'
import type { Notifications } from './notifications.js'
import type { RequestDispatch } from './request-dispatch.js'
import { readsList } from './request-kinds.js'

/** Reading the clock is costly, so the time slice is checked only after this many short requests, or after one long one. */
const requestsPerClockCheck = 32
const maxShortFrameBytes = 1024

/** Consecutive requests of one connection that are served together: those of one chunk, or of its backlog. */
class Batch {
  /** The work so far, counted in short requests. */
  work = 0
  /** The work at which the clock is read next. */
  nextClockCheck = requestsPerClockCheck
  hasTouchedSession = false
  /** Whether the last request was hot, and no limit would delay another. */
  maySkipAdmission = false

  /**
   * @param isRationed WIRE-85: the server is busy, and serves only a few short requests of each connection
   * @param beginsAtQueueHead the connection is first in a queue for memory
   */
  constructor(
    readonly connection: Client,
    readonly isRationed: boolean,
    private readonly beginsAtQueueHead: boolean,
  ) {}

  /** Only the first request has waited in that queue, so only it may skip those of other limits (`Admission.mustWait`). */
  get isQueueHead(): boolean {
    return this.beginsAtQueueHead && this.work === 0
  }
}

export class ClientInput {
  private readonly parts: ServerParts
  private isStopped = false

  constructor(
    private readonly context: ServerContext,
    private readonly clientSessions: ClientSessions,
    private readonly requests: RequestDispatch,
    private readonly notifications: Notifications,
    private readonly slicer: TimeSlicer,
    private readonly admission: Admission,
    private readonly flow: FlowControl,
  ) {
    this.parts = context.parts
  }

  /** Whether a waiting connection could be served now, if it got a time slice. */
  get needsTimeSlice(): boolean {
    const { queued, queues, retries } = this.flow
    if (queued > 0)
      for (const [cause, queue] of queues)
        if (queue.size > 0 && this.admission.hasCapacity(queue.values().next().value!, cause)) return true
    return retries.size > 0
  }

  /** Whether the clients have used up their time in this iteration of the event loop. */
  private get isBusy(): boolean {
    return this.slicer.usedMs >= this.parts.limits.timeSliceMs
  }

  /** Ignores all further requests. */
  stop(): void {
    this.isStopped = true
  }

  receive(connection: Client, bytes: Buffer): void {
    if (connection.input.word !== '' || connection.input.backlog?.fault !== undefined) return
    if (connection.isAwaitingHandshake) connection.input.restartHandshakeTimeout(this.context.now()) // WIRE-19
    connection.flow.heard()
    this.slicer.begin()
    const rest = connection.input.splitter === undefined ? this.detectProtocol(connection, bytes) : bytes
    if (rest !== undefined) this.feed(connection, rest)
    this.slicer.end()
  }

  /**
   * Serves each queue that has capacity, for one time slice.
   * @param isScheduled true in the time slicer's callback, where connections that ran out of time continue too
   */
  serveWaiting(isScheduled: boolean): void {
    for (const [cause, queue] of this.flow.queues)
      if (isScheduled || (cause !== 'timeSlice' && !this.isBusy)) this.serveQueue(queue, cause)
    if (isScheduled || !this.isBusy) this.serveQueue(this.flow.retries, 'timeSlice')
  }

  private serveQueue(queue: ReadonlySet<Client>, cause: Cause): void {
    if (queue.size === 0) return
    const { admission, slicer } = this
    slicer.begin()
    for (const connection of queue) {
      if (!admission.hasCapacity(connection, cause)) break
      this.flow.cancelRetry(connection)
      this.resume(connection, /* isQueueHead */ cause !== 'timeSlice' && cause !== 'throttle')
      if (!slicer.hasTime()) break
    }
    slicer.end()
  }

  /** Decides by the first four bytes between a four-letter word and frames. @returns the bytes of frames */
  private detectProtocol(connection: Client, bytes: Buffer): Buffer | undefined {
    const head = connection.input.extendHead(bytes)
    if (head.length < 4) return undefined
    const word = wordOf(head.readInt32BE(0))
    if (word === undefined) {
      const { frame } = this.parts.limits
      const mismatch = detectNonClient(head, frame)
      if (mismatch !== undefined) return this.close(connection, mismatch)
      connection.input.beginFrames(frame)
      return head
    }
    connection.input.beginWord(word)
    this.context.received(connection)
    if (this.isBusy) this.flow.setWait(connection, 'timeSlice')
    else this.serveWord(connection, /* isQueueHead */ false)
    return undefined
  }

  private serveWord(connection: Client, isQueueHead: boolean): void {
    const mustWait =
      connection.input.word in listings && this.admission.mustWait(connection, 'listings', isQueueHead)
    this.flow.setWait(connection, mustWait ? 'listings' : undefined)
    if (!mustWait) connection.step({ type: 'WORD' })
  }

  private feed(connection: Client, bytes: Buffer): void {
    const splitter = connection.input.splitter!
    const batch = new Batch(connection, this.isBusy, /* beginsAtQueueHead */ false)
    try {
      splitter.push(bytes)
      while (this.takesRequests(connection) && splitter.next()) {
        if (this.serveHot(batch, splitter.bytes, splitter.start, splitter.end)) continue
        if (connection.input.backlog === undefined && this.serve(batch, splitter, this.context.now()))
          continue
        this.moveToBacklog(batch, bytes)
        break
      }
      // WIRE-86: a client can't ping in the middle of a long frame, so each part of the frame counts as a ping.
      if (splitter.buffered > this.parts.limits.connectionInput) {
        this.touchSession(batch, OpCode.ping)
        if (connection.input.backlog === undefined) connection.flow.progressed()
      }
    } catch (error) {
      this.fail(connection, error)
    }
    this.endBatch(batch)
  }

  /** Moves the splitter's frame and all that follow it to the backlog. Their arrival keeps the session alive (WIRE-86). */
  private moveToBacklog(batch: Batch, chunk: Buffer): void {
    const { connection } = batch
    const splitter = connection.input.splitter!
    const backlog = connection.input.openBacklog()
    const now = this.context.now()
    let [from, to] = [chunk.length, 0]
    try {
      do {
        this.touchSession(batch, typeOf(splitter))
        const { bytes, start, end } = splitter
        // A frame that came in several chunks has a buffer of its own.
        if (bytes !== chunk) backlog.push(bytes.subarray(0, end), now)
        else {
          from = Math.min(from, start - 4)
          to = end
        }
      } while (splitter.next())
    } finally {
      // The frames are copied, so that the backlog holds no more memory than it counts.
      if (from < to) backlog.push(Buffer.from(new Uint8Array(chunk.subarray(from, to)).buffer), now)
    }
  }

  /** Serves the frames in the backlog, until one has to wait. */
  private resume(connection: Client, isQueueHead: boolean): void {
    const { backlog } = connection.input
    const batch = new Batch(connection, /* isRationed */ false, isQueueHead)
    try {
      if (backlog === undefined) this.serveWord(connection, isQueueHead)
      else {
        for (let frame = backlog.first; frame !== undefined; frame = backlog.first) {
          if (!this.takesRequests(connection) || !this.serve(batch, frame, frame.arrived))
            return this.endBatch(batch)
          backlog.shift()
        }
        connection.input.closeBacklog()
        if (backlog.fault !== undefined && this.takesRequests(connection)) throw backlog.fault
      }
    } catch (error) {
      this.fail(connection, error)
    }
    this.endBatch(batch)
  }

  private endBatch({ connection, work }: Batch): void {
    if (this.takesRequests(connection)) this.flow.regulate(connection, work > 0)
    else this.flow.forget(connection)
  }

  private takesRequests({ isEnding, input, output }: Client): boolean {
    return !isEnding && !input.isLeaving && !output.isEvicted && !this.isStopped
  }

  /**
   * The fast path for consecutive `getData` and `exists` requests. They use no memory but their output, so only the first
   * passes admission.
   * @returns false if the frame needs the normal path
   */
  private serveHot(batch: Batch, bytes: Buffer, start: number, end: number): boolean {
    const { connection } = batch
    if (
      !batch.maySkipAdmission ||
      connection.output.queue !== undefined ||
      batch.work >= batch.nextClockCheck
    )
      return false
    if (end - start < 8 || end - start > maxShortFrameBytes || !isHot(bytes.readInt32BE(start + 4)))
      return false
    if (this.context.throttle.isTooLarge(end - start)) return false
    batch.work++
    this.context.received(connection)
    this.requests.dispatch(connection, bytes, start, end, /* weight */ 0)
    return true
  }

  /** @returns true if the frame is consumed (served, rejected or dropped); false if it has to wait */
  private serve(batch: Batch, frame: Frame, arrived: number): boolean {
    const { connection } = batch
    const { bytes, start, end } = frame
    const type = typeOf(frame)
    batch.maySkipAdmission = false
    const isLong =
      end - start > maxShortFrameBytes || readsList(type) || this.notifications.isFarBehind(connection)
    // A long request alone forces a clock check, and never fits a rationed batch.
    const work = isLong ? requestsPerClockCheck + 1 : 1
    if (!this.hasTimeFor(batch, work)) return this.wait(connection, 'timeSlice')
    const decision = this.admission.admit(connection, type, frame, batch.isQueueHead)
    if ('waitsFor' in decision) return this.wait(connection, decision.waitsFor)
    // A ping behind a slow write doesn't end the wait for that write.
    if (connection.input.backlog !== undefined || connection.awaits !== 'commit')
      this.flow.setWait(connection, undefined)
    batch.work += work
    if (!this.touchSession(batch, type)) return true // SESSION-35
    if (this.rejectIfOverdue(connection, frame, arrived)) return true
    this.context.received(connection)
    this.checkLimits(connection, end - start)
    if (connection.isConnected) this.requests.dispatch(connection, bytes, start, end, decision.weight)
    else this.clientSessions.connect(connection, bytes, start, end)
    batch.maySkipAdmission =
      batch.hasTouchedSession &&
      isHot(type) &&
      this.admission.admitsAnyRead(connection, /* isQueueHead */ false)
    return true
  }

  private hasTimeFor(batch: Batch, work: number): boolean {
    if (batch.isRationed) return batch.work + work <= requestsPerClockCheck
    if (batch.work < batch.nextClockCheck) return true
    batch.nextClockCheck = batch.work + requestsPerClockCheck
    return this.slicer.hasTime()
  }

  private wait(connection: Client, cause: Cause): false {
    const { metrics, throttle } = this.context
    if (cause === 'throttle' && throttle.isFull && connection.awaits !== cause) metrics.throttleWaits.value++
    this.flow.setWait(connection, cause)
    return false
  }

  /** Touches the session, once in a batch. @returns false if it has expired or is closing */
  private touchSession(batch: Batch, type: number): boolean {
    const { connection } = batch
    if (batch.hasTouchedSession || !connection.isConnected || !touches(type)) return true
    return (batch.hasTouchedSession = this.context.touch(connection))
  }

  /** WIRE-80: refuses a request that has waited too long. @returns whether it did */
  private rejectIfOverdue(connection: Client, { bytes, start, end }: Frame, since: number): boolean {
    const { config } = this.parts
    const { metrics } = this.context
    const waited = this.context.now() - since
    if (waited === 0 || config.requestThrottleMaxRequests === 0 || !connection.isConnected) return false
    metrics.throttleTimes.add(waited)
    if (
      config.requestStaleLatencyCheck &&
      config.requestThrottleDropStale &&
      waited > connection.session.timeout
    ) {
      metrics.staleDropped.value++
      throw new ThrottleError(`a request has waited for ${waited} ms, longer than its session's timeout`)
    }
    if (config.throttledOpWaitTime === 0 || waited <= config.throttledOpWaitTime) return false
    if (!this.requests.rejectThrottled(connection, bytes.subarray(start, end))) return false
    metrics.throttled.value++
    return true
  }

  private checkLimits({ credentials }: Client, size: number): void {
    const { identityCount, identities } = this.parts.limits
    if (credentials.count > identityCount || credentials.bytes > identities)
      throw new ThrottleError(
        `its client has proved ${credentials.count} identities of ${credentials.bytes} bytes (limit "identities": ${identityCount}, of ${identities} bytes)`,
      ) // WIRE-87
    if (!this.context.throttle.isTooLarge(size)) return
    this.context.metrics.largeRejected.value++
    throw new ThrottleError(`a request of ${size} bytes exceeds largeRequestMaxBytes`) // WIRE-82
  }

  /**
   * An invalid message closes the connection. So does an internal error, which is logged. An invalid length behind waiting
   * frames takes effect only after they are served. A failed assertion stops the whole server.
   */
  private fail(connection: Client, error: unknown): void {
    if (error instanceof AssertionError) throw error
    if (error instanceof FrameError && connection.input.backlog !== undefined) {
      connection.input.backlog.endWith(error)
      return
    }
    // WIRE-16, WIRE-40, WIRE-43, WIRE-44, SERVICE-16
    if (![MarshallingError, FrameError, ThrottleError].some((kind) => error instanceof kind)) {
      this.context.metrics.errors.value++
      this.parts.logger.error({ peer: connection.peer, err: error }, 'request failed; connection closed')
    }
    const fault = error instanceof Error ? error.message : String(error)
    this.close(
      connection,
      connection.session.hasHandshake ? fault : `its first frame is no client's greeting: ${fault}`,
    )
  }

  private close(connection: Client, fault: string): undefined {
    connection.input.reject(fault)
    connection.step({ type: 'BAD_INPUT' })
  }
}

/** A frame that is too short for a type counts as `auth`, which concerns only its connection. */
function typeOf({ bytes, start, end }: Frame): number {
  return end - start < 8 ? OpCode.auth : bytes.readInt32BE(start + 4)
}

/** SESSION-25: whether a request touches its session: all but `auth` and `sasl`. */
function touches(type: number): boolean {
  return type !== OpCode.auth && type !== OpCode.sasl
}
