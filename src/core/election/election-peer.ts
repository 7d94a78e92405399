/**
 * This class holds the state of the election connection to one other server. Only the newest notification is buffered,
 * because it supersedes all earlier ones.
 *
 * `election-connections.ts` opens the connections and maintains the public fields. Two servers keep only the connection that
 * the server with the larger sid has opened. The other server connects only to send its initial message, which is a request
 * to connect back.
 */
import type { Link, PeerAddress } from '../../base/platform/peer-network.js'

export class ElectionPeer {
  link: Link | undefined
  /**
   * Counts the attempts to connect that are in progress. They share this object, and stop if they find it cleared or
   * replaced.
   */
  attempt: { count: number } | undefined
  /** The addresses in the peer's initial message. Its configuration may be newer than this server's (ELECTION-71). */
  announced: readonly PeerAddress[] = []
  /** Whether the last attempt to connect failed, so that the next success is logged. */
  isLost = false
  /**
   * Whether the connection is reopened if it closes. That is allowed only once for each notification, because otherwise two
   * servers could keep reconnecting forever.
   */
  mayReconnect = false
  /**
   * Whether nothing has arrived on this connection yet. The peer may have asked this server to connect back before it saw
   * such a connection, so the first such request doesn't replace the connection.
   */
  isFresh = false
  /**
   * Whether this server is waiting for the peer, which has the larger sid, to reconnect. If the peer hasn't done so by the
   * next tick, this server asks it to.
   */
  isAwaited = false
  /** When the peer's silence began, in milliseconds. A message or a new connection clears it, and the next tick sets it. */
  silentSince: number | undefined
  /** The notification that is waiting to be sent. A newer notification replaces it (ELECTION-75). */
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

  /** Sends the last notification again, unless a newer one is already waiting to be sent. */
  repeat(): void {
    this.waiting ??= this.sent
    this.flush()
  }

  /**
   * Switches to a new connection. Other attempts to connect are abandoned, because their initial message would make the peer
   * close this connection.
   */
  use(link: Link): void {
    this.attempt = undefined
    this.link?.close()
    this.link = link
    this.isFresh = true
    this.silentSince = undefined
    this.repeat() // ELECTION-76
  }

  /** Closes the connection, and abandons any attempt to connect that is in progress. */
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
