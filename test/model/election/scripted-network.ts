/** A network in memory whose other servers are played by a test. It records what the server under test does. */
import type { Link, LinkListener, PeerAddress, PeerNetwork } from '../../../src/base/platform/peer-network.js'

class ScriptedLink implements Link {
  readonly peer = 'pipe'
  unsent = 0
  isOpen = true
  listener!: LinkListener

  constructor(
    readonly name: string,
    private readonly network: ScriptedNetwork,
  ) {}

  send(bytes: Uint8Array): void {
    if (this.isOpen) this.network.record(this.name, this.network.describe(Buffer.from(bytes)))
  }

  pause(): void {}

  resume(): void {}

  end(): void {
    this.network.record(this.name, 'ended')
  }

  close(): void {
    if (this.isOpen) this.network.record(this.name, 'closed')
    this.hangUp()
  }

  /** The other side closes the connection. */
  hangUp(): void {
    if (this.isOpen) queueMicrotask(() => this.listener.ended())
    this.isOpen = false
  }

  /** The other side sends bytes, in chunks of a size. */
  deliver(bytes: Buffer, chunk = bytes.length): void {
    for (let at = 0; at < bytes.length && this.isOpen; at += chunk)
      this.listener.received(bytes.subarray(at, at + chunk))
  }
}

export class ScriptedNetwork implements PeerNetwork {
  readonly links = new Map<string, ScriptedLink>()
  /** The ports at which nobody listens. */
  readonly down = new Set<number>()
  /** While it is set, attempts to connect wait in it. */
  held: (() => void)[] | undefined
  accept: ((link: Link) => LinkListener) | undefined
  private readonly names = new LinkNames()
  private readonly lines: string[] = []

  /** @param describe puts sent bytes into words */
  constructor(readonly describe: (bytes: Buffer) => string) {}

  async listen(_: PeerAddress, accept: (link: Link) => LinkListener) {
    this.accept = accept
    return { close: async () => void (this.accept = undefined) }
  }

  async connect({ port }: PeerAddress, timeout: number, listen: (link: Link) => LinkListener): Promise<Link> {
    this.record(`port ${port}`, `tried for ${timeout} ms`)
    const { held } = this
    if (held !== undefined) await new Promise<void>((resolve) => held.push(resolve))
    if (this.down.has(port)) throw new Error('nobody listens')
    return this.open(`to ${port}`, listen)
  }

  /** Another server connects. */
  dial(): ScriptedLink {
    return this.open('accepted', this.accept!)
  }

  record(subject: string, text: string): void {
    this.lines.push(`${subject}: ${text}`)
  }

  /** @returns what was recorded since the last call, once the server has nothing more to do */
  async drain(): Promise<readonly string[]> {
    await new Promise((resolve) => setImmediate(resolve))
    return bySubject(this.lines.splice(0))
  }

  private open(kind: string, listen: (link: Link) => LinkListener): ScriptedLink {
    const link = new ScriptedLink(this.names.next(kind), this)
    this.links.set(link.name, link)
    link.listener = listen(link)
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
