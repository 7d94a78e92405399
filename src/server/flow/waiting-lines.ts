/** The connections whose next request waits, in one line for each reason. The first of a line is served first. */
import type { Wait } from '../connection/connection.js'
import type { Client } from '../pipeline/session-order.js'

export class WaitingLines {
  /** Connections in all lines. A connection that waits for an event of its own is in none. */
  size = 0
  readonly lines = new Map<Wait, Set<Client>>(
    (['requests', 'throttle', 'hugeReply', 'replies', 'woken', 'turn'] as const).map((wait) => [
      wait,
      new Set(),
    ]),
  )

  has(wait: Wait): boolean {
    return this.size > 0 && this.lines.get(wait)!.size > 0
  }

  /** Whether a request must join a line that has room. It needn't if it has waited for memory, or it could change lines for ever. */
  overtakes({ awaits }: Client, wait: Wait): boolean {
    return this.has(wait) && awaits !== 'requests' && awaits !== 'replies' && awaits !== 'hugeReply'
  }

  /** Moves a connection to the end of a line. It keeps its place if the reason is the same. */
  set(connection: Client, wait: Wait | undefined): void {
    const { awaits } = connection
    if (wait === awaits) return
    if (awaits !== undefined && this.lines.get(awaits)?.delete(connection) === true) this.size--
    if (wait !== undefined && this.lines.get(wait)?.add(connection) !== undefined) this.size++
    connection.awaits = wait
  }

  /** If a connection waits for this reason, it is served after the current input. */
  wake(connection: Client, wait: Wait): void {
    if (connection.awaits === wait) this.set(connection, 'woken')
  }
}
