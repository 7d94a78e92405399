/**
 * Decides whether the server has the memory for a connection's next request, or what that request waits for (WIRE-80, WIRE-81,
 * WIRE-84).
 *
 * A request's "weight" is the estimated memory that it holds until it is answered, in bytes. Each limit of `limits.ts` that can
 * block a request has a queue of connections, and its name is the `Cause` of their wait.
 *
 * A connection is "light" while it has little in progress, and "heavy" otherwise. Heavy ones share `limits.requests`, and
 * light ones have a reserve of the same size. `order.isClear` means that the session has no unanswered request.
 * `connection.output.queue` exists while output waits for the client.
 */
import { OpCode } from '../../../spec/vocabulary/index.js'
import type { Frame } from '../connection/backlog.js'
import type { Cause } from '../connection/flow-state.js'
import type { WordAnswers } from '../four-letter/word-answers.js'
import { entryOverhead, type Limits } from '../limits.js'
import type { Client } from '../pipeline/session-order.js'
import type { Notifications } from '../requests/notifications.js'
import { Kind, kindOf, readsList } from '../requests/request-kinds.js'
import type { ServerContext } from '../server-context.js'
import type { FlowControl } from './flow-control.js'
import { ReplySizes } from './reply-size.js'

/** A request is admitted with its weight, or it has to wait. */
type Decision = { readonly weight: number } | { readonly waitsFor: Cause }

export class Admission {
  private readonly limits: Limits
  private readonly sizes: ReplySizes

  constructor(
    private readonly context: ServerContext,
    private readonly notifications: Notifications,
    private readonly words: WordAnswers,
    private readonly flow: FlowControl,
  ) {
    this.limits = context.parts.limits
    this.sizes = new ReplySizes(context.parts.state.tree)
  }

  /** Whether a connection at the head of a queue may be admitted now. */
  hasCapacity(connection: Client, cause: Cause): boolean {
    const { limits } = this
    const { output, throttle } = this.context
    switch (cause) {
      case 'throttle':
        return !throttle.isFull && !throttle.hasTooMany
      case 'requests':
        // `throttle` sums the weights in progress. Twice the limit is the heavy budget and the reserve together.
        if (throttle.heavyBytes >= limits.requests || throttle.bytes >= 2 * limits.requests) return false
        // Writes also wait while pending notifications fill half of their limit. That wait ends after `stallMs`, because the
        // writes of light connections could keep the limit filled for ever.
        return 2 * this.notifications.bytes < limits.changes || connection.flow.idleMs > limits.stallMs
      case 'listings':
        // Long answers to four-letter words that are being sent.
        return this.words.size < limits.listings
      case 'replies':
        return output.bytes < limits.replies
      case 'hugeReply':
        return output.hugeBytes === 0
      default:
        // A wait for a time slice needs no memory. The remaining causes are not decided here.
        return cause === 'timeSlice'
    }
  }

  /** Decides about one request. It first sends the connection its queued notifications, which must precede the reply. */
  admit(connection: Client, type: number, frame: Frame, isQueueHead: boolean): Decision {
    if (connection.isAwaitingHandshake) return { weight: 0 }
    // Requests wait until the session is established and SASL has finished.
    if (!connection.isConnected || connection.input.isAwaitingSasl) return { waitsFor: 'commit' } // SESSION-17, WIRE-24, AUTHENTICATION-22
    this.notifications.catchUp(connection, /* mayStop */ true)
    if (connection.output.queue !== undefined) return { waitsFor: 'client' } // WIRE-81
    const { throttle } = this.context
    // `isFull` stops all connections. `hasTooMany` (`globalOutstandingLimit`) stops only those with a request in progress.
    if (throttle.isFull || (throttle.hasTooMany && connection.session.outstanding > 0))
      return { waitsFor: 'throttle' } // WIRE-80
    const weight = entryOverhead + frame.end - frame.start
    const kind = kindOf(type)
    // A write carries the connection's identities to the leader, so they add to its weight.
    if (kind === Kind.write || type === OpCode.sync)
      return this.admitKept(connection, weight + connection.credentials.bytes, isQueueHead)
    if (kind === Kind.read) return this.admitRead(connection, type, frame, weight, isQueueHead)
    return connection.session.order!.isClear ? { weight } : this.admitKept(connection, weight, isQueueHead)
  }

  /** Whether a read would be answered at once, however long its reply is. */
  admitsAnyRead(connection: Client, isQueueHead: boolean): boolean {
    return (
      connection.session.order!.isClear &&
      !this.mustWait(connection, 'replies', isQueueHead) &&
      !this.mustWait(connection, 'hugeReply', isQueueHead)
    )
  }

  private admitRead(
    connection: Client,
    type: number,
    frame: Frame,
    weight: number,
    isQueueHead: boolean,
  ): Decision {
    const { limits } = this
    const { isClear } = connection.session.order!
    if (this.admitsAnyRead(connection, isQueueHead)) return { weight }
    const reply = this.sizes.estimate(connection, type, frame)
    // A read behind a write is answered at that write's commit, without another check. So its reply is reserved now, with a
    // margin because the write may lengthen a list.
    const expected = weight + reply + (readsList(type) ? limits.shortReply / 2 : 0)
    if (!isClear && connection.session.outstandingBytes + expected > limits.connectionOutput)
      return { waitsFor: 'commit' }
    if (reply > limits.hugeReply && this.mustWait(connection, 'hugeReply', isQueueHead))
      return { waitsFor: 'hugeReply' }
    if (
      reply > limits.shortReply &&
      this.mustWait(connection, 'replies', isQueueHead) &&
      !this.mayPass(connection, frame, reply)
    )
      return { waitsFor: 'replies' }
    return isClear ? { weight } : this.admitKept(connection, expected, isQueueHead)
  }

  /**
   * WIRE-92: whether a read may overtake the queue for `replies`. A client that reads one znode at a time, and whose socket isn't
   * full (`isBlocked`), shouldn't wait for slow readers.
   */
  private mayPass({ input, output }: Client, { bytes, end }: Frame, reply: number): boolean {
    const { frame: maxFrameBytes, replies, notifications } = this.limits
    // The frame ends its buffer, and the backlog holds no other buffer.
    const isOnlyRequest = end === bytes.length && (input.backlog?.bytes ?? 0) <= bytes.length + entryOverhead
    // Both limits are levels of unsent output. Overtaking may use half of the gap between them, which leaves the rest to
    // notifications.
    return (
      isOnlyRequest &&
      !output.isBlocked &&
      reply <= maxFrameBytes &&
      this.context.output.bytes + reply < (replies + notifications) / 2
    )
  }

  /**
   * WIRE-92: admits a request that stays in memory until a commit. Light and heavy connections each have a budget of
   * `limits.requests`, so neither kind can starve the other.
   */
  private admitKept(connection: Client, weight: number, isQueueHead: boolean): Decision {
    const { requests } = this.limits
    const { bytes, heavyBytes, maxLightBytes } = this.context.throttle
    const isLight = connection.session.outstandingBytes + weight <= maxLightBytes
    // All that the heavy budget doesn't cover counts against the reserve, even bytes by which heavy connections overshoot.
    const usedReserve = bytes - Math.min(heavyBytes, requests)
    if (isLight && usedReserve + weight <= requests) return { weight }
    return this.mustWait(connection, 'requests', isQueueHead) ? { waitsFor: 'requests' } : { weight }
  }

  /**
   * Whether a limit is reached, or other connections are already queued for it.
   * @param isQueueHead the request is served from the head of a queue. It may need two limits. If it had to go to the back of
   * the second one's queue, it would lose its turn in the first, and so on for ever. So it needs only free capacity
   */
  mustWait(connection: Client, cause: Cause, isQueueHead: boolean): boolean {
    return !this.hasCapacity(connection, cause) || (this.flow.isAwaited(cause) && !isQueueHead)
  }
}
