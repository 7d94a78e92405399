/** Another server on the election port: its connection, and the notification that waits for it. */
import type { Link, PeerAddress } from '../../base/platform/peer-network.js'

export class ElectionPeer {
  link: Link | undefined
  /** The current attempts to connect; the first that succeeds ends the others. */
  attempt: { count: number } | undefined
  /** The addresses that it announced. Its configuration may be newer than this server's (ELECTION-71). */
  announced: readonly PeerAddress[] = []
  /** Whether the last attempt to connect failed. */
  isLost = false
  /** Whether a connection that ends is made again at once: one time for each notification, or two servers could reconnect for ever. */
  mayReconnect = false
  /**
   * Whether nothing has arrived on the connection yet. An initial message may be older than it, and doesn't end it then; the
   * next one does.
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

  retract(): void {
    this.waiting = this.sent = undefined
  }

  /** Sends the last notification again, if no other waits. */
  repeat(): void {
    this.waiting ??= this.sent
    this.flush()
  }

  /** Uses a connection in place of the earlier one, and of an attempt to make another: a greeting would end this one. */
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

  flush(): void {
    const { link, waiting } = this
    if (link === undefined || waiting === undefined || link.unsent > 0) return
    this.sent = waiting
    this.waiting = undefined
    link.send(waiting)
  }
}
