/**
 * The state of the election connection to one other server. Only the newest notification is buffered, because it supersedes all
 * earlier ones.
 */
import type { Link, PeerAddress } from '../../base/platform/peer-network.js'

export class ElectionPeer {
  link: Link | undefined
  /** The current attempts to connect; the first that succeeds ends the others. */
  attempt: { count: number } | undefined
  /** The addresses that it announced. Its configuration may be newer than this server's (ELECTION-71). */
  announced: readonly PeerAddress[] = []
  /** Whether the last attempt to connect failed. */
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
  /** Whether the other server, which has the larger sid, should connect again. */
  isAwaited = false
  /** The first tick after its last message or new connection, in milliseconds; undefined until then. */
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
