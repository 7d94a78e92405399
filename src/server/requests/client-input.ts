/** Splits a connection's bytes into a four-letter word, or into frames. Frames that arrive while reading is paused wait in the backlog. */
import { OpCode } from '../../../spec/vocabulary/index.js'
import { FrameError, FrameSplitter, MarshallingError } from '../../core/wire/index.js'
import { detectNonClient } from '../../core/wire/foreign-protocol.js'
import type { ClientSessions } from './client-sessions.js'
import type { Client } from '../pipeline/session-order.js'
import type { ServerContext, ServerParts } from '../server-context.js'
import { ThrottleError } from '../throttle.js'
import { wordOf } from '../four-letter/commands.js'

import type { RequestDispatch } from './request-dispatch.js'

export class ClientInput {
  private readonly parts: ServerParts
  private isStopped = false

  constructor(
    private readonly context: ServerContext,
    private readonly clientSessions: ClientSessions,
    private readonly requests: RequestDispatch,
  ) {
    this.parts = context.parts
  }

  /** Ignores all further requests. */
  stop(): void {
    this.isStopped = true
  }

  receive(connection: Client, bytes: Buffer): void {
    if (connection.isAwaitingHandshake) connection.heardAt = this.context.now() // WIRE-19
    const rest = connection.splitter === undefined ? this.greet(connection, bytes) : bytes
    if (rest !== undefined) this.feed(connection, rest)
  }

  /** Processes the frames in the backlog, until the connection pauses again. */
  resume(connection: Client): void {
    const { backlog } = connection
    if (backlog.length === 0) return
    let done = 0
    try {
      while (done < backlog.length && connection.canTake && !connection.isLeaving && !this.isStopped) {
        if (this.stalls(connection)) break
        const { frame, since } = backlog[done++]!
        if (!this.waitedTooLong(connection, frame, since)) this.frame(connection, frame, 0, frame.length)
      }
    } catch (error) {
      this.fail(connection, error)
    }
    backlog.splice(0, done)
  }

  /** Decides by the first four bytes between a four-letter word and frames. @returns the bytes of frames */
  private greet(connection: Client, bytes: Buffer): Buffer | undefined {
    const head = connection.head === undefined ? bytes : Buffer.concat([connection.head, bytes])
    connection.head = head
    if (head.length < 4) return undefined
    const word = wordOf(head.readInt32BE(0))
    if (word === undefined) {
      const { juteMaxBuffer } = this.parts.config
      const mismatch = detectNonClient(head, juteMaxBuffer)
      if (mismatch !== undefined) return this.close(connection, mismatch)
      connection.head = undefined
      connection.splitter = new FrameSplitter(juteMaxBuffer)
      return head
    }
    connection.word = word
    this.context.received(connection)
    connection.step({ type: 'WORD' })
    return undefined
  }

  private feed(connection: Client, bytes: Buffer): void {
    const splitter = connection.splitter!
    let isTouched = !connection.isConnected
    try {
      splitter.push(bytes)
      while (!connection.isEnding && !connection.isLeaving && !this.isStopped && splitter.next()) {
        const { bytes: chunk, start, end } = splitter
        // A request keeps its session alive. After the session's end it is skipped, so that later bytes still begin at a frame.
        if (!isTouched && touches(chunk, start, end)) {
          if (!this.touch(connection)) continue
          isTouched = true
        }
        if (connection.backlog.length > 0 || !connection.canTake || this.stalls(connection)) {
          const frame = Buffer.from(chunk.subarray(start, end))
          connection.backlog.push({ frame, since: this.context.now() })
        } else this.frame(connection, chunk, start, end)
      }
    } catch (error) {
      this.fail(connection, error)
    }
  }

  private touch(connection: Client): boolean {
    return this.parts.sessions.touch(connection.sessionId, connection.timeout, this.context.now()) // SERVICE-14, SESSION-25
  }

  /** WIRE-80: whether a client's next request has to wait for those of all clients. */
  private stalls(connection: Client): boolean {
    if (!connection.isConnected || !this.context.throttle.stalls(connection)) return false
    this.context.metrics.throttleWaits.value++
    return true
  }

  /** WIRE-80: refuses a request that has waited too long. */
  private waitedTooLong(connection: Client, frame: Buffer, since: number): boolean {
    const { config } = this.parts
    const { metrics } = this.context
    const waited = this.context.now() - since
    if (config.requestThrottleMaxRequests === 0 || !connection.isConnected || waited === 0) return false
    metrics.throttleTimes.add(waited)
    if (config.requestStaleLatencyCheck && config.requestThrottleDropStale && waited > connection.timeout) {
      metrics.staleDropped.value++
      throw new ThrottleError(`a request has waited for ${waited} ms, longer than its session's timeout`)
    }
    if (config.throttledOpWaitTime === 0 || waited <= config.throttledOpWaitTime) return false
    if (!this.requests.rejectThrottled(connection, frame)) return false
    metrics.throttled.value++
    return true
  }

  private frame(connection: Client, bytes: Buffer, start: number, end: number): void {
    this.context.received(connection)
    if (this.context.throttle.isTooLarge(end - start)) {
      this.context.metrics.largeRejected.value++
      throw new ThrottleError(`a request of ${end - start} bytes exceeds largeRequestMaxBytes`) // WIRE-82
    }
    if (connection.isConnected) this.requests.dispatch(connection, bytes, start, end)
    else this.clientSessions.connect(connection, bytes, start, end)
    this.context.outlet.sendMuch(connection)
  }

  /** An invalid message closes the connection. So does an internal error, which is logged. */
  private fail(connection: Client, error: unknown): void {
    // WIRE-16, WIRE-40, WIRE-43, WIRE-44, SERVICE-16
    if (![MarshallingError, FrameError, ThrottleError].some((kind) => error instanceof kind)) {
      this.context.metrics.errors.value++
      this.parts.logger.error({ peer: connection.peer, err: error }, 'request failed; connection closed')
    }
    const fault = error instanceof Error ? error.message : String(error)
    this.close(
      connection,
      connection.hasGreeted ? fault : `its first frame is no client's greeting: ${fault}`,
    )
  }

  private close(connection: Client, fault: string): undefined {
    connection.fault = fault
    connection.step({ type: 'BAD_INPUT' })
  }
}

/** SESSION-25: whether a frame touches its session: all but `auth` and `sasl`. */
function touches(bytes: Buffer, start: number, end: number): boolean {
  if (end - start < 8) return false
  const type = bytes.readInt32BE(start + 4)
  return type !== OpCode.auth && type !== OpCode.sasl
}
