/** The rules of the election port (ELECTION-70 to ELECTION-79), as the lines that a scripted network must record. */
import { firstPeers, messages, ownSid, type PortCommand, strayBytes, unnumbered } from './port-commands.js'
import { bySubject, LinkNames } from '../../support/memory-network.js'

export const connectTimeout = 5000
export const introductionTimeout = 1000
export const silenceTimeout = 1001
/** An announced address may be unreachable from here, so the configured one soon gets its turn. */
export const announcedTimeout = 500

interface Peer {
  readonly sid: number
  link?: string | undefined
  announced: readonly number[]
  /** ELECTION-75, ELECTION-76: the rounds of the notification that waits, and of the last one sent. */
  waiting?: number | undefined
  sent?: number | undefined
  /** ELECTION-70: nothing has arrived on the connection, and no initial message has questioned it. */
  isFresh?: boolean
  /** A notification was sent since the last reconnection, so it may be lost with the connection. */
  mayReconnect?: boolean
  /** The larger sid has until the next tick to reconnect by itself. */
  isAwaited?: boolean
  /** The last attempt to connect has failed. */
  isLost?: boolean
  /** ELECTION-39: the first tick since its last message or connection, or the last attempt to replace that connection. */
  silentSince?: number | undefined
  /** The attempts to connect whose outcome still counts. */
  attempts: Attempt[]
}

interface Attempt {
  readonly peer: Peer
  /** The ports to try, in this order, with their timeouts. */
  readonly ports: (readonly [port: number, timeout: number])[]
}

export class PortModel {
  private now = 0
  private ownPort = ownSid
  private known = new Map<number, number>(firstPeers)
  private lastUnnumbered = 0
  private isHolding = false
  private readonly attempts: Attempt[] = []
  private readonly lines: string[] = []
  private readonly peers = new Map<number, Peer>()
  private readonly names = new LinkNames()
  private readonly down = new Set<number>()
  private readonly clogged = new Set<string>()
  /** ELECTION-79: connections that no server uses, with the time of the first tick that saw them. */
  private readonly unused = new Map<string, number | undefined>()

  linkWith(sid: number): string | undefined {
    return this.peers.get(sid)?.link
  }

  get oldestUnused(): string | undefined {
    return [...this.unused.keys()][0]
  }

  run(command: PortCommand): readonly string[] {
    this.apply(command)
    while (!this.isHolding && this.attempts.length > 0) this.finish(this.attempts.shift()!)
    // Anybody can claim any sid, so a server outside the configuration is kept only while it is in use.
    for (const { sid, link, attempts } of this.peers.values())
      if (!this.known.has(sid) && link === undefined && attempts.length === 0) this.peers.delete(sid)
    return bySubject(this.lines.splice(0))
  }

  private apply(command: PortCommand): unknown {
    switch (command.type) {
      case 'send': {
        const peer = Object.assign(this.peer(command.to), { waiting: command.round, mayReconnect: true })
        this.flush(peer)
        return this.dial(peer)
      }
      case 'repeat':
        return this.repeat(this.lookUp(command.to))
      case 'retract':
        return this.peers.forEach((peer) => (peer.waiting = peer.sent = undefined))
      case 'reconnectSilent':
        return this.reconnectSilent(this.lookUp(command.of))
      case 'connectAll':
        return this.connectAll()
      case 'announce':
        this.ownPort = command.port
        return this.connectAll()
      case 'follow':
        return this.follow(new Map(command.peers))
      case 'tick':
        return this.tick(command.ms)
      case 'dial':
        return this.identify(this.names.next('accepted'), command.sid, command.ports)
      case 'stray': {
        const link = this.names.next('accepted')
        return strayBytes[command.sends].isRefused ? this.refuse(link) : this.unused.set(link, undefined)
      }
      case 'message':
        return this.receive(this.lookUp(command.from), messages[command.form].outcome)
      case 'hangUp':
        return this.lose(this.lookUp(command.of))
      case 'clog':
        return this.clogged.add(this.linkWith(command.of) ?? '')
      case 'unclog':
        this.clogged.delete(this.linkWith(command.of) ?? '')
        return this.flush(this.lookUp(command.of))
      case 'leave':
        return this.unused.delete(this.oldestUnused ?? '')
      case 'up':
        return this.down.delete(command.port)
      case 'down':
        return this.down.add(command.port)
      case 'hold':
      case 'release':
        return (this.isHolding = command.type === 'hold')
    }
  }

  /** ELECTION-70, ELECTION-71 */
  private identify(link: string, sid: number, ports: readonly number[]): void {
    if (sid === unnumbered) return this.use(this.peer(--this.lastUnnumbered), link)
    if (sid === ownSid) return this.refuse(link)
    if (!this.known.has(sid)) this.lines.push('log: notice')
    const peer = Object.assign(this.peer(sid), { announced: ports })
    if (sid > ownSid) {
      this.find(peer)
      return this.use(peer, link)
    }
    this.close(link)
    if (peer.isFresh === true) {
      peer.isFresh = false
      return this.repeat(peer)
    }
    if (peer.link !== undefined) this.drop(peer)
    this.connect(peer)
  }

  /** ELECTION-72, ELECTION-74 */
  private receive(peer: Peer, outcome: string): void {
    if (peer.link === undefined) return
    peer.isFresh = false
    if (outcome !== 'closed') peer.silentSince = undefined
    if (outcome === 'dropped') return void this.lines.push('log: warning')
    if (outcome !== 'closed') return void this.lines.push(`heard ${peer.sid}: ${outcome}`)
    this.refuse(peer.link)
    this.lose(peer)
  }

  /** ELECTION-76: the last notification may be lost with the connection. */
  private lose(peer: Peer): void {
    if (peer.link === undefined) return
    Object.assign(peer, { link: undefined, isFresh: false })
    if (peer.mayReconnect !== true || !this.known.has(peer.sid)) return
    peer.mayReconnect = false
    if (peer.sid < ownSid) this.dial(peer)
    else peer.isAwaited = true
  }

  /** ELECTION-79 */
  private tick(ms: number): void {
    this.now += ms
    for (const [link, since] of this.unused) {
      if (since === undefined) this.unused.set(link, this.now)
      else if (this.now - since < introductionTimeout) continue
      else if (link.startsWith('accepted')) this.refuse(link)
      else this.close(link)
    }
    for (const peer of this.peers.values()) {
      if (peer.isAwaited === true) this.dial(peer)
      peer.isAwaited = false
      peer.silentSince ??= this.now
    }
  }

  /** ELECTION-39 */
  private reconnectSilent(peer: Peer): void {
    if (this.now - (peer.silentSince ?? this.now) < silenceTimeout) return
    peer.silentSince = this.now
    if (peer.link !== undefined) this.drop(peer)
    this.dial(peer)
  }

  private follow(known: Map<number, number>): void {
    for (const [sid, port] of this.known) {
      if (known.get(sid) === port) continue
      this.drop(this.peer(sid))
      this.peer(sid).announced = []
    }
    this.known = known
    this.connectAll()
  }

  private connectAll(): void {
    for (const sid of this.known.keys()) this.dial(this.peer(sid))
  }

  private dial(peer: Peer): void {
    if (peer.link === undefined && peer.attempts.length === 0) this.connect(peer)
  }

  /** ELECTION-70: first the address that it received, then the configured one. */
  private connect(peer: Peer): void {
    const configured = this.known.get(peer.sid)
    const ports: Attempt['ports'] = peer.announced
      .filter((port) => port !== configured)
      .map((port) => [port, announcedTimeout])
    if (configured !== undefined) ports.push([configured, connectTimeout])
    if (ports.length === 0) return
    const attempt = { peer, ports }
    peer.attempts.push(attempt)
    this.tryNext(attempt)
  }

  /** Ports with the same timeout are tried together. */
  private tryNext(attempt: Attempt): void {
    for (const [port, timeout] of attempt.ports)
      if (timeout === attempt.ports[0]![1]) this.lines.push(`port ${port}: tried for ${timeout} ms`)
    this.attempts.push(attempt)
  }

  private finish(attempt: Attempt): void {
    const { peer, ports } = attempt
    const tried = ports.splice(0, ports.filter(([, timeout]) => timeout === ports[0]![1]).length)
    const [link, ...slower] = tried.flatMap(([port]) =>
      this.down.has(port) ? [] : this.names.next(`to ${port}`),
    )
    for (const each of slower) this.close(each)
    if (link === undefined && ports.length > 0) return this.tryNext(attempt)
    if (!peer.attempts.includes(attempt)) return link === undefined ? undefined : this.close(link)
    peer.attempts = peer.attempts.filter((other) => other !== attempt)
    if (link === undefined) return this.fail(peer)
    this.find(peer)
    this.lines.push(`${link}: initial message with port ${this.ownPort}`)
    if (peer.sid < ownSid) return this.use(peer, link)
    this.lines.push(`${link}: ended`)
    this.unused.set(link, undefined)
  }

  /** ELECTION-49 */
  private fail(peer: Peer): void {
    peer.isLost = true
    this.lines.push(`server ${peer.sid}: warning`, `server ${peer.sid}: unreachable`)
  }

  private find(peer: Peer): void {
    if (peer.isLost === true) this.lines.push(`server ${peer.sid}: notice`)
    peer.isLost = false
  }

  private use(peer: Peer, link: string): void {
    this.drop(peer)
    Object.assign(peer, { link, isFresh: true, silentSince: undefined })
    this.repeat(peer)
  }

  private drop(peer: Peer): void {
    if (peer.link !== undefined) this.close(peer.link)
    Object.assign(peer, { link: undefined, isFresh: false, attempts: [] })
  }

  private repeat(peer: Peer): void {
    peer.waiting ??= peer.sent
    this.flush(peer)
  }

  private flush(peer: Peer): void {
    const { link, waiting } = peer
    if (link === undefined || waiting === undefined || this.clogged.has(link)) return
    this.lines.push(`${link}: notification of round ${waiting}`)
    Object.assign(peer, { sent: waiting, waiting: undefined })
  }

  private refuse(link: string): void {
    this.lines.push('log: warning')
    this.close(link)
  }

  private close(link: string): void {
    this.unused.delete(link)
    this.lines.push(`${link}: closed`)
  }

  private peer(sid: number): Peer {
    this.peers.set(sid, this.lookUp(sid))
    return this.lookUp(sid)
  }

  private lookUp(sid: number): Peer {
    return this.peers.get(sid) ?? { sid, announced: [], attempts: [] }
  }
}
