/**
 * Decides which connections are read (WIRE-84). Each may hold a little input. For a long frame, or to read ahead, it needs a share of
 * the memory that all have together.
 */
import type { Limits } from '../limits.js'
import type { Client } from '../pipeline/session-order.js'
import type { ServerContext } from '../server-context.js'

interface Share {
  readonly bytes: number
  /** The connection's input at its last progress, and the time of that. */
  received: number
  progressAt: number
}

export class ReadControl {
  /** The sum of all shares. */
  private bytes = 0
  private readonly shares = new Map<Client, Share>()
  /** Connections with the start of a long frame and no share, oldest first. */
  private readonly line = new Set<Client>()
  private readonly limits: Limits

  constructor(private readonly context: ServerContext) {
    this.limits = context.parts.limits
  }

  /** Pauses or resumes a connection, after its input or its state has changed. @param hasServed whether a frame has left it */
  update(connection: Client, hasServed: boolean): void {
    if (this.shares.size > 0 && hasServed && connection.backlog === undefined) this.release(connection)
    connection.gate.set(this.mayRead(connection))
  }

  /** The connection needs no share, or has to wait in line for its next one. */
  release(connection: Client): void {
    this.line.delete(connection)
    this.bytes -= this.shares.get(connection)?.bytes ?? 0
    this.shares.delete(connection)
    for (const next of this.line) {
      if (!this.grant(next, next.splitter!.announced, this.limits.input)) return
      this.line.delete(next)
      next.gate.set(true)
    }
  }

  /** Closes the connections that make no progress with their share, if others wait for one. */
  evictStalled(now: number): void {
    const { context, limits } = this
    for (const [connection, share] of this.shares) {
      const received = inputOf(connection)
      if (connection.isHeldByServer || Math.abs(received - share.received) >= limits.connectionInput)
        Object.assign(share, { received, progressAt: now })
      const progressAt = Math.max(share.progressAt, connection.queue?.progressAt ?? 0)
      if (this.line.size === 0 || now - progressAt <= limits.stallMs) continue
      context.evict(
        connection,
        `its client has stalled after ${received} bytes of requests, and other clients need that memory (limit "input": ${limits.input} bytes)`,
      )
    }
  }

  private mayRead(connection: Client): boolean {
    const { limits } = this
    if (connection.isOpening || connection.isProving) return false
    const input = inputOf(connection)
    if (connection.backlog !== undefined) {
      // WIRE-86: only its pings show that a slow client lives. Half of the memory stays free for long frames.
      if (connection.awaits !== 'client' || input > limits.readAhead) return false
      return input <= limits.connectionInput || this.grant(connection, input, limits.input / 2)
    }
    if (input <= limits.connectionInput || this.shares.has(connection)) return true
    if (this.line.size === 0 && this.grant(connection, connection.splitter!.announced, limits.input))
      return true
    this.line.add(connection)
    return false
  }

  private grant(connection: Client, bytes: number, limit: number): boolean {
    const more = bytes - (this.shares.get(connection)?.bytes ?? 0)
    if (more > 0 && this.bytes + more > limit) return false
    this.bytes += more
    this.shares.set(connection, { bytes, received: inputOf(connection), progressAt: this.context.now() })
    return true
  }
}

function inputOf({ backlog, splitter }: Client): number {
  return (backlog?.bytes ?? 0) + (splitter?.buffered ?? 0)
}
