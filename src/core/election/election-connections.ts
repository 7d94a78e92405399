/**
 * This class manages the connections between election ports. Each pair of servers keeps only the connection that the server
 * with the larger sid has opened (ELECTION-70). Notifications that may have been lost are sent again (ELECTION-75,
 * ELECTION-76).
 *
 * A connection starts with an initial message, which contains the sender's sid and addresses. A server with the smaller sid
 * sends only that message, which asks the other server to connect back. Apache's counterpart is `QuorumCnxManager`.
 *
 * A `Link` is a socket, and an `ElectionPeer` holds the state for one other server.
 */
import { connectFirst } from '../../base/platform/connect-first.js'
import type { Logger } from '../../base/platform/logger.js'
import type {
  Link,
  LinkListener,
  PeerAddress,
  PeerNetwork,
  PeerPort,
} from '../../base/platform/peer-network.js'
import { detectNonServer } from '../wire/foreign-protocol.js'
import { FrameError } from '../wire/frames.js'
import { MarshallingError } from '../wire/jute-reader.js'
import { ElectionStream } from '../wire/peer/election-stream.js'
import {
  type HostPort,
  type InitialMessage,
  initialMessageBytes,
  unnumberedObserver,
} from '../wire/peer/initial-message.js'
import { type Notification, notificationBytes, readNotification } from '../wire/peer/notification.js'
import { ElectionPeer } from './election-peer.js'
import { seenFrom, without, withConfiguredNames } from './known-addresses.js'

/**
 * The values that the first byte of an initial message can have. That message starts with an ordinary sid, the largest
 * possible sid, or a negative protocol version (ELECTION-71).
 */
const initialBytes = [0, 0x7f, 0xff]

/** The election addresses of the configured servers, by sid. Connections from other servers are accepted too (ELECTION-62). */
export type KnownPeers = ReadonlyMap<bigint, readonly PeerAddress[]>

interface ConnectionsOptions {
  readonly sid: bigint
  /** This server's election addresses, which it announces to other servers in its initial message. */
  readonly addresses: readonly HostPort[]
  /** The other servers. */
  readonly peers: KnownPeers
  readonly network: PeerNetwork
  /** The timeout for opening a connection to another server, in milliseconds. */
  readonly connectTimeout: number
  /** Milliseconds in which a connecting server must identify itself. */
  readonly introductionTimeout: number
  readonly logger: Logger
  /** Called for each notification that arrives from another server. */
  readonly heard: (from: bigint, notification: Notification) => void
  /** Called when an attempt to connect to another server's election port has failed. */
  readonly unreachable: (sid: bigint) => void
}

export class ElectionConnections {
  private readonly peers = new Map<bigint, ElectionPeer>()
  private ports: readonly PeerPort[] = []
  /**
   * `accepted` holds the open links that other servers have initiated. `unused` holds the links that carry no votes,
   * whichever side opened them.
   */
  private readonly accepted = new Set<Link>()
  private readonly unused = new UnusedLinks()
  private isClosed = false
  /** Observers without an id of their own are assigned negative sids (ELECTION-71). */
  private nextUnnumbered = -1n
  private initialMessage: Buffer
  private known: KnownPeers

  /** @throws RangeError if this server's addresses don't fit into the initial message */
  constructor(private readonly options: ConnectionsOptions) {
    this.initialMessage = initialMessageBytes(options)
    this.known = options.peers
  }

  /**
   * Opens this server's election ports, and then closes the previous ones.
   * @param open rejects if a port can't be bound
   */
  async listen(open: (accept: (link: Link) => LinkListener) => Promise<readonly PeerPort[]>): Promise<void> {
    const ports = await open((link) => this.accept(link))
    await this.closePorts()
    this.ports = ports
    if (this.isClosed) await this.closePorts()
  }

  async closePorts(): Promise<void> {
    const { ports } = this
    this.ports = []
    await Promise.all(ports.map((port) => port.close()))
  }

  /**
   * Call this when this server's election addresses have changed. Connections that it opens from now on announce the new
   * ones.
   */
  announce(addresses: readonly HostPort[]): void {
    this.initialMessage = initialMessageBytes({ ...this.options, addresses })
    this.connectAll()
  }

  /** The configuration has changed: connects to servers that joined or moved, and drops those that left. */
  updatePeers(peers: KnownPeers): void {
    const before = this.known
    this.known = peers
    for (const [sid, peer] of this.peers) {
      const isWhereItWas = without(before.get(sid) ?? [], peers.get(sid) ?? []).length === 0
      if (isWhereItWas) continue
      peer.disconnect()
      peer.announced = []
      this.forgetUnknown(sid, peer)
    }
    this.connectAll()
  }

  /** Closes the ports, and ends every connection. */
  async close(): Promise<void> {
    this.isClosed = true
    // ENSEMBLE-62: the others reconnect at once, and must find the port closed.
    const closed = this.closePorts()
    for (const { link } of this.peers.values()) link?.close()
    for (const link of new Set([...this.accepted, ...this.unused.all])) link.close()
    await closed
  }

  /** Sends a notification, now or once connected. */
  send(to: bigint, notification: Omit<Notification, 'version'>): void {
    const peer = this.peerOf(to)
    peer.send(framed(notificationBytes(notification)))
    if (peer.link === undefined) this.dial(to)
  }

  /**
   * BROADCAST-87: forgets the last notification to each server, so that a new connection doesn't repeat one that is out of
   * date.
   */
  retract(): void {
    for (const peer of this.peers.values()) peer.retract()
  }

  /** ELECTION-38: sends the last notification again, because its receiver has not counted it. */
  repeat(to: bigint): void {
    this.peers.get(to)?.repeat()
  }

  /** Connects to the servers to which there is no connection. */
  connectAll(): void {
    if (this.isClosed) return
    for (const sid of this.known.keys()) if (this.peerOf(sid).link === undefined) this.dial(sid)
  }

  /**
   * Reconnects to each server that was expected to reconnect by itself but hasn't. It also closes each connection that
   * carries no votes, once `introductionTimeout` has passed (ELECTION-79).
   * @param now milliseconds of a monotonic clock
   */
  tick(now: number): void {
    const { introductionTimeout } = this.options
    for (const [sid, peer] of this.peers) {
      // The peer has the larger sid, and has not reconnected by itself. Ask it to.
      if (peer.isAwaited && peer.link === undefined) this.dial(sid)
      peer.isAwaited = false
      peer.silentSince ??= now
    }
    for (const link of this.unused.overdue(now, introductionTimeout))
      if (this.accepted.has(link)) this.refuse(link, `no initial message within ${introductionTimeout} ms`)
      else link.close()
  }

  /**
   * ELECTION-39: reconnects to each of the given servers that has been silent for `timeout` milliseconds, because the
   * connection to it may be half-open.
   */
  reconnectSilent(sids: Iterable<bigint>, now: number, timeout: number): void {
    for (const sid of sids) {
      const peer = this.peers.get(sid)
      if (peer?.silentSince === undefined || now - peer.silentSince < timeout) continue
      peer.silentSince = now
      if (peer.link !== undefined) peer.disconnect()
      this.dial(sid)
    }
  }

  /** Connects, unless an attempt is already in progress. */
  private dial(to: bigint): void {
    const peer = this.peerOf(to)
    if (peer.attempt === undefined) void this.connect(to, peer)
  }

  /**
   * Opens a connection, and sends the initial message.
   *
   * Calls for one peer can overlap, because `connectBack` doesn't wait for a running call. The calls share the object
   * `peer.attempt`, which counts them, and the last call to finish clears it. `peer.use` and `peer.disconnect` clear it too.
   * A call that finds the object cleared or replaced is stale. It closes its socket without sending an initial message,
   * because that message would make the peer drop the link that is in use.
   */
  private async connect(to: bigint, peer: ElectionPeer): Promise<void> {
    const { sid, network, connectTimeout } = this.options
    const { announced } = peer
    // There is no address to connect to, because the server is not in the configuration and has announced none.
    if (announced.length === 0 && !this.known.has(to)) return this.forgetUnknown(to, peer)
    const attempt = (peer.attempt ??= { count: 0 })
    attempt.count++
    const isStale = () => this.isClosed || peer.attempt !== attempt
    try {
      const addresses = { announced, configured: this.known.get(to) ?? [] }
      const listen = (made: Link) => this.listenTo(made, to, /* isAccepted */ false)
      const link = await reachPeer(network, addresses, connectTimeout, listen)
      if (isStale()) return link.close()
      link.send(this.initialMessage)
      // ELECTION-70: if the peer has the larger sid, it reads the initial message and then opens a connection of its own.
      if (sid < to) this.endAfterInitialMessage(link)
      else peer.use(link)
      this.connectSucceeded(to, peer)
    } catch (error) {
      // The peer may be down: the notification is sent again later (ELECTION-35).
      if (!isStale()) this.connectFailed(to, peer, (error as Error).message)
    } finally {
      if (--attempt.count === 0 && peer.attempt === attempt) peer.attempt = undefined
      this.forgetUnknown(to, peer)
    }
  }

  private connectFailed(to: bigint, peer: ElectionPeer, where: string): void {
    peer.isLost = true
    this.options.logger.warn(
      { server: String(to) },
      `can't connect to the election port of server ${to}: ${where}`,
    )
    this.options.unreachable(to)
  }

  private connectSucceeded(to: bigint, peer: ElectionPeer): void {
    if (peer.isLost)
      this.options.logger.info({ server: String(to) }, `connected to the election port of server ${to} again`)
    peer.isLost = false
  }

  /**
   * Stops sending on a connection that was opened only to make the peer connect back. The peer closes it after reading the
   * initial message.
   */
  private endAfterInitialMessage(link: Link): void {
    this.unused.add(link)
    link.end()
  }

  private accept(link: Link): LinkListener {
    this.accepted.add(link)
    this.unused.add(link)
    return this.listenTo(link, undefined, /* isAccepted */ true)
  }

  /**
   * Returns the listener that handles a connection's incoming messages.
   * @param known the other server's sid; undefined on an accepted connection, whose initial message will supply the sid
   */
  private listenTo(link: Link, known: bigint | undefined, isAccepted: boolean): LinkListener {
    let from = known
    let isNew = isAccepted
    const stream = new ElectionStream(isAccepted, {
      initial: (message) => {
        this.unused.delete(link)
        from = this.identify(link, message)
      },
      message: (bytes) => {
        if (from !== undefined) this.receive(from, bytes)
      },
    })
    return {
      received: (bytes) => {
        const mismatch = isNew ? detectNonServer(bytes, initialBytes) : undefined
        isNew = false
        if (mismatch !== undefined) return this.refuse(link, mismatch)
        try {
          stream.push(bytes)
        } catch (error) {
          if (!(error instanceof MarshallingError || error instanceof FrameError)) throw error
          this.refuse(link, error.message)
        }
      },
      drained: () => {
        if (from !== undefined) this.peerOf(from).flush()
      },
      ended: () => {
        this.accepted.delete(link)
        this.unused.delete(link)
        if (from === undefined) return
        const peer = this.peers.get(from)
        if (peer?.link === link) this.reconnect(from, peer)
      },
    }
  }

  /** Identifies a connecting server. @returns its sid, if the connection is to be used */
  private identify(link: Link, { sid: from, addresses }: InitialMessage): bigint | undefined {
    const { sid, logger } = this.options
    if (from === unnumberedObserver) {
      const assignedSid = this.nextUnnumbered--
      this.peerOf(assignedSid).use(link)
      return assignedSid
    }
    if (from === sid) {
      this.refuse(link, `it has this server's myid, ${sid}`)
      return undefined
    }
    // ELECTION-62
    if (!this.known.has(from))
      logger.info(
        { peer: link.peer },
        `server ${from} is not in this server's configuration: it can follow, but has no vote`,
      )
    const peer = this.peerOf(from)
    peer.announced = addresses.map((address) => seenFrom(link, address))
    if (from < sid) {
      this.connectBack(from, peer, link)
      return undefined
    }
    peer.use(link)
    this.connectSucceeded(from, peer)
    return from
  }

  /** ELECTION-70: connects back to a server with a smaller sid, and drops the earlier connections to that server. */
  private connectBack(to: bigint, peer: ElectionPeer, link: Link): void {
    link.close()
    // Nothing has arrived on the current link yet. If both servers dialed at once, the peer sent this request before it saw
    // that link, and replacing the link would drop a good connection. So the link survives the first request to connect back,
    // but not a second one.
    if (peer.isFresh) {
      peer.isFresh = false
      return peer.repeat() // if the connection is dead, this write closes it
    }
    // An earlier attempt to connect is left running, because otherwise none would succeed when handshakes are slow.
    if (peer.link !== undefined) peer.disconnect()
    void this.connect(to, peer)
  }

  /**
   * Handles the end of the link that was in use. The last notification may have been lost (ELECTION-76), or its receiver may
   * be gone (ELECTION-49), so this server reconnects. It does so at most once for each notification.
   *
   * If this server has the larger sid, it dials at once. Otherwise the peer is probably dialing already, and a request to
   * connect back could end the peer's new connection (ELECTION-70). In that case this server waits for the next `tick`.
   */
  private reconnect(to: bigint, peer: ElectionPeer): void {
    peer.link = undefined
    peer.isFresh = false
    if (peer.mayReconnect && this.known.has(to)) {
      peer.mayReconnect = false
      if (to < this.options.sid) this.dial(to)
      else peer.isAwaited = true
    }
    this.forgetUnknown(to, peer)
  }

  /**
   * Forgets a disconnected server that is not in the configuration. Anybody can claim any sid, so such entries must not pile
   * up.
   */
  private forgetUnknown(sid: bigint, peer: ElectionPeer): void {
    const isUsed = peer.link !== undefined || peer.attempt !== undefined || this.known.has(sid)
    // The peer may have been forgotten already, and have connected again.
    if (!isUsed && this.peers.get(sid) === peer) this.peers.delete(sid)
  }

  private receive(from: bigint, bytes: Buffer): void {
    const peer = this.peerOf(from)
    peer.isFresh = false
    peer.silentSince = undefined
    try {
      this.options.heard(from, readNotification(bytes))
    } catch (error) {
      if (!(error instanceof MarshallingError)) throw error
      // ELECTION-74: the message is dropped, but not the connection.
      this.options.logger.warn({ from: String(from) }, `notification dropped: ${error.message}`)
    }
  }

  private refuse(link: Link, why: string): void {
    this.options.logger.warn({ peer: link.peer }, `connection on the election port closed: ${why}`)
    link.close()
  }

  private peerOf(sid: bigint): ElectionPeer {
    const known = this.peers.get(sid)
    if (known !== undefined) return known
    const peer = new ElectionPeer()
    this.peers.set(sid, peer)
    return peer
  }
}

/** ELECTION-72: prefixes a message with its length in 4 bytes. */
function framed(bytes: Buffer): Buffer {
  const head = Buffer.alloc(4)
  head.writeInt32BE(bytes.length)
  return Buffer.concat([head, bytes])
}

interface PeerAddresses {
  readonly announced: readonly PeerAddress[]
  readonly configured: readonly PeerAddress[]
}

/** The timeout, in milliseconds, for connecting to an address that a peer has announced but this server's configuration lacks. */
const announcedTimeout = 500

/**
 * Connects to another server's election port. ELECTION-71: the addresses that the server has announced are tried first. They
 * may be unreachable from here, so its configured addresses are the fallback.
 * @param timeout in milliseconds; 0 uses the operating system's timeout
 */
export async function reachPeer(
  network: PeerNetwork,
  { announced, configured }: PeerAddresses,
  timeout: number,
  listen: (link: Link) => LinkListener,
): Promise<Link> {
  const others = without(announced, configured).map((address) => withConfiguredNames(configured, address))
  if (others.length > 0) {
    const connectTimeoutMs = timeout > 0 ? Math.min(timeout, announcedTimeout) : announcedTimeout
    try {
      return await connectFirst(network, others, connectTimeoutMs, listen)
    } catch (error) {
      if (configured.length === 0) throw error
    }
  }
  return connectFirst(network, configured, timeout, listen)
}

/**
 * Tracks the connections that carry no votes, because they are waiting for an initial message, or for the other side to close
 * them (ELECTION-79).
 */
class UnusedLinks {
  /** The time since which each link is unused, in milliseconds; undefined until the next tick. */
  private readonly since = new Map<Link, number | undefined>()

  add(link: Link): void {
    this.since.set(link, undefined)
  }

  delete(link: Link): void {
    this.since.delete(link)
  }

  get all(): readonly Link[] {
    return [...this.since.keys()]
  }

  /** Returns the links that have been unused for `timeout` milliseconds, and starts the timer of each newly added link. */
  overdue(now: number, timeout: number): readonly Link[] {
    const links: Link[] = []
    for (const [link, since] of this.since) {
      if (since === undefined) this.since.set(link, now)
      else if (now - since >= timeout) links.push(link)
    }
    return links
  }
}
