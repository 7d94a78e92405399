/**
 * A network in memory, without delays. It connects the servers that listen on it, or the test acts for the other side of each
 * connection, and reads what the server under test has done.
 */
import type { Link, LinkListener, PeerAddress, PeerNetwork } from '../../src/base/platform/peer-network.js'

export class MemoryLink implements Link {
  readonly peer = 'pipe'
  unsent = 0
  isOpen = true
  listener!: LinkListener
  /** The other end, unless the test acts for it. */
  other: MemoryLink | undefined

  constructor(
    readonly name: string,
    private readonly network: MemoryNetwork,
  ) {}

  send(bytes: Uint8Array): void {
    if (!this.isOpen) return
    const { other, network } = this
    if (other === undefined) network.record(this.name, network.describe!(Buffer.from(bytes)))
    else queueMicrotask(() => other.deliver(Buffer.from(bytes)))
  }

  pause(): void {}

  resume(): void {}

  end(): void {
    this.network.record(this.name, 'ended')
    if (this.other !== undefined) queueMicrotask(() => queueMicrotask(() => this.close()))
  }

  close(): void {
    if (this.isOpen) this.network.record(this.name, 'closed')
    this.hangUp()
  }

  /** The other side closes the connection. */
  hangUp(): void {
    if (!this.isOpen) return
    this.isOpen = false
    queueMicrotask(() => {
      this.listener.ended()
      this.other?.hangUp()
    })
  }

  /** The other side sends bytes, in chunks of a size. */
  deliver(bytes: Buffer, chunk = bytes.length): void {
    for (let at = 0; at < bytes.length && this.isOpen; at += chunk)
      this.listener.received(bytes.subarray(at, at + chunk))
  }
}

export class MemoryNetwork implements PeerNetwork {
  readonly links = new Map<string, MemoryLink>()
  /** The connections that `connect` has opened, by the end of its caller. */
  readonly made: MemoryLink[] = []
  /** Called at each attempt to connect. */
  onAttempt: ((to: PeerAddress) => void) | undefined
  /** The ports at which nobody listens. */
  readonly down = new Set<number>()
  /** While it is set, attempts to connect wait in it. */
  held: (() => void)[] | undefined
  readonly listening = new Map<number, (link: Link) => LinkListener>()
  private readonly names = new LinkNames()
  private readonly lines: string[] = []

  /** @param describe puts sent bytes into words; with it, the test acts for the other servers */
  constructor(readonly describe?: (bytes: Buffer) => string) {}

  get openCount(): number {
    return this.made.filter(({ isOpen }) => isOpen).length
  }

  async listen({ port }: PeerAddress, accept: (link: Link) => LinkListener) {
    this.listening.set(port, accept)
    return { close: async () => void this.listening.delete(port) }
  }

  async connect(to: PeerAddress, timeout: number, listen: (link: Link) => LinkListener): Promise<MemoryLink> {
    this.onAttempt?.(to)
    this.record(`port ${to.port}`, `tried for ${timeout} ms`)
    const { held } = this
    if (held !== undefined) await new Promise<void>((resolve) => held.push(resolve))
    const isScripted = this.describe !== undefined
    if (isScripted ? this.down.has(to.port) : !this.listening.has(to.port))
      throw Object.assign(new Error('nobody listens'), { code: 'ECONNREFUSED' })
    const link = this.open(`to ${to.port}`)
    const other = (link.other = isScripted ? undefined : this.open('accepted', link))
    link.listener = listen(link)
    if (other !== undefined) other.listener = this.listening.get(to.port)!(other)
    this.made.push(link)
    return link
  }

  /** The test connects to the only server. */
  dial(): MemoryLink {
    const [accept] = this.listening.values()
    const link = this.open('accepted')
    link.listener = accept!(link)
    return link
  }

  record(subject: string, text: string): void {
    this.lines.push(`${subject}: ${text}`)
  }

  /** @returns what was recorded since the last call, once the server has nothing more to do */
  async drain(): Promise<readonly string[]> {
    await new Promise((resolve) => setImmediate(resolve))
    return bySubject(this.lines.splice(0))
  }

  private open(kind: string, other?: MemoryLink): MemoryLink {
    const link = new MemoryLink(this.names.next(kind), this)
    this.links.set(link.name, link)
    link.other = other
    return link
  }
}

/** Numbers the connections of each kind, so that a model arrives at the same names. */
export class LinkNames {
  private readonly counts = new Map<string, number>()

  next(kind: string): string {
    const count = (this.counts.get(kind) ?? 0) + 1
    this.counts.set(kind, count)
    return `${kind} #${count}`
  }
}

/** The rules order the events of one connection, but not those of different ones. */
export function bySubject(lines: readonly string[]): readonly string[] {
  const subjectOf = (line: string) => line.slice(0, line.indexOf(':'))
  return lines.toSorted((a, b) => Number(subjectOf(a) > subjectOf(b)) - Number(subjectOf(a) < subjectOf(b)))
}
