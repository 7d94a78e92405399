/** Decides whether the server has the memory for a connection's next request, or what that request waits for (WIRE-80, WIRE-81, WIRE-84). */
import { OpCode } from '../../../spec/vocabulary/index.js'
import type { Frame } from '../connection/backlog.js'
import type { Wait } from '../connection/connection.js'
import { entryOverhead, type Limits } from '../limits.js'
import type { Client } from '../pipeline/session-order.js'
import type { Notifications } from '../requests/notifications.js'
import { Kind, kindOf, readsList } from '../requests/request-kinds.js'
import type { ServerContext } from '../server-context.js'
import { ReplySizes } from './reply-size.js'

export class Admission {
  private readonly limits: Limits
  private readonly sizes: ReplySizes

  constructor(
    private readonly context: ServerContext,
    private readonly notifications: Notifications,
  ) {
    this.limits = context.parts.limits
    this.sizes = new ReplySizes(context.parts.state.tree)
  }

  /** Whether the first connection of a line may be admitted now. */
  hasRoom(wait: Wait): boolean {
    const { outlet, throttle } = this.context
    switch (wait) {
      case 'throttle':
        return !throttle.isFull && !throttle.hasTooMany
      // Writes also wait for the notifications of earlier ones, well before the queue of changes is full.
      case 'requests':
        return throttle.bytes < this.limits.requests && 2 * this.notifications.bytes < this.limits.changes
      case 'replies':
        return outlet.bytes < this.limits.replies
      case 'hugeReply':
        return outlet.hugeBytes === 0
      default:
        return true
    }
  }

  /** @returns the weight with which the request is admitted, or what it waits for */
  admit(connection: Client, type: number, frame: Frame): number | Wait {
    if (connection.isAwaitingHandshake) return 0
    if (!connection.isConnected || connection.isProving) return 'session' // SESSION-17, WIRE-24, AUTHENTICATION-22
    this.notifications.catchUp(connection, true)
    if (connection.queue !== undefined) return 'client' // WIRE-81
    const { throttle } = this.context
    if (throttle.isFull || (throttle.hasTooMany && connection.outstanding > 0)) return 'throttle' // WIRE-80
    const weight = entryOverhead + frame.end - frame.start
    const kind = kindOf(type)
    if (kind === Kind.write || type === OpCode.sync)
      return this.admitKept(connection, weight + connection.credentials.bytes)
    if (kind === Kind.read) return this.admitRead(connection, type, frame, weight)
    return connection.order!.isClear ? weight : this.admitKept(connection, weight)
  }

  /** Whether a read would be answered at once, however long its reply is. */
  admitsAnyRead(connection: Client): boolean {
    return (
      connection.order!.isClear &&
      !this.mustWait(connection, 'replies') &&
      !this.mustWait(connection, 'hugeReply')
    )
  }

  private admitRead(connection: Client, type: number, frame: Frame, weight: number): number | Wait {
    const { limits } = this
    const { isClear } = connection.order!
    if (this.admitsAnyRead(connection)) return weight
    const reply = this.sizes.estimate(connection, type, frame)
    // A read behind a write is answered with that write, whether its client reads or not. The write may lengthen a list.
    const expected = weight + reply + (readsList(type) ? limits.shortReply / 2 : 0)
    if (!isClear && connection.outstandingBytes + expected > limits.connectionOutput) return 'writes'
    if (reply > limits.hugeReply && this.mustWait(connection, 'hugeReply')) return 'hugeReply'
    if (reply > limits.shortReply && this.mustWait(connection, 'replies')) return 'replies'
    return isClear ? weight : this.admitKept(connection, expected)
  }

  /** A request that stays in memory. A few short requests of each connection have room beyond the limit, so that a flood doesn't delay them. */
  private admitKept(connection: Client, weight: number): number | Wait {
    const { limits } = this
    const isModest = connection.outstandingBytes + weight <= entryOverhead + limits.connectionInput
    if (isModest && this.context.throttle.bytes < 2 * limits.requests) return weight
    return this.mustWait(connection, 'requests') ? 'requests' : weight
  }

  private mustWait(connection: Client, wait: Wait): boolean {
    return !this.hasRoom(wait) || this.context.waiting.overtakes(connection, wait)
  }
}
