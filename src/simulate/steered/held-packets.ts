/** Intercepts packets and disconnections between simulated servers, so that a counterexample's replay decides their order. Pings pass. */
import { equalBytes } from '../../base/collections/copy-bytes.js'
import type { Link, LinkListener, PeerNetwork } from '../../base/platform/peer-network.js'
import { readLeaderMessage } from '../../core/wire/peer/leader-message-bytes.js'
import { readLearnerMessage } from '../../core/wire/peer/learner-message-bytes.js'
import type { QuorumMessage } from '../../core/wire/peer/quorum-message.js'
import { QuorumPacketStream } from '../../core/wire/peer/quorum-packet.js'

/** A packet or the end of a connection, in transit. */
interface HeldPacket {
  /** Null: the end of the connection. */
  readonly message: QuorumMessage | null
  readonly link: HeldLink
  readonly pass: () => void
}

/** A snapshot follows SNAP as raw bytes, not as packets. ZooKeeper ends it with this signature. */
const snapshotEnd = Buffer.from('BenWasHere')
const packetLimit = 1 << 24

export class HeldPackets {
  private readonly queues = new Map<string, HeldPacket[]>()
  private readonly links = new Set<HeldLink>()
  private isOpen = false

  /** @param port the quorum port @param sidOf the server of a host */
  constructor(
    private readonly port: number,
    private readonly sidOf: (host: string) => number,
  ) {}

  /** The network for a server. */
  network(sid: number, own: PeerNetwork): PeerNetwork {
    const held = (port: number, isLeader: boolean, listen: (link: Link) => LinkListener) => (link: Link) => {
      if (port !== this.port) return listen(link)
      const made = new HeldLink(this, link, sid, this.sidOf(link.peer), isLeader)
      this.links.add(made)
      return made.listen(listen)
    }
    return {
      listen: (at, accept) => own.listen(at, held(at.port, true, accept)),
      connect: (to, timeout, listener) => own.connect(to, timeout, held(to.port, false, listener)),
    }
  }

  /** What is in transit from one server to another, oldest first. */
  waiting(from: number, to: number): readonly HeldPacket[] {
    return this.queues.get(`${from} ${to}`) ?? []
  }

  /** Delivers the oldest. */
  pass(from: number, to: number): void {
    this.queues.get(`${from} ${to}`)?.shift()?.pass()
    this.passPings(from, to)
  }

  /** A server stops: all in transit from and to it is lost. */
  lose(sid: number): void {
    for (const link of this.links) if (link.own === sid) this.links.delete(link)
    for (const [pair, queue] of this.queues) {
      const [from, to] = pair.split(' ').map(Number)
      if (to === sid) queue.length = 0
      else if (from === sid) keepOnly(queue, ({ message }) => message === null)
    }
  }

  /** Breaks the connections between two servers: each has yet to find out. */
  sever(a: number, b: number): void {
    for (const link of this.links)
      if ((link.own === a && link.other === b) || (link.own === b && link.other === a)) link.break()
  }

  /** From now on nothing is held. */
  open(): void {
    const queues = [...this.queues.values()]
    // Later packets must stay behind the waiting ones.
    for (let queue = queues.find(isNonEmpty); queue !== undefined; queue = queues.find(isNonEmpty))
      queue.shift()!.pass()
    this.isOpen = true
  }

  put(packet: HeldPacket, from: number, to: number): void {
    if (this.isOpen) return packet.pass()
    const pair = `${from} ${to}`
    const queue = this.queues.get(pair)
    if (queue === undefined) this.queues.set(pair, [packet])
    else queue.push(packet)
    this.passPings(from, to)
  }

  /** A connection ends: all in transit on it is lost. */
  forget(link: HeldLink): void {
    this.links.delete(link)
    for (const queue of this.queues.values())
      keepOnly(queue, (packet) => packet.link !== link || packet.message === null)
  }

  private passPings(from: number, to: number): void {
    const queue = this.queues.get(`${from} ${to}`)
    while (queue?.[0]?.message?.type === 'PING') queue.shift()!.pass()
  }
}

/** One end of a connection. */
class HeldLink implements Link {
  private readonly stream = new QuorumPacketStream(packetLimit)
  /** Receives the chunks of a snapshot that is being sent. */
  private snapshot: ((chunk: Uint8Array) => void) | undefined
  private isClosed = false

  constructor(
    private readonly packets: HeldPackets,
    private readonly inner: Link,
    readonly own: number,
    readonly other: number,
    private readonly isLeader: boolean,
  ) {}

  get peer(): string {
    return this.inner.peer
  }

  get unsent(): number {
    return this.inner.unsent
  }

  listen(listen: (link: Link) => LinkListener): LinkListener {
    const listener = listen(this)
    return {
      received: (bytes) => listener.received(bytes),
      drained: () => listener.drained(),
      ended: () => {
        this.packets.forget(this)
        // The side that closed it knows already.
        if (this.isClosed) return listener.ended()
        this.packets.put({ message: null, link: this, pass: () => listener.ended() }, this.other, this.own)
      },
    }
  }

  /** Holds back what the server sends. Each call must have one whole packet, or a chunk of a snapshot. */
  send(bytes: Uint8Array): void {
    const copy = Buffer.from(bytes)
    if (this.snapshot !== undefined) {
      this.snapshot(copy)
      if (equalBytes(copy.subarray(-snapshotEnd.length), snapshotEnd)) this.snapshot = undefined
      return
    }
    this.stream.push(Buffer.from(copy))
    const packet = this.stream.next()!
    const message = this.isLeader ? readLeaderMessage(packet) : readLearnerMessage(packet)
    const chunks: Uint8Array[] = [copy]
    let hasPassed = false
    const pass = () => {
      hasPassed = true
      for (const chunk of chunks) this.inner.send(chunk)
    }
    if (message.type === 'SNAP')
      this.snapshot = (chunk) => void (hasPassed ? this.inner.send(chunk) : chunks.push(chunk))
    this.packets.put({ message, link: this, pass }, this.own, this.other)
  }

  pause(): void {
    this.inner.pause()
  }

  resume(): void {
    this.inner.resume()
  }

  end(): void {
    this.close()
  }

  close(): void {
    this.isClosed = true
    this.packets.forget(this)
    this.inner.close()
  }

  /** Breaks the connection. This end is notified later. */
  break(): void {
    this.packets.forget(this)
    this.inner.close()
  }
}

const isNonEmpty = (list: readonly unknown[]): boolean => list.length > 0

function keepOnly<T>(list: T[], isKept: (item: T) => boolean): void {
  list.splice(0, list.length, ...list.filter(isKept))
}
