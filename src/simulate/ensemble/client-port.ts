/** Implements the server's `Listener` for client connections on the simulated network, with backpressure from full sockets. */
import { ignoreEvents } from '../../base/platform/connect-first.js'
import type { Link, LinkListener, PeerNetwork, PeerPort } from '../../base/platform/peer-network.js'
import type { ConnectionNumber } from '../../server/effects.js'
import type { Inbound, Listener } from '../../server/outside.js'

export class ClientPort implements Listener {
  /** The open connections whose sockets have been full. */
  readonly slowReaders = new Set<ConnectionNumber>()
  private inbound!: Inbound
  private readonly links = new Map<ConnectionNumber, Link>()
  private readonly inbounds = new Map<ConnectionNumber, Inbound>()
  private next = 1
  /** Every port that the server has listened on. Only `current` accepts new connections. */
  private readonly ports = new Map<number, PeerPort>()
  private current = 0
  private waiting: (() => void)[] = []
  /** Each connection's writes that are not completely sent, oldest first. */
  private readonly kept = new Map<ConnectionNumber, readonly Uint8Array[]>()

  /** @param highWaterMark bytes that may wait for a client before its connection counts as full */
  constructor(
    private readonly network: PeerNetwork,
    private readonly highWaterMark = 16 * 1024,
  ) {}

  /**
   * An unsent write is a slice that keeps its whole buffer alive. This sums the buffer bytes beyond twice each write's size,
   * without the oldest write, and returns the largest sum of any connection.
   */
  get maxWasted(): number {
    let max = 0
    for (const writes of this.kept.values())
      max = Math.max(
        max,
        writes.reduce((sum, each, at) => sum + (at === 0 ? 0 : each.buffer.byteLength - 2 * each.length), 0),
      )
    return max
  }

  /** The clients for which output waits in the server's memory, because their sockets are full. */
  get backlogged(): readonly string[] {
    return [...this.links.values()].filter(({ unsent }) => unsent > 0).map(({ peer }) => peer)
  }

  async listen(inbound: Inbound, port: number): Promise<number> {
    this.serve(inbound)
    return this.move(port)
  }

  serve(inbound: Inbound): void {
    this.inbound = inbound
  }

  hand(id: ConnectionNumber, inbound: Inbound): void {
    this.inbounds.set(id, inbound)
  }

  async move(port: number): Promise<number> {
    if (!this.ports.has(port)) {
      const accept = (link: Link) => (port === this.current ? this.accept(link) : refuse(link))
      this.ports.set(port, await this.network.listen({ host: null, port }, accept))
    }
    this.current = port
    return port
  }

  stopAccepting(): void {
    for (const port of this.ports.values()) void port.close()
  }

  destroy(): void {
    this.stopAccepting()
    for (const link of this.links.values()) link.close()
  }

  closed(): Promise<void> {
    this.destroy()
    if (this.links.size === 0) return Promise.resolve()
    return new Promise((resolve) => this.waiting.push(resolve))
  }

  /** Returns `taken` if the kernel accepted all bytes, `kept` if some wait in memory, and `full` from `highWaterMark` on. */
  send(id: ConnectionNumber, bytes: Uint8Array): 'taken' | 'kept' | 'full' {
    const link = this.links.get(id)
    if (link === undefined) return 'taken'
    if (link.unsent === 0) this.kept.delete(id)
    link.send(bytes)
    if (link.unsent === 0) return 'taken'
    const kept = [...(this.kept.get(id) ?? []), bytes]
    let length = kept.reduce((sum, each) => sum + each.length, 0)
    while (length - kept[0]!.length >= link.unsent) length -= kept.shift()!.length
    this.kept.set(id, kept)
    if (link.unsent < this.highWaterMark) return 'kept'
    this.slowReaders.add(id)
    return 'full'
  }

  close(id: ConnectionNumber): void {
    this.kept.delete(id)
    this.resume(id) // to see the client close it
    this.links.get(id)?.end()
  }

  drop(id: ConnectionNumber): void {
    this.links.get(id)?.close()
  }

  pause(id: ConnectionNumber): void {
    this.links.get(id)?.pause()
  }

  resume(id: ConnectionNumber): void {
    this.links.get(id)?.resume()
  }

  private accept(link: Link): LinkListener {
    const id = this.next++
    const tell = (event: (inbound: Inbound) => void): void => {
      const inbound = this.inbounds.get(id)!
      event(inbound)
      inbound.flush()
    }
    this.links.set(id, link)
    this.inbounds.set(id, this.inbound)
    tell((inbound) => inbound.connectionOpened(id, '127.0.0.1', id))
    return {
      received: (bytes: Buffer) => tell((inbound) => inbound.bytesReceived(id, bytes)),
      drained: () => tell((inbound) => inbound.drained(id)),
      ended: () => {
        this.links.delete(id)
        this.slowReaders.delete(id)
        this.kept.delete(id)
        tell((inbound) => inbound.connectionClosed(id))
        this.inbounds.delete(id)
        if (this.links.size === 0) for (const resolve of this.waiting.splice(0)) resolve()
      },
    }
  }
}

function refuse(link: Link): LinkListener {
  link.close()
  return ignoreEvents
}
