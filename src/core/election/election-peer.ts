/**
 * The state of the election connection to one other server. Only the newest notification is buffered, because it supersedes all
 * earlier ones.
 *
 * `election-connections.ts` dials, and maintains the public fields. Two servers keep only the connection that the larger
 * sid has opened. The smaller one dials only to send its initial message, which is a request to connect back.
 */
import type { Link, PeerAddress } from '../../base/platform/peer-network.js'

export class ElectionPeer {
  link: Link | undefined
  /** Counts the running attempts to connect. They share this object, and give up when they find it cleared or replaced. */
  attempt: { count: number } | undefined
  /** The addresses in the peer's initial message. Its configuration may be newer than this server's (ELECTION-71). */
  announced: readonly PeerAddress[] = []
  /** Whether the last attempt to connect failed, so that the next success is logged. */
  isLost = false
  /**
   * Whether a closed connection is reopened at once. That happens once for each notification, or two servers could reconnect
   * for ever.
   */
  mayReconnect = false
  /**
   * Whether nothing has arrived on this connection yet. The peer's request to connect back may be older than such a connection,
   * so the first request doesn't replace it.
   */
  isFresh = false
  /** Whether the peer, which has the larger sid, should reconnect. If it hasn't by the next tick, this server asks it to. */
  isAwaited = false
  /** When the peer's silence began, in milliseconds. A message or a new connection clears it, and the next tick sets it. */
  silentSince: number | undefined
  /** A notification that could not be sent yet: the newest alone (ELECTION-75). */
  private waiting: Buffer | undefined
  /** The last notification sent. */
  private sent: Buffer | undefined

  /** Sends a notification, now or once connected. */
  send(message: Buffer): void {
    this.waiting = message
    this.mayReconnect = true
    this.flush()
  }

  /** Forgets the last notification, which is out of date, so that no new connection repeats it. */
  retract(): void {
    this.waiting = this.sent = undefined
  }

  /** Sends the last notification again, if no other waits. */
  repeat(): void {
    this.waiting ??= this.sent
    this.flush()
  }

  /** Switches to a new connection. Pending attempts are abandoned, because their initial message would make the peer close it. */
  use(link: Link): void {
    this.attempt = undefined
    this.link?.close()
    this.link = link
    this.isFresh = true
    this.silentSince = undefined
    this.repeat() // ELECTION-76
  }

  /** Ends the connection, and ignores the current attempt to make one. */
  disconnect(): void {
    this.link?.close()
    this.link = undefined
    this.isFresh = false
    this.attempt = undefined
  }

  /** Sends the waiting notification once the socket's buffer is empty. Until then a newer one can replace it. */
  flush(): void {
    const { link, waiting } = this
    if (link === undefined || waiting === undefined || link.unsent > 0) return
    this.sent = waiting
    this.waiting = undefined
    link.send(waiting)
  }
}
